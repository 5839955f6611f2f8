//! The page for the log of a real cluster: the badge, the findings under the headline, and the row that takes the
//! place of the actions. The verdict concerns the whole run, whichever moment is shown.

mod own_raft;
mod texts;

use yew::prelude::*;

use super::files::choose_files;
use super::lessons::to_lesson;
use super::page::Page;
use super::texts::ShellTexts;
use crate::check::Property;
use crate::raft::NodeId;
use crate::sim::Coverage;
use crate::trace::{Breach, Clue, SourceLine, TraceRemark, WantedData};
use crate::ui::session::act::{Act, use_act};
use crate::ui::session::recorded::RecordedRun;
use crate::ui::widgets::button::button;
use crate::ui::widgets::choice::choice;
use crate::ui::widgets::popover::Dropdown;
use crate::ui::widgets::text::{Lang, use_lang};
pub(super) use own_raft::OwnRaft;
use texts::RecordedTexts;

/// The list shows at most this many runs, the worst ones.
const LISTED_RUNS: usize = 2_000;

/// Renders the parts of a verdict.
pub(super) struct VerdictView {
    run: RecordedRun,
    /// The number of the event that is shown.
    event: u64,
    on_act: Callback<Act>,
    on_select: Callback<Option<NodeId>>,
    lang: Lang,
    texts: RecordedTexts,
}

impl Page {
    /// Returns `None` for a simulated run.
    pub(super) fn verdict(&self) -> Option<VerdictView> {
        Some(VerdictView {
            run: self.run.recorded.clone()?,
            event: self.view.events,
            on_act: self.on_act.clone(),
            on_select: self.selecting.on_node.clone(),
            lang: self.lang,
            texts: RecordedTexts::new(self.lang),
        })
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct RecordedBarProps {
    pub(super) run: RecordedRun,
}

/// The file, the choice of its runs, and the names of the servers. A component, because the list can be long.
#[component]
pub(super) fn RecordedBar(RecordedBarProps { run }: &RecordedBarProps) -> Html {
    let (texts, runs) = (RecordedTexts::new(use_lang()), &run.log.runs);
    let option = |&place: &usize| {
        let (trace, verdict) = &runs[place];
        let mut name = texts.run_name(place + 1);
        name.extend(trace.test().map(|test| format!(", {test}")));
        match verdict.breaches.first() {
            Some(first) => format!("✕ {name}: {}", first.violation.property.title(texts.lang())),
            None if verdict.warnings.is_empty() => format!("✓ {name}"),
            None => format!("⚠ {name}"),
        }
    };
    let listed: Vec<usize> = run.log.worst_first().take(LISTED_RUNS).collect();
    let options = listed.iter().map(option).collect();
    let chosen = listed.iter().position(|&place| place == run.place);
    let log = run.log.clone();
    let on_choose = use_act().reform(move |row: usize| {
        let (log, place) = (log.clone(), listed[row]);
        Act::OpenTrace(RecordedRun { log, place })
    });
    let failed = runs
        .iter()
        .filter(|(_, verdict)| !verdict.breaches.is_empty());
    let renamed = run.trace().renamed();
    let names: Vec<String> = renamed.map(|(id, name)| format!("{id} = {name}")).collect();
    html! {
        <div class="act recorded-bar">
            <b>{ run.log.files.join(", ") }</b>
            if runs.len() > 1 {
                <span class="field">{ choice(Some(texts.run()), options, chosen.unwrap_or(0), on_choose) }</span>
                <span>{ texts.failed_runs(failed.count(), runs.len()) }</span>
            } else if let Some(test) = run.trace().test() {
                <span>{ test }</span>
            }
            if !names.is_empty() { <span class="mono" title={texts.names()}>{ names.join(", ") }</span> }
            { button("", texts.open_another(), Callback::from(|_| choose_files())) }
        </div>
    }
}

impl VerdictView {
    /// A press lists what was judged, what was not, and what the reader skipped.
    pub(super) fn badge(self) -> Html {
        let (verdict, texts, lang) = (self.run.verdict(), self.texts, self.lang);
        let broken = verdict
            .breaches
            .first()
            .map(|first| first.violation.property.title(lang));
        let (class, mut text) = match broken {
            Some(property) => ("bad", format!("✕ {}", texts.violated(property))),
            None => ("good", format!("✓ {}", texts.no_violation())),
        };
        let all = Property::ALL.len();
        text += &format!(" · {}", texts.judged(all - verdict.not_judged.len(), all));
        if let count @ 1.. = self.run.log.remarks.len() {
            text += &format!(" · {}", texts.remark_count(count));
        }
        let panel = Callback::from(move |()| self.properties());
        html! {
            <div class={classes!("safety", class)} role="status" aria-label={ShellTexts::new(lang).safety()}>
                <Dropdown id="safety" class="quiet" {panel}><span>{ text }</span></Dropdown>
            </div>
        }
    }

    /// The first violation and its cause, or the warnings; and the question about servers that start anew.
    pub(super) fn findings(&self) -> Html {
        let (verdict, log, texts) = (self.run.verdict(), &self.run.log, self.texts);
        let cause = |clue: &Clue| match clue.text.is_mistake() {
            true => self.clue(texts.cause(), clue),
            false => self.clue(texts.earlier(), clue),
        };
        // The question concerns the run that ends there as well as the one that begins.
        let mut neighbours = log.runs.iter().skip(self.run.place).take(2);
        let anew = neighbours.find(|(trace, _)| trace.starts_anew());
        html! {
            <div class="warnings findings">
                { for verdict.breaches.first().map(|breach| self.breach(breach)) }
                { for verdict.cause.iter().map(cause) }
                { for verdict.warnings.iter().map(|clue| self.clue(texts.warning(), clue)) }
                if let Some((trace, _)) = anew {
                    <p>
                        <span class="line">{ self.line(trace.first_line()) }</span>
                        <span>{ texts.question() }{ " " }{ button("link", texts.same_cluster(), log.on_same_cluster.reform(|_| ())) }</span>
                    </p>
                }
            </div>
        }
    }

    fn line(&self, at: SourceLine) -> String {
        match &self.run.log.files[..] {
            [_] => self.texts.line(at.line),
            files => format!("{}:{}", files[at.file as usize], at.line),
        }
    }

    /// A button with the line. It goes to the line's event, and selects its server.
    fn jump(&self, at: SourceLine, event: u64, node: Option<NodeId>) -> Html {
        let on_select = self.on_select.clone();
        let onclick = self.on_act.reform(move |_| {
            on_select.emit(node);
            Act::SeekEvent(event)
        });
        html! {
            <button type="button" class="line" title={self.texts.go_to()}
                aria-current={(self.event == event).then_some("step")} {onclick}>{ self.line(at) }</button>
        }
    }

    /// Adds the servers' names, and sets the parts between backticks as code.
    fn sentence(&self, text: &str) -> Html {
        let part = |(place, part): (usize, &str)| match place % 2 {
            0 => self.run.trace().with_ids_and_names(part, self.lang).into(),
            _ => html! { <code class="mono">{ part }</code> },
        };
        text.split('`').enumerate().map(part).collect()
    }

    fn breach(&self, breach: &Breach) -> Html {
        let (violation, lang) = (&breach.violation, self.lang);
        let writes = breach.say_writes(lang).map(|writes| format!("; {writes}"));
        html! {
            <p>
                { self.jump(breach.line, violation.event, breach.node) }
                <span>
                    <strong>{ violation.property.title(lang) }{ ": " }</strong>
                    { self.sentence(&(violation.detail.say(lang) + &writes.unwrap_or_default())) }{ " " }
                    { to_lesson(violation.property.name(), lang) }
                </span>
            </p>
        }
    }

    fn clue(&self, label: &'static str, clue: &Clue) -> Html {
        html! {
            <p>
                { self.jump(clue.line, clue.event, Some(clue.node)) }
                <span><b>{ label }{ ": " }</b>{ self.sentence(&clue.text.say(self.lang)) }</span>
            </p>
        }
    }

    fn properties(&self) -> Html {
        let (verdict, texts, lang) = (self.run.verdict(), self.texts, self.lang);
        let item = |property: Property| {
            let breach = verdict
                .breaches
                .iter()
                .find(|breach| breach.violation.property == property);
            let (class, sign) = if breach.is_some() {
                ("bad", "✕ ")
            } else {
                ("good", "✓ ")
            };
            html! {
                <li>
                    <span {class}>{ sign }</span>{ property.title(lang) }{ " " }
                    { for breach.map(|breach| self.jump(breach.line, breach.violation.event, breach.node)) }
                </li>
            }
        };
        let noted = |at: Option<SourceLine>, text: String| {
            let line = at.map(|at| format!(" ({})", self.line(at)));
            html! { <li class="remark">{ self.sentence(&text) }{ line }{ "." }</li> }
        };
        let wanted = |wanted: &WantedData| {
            noted(
                wanted.gaps.iter().find_map(|gap| gap.line),
                wanted.say(lang),
            )
        };
        let remark = |remark: &TraceRemark| noted(Some(remark.line), remark.text.say(lang));
        let judged = Property::ALL
            .into_iter()
            .filter(|property| !verdict.not_judged.contains(property));
        let never = Property::ALL
            .into_iter()
            .filter(|property| !property.is_covered(Coverage::ALL));
        let never: Vec<&str> = never.map(|property| property.title(lang)).collect();
        let remarks = &self.run.log.remarks;
        html! {
            <div class="properties findings" role="dialog" aria-label={texts.judged_title()} tabindex="0">
                <h2>{ texts.judged_title() }</h2>
                <ul>{ for judged.map(item) }</ul>
                <h2>{ texts.not_judged() }</h2>
                <ul>{ for verdict.wanted.iter().map(wanted) }<li>{ texts.never(&never.join(", ")) }</li></ul>
                if !remarks.is_empty() {
                    <h2>{ texts.remarks() }</h2>
                    <ul>{ for remarks.iter().map(remark) }</ul>
                }
            </div>
        }
    }
}
