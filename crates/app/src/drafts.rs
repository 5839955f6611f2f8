//! Stores the open homework and the earlier ones. All tabs share them, so each change begins with what is stored.

use std::sync::Arc;

use flotilla_course::draft::{DraftItem, HomeworkDraft};

use crate::storage::{Shelf, ShelvedText, Storage, Stored};

const EARLIER: Shelf = Shelf(Stored::EarlierDrafts);
/// Stands between the id, the title and the text of each item.
const BETWEEN_PARTS: &str = "\0";

pub(crate) fn draft(storage: &Storage) -> Option<HomeworkDraft> {
    read(&storage.recall(Stored::HomeworkDraft)?)
}

/// The homework that other tabs see, even if the browser has refused a newer one from this tab.
pub(crate) fn shared_draft(storage: &Storage) -> Option<HomeworkDraft> {
    read(&storage.recall_stored(&Stored::HomeworkDraft.into())?)
}

/// The homework leaves the shelf only once it is stored as the open one.
pub(crate) fn keep_draft(draft: &HomeworkDraft, storage: &Storage) {
    let text = write(draft);
    if storage.keep(Stored::HomeworkDraft, &text) {
        EARLIER.with(text).remove(storage);
    }
}

pub(crate) fn is_refused(storage: &Storage) -> bool {
    storage.refused_work(Stored::HomeworkDraft).is_some()
}

pub(crate) fn shelved_text(draft: &HomeworkDraft) -> ShelvedText {
    EARLIER.with(write(draft))
}

/// The earlier homework, without the open one.
pub(crate) fn shelf(storage: &Storage) -> Vec<HomeworkDraft> {
    let open = storage.recall(Stored::HomeworkDraft);
    let mut earlier = EARLIER.texts(storage);
    earlier.retain(|text| Some(text) != open.as_ref());
    earlier.iter().filter_map(|text| read(text)).collect()
}

/// The open homework, and the earlier ones.
pub(crate) fn all_drafts(storage: &Storage) -> Vec<HomeworkDraft> {
    draft(storage).into_iter().chain(shelf(storage)).collect()
}

/// Puts the homework on the shelf, unless it is empty. Returns `false` if the browser refuses it.
pub(crate) fn shelve(draft: &HomeworkDraft, storage: &Storage) -> bool {
    if draft.items.is_empty() {
        return true;
    }
    let text = write(draft);
    let mut earlier = EARLIER.texts(storage);
    earlier.retain(|other| *other != text);
    earlier.insert(0, text);
    EARLIER.store(&earlier, storage)
}

fn write(draft: &HomeworkDraft) -> String {
    let mut parts = vec![draft.id.as_str(), &draft.title];
    parts.extend(draft.items.iter().map(|item| item.text()));
    parts.join(BETWEEN_PARTS)
}

fn read(text: &str) -> Option<HomeworkDraft> {
    let mut parts = text.split(BETWEEN_PARTS);
    Some(HomeworkDraft {
        id: parts.next()?.to_owned(),
        title: parts.next()?.to_owned(),
        items: parts.map(|text| Arc::new(DraftItem::new(text))).collect(),
    })
}
