//! The homework that a lecturer puts together in *Teach*. The browser remembers it.

mod offers;

use std::sync::Arc;

use flotilla_course::draft::{
    DraftItem, DraftMistake, HomeworkDraft, ItemField, ListedGoal, MAX_ITEMS, ReadyWorksheet,
};
use flotilla_exam::Kind;
use flotilla_simulator::scenario::Scenario;
use flotilla_text::i18n::{Lang, say};
pub use offers::{ItemPreview, OfferedLesson};

use crate::context::Context;
use crate::drafts;
use crate::effect::{FocusTarget, PageEffect};
use crate::learn::library::Library;
use crate::screen::Screen;
use crate::session::Session;
use crate::storage::ShelvedText;
use crate::unsaved::Unsaved;

const MAX_UNDO: usize = 100;

pub enum ComposerMsg {
    Title(String),
    Choose(ComposerChoices),
    /// Adds the card at this position of a lesson of the course.
    AddCard(&'static str, usize),
    Search(String),
    /// Shows the card at this position of a lesson of the course, or hides it again.
    Preview(&'static str, usize),
    AddExercises,
    /// Adds a task that begins at the shown moment of the lab's run.
    AddOwnTask,
    /// Adds an experiment that begins there.
    AddExperiment,
    /// Adds an item that another place has made.
    Add(Box<DraftItem>),
    Change(usize, ItemField, String),
    /// Has the text that students see with the right answer of a question.
    SetReason(usize, String),
    SetGoal(usize, ListedGoal),
    /// Allows an action in a task, or with `false` forbids it.
    Allow(usize, &'static str, bool),
    /// Opens the text of this item in the editor, or closes the editor.
    Edit(Option<usize>),
    /// Replaces the text of the item in the editor.
    Type(String),
    /// Swaps this item with the one before it.
    MoveUp(usize),
    Remove(usize),
    Undo,
    StartAnew,
    /// Opens the earlier homework at this position.
    Reopen(usize),
    /// Another tab has changed the homework.
    Refresh,
}

impl ComposerMsg {
    /// The position of the item that the message is about.
    const fn item(&mut self) -> Option<&mut usize> {
        match self {
            Self::Change(place, ..)
            | Self::SetReason(place, _)
            | Self::SetGoal(place, _)
            | Self::Allow(place, ..)
            | Self::Edit(Some(place))
            | Self::MoveUp(place)
            | Self::Remove(place) => Some(place),
            Self::Title(_)
            | Self::Choose(_)
            | Self::AddCard(..)
            | Self::Search(_)
            | Self::Preview(..)
            | Self::AddExercises
            | Self::AddOwnTask
            | Self::AddExperiment
            | Self::Add(_)
            | Self::Edit(None)
            | Self::Type(_)
            | Self::Undo
            | Self::StartAnew
            | Self::Reopen(_)
            | Self::Refresh => None,
        }
    }
}

/// The things that a lecturer does with homework that has no mistakes.
#[derive(Clone, Copy)]
pub enum HomeworkUse {
    Try,
    CopyLink,
    Save,
    Grade,
}

/// The state of the controls that add items.
#[derive(Clone, Copy)]
pub struct ComposerChoices {
    /// The id of the lesson whose cards are on offer, or nothing.
    pub lesson: &'static str,
    pub kind: Kind,
    pub level: u8,
    pub count: usize,
}

/// A field in which the lecturer types. One undo takes back all that they typed there.
#[derive(Clone, Copy, PartialEq)]
enum Typing {
    Title,
    Field(usize, ItemField),
    Reason(usize),
    Text(usize),
}

pub struct Composer {
    pub draft: HomeworkDraft,
    /// After a change, those that reading finds. After a check, also those that running finds.
    pub mistakes: Vec<DraftMistake>,
    /// The reason why a file, a card or a change was not taken.
    pub refusal: Option<String>,
    pub choices: ComposerChoices,
    pub search: String,
    pub preview: Option<ItemPreview>,
    /// The homework that another one has replaced, the latest first.
    pub shelf: Vec<HomeworkDraft>,
    /// The position of the item in the editor.
    pub edited: Option<usize>,
    /// The worksheet that opens when the course has arrived, which brings its translations.
    pub awaited: Option<ReadyWorksheet>,
    /// The finished worksheets that the lecturer has, as *Teach* offers them.
    originals: Vec<HomeworkDraft>,
    /// The browser's copy at the last look. It differs from `draft` by the changes that the browser has refused.
    shared: Option<HomeworkDraft>,
    earlier: Vec<HomeworkDraft>,
    typing: Option<Typing>,
}

impl Composer {
    pub(crate) fn restore(cx: &Context) -> Self {
        Self {
            // It gets its id when it is first shown.
            draft: drafts::draft(&cx.storage).unwrap_or_default(),
            mistakes: Vec::new(),
            refusal: None,
            choices: ComposerChoices {
                lesson: "",
                kind: Kind::Electable,
                level: 1,
                count: 3,
            },
            search: String::new(),
            preview: None,
            shelf: Vec::new(),
            edited: None,
            awaited: None,
            originals: Vec::new(),
            shared: drafts::shared_draft(&cx.storage),
            earlier: Vec::new(),
            typing: None,
        }
    }

    pub fn can_undo(&self) -> bool {
        !self.earlier.is_empty()
    }

    /// `None` unless the homework began as a finished worksheet.
    pub fn is_original(&self, draft: &HomeworkDraft) -> Option<bool> {
        ReadyWorksheet::is_public(&draft.id).then(|| self.originals.contains(draft))
    }

    /// If an original worksheet is open, the position of the lecturer's own version on the shelf.
    pub fn own_version(&self) -> Option<usize> {
        if !self.originals.contains(&self.draft) {
            return None;
        }
        self.shelf
            .iter()
            .position(|other| other.id == self.draft.id)
    }

    /// Names one of [`Self::shelf`] for deleting it.
    pub fn shelved_text(draft: &HomeworkDraft) -> ShelvedText {
        drafts::shelved_text(draft)
    }

    pub(crate) fn read_shelf(&mut self, cx: &Context) {
        self.shelf = drafts::shelf(&cx.storage);
    }

    pub(crate) fn retry(&mut self, cx: &Context) {
        if drafts::is_refused(&cx.storage) {
            self.follow_storage(cx);
            self.store(cx);
        }
    }

    fn find_originals(&mut self, lang: Lang) {
        let drafts = self.shelf.iter().chain([&self.draft]);
        let used = ReadyWorksheet::ALL
            .into_iter()
            .filter(|worksheet| drafts.clone().any(|draft| draft.id == worksheet.id));
        self.originals = used.flat_map(|worksheet| worksheet.draft(lang)).collect();
    }

    /// The number of items that can still be added.
    pub fn room(&self) -> usize {
        MAX_ITEMS.saturating_sub(self.draft.items.len())
    }

    /// The cards of the course that fit the search, or else those of the chosen lesson.
    pub fn offers(&self, library: &Library, lang: Lang) -> Vec<OfferedLesson> {
        offers::offers(library, &self.search, self.choices.lesson, lang)
    }

    pub(crate) fn show(&mut self, cx: &mut Context) {
        cx.show(Screen::Composer);
        self.refusal = None;
        self.follow_storage(cx);
        self.read_shelf(cx);
        if self.draft.id.is_empty() {
            self.draft = blank(cx);
        }
        self.find_originals(cx.lang);
        self.read(cx);
    }

    /// Takes over what another tab has stored. *Undo* would take back that tab's work, so it begins anew.
    fn follow_storage(&mut self, cx: &Context) {
        let shared = drafts::shared_draft(&cx.storage);
        let Some(stored) = shared.filter(|stored| Some(stored) != self.shared.as_ref()) else {
            return;
        };
        self.shared = Some(stored.clone());

        // The other tab has not seen the changes that the browser refused, so they go on the shelf.
        if let Some(refused) = drafts::draft(&cx.storage).filter(|own| *own != stored) {
            drafts::shelve(&refused, &cx.storage);
            drafts::keep_draft(&stored, &cx.storage);
        }

        self.edited = self
            .edited
            .and_then(|place| find_again(&self.draft, place, &stored));
        self.draft = stored;
        self.read_shelf(cx);
        self.earlier.clear();
        self.typing = None;
        self.read(cx);
    }

    /// Replaces the draft by the lesson of a file.
    pub(crate) fn open(&mut self, scenario: &Scenario, file: &str, cx: &mut Context) {
        self.follow_storage(cx);
        match HomeworkDraft::of_lesson(scenario, cx.lang) {
            Ok(mut draft) => {
                draft.take_comments(file);
                self.refusal = None;
                self.replace(draft, cx);
                self.check(cx);
            }
            Err(why) => self.refusal = Some(why),
        }
    }

    pub(crate) fn open_awaited(&mut self, library: &Library, cx: &mut Context) {
        if library.is_loading() {
            return;
        }
        match self
            .awaited
            .take()
            .map(|worksheet| worksheet.draft(cx.lang))
        {
            Some(Ok(draft)) => self.replace(draft, cx),
            Some(Err(why)) => self.refusal = Some(why),
            None => {}
        }
        if cx.screen() == Screen::Composer {
            self.find_originals(cx.lang);
        }
    }

    pub(crate) fn update(
        &mut self,
        mut msg: ComposerMsg,
        library: &Library,
        lab: &Session,
        cx: &mut Context,
    ) {
        self.refusal = None;

        // The positions in the message refer to what this tab shows. Another tab may have changed that since.
        let shown = self.draft.clone();
        let mut reopened = None;
        if let ComposerMsg::Reopen(place) = msg {
            reopened = self.shelf.get(place).cloned();
        }
        self.follow_storage(cx);
        if let Some(place) = msg.item() {
            let Some(found) = find_again(&shown, *place, &self.draft) else {
                self.refusal = Some(say!(cx.lang, "Another tab has removed that item."));
                return;
            };
            *place = found;
        }

        // Only a run shows that a goal needs no student, or that the solution is now forbidden.
        let needs_check = matches!(
            msg,
            ComposerMsg::AddOwnTask | ComposerMsg::SetGoal(..) | ComposerMsg::Allow(..)
        );

        let mut draft = self.draft.clone();
        let mut typing = None;
        let count = draft.items.len();
        match msg {
            ComposerMsg::Title(title) => {
                draft.title = title.replace(char::is_control, " ");
                typing = Some(Typing::Title);
            }
            ComposerMsg::Choose(choices) => {
                if choices.lesson != self.choices.lesson {
                    self.search.clear();
                }
                self.choices = choices;
            }
            ComposerMsg::Search(search) => {
                self.search = search;
                self.choices.lesson = "";
            }
            ComposerMsg::Preview(lesson, place) => {
                let closed = self.preview.take();
                if closed.is_none_or(|closed| (closed.lesson, closed.place) != (lesson, place)) {
                    self.preview = self.card(lesson, place, library, cx.lang);
                }
            }

            ComposerMsg::AddCard(lesson, place) if self.room() > 0 => {
                if let Some(card) = self.card(lesson, place, library, cx.lang) {
                    add(&mut draft, &card.item, cx);
                }
            }
            ComposerMsg::AddExercises => {
                for _ in 0..self.choices.count.min(self.room()) {
                    add(
                        &mut draft,
                        &DraftItem::exercise(self.choices.kind, self.choices.level),
                        cx,
                    );
                }
            }
            ComposerMsg::AddOwnTask if self.room() > 0 => {
                let task = lab.timeline(|timeline| DraftItem::of_run(timeline.run(), cx.lang));
                add(&mut draft, &task, cx);
            }
            ComposerMsg::AddExperiment if self.room() > 0 => {
                let experiment =
                    lab.timeline(|timeline| DraftItem::experiment(timeline.run(), cx.lang));
                add(&mut draft, &experiment, cx);
            }
            ComposerMsg::Add(item) if self.room() > 0 => add(&mut draft, &item, cx),
            ComposerMsg::Add(_) => {
                self.refusal = Some(say!(
                    cx.lang,
                    "This homework is full. Remove an item first."
                ));
            }

            ComposerMsg::SetGoal(place, goal) if place < count => {
                draft.items[place] = Arc::new(draft.items[place].with_goal(&goal, cx.lang));
            }
            ComposerMsg::Allow(place, verb, is_allowed) if place < count => {
                match draft.items[place].with_verb(verb, is_allowed) {
                    Some(item) => draft.items[place] = Arc::new(item),
                    None => {
                        self.refusal = Some(say!(cx.lang, "A task must allow at least one action."))
                    }
                }
            }
            ComposerMsg::Change(place, field, text) if place < count => {
                draft.items[place] = Arc::new(draft.items[place].with_field(field, &text, cx.lang));
                typing = Some(Typing::Field(place, field));
            }
            ComposerMsg::SetReason(place, text) if place < count => {
                draft.items[place] = Arc::new(draft.items[place].with_reason(&text, cx.lang));
                typing = Some(Typing::Reason(place));
            }

            ComposerMsg::Edit(Some(place)) if place < count => self.edit(place, cx),
            ComposerMsg::Edit(_) => self.close_editor(cx),
            ComposerMsg::Type(text) => {
                if let Some(place) = self.edited {
                    draft.items[place] = Arc::new(DraftItem::new(&text));
                    typing = Some(Typing::Text(place));
                } else {
                    self.refusal = Some(say!(cx.lang, "Another tab has removed that item."));
                }
            }

            ComposerMsg::MoveUp(place) if (1..count).contains(&place) => {
                draft.items.swap(place - 1, place);
            }
            ComposerMsg::Remove(place) if place < count => {
                draft.items.remove(place);
                self.edited = None;
            }

            ComposerMsg::Undo => return self.undo(cx),
            ComposerMsg::StartAnew => return self.replace(blank(cx), cx),
            ComposerMsg::Reopen(_) => return self.replace(reopened.unwrap_or(draft), cx),

            ComposerMsg::AddCard(..)
            | ComposerMsg::AddOwnTask
            | ComposerMsg::AddExperiment
            | ComposerMsg::Change(..)
            | ComposerMsg::SetReason(..)
            | ComposerMsg::SetGoal(..)
            | ComposerMsg::Allow(..)
            | ComposerMsg::Refresh
            | ComposerMsg::MoveUp(_)
            | ComposerMsg::Remove(_) => {}
        }

        if draft.items.len() > count && self.edited.is_none() {
            cx.effects
                .push(PageEffect::Focus(FocusTarget::DraftItem(count)));
        }
        if draft != self.draft {
            self.change(draft, typing, cx);
            if needs_check {
                self.check(cx);
            }
        }
    }

    fn undo(&mut self, cx: &mut Context) {
        let Some(earlier) = self.earlier.pop() else {
            return;
        };

        self.typing = None;
        self.edited = None;
        let is_other_homework = earlier.id != self.draft.id || self.shelf.contains(&earlier);
        if is_other_homework && !drafts::shelve(&self.draft, &cx.storage) {
            self.earlier.push(earlier.clone());
            return cx.ask_about(Unsaved::Homework { new: earlier });
        }
        self.set(earlier, cx);
        self.read_shelf(cx);
    }

    fn card(
        &mut self,
        lesson: &'static str,
        place: usize,
        library: &Library,
        lang: Lang,
    ) -> Option<ItemPreview> {
        match ItemPreview::of(lesson, place, library, lang)? {
            Ok(card) => Some(card),
            Err(why) => {
                self.refusal = Some(why);
                None
            }
        }
    }

    /// Opens another homework. The present one goes on the shelf, which outlasts a reload.
    fn replace(&mut self, draft: HomeworkDraft, cx: &mut Context) {
        self.edited = None;
        if draft == self.draft {
            return;
        }

        if drafts::shelve(&self.draft, &cx.storage) {
            self.replace_anyway(draft, cx);
        } else {
            cx.ask_about(Unsaved::Homework { new: draft });
        }
    }

    pub(crate) fn replace_anyway(&mut self, draft: HomeworkDraft, cx: &Context) {
        self.change(draft, None, cx);
        self.read_shelf(cx);
    }

    /// The lesson and the students' link. With a mistake, the focus goes to that instead.
    pub(crate) fn finish(&mut self, cx: &mut Context) -> Option<(Scenario, String)> {
        self.follow_storage(cx);
        self.mistakes.clear();
        match self.draft.finish(cx.lang) {
            Ok(finished) => return Some(finished),
            Err(mistakes) => self.mistakes = mistakes,
        }

        if let Some(place) = self.mistakes.first().and_then(|mistake| mistake.item) {
            if self.edited != Some(place) {
                self.edited = None;
                cx.effects
                    .push(PageEffect::Focus(FocusTarget::DraftItem(place)));
            }
        } else {
            self.edited = None;
        }
        None
    }

    fn edit(&mut self, place: usize, cx: &mut Context) {
        self.edited = Some(place);
        cx.effects.push(PageEffect::Focus(FocusTarget::Editor));
    }

    fn close_editor(&mut self, cx: &mut Context) {
        if let Some(place) = self.edited.take() {
            self.check(cx);
            cx.effects
                .push(PageEffect::Focus(FocusTarget::DraftItem(place)));
        }
    }

    fn change(&mut self, draft: HomeworkDraft, typing: Option<Typing>, cx: &Context) {
        let goes_on_typing = typing.is_some() && typing == self.typing;
        if !goes_on_typing && !self.draft.id.is_empty() {
            if self.earlier.len() == MAX_UNDO {
                self.earlier.remove(0);
            }
            self.earlier.push(self.draft.clone());
        }
        self.typing = typing;
        self.set(draft, cx);
    }

    fn set(&mut self, draft: HomeworkDraft, cx: &Context) {
        self.draft = draft;
        self.store(cx);
        self.read(cx);
    }

    fn store(&mut self, cx: &Context) {
        drafts::keep_draft(&self.draft, &cx.storage);
        self.shared = drafts::shared_draft(&cx.storage);
    }

    /// A draft without items is no mistake until the lecturer wants to use it.
    fn read(&mut self, cx: &Context) {
        self.mistakes.clear();
        if !self.draft.items.is_empty() {
            self.mistakes = self.draft.read(cx.lang).err().unwrap_or_default();
        }
    }

    fn check(&mut self, cx: &Context) {
        self.mistakes = self.draft.finish(cx.lang).err().unwrap_or_default();
    }
}

fn add(draft: &mut HomeworkDraft, item: &DraftItem, cx: &Context) {
    draft.add(item, cx.host.random_below(u32::MAX.into()) as u32);
}

fn blank(cx: &Context) -> HomeworkDraft {
    HomeworkDraft {
        id: format!("homework-{}", cx.host.date()),
        title: say!(cx.lang, "Homework"),
        items: Vec::new(),
    }
}

/// The position in `draft` of the item that `shown` has at `place`.
fn find_again(shown: &HomeworkDraft, place: usize, draft: &HomeworkDraft) -> Option<usize> {
    if shown == draft {
        return Some(place);
    }
    if shown.id != draft.id {
        return None;
    }

    let item = shown.items.get(place)?;
    if let Some(position) = draft.items.iter().position(|other| other == item) {
        return Some(position);
    }

    // The item has changed. A text with mistakes has no id, but it is the same item if all others are.
    let mut ids = draft.items.iter().map(|other| other.id());
    if let Some(position) = ids.position(|id| !id.is_empty() && id == item.id()) {
        return Some(position);
    }
    let has_same_others = draft.items.len() == shown.items.len()
        && draft.items[..place] == shown.items[..place]
        && draft.items[place + 1..] == shown.items[place + 1..];
    let lacks_id = |draft: &HomeworkDraft| draft.items[place].id().is_empty();
    (has_same_others && (lacks_id(shown) || lacks_id(draft))).then_some(place)
}
