//! The card beside the figure: an invitation, the question, the progress of a search, or the verdict.

use flotilla_app::Msg;
use flotilla_app::by_address::ByAddress;
use flotilla_app::job::JobKind;
use flotilla_app::learn::{Cover, key};
use flotilla_app::route::{CardRoute, Route, RulesStage};
use flotilla_app::rules::{
    Inquiry, JudgedRules, PredictedVerdict, RuleSearch, RulesMsg, RulesState, RulesUse,
    rules_address,
};
use flotilla_course::{LessonSeries, RULE_CHALLENGES, ServerQuestion};
use flotilla_raft::{Policy, RuleChange};
use flotilla_rules::{ChangedRule, Judgement, JudgingProgress, ProofDamage, RuleSet, RuleVerdict};
use flotilla_text::i18n::labelled;
use yew::prelude::*;

use super::old_and_new;
use super::texts::RulesTexts;
use crate::ui::browser::AppHandle;
use crate::ui::places::learn::{ChallengeTexts, RoundTexts};
use crate::ui::places::teach::fill_screen;
use crate::ui::texts::RunTexts;
use crate::ui::views::proof_map::ProofMap;
use crate::ui::views::stage::{CoverImage, StillPicture, StillSubject};
use crate::ui::widgets::button::{button, button_with, link, named_button};
use crate::ui::widgets::hooks::{RULE_VERDICT, focus};
use crate::ui::widgets::icon::{self, icon};
use crate::ui::widgets::lesson_link::to_lesson;
use crate::ui::widgets::menu::Item;
use crate::ui::widgets::popover::{Dropdown, menu_panel};
use crate::ui::widgets::text::Decimal;

/// The picture of the invitation: a candidate wins without a committed entry.
const COVER: &str = include_str!("../../../../examples/wrong-rules/vote-without-log-check.toml");

/// Changes that exams often ask about, each with the size of its cluster. Their verdicts differ.
const CLASSICS: [(Policy, usize); 5] = [
    (Policy::CORRECT.with(RuleChange::VoteLogLengthOnly), 0),
    (Policy::CORRECT.with(RuleChange::CommitPriorTerm), 0),
    (Policy::CORRECT.with(RuleChange::VoteOnlyForNewerLog), 0),
    (Policy::CORRECT.with(RuleChange::ForgetVote), 0),
    (Policy::CORRECT.with_quorums(0, 2), 4),
];

const HARMLESS_PAIR: [RuleChange; 2] =
    [RuleChange::VoteInLowerTerm, RuleChange::IgnoreTermOfReplies];

pub(super) fn panel(app: &AppHandle, texts: RulesTexts) -> Html {
    let state = app.state();
    let card = VerdictCard {
        app,
        rules: state.rules(),
        texts,
    };
    let content = match &card.rules.inquiry {
        Inquiry::Open if card.rules.set == RuleSet::RAFT => card.invitation(),
        Inquiry::Open => card.question(),
        Inquiry::Searching(search) => card.search(search),
        Inquiry::Judged(judged) => card.verdict(judged),
    };
    let refusal = card.rules.refusal.as_ref().map(|why| why.say(texts.lang()));
    html! {
        <section class="tile rules-verdict" id={RULE_VERDICT} tabindex="-1" aria-label={texts.verdict()}>
            <p class="problem" role="alert">{ refusal }</p>
            { content }
        </section>
    }
}

/// The class that gives a verdict its colour.
pub(super) const fn tone(verdict: RuleVerdict) -> &'static str {
    match verdict {
        RuleVerdict::Unsafe(_) => "is-unsafe",
        RuleVerdict::Stuck => "is-stuck",
        RuleVerdict::Harmless => "is-harmless",
        RuleVerdict::NothingFound => "",
    }
}

pub(super) fn on_present<E: 'static>(app: &AppHandle) -> Callback<E> {
    app.on(|_| {
        fill_screen();
        Msg::UseRules(RulesUse::Present)
    })
}

struct VerdictCard<'a> {
    app: &'a AppHandle,
    rules: &'a RulesState,
    texts: RulesTexts,
}

impl VerdictCard<'_> {
    fn send(&self, msg: impl Fn() -> RulesMsg + 'static) -> Callback<MouseEvent> {
        self.app.on(move |_| Msg::Rules(msg()))
    }

    fn invitation(&self) -> Html {
        let texts = self.texts;
        let classic = |(policy, nodes)| {
            let route = Route::Rules(rules_address(policy, nodes), RulesStage::Question);
            let rules = ChangedRule::all(policy, nodes, texts.lang());
            html! { for rule in rules { { link("button", &rule.title, &route) } } }
        };
        // Its label tells the verdict, so there is nothing to predict.
        let pair = Route::Rules(
            rules_address(Policy::of(HARMLESS_PAIR), 0),
            RulesStage::Verdict,
        );
        html! {
            <>
                <div class="cover"><CoverImage of={Cover::Example(COVER)} /></div>
                <h3>{ texts.invitation() }</h3>
                <p class="lead">{ texts.how() }</p>
                <p class="sub">{ texts.classics() }</p>
                <div class="buttons classics">{ for CLASSICS.map(classic) }{ link("button", texts.harmless_pair(), &pair) }</div>
                <p>{ link("", ChallengeTexts::new(texts.lang()).break_it(), &Route::Card(CardRoute::of_course(RULE_CHALLENGES.id, ""))) }</p>
            </>
        }
    }

    /// The changes, each with a button that takes it back.
    fn changes(&self, has_wording: bool) -> Html {
        let texts = self.texts;
        let row = |rule: ChangedRule| {
            let change = rule.change;
            let restore = self.send(move || RulesMsg::Restore(change));
            html! {
                <li class="with-button">
                    <b>{ &rule.title }</b>
                    { named_button(texts.restore(&rule.title), "✕", restore) }
                    if has_wording { { old_and_new(rule.old, &rule.new, texts) } }
                </li>
            }
        };
        let rows = self.rules.changed(texts.lang()).into_iter().map(row);
        html! { <ul class={classes!("chosen-rules", "row-dense", has_wording.then_some("with-wording"))}>{ for rows }</ul> }
    }

    fn question(&self) -> Html {
        let texts = self.texts;
        let answer = |verdict| {
            let content = html! { <><b>{ texts.predicted(verdict) }</b>{ " " }<small>{ texts.meaning(verdict) }</small></> };
            button_with(
                "",
                content,
                self.send(move || RulesMsg::Predict(Some(verdict))),
            )
        };
        html! {
            <>
                { self.changes(true) }
                <h3>{ texts.question() }</h3>
                <div class="predictions stack">{ for PredictedVerdict::ALL.map(answer) }</div>
                <div class="buttons">
                    { button("", texts.skip(), self.send(|| RulesMsg::Predict(None))) }
                    { self.level_link("button quiet") }
                    { self.try_it() }
                    { self.copy_link() }
                </div>
            </>
        }
    }

    fn search(&self, search: &RuleSearch) -> Html {
        let texts = self.texts;
        let progress = search.progress();
        let label = match progress {
            JudgingProgress::Replaying => texts.replaying().to_owned(),
            JudgingProgress::Searching { tried } => texts.tried(tried, search.runs),
            JudgingProgress::Shrinking { steps } => texts.shrinking(steps),
        };
        let stop = self.app.on(|_| {
            focus(&[RULE_VERDICT]);
            Msg::EndJob(JobKind::JudgeRules)
        });
        html! {
            <>
                { self.changes(false) }
                <div role="status"><h3>{ texts.searching() }</h3></div>
                <label class="search stack">{ label }<progress value={Decimal(progress.done(search.runs)).to_string()} /></label>
                <div class="buttons">{ button("", RunTexts::new(texts.lang()).stop(), stop) }</div>
            </>
        }
    }

    fn verdict(&self, judged: &JudgedRules) -> Html {
        let texts = self.texts;
        let lang = texts.lang();
        let judgement = &judged.judgement;
        let has_run = judgement.demonstration.is_some();
        let solution =
            html! { <>{ self.harm(judged) }<p class="lead">{ judgement.reason.get(lang) }</p></> };
        let is_attempting = self
            .app
            .state()
            .learn()
            .is_attempting(&key(RULE_CHALLENGES.id, &self.address()));
        let level_texts = ChallengeTexts::new(lang);

        html! {
            <>
                { self.changes(!has_run) }
                <div role="status">
                    <h3 class={tone(judgement.verdict)}>{ self.rules.set.headline(judgement, lang) }</h3>
                    { self.prediction(judgement) }
                </div>
                if is_attempting {
                    <p class="homework-offer row-wraps apart">{ level_texts.find_run() }{ self.level_link("button primary") }</p>
                    <details key={self.address()} class="level-solution"><summary>{ level_texts.show_solution() }</summary>{ solution }</details>
                } else {
                    { solution }
                }
                if !has_run && judgement.verdict == RuleVerdict::Harmless { <p class="sub">{ texts.no_run() }</p> }
                { self.practice(!is_attempting) }
                <div class="buttons">
                    if !judgement.is_certain() { { button("", texts.search_longer(), self.send(|| RulesMsg::SearchLonger)) } }
                    { self.try_it() }
                    { self.teachers_menu(judgement) }
                </div>
                { self.premises() }
                { self.proof_map(judgement) }
            </>
        }
    }

    fn premises(&self) -> Html {
        let lang = self.texts.lang();
        let premises = self.rules.set.premises();
        html! {
            if !premises.is_empty() {
                <h4>{ self.texts.premises() }</h4>
                for premise in premises {
                    <details>
                        <summary>{ premise.assumption.get(lang) }</summary>
                        for clause in premise.clauses { <p class="sub">{ clause.wording().get(lang) }</p> }
                    </details>
                }
            }
        }
    }

    /// The argument for safety covers Figure 2, so a change to an addition lights nothing in it.
    fn proof_map(&self, judgement: &Judgement) -> Option<Html> {
        let damage = ProofDamage::of(&self.rules.set, Some(judgement));
        let is_covered = damage.changed.iter().any(|clause| clause.is_in_figure_2());
        let first_step = Route::Card(CardRoute::of_course(
            LessonSeries::PROOF.lessons()[0].id,
            "",
        ));
        is_covered.then(|| {
            html! {
                <>
                    <h4>{ self.texts.effect_on_proof() }</h4>
                    <ProofMap {damage} />
                    <div class="buttons">{ link("button quiet", self.texts.read_proof(), &first_step) }</div>
                </>
            }
        })
    }

    fn prediction(&self, judgement: &Judgement) -> Option<Html> {
        let texts = self.texts;
        let predicted = self.rules.prediction?;
        let (class, text) = match predicted.is_right(judgement) {
            Some(true) => ("good", format!("✓ {}", texts.is_right())),
            Some(false) => ("", texts.is_wrong(texts.predicted(predicted))),
            None => ("", texts.is_open(texts.predicted(predicted))),
        };
        Some(html! { <b {class}>{ text }</b> })
    }

    /// A link to the lesson about the change, if there is only one change.
    fn lesson(&self) -> Html {
        match &self.rules.changed(self.texts.lang())[..] {
            [
                ChangedRule {
                    change: Some(change),
                    ..
                },
            ] => to_lesson(change.name(), self.texts.lang()),
            _ => Html::default(),
        }
    }

    /// The end of the run, and what Raft's rules do instead.
    fn harm(&self, judged: &JudgedRules) -> Option<Html> {
        let texts = self.texts;
        let lang = texts.lang();
        let demonstration = judged.judgement.demonstration.as_ref()?;
        let scene = ByAddress::new(judged.harm.as_ref()?);
        let ending = demonstration.summary(judged.stops.last()?, lang);
        let watch = html! { <>{ icon(icon::PLAY) }{ texts.watch() }</> };

        Some(html! {
            <div class="harm">
                <div class="cover" aria-hidden="true"><StillPicture of={StillSubject::Thumbnail(scene)} /></div>
                <div class="stack">
                    <p>{ ending }</p>
                    <p class="with-raft"><b class="good">{ labelled(texts.with_raft(), "", lang) }</b>{ demonstration.contrast(lang) }</p>
                    { button_with("primary", watch, self.send(|| RulesMsg::Watch)) }
                </div>
            </div>
        })
    }

    fn teachers_menu(&self, judgement: &Judgement) -> Html {
        let texts = self.texts;
        let mut items = vec![Item::new(
            RunTexts::new(texts.lang()).copy_link(),
            self.app.on(|()| Msg::CopyLink),
        )];
        if judgement.demonstration.is_some() {
            items.push(Item::new(texts.present(), on_present(self.app)));
        }
        if judgement.is_certain() {
            items.push(Item::new(
                texts.homework(),
                self.app.on(|()| Msg::UseRules(RulesUse::SetAsHomework)),
            ));
        }

        let label = texts.for_teachers();
        html! { <Dropdown id="for-teachers" class="quiet" panel={menu_panel(label, move || items.clone())}>{ label }{ icon(icon::DOWN) }</Dropdown> }
    }

    /// Links to the lesson, the question and the level about the change.
    fn practice(&self, has_level: bool) -> Html {
        let lang = self.texts.lang();
        let address = self.address();
        html! {
            <p class="rule-practice row-lines">
                { self.lesson() }
                if let Some(question) = ServerQuestion::all().find(|question| question.rule == address) {
                    { link("", RoundTexts::new(lang).title(), &Route::BeTheServer(question.id.to_owned())) }
                }
                if has_level { { self.level_link("") } }
            </p>
        }
    }

    fn address(&self) -> String {
        rules_address(
            self.rules.set.policy(),
            self.rules.set.nodes().unwrap_or_default(),
        )
    }

    fn level_link(&self, class: &'static str) -> Option<Html> {
        Some(link(
            class,
            ChallengeTexts::new(self.texts.lang()).break_it(),
            &Route::Card(self.level()?),
        ))
    }

    /// The level of *Break it yourself* for a single change, if it has one.
    fn level(&self) -> Option<CardRoute> {
        let name = self.address();
        RULE_CHALLENGES
            .asked
            .contains(&name.as_str())
            .then(|| CardRoute::of_course(RULE_CHALLENGES.id, &name))
    }

    fn try_it(&self) -> Html {
        let onclick = self.app.on(|_| Msg::UseRules(RulesUse::Try));
        button("quiet", self.texts.try_it(), onclick)
    }

    fn copy_link(&self) -> Html {
        let label = RunTexts::new(self.texts.lang()).copy_link();
        button("quiet", label, self.app.on(|_| Msg::CopyLink))
    }
}
