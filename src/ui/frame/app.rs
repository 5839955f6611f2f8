//! The page as a whole: the session's view, given to every component that shows a part of it.

use std::rc::Rc;

use yew::prelude::*;

use super::broken::mend;
use super::files::{RunMenu, remember_speed, show_in_address};
use super::header::{HeaderProps, header};
use super::help::{Asked, Help, HelpProps};
use super::keys::use_shortcut_keys;
use super::language::use_language;
use super::lessons::use_lessons;
use super::notice::notice;
use super::on_stage::{OnStage, Shown};
use super::panels::{INSPECTOR, Panels};
use super::preference::{use_shortcuts, use_theme};
use super::presentation;
use super::pressed::Keys;
use super::selecting::{use_asked, use_selecting};
use super::setup::{Setup, use_draft};
use super::texts::ShellTexts;
use super::transport::{TransportBar, run_until};
use crate::obstacle::Obstacle;
use crate::timeline::{Kind, Kinds};
use crate::ui::session::Session;
use crate::ui::session::act::Act;
use crate::ui::session::selection::Selection;
use crate::ui::session::view::{MovingRef, StripRef, TimeView};
use crate::ui::views::branches::{Branches, BranchesProps};
use crate::ui::widgets::hooks::{After, CLUSTER, focus, use_frames, use_media, use_tasks};
use crate::ui::widgets::shared::Shared;
use crate::ui::widgets::tabs::Sheet;
use crate::ui::widgets::text::Lang;

/// Where the panels no longer fit beside the stage; the style sheets know the same width.
const NARROW: &str = "(max-width: 900px)";

/// Properties of [`App`].
#[derive(Properties, PartialEq)]
pub struct AppProps {
    /// The session that is shown and acted on.
    pub session: Session,
}

/// The page.
#[component]
pub fn App(props: &AppProps) -> Html {
    let session = &props.session;
    let (on_act, failure) = use_session(session);
    let (view, run, time) = (session.view(), session.run(), session.time());
    let branch = time.branches.iter().find(|branch| branch.shown);
    let branch = branch.map(|branch| branch.id);
    let selecting = use_selecting(session, branch);
    let selected = selecting.selected;
    let node = selected.and_then(Selection::node);
    let (asked, on_tab) = use_asked();
    let on_inspect = use_callback(on_tab.clone(), |(), on_tab| on_tab.emit(INSPECTOR));

    let (lang, on_lang) = use_language();
    let texts = ShellTexts::new(lang);
    let (theme, on_theme) = use_theme();
    let (shortcuts, on_shortcuts) = use_shortcuts();
    let help = use_state_eq(|| false);
    let narrow = use_media(NARROW);
    let shown = use_state_eq(Shown::default);
    let lessons = use_lessons(session, &on_act, &selecting.on_select);
    let is_lesson = lessons.is_open(run.is_card);
    // A card speaks of the servers.
    let on_stage = if is_lesson { Shown::Cluster } else { *shown };
    let presenting = session.presenting();
    let presented = presenting.of.clone().filter(|of| of.is_shown && !is_lesson);
    presentation::use_shown(presented.is_some());
    let on_presented = use_callback(
        (session.clone(), on_act.clone()),
        |shown, (session, on_act)| {
            on_act.emit(presentation::show(session, shown));
        },
    );
    let (prepare, on_prepare, linked) = presentation::use_prepare(session, &on_act, &on_tab);
    // What frames the page comes first, then the cluster, then what stands beside it.
    let tasks = use_tasks(2);
    let (until, on_until) = use_until(&on_act);
    let draft = use_draft(Shared::new(&run.config), run.seed);
    let keys = Keys {
        playing: run.playing,
        on_select: selecting.on_select.clone(),
        is_selected: selected.is_some(),
        under_way: time.under_way.is_some(),
        until,
        on_act: on_act.clone(),
        help: help.setter(),
        on_stage: shown.clone(),
        on_leaf: is_lesson.then(|| lessons.on_leaf.clone()),
        presented: { presented.clone() }.map(|of| (of, on_presented.clone())),
    };
    let on_key = use_callback(keys, |key, keys| keys.press(key));
    use_shortcut_keys(shortcuts, presented.is_some(), on_key);

    let moving = MovingRef(session.clone());
    let panels = Panels {
        view: &view,
        run: &run,
        events: session.events(),
        comparison: session.comparison(),
        moving: &moving,
        on_act: &lessons.on_act,
        session,
        still: (branch, view.now, view.events),
        selecting: &selecting,
        prepare,
    };
    let stage = OnStage {
        shown: on_stage,
        on_show: shown.setter(),
        panels: &panels,
    };
    let caption = match selected {
        // It would tell the answer.
        Some(_) if is_lesson => Html::default(),
        Some(selection) => panels.caption(selection, &on_inspect),
        // A small screen has room for it until somebody knows how to begin.
        None if is_lesson || narrow && session.has_acted() => Html::default(),
        None => stage.hint(lang),
    };
    let [inside, below, above] = places(caption, on_stage, narrow);
    let config = Shared::new(&run.config);
    let setup = html! { <Setup {config} seed={run.seed} {draft} on_act={on_act.clone()} /> };
    let run_menu = html! {
        <RunMenu
            session={session.clone()}
            is_trace={run.is_trace}
            has_last={run.has_last}
            config={Shared::new(&run.config)}
            playing={run.playing}
            selected={node}
            on_select={selecting.on_node.clone()}
            on_act={on_act.clone()}
            {on_prepare}
            {linked}
        />
    };
    let sheet = HelpProps {
        open: *help,
        on_close: opener(help.setter(), false),
        shortcuts,
        on_shortcuts,
    };
    let head = HeaderProps {
        safety: Shared::new(&view.safety),
        policy: run.config.raft.policy,
        on_mend: mend(session, &on_act),
        theme,
        on_theme,
        hidden: presented.is_some(),
        on_present: (!is_lesson).then(|| on_presented.reform(|_| true)),
        lang,
        on_lang,
        on_help: opener(help.setter(), true),
        lessons: lessons.buttons(run.is_card, lang),
        run: run_menu,
        setup: (!narrow).then(|| setup.clone()),
    };
    let beside_card = match is_lesson {
        true => panels.of_card(&|show| lessons.shows(show), lang),
        false => Html::default(),
    };
    let shown_presentation = presented.as_ref().map(|of| {
        let presentation = presentation::Shown {
            of,
            presenting: &presenting,
            view: &view,
            branch,
            cluster: stage.cluster(Html::default()),
            beside: panels.presented(&of.panel, lang),
            playing: run.playing,
            on_act: &on_act,
            on_presented: &on_presented,
        };
        presentation.html(lang)
    });
    html! {
        <ContextProvider<Lang> context={lang}>
            { skip_link(texts) }
            { header(&head) }
            { notice(&failure, &run, &on_act, texts) }
            if let Some(shown) = shown_presentation {
                { shown }
            } else {
                <main class={classes!("lab", is_lesson.then_some("lesson"), run.is_trace.then_some("trace"), lessons.is_task().then_some("task"))}>
                    <div class="lab-stage">
                        <div class="stage-slot" id={CLUSTER} tabindex="-1">
                            if tasks >= 1 {
                                { stage.html(inside, lang) }
                            }
                        </div>
                        { below }
                        if is_lesson {
                            // The card says what there is to do.
                            if !narrow { { beside_card.clone() } }
                        } else if narrow {
                            // The cluster and the logs stay in sight while somebody writes.
                            { panels.log_ends() }
                            { panels.operation_form() }
                        } else {
                            { panels.operations(lang) }
                        }
                    </div>
                    if is_lesson {
                        <div class="lesson-side">
                            { lessons.card(&view, &run, lang) }
                            if narrow { { beside_card } }
                        </div>
                    } else if tasks >= 2 {
                        if narrow {
                            <Sheet class="sheet" below=true label={texts.panels()} tabs={panels.tabs(lang)} {asked} />
                            <div class="lab-setup">{ setup }</div>
                        } else {
                            <Sheet class="lab-panels" label={texts.panels()} tabs={panels.beside(lang)} {asked} />
                        }
                    }
                    <Asked />
                </main>
                <TransportBar
                    playing={run.playing}
                    speed={run.speed}
                    hurries={run.hurries}
                    reached={run.reached}
                    time={time.clone()}
                    strip={StripRef(session.clone())}
                    moving={moving.clone()}
                    {above}
                    events={view.events}
                    on_act={on_act.clone()}
                    {on_until}
                >
                    { branches(&time, &panels) }
                </TransportBar>
            }
            <Help ..sheet />
            { lessons.contents() }
        </ContextProvider<Lang>>
    }
}

/// The caption in the figure of the cluster, below what is on the stage, or above the transport: where it
/// is in sight. Its place is kept while it is empty, so that nothing moves when something is selected.
fn places(caption: Html, shown: Shown, narrow: bool) -> [Html; 3] {
    let none = Html::default;
    if narrow {
        return [none(), none(), caption];
    }
    let slot = html! { <div class="caption-slot">{ caption }</div> };
    match shown {
        Shown::Cluster => [slot, none(), none()],
        Shown::SpaceTime => [none(), slot, none()],
    }
}

/// Runs the session frame by frame, until it rests; gives the way to act on it, and what failed last.
#[hook]
fn use_session(session: &Session) -> (Callback<Act>, UseStateHandle<Option<Obstacle>>) {
    let update = use_force_update();
    let failure = use_state_eq(|| None::<Obstacle>);
    let tick = use_callback(session.clone(), {
        let update = update.clone();
        move |seconds: f64, session| {
            let has_changed = session.tick(seconds);
            if has_changed {
                update.force_update();
            }
            // What has changed is shown by some in the next frame only.
            After::frame_if(has_changed || !session.rests())
        }
    });
    use_frames(tick);
    let on_act = {
        let failure = failure.setter();
        use_callback(session.clone(), move |act: Act, session| {
            if let Act::Speed(speed) = act {
                remember_speed(speed);
            }
            let is_link = matches!(act, Act::OpenLink(_));
            let before = session.run().config;
            failure.set(session.act(act).err());
            if !is_link && !Rc::ptr_eq(&before, &session.run().config) {
                // The address is that of another run.
                show_in_address("");
            }
            update.force_update();
        })
    };
    (on_act, failure)
}

/// The branches. The component shows nothing while there is only one.
fn branches(time: &TimeView, panels: &Panels) -> Html {
    let branches = BranchesProps {
        time: time.clone(),
        compared: (panels.comparison.as_ref()).map(|view| view.sides[1].branch),
        on_act: panels.on_act.clone(),
    };
    html! { <Branches ..branches /> }
}

/// What was last run to, at first a leader, and the way to run to something else.
#[hook]
fn use_until(on_act: &Callback<Act>) -> (Kinds, Callback<Kinds>) {
    let until = use_state_eq(|| Kinds::from(Kind::Leader));
    let run = use_callback(
        (on_act.clone(), until.setter()),
        |kinds: Kinds, (on_act, set)| {
            set.set(kinds);
            on_act.emit(run_until(kinds));
        },
    );
    (*until, run)
}

fn skip_link(texts: ShellTexts) -> Html {
    // The address keeps what it says of the run, so the link moves the focus itself.
    let onclick = |event: MouseEvent| {
        event.prevent_default();
        focus(&[CLUSTER]);
    };
    html! { <a class="skip" href={format!("#{CLUSTER}")} {onclick}>{ texts.skip() }</a> }
}

fn opener(open: UseStateSetter<bool>, to: bool) -> Callback<()> {
    Callback::from(move |()| open.set(to))
}
