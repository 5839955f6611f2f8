//! The question or the button that follows the headline. On a phone, it is the headline's second line.

use flotilla_app::Msg;
use flotilla_app::session::{FollowUp, NextQuestion, Remedy};
use flotilla_app::what_if::WhatIfMsg;
use flotilla_raft::NodeId;
use flotilla_simulator::sim::ClientLetter;
use flotilla_text::i18n::{catalogue, width_in_letters};
use yew::prelude::*;

use super::headline_letters;
use crate::ui::views::logs::BesideTab;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::{CLUSTER, focus_new};
use crate::ui::workbench::actions::ActionTexts;
use crate::ui::workbench::context::{MainView, RunContext};

/// A longer headline takes both lines of a phone. `phone-lab.css` has the least size of its type.
const PHONE_LINE_LETTERS: usize = 40;

catalogue! {
    /// Buttons. Keep them short.
    RemedyTexts {
        resume(server: NodeId): "Resume {server}";
        mend_disk(server: NodeId): "Mend the disk of {server}";
        heal: "Heal the network";
        retry: "Retry";
        /// `write` is a key and its value, such as "x=1".
        retry_of(write: &str): "Retry {write}";
        write_as(letter: ClientLetter): "Write as client {letter}";
        write_to_old_leader: "Write to the old leader";
        write_for_commit(leader: NodeId): "Write, so that {leader} can commit";
        lose_reply: "Write, and lose the reply";
        crash_another: "Crash another server";
        /// It opens the tab Timers after a leader has crashed.
        watch_timers: "Who will lead next? Watch the timers";
        what_if: "What if a rule were missing?";
    }
}

/// `None` while the user chooses a cut, and for a question that has no room on a phone.
fn shown_follow_up(context: &RunContext) -> Option<FollowUp> {
    if context.arrangement.cut.is_some() {
        return None;
    }
    let follow_up = context.view.follow_up.clone()?;
    let FollowUp::Question(question) = &follow_up else {
        return Some(follow_up);
    };

    match question.stand_in() {
        // The other views have neither the servers nor the requests, so a button stands in.
        Some(remedy) if context.arrangement.main_view != MainView::Cluster => Some(remedy.into()),
        // Under the logs, *Retry* itself is on the next line. So the key keeps its place.
        Some(Remedy::Retry(_)) if fills_phone_lines(context) => None,
        _ if fills_phone_lines(context) && !has_follow_up_under_logs(context) => None,
        _ => Some(follow_up),
    }
}

fn fills_phone_lines(context: &RunContext) -> bool {
    context.has_phone_frame() && headline_letters(context) > PHONE_LINE_LETTERS
}

/// `true` if the follow-up takes the place of the key under the logs.
fn has_follow_up_under_logs(context: &RunContext) -> bool {
    fills_phone_lines(context) && context.arrangement.main_view == MainView::Cluster
}

pub(crate) fn follow_up_of_headline(context: &RunContext) -> Option<Html> {
    follow_up(context).filter(|_| !has_follow_up_under_logs(context))
}

/// A question leaves that line to the timers, and to the decisions of a run that does not rest.
pub(crate) fn follow_up_under_logs(context: &RunContext, has_timers: bool) -> Option<Html> {
    let is_question = matches!(context.view.follow_up, Some(FollowUp::Question(_)));
    let is_line_taken = has_timers || context.view.narration.sentence.rest().is_none();
    if is_question && is_line_taken && !offers_timers(context) {
        return None;
    }
    follow_up(context).filter(|_| has_follow_up_under_logs(context))
}

/// The room that it takes from the headline, in the headline's larger letters.
pub(super) fn follow_up_letters(context: &RunContext) -> usize {
    let letters = follow_up_words(context)
        .as_deref()
        .map_or(0, width_in_letters);
    match shown_follow_up(context) {
        _ if context.has_phone_frame() => 0,
        Some(FollowUp::Question(_)) => letters * 3 / 4,
        Some(FollowUp::Remedy(_) | FollowUp::WhatIf) | None => letters,
    }
}

fn follow_up_words(context: &RunContext) -> Option<String> {
    let texts = RemedyTexts::new(context.lang);
    let remedy = match shown_follow_up(context)? {
        FollowUp::Question(_) if offers_timers(context) => {
            return Some(texts.watch_timers().to_owned());
        }
        FollowUp::Question(question) => return Some(question.say(context.lang)),
        FollowUp::WhatIf => return Some(texts.what_if().to_owned()),
        FollowUp::Remedy(remedy) => remedy,
    };

    Some(match remedy {
        Remedy::Crash(id) => ActionTexts::new(context.lang).crash(id),
        Remedy::CrashAnother(_) => texts.crash_another().to_owned(),
        Remedy::Restart(id) => ActionTexts::new(context.lang).restart(id),
        Remedy::Resume(id) => texts.resume(id),
        Remedy::MendDisk(id) => texts.mend_disk(id),
        Remedy::Heal => texts.heal().to_owned(),
        Remedy::Retry(_) => texts.retry().to_owned(),
        Remedy::RetryOf(_, write) => texts.retry_of(&write.say(context.lang)),
        Remedy::LoseReply(_) => texts.lose_reply().to_owned(),
        Remedy::WriteForCommit { leader, .. } => texts.write_for_commit(leader),
        Remedy::WriteAs(_, letter) => texts.write_as(letter),
        Remedy::WriteToOldLeader(_) => texts.write_to_old_leader().to_owned(),
    })
}

fn follow_up(context: &RunContext) -> Option<Html> {
    let words = follow_up_words(context)?;
    Some(match shown_follow_up(context)? {
        FollowUp::Question(_) if offers_timers(context) => timers_button(&words, context),
        FollowUp::Question(_) => html! { <p class="next-question" role="status">{ words }</p> },
        FollowUp::Remedy(remedy) => remedy_button(remedy, &words, context),
        FollowUp::WhatIf => {
            let ask = context.app.on(|_| Msg::WhatIf(WhatIfMsg::Ask(None)));
            button("remedy", &words, ask)
        }
    })
}

/// The question about the next leader is a button, until the timers are in sight.
fn offers_timers(context: &RunContext) -> bool {
    let arrangement = &context.arrangement;
    let shows_timers = arrangement.main_view == MainView::Cluster
        && arrangement.beside == Some(Some(BesideTab::Timers));
    context.view.follow_up == Some(NextQuestion::WhoLeads.into()) && !shows_timers
}

fn timers_button(words: &str, context: &RunContext) -> Html {
    let arrangement = context.arrangement.clone();
    let onclick = Callback::from(move |_| {
        // The button goes, and must not take the focus with it.
        focus_new(CLUSTER.to_owned());
        arrangement.set_main_view.set(MainView::Cluster);
        arrangement.on_beside.emit(Some(BesideTab::Timers));
    });
    button("remedy", words, onclick)
}

fn remedy_button(remedy: Remedy, words: &str, context: &RunContext) -> Html {
    let on_act = context.on_act.clone();
    let form = context.operation.clone();
    let onclick = Callback::from(move |_| {
        // The button goes, and must not take the focus with it.
        focus_new(CLUSTER.to_owned());
        on_act.emit(remedy.act());
        if remedy.writes() {
            form.submit_new_write();
        }
    });
    button("remedy", words, onclick)
}
