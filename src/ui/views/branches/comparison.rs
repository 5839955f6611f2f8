//! Shows two branches at the same time, as two small stages.

use flotilla_app::session::act::Act;
use flotilla_app::session::view::{ComparisonView, SideView};
use flotilla_raft::Time;
use flotilla_simulator::explain::why::Rounded;
use flotilla_text::i18n::{labelled, list};
use flotilla_timeline::DivergenceStatus;
use yew::prelude::*;

use super::name_of;
use super::texts::BranchesTexts;
use crate::ui::texts::cluster::node_name;
use crate::ui::views::stage::{StillPicture, StillSubject, headline};
use crate::ui::views::state::texts::StateTexts;
use crate::ui::widgets::button::button;
use crate::ui::widgets::dialog::DialogTexts;
use crate::ui::widgets::text::{Decimal, Lang};

/// The id of the comparison.
pub(crate) const COMPARISON: &str = "comparison";

pub(crate) fn comparison(
    view: &ComparisonView,
    on_act: &Callback<Act>,
    on_close: Callback<MouseEvent>,
    lang: Lang,
) -> Html {
    let (texts, [shown, other]) = (BranchesTexts::new(lang), &view.sides);
    let cuts = |side: &SideView| (side.scene.groups.clone(), side.scene.cuts.clone());
    let is_same = view.differences.is_empty() && cuts(shown) == cuts(other);
    let swap = Act::Show(other.branch);
    html! {
        <section id={COMPARISON} class="comparison" tabindex="-1" aria-label={texts.comparison()}>
            <header class="row">
                <p>
                    { parting(&view.parted, on_act, texts) }
                    if !view.there { { " " }{ texts.on_its_way() } } else if is_same { { " " }{ texts.nothing() } }
                </p>
                { button("quiet", texts.swap(), on_act.reform(move |_| swap.clone())) }
                { button("", DialogTexts::new(lang).close(), on_close) }
            </header>
            <div class="scroller" tabindex="0" role="group" aria-label={texts.both()}>
                { stage(shown, true, texts) }
                { stage(other, false, texts) }
            </div>
        </section>
    }
}

fn parting(status: &DivergenceStatus, on_act: &Callback<Act>, texts: BranchesTexts) -> Html {
    match status {
        DivergenceStatus::NotYet => texts.do_not_part().into(),
        DivergenceStatus::UnderWay(part) => {
            let (label, value) = (texts.where_they_part(), Decimal((*part).into()).to_string());
            html! { <>{ label }{ " " }<progress aria-label={label} {value} /></> }
        }
        DivergenceStatus::At(parting) => {
            let at = parting.next[0].0.min(parting.next[1].0);
            let go = on_act.reform(move |_| Act::Seek(Time(at.0.saturating_sub(1))));
            html! { <>{ texts.part(&at.rounded()) }{ " " }{ button("link", texts.go(), go) }</> }
        }
    }
}

/// The page's headline already tells what happened in the shown branch.
fn stage(side: &SideView, is_shown: bool, texts: BranchesTexts) -> Html {
    let (lang, name) = (texts.lang(), name_of(&side.name, texts));
    let servers = side.scene.servers.iter();
    let servers = servers.map(|server| node_name(&server.node, &server.name, lang));
    let values = side.values.iter().map(|(key, value)| match value {
        Some(value) => format!("{key}={value}"),
        None => labelled(key, StateTexts::new(lang).absent(), lang),
    });
    let values = list(values, lang);
    html! {
        <figure class={classes!("subcard", is_shown.then_some("shown"))} aria-label={name.clone()}>
            <figcaption>
                <b title={name.clone()}><bdi>{ name }</bdi></b>
                <p title={values.clone()}>
                    if !values.is_empty() { <span class="sub">{ texts.values() }</span>{ " " }<bdi class="mono">{ values }</bdi> }
                </p>
                if is_shown {
                    <p class="sub">{ texts.shown() }</p>
                } else {
                    <p title={side.narration.line.say(lang)}>{ headline(&side.narration, lang) }</p>
                }
            </figcaption>
            <div class="small-stage" role="img" aria-label={list(servers, lang)}>
                <StillPicture of={StillSubject::Fitted(side.scene.clone())} />
            </div>
        </figure>
    }
}
