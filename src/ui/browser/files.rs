//! Hands the user's files to the app: chosen ones, dropped ones, and those in a folder.

use std::rc::Rc;

use flotilla_app::Msg;
use flotilla_app::host::{ReadBytes, UserFile};
use flotilla_grading::is_clutter;
use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, DataTransfer, Event, File, FileList, HtmlElement};

use super::AppHandle;
use crate::ui::widgets::dom;

#[wasm_bindgen]
extern "C" {
    /// A dropped file or folder, or the reader of a folder.
    type Entry;
    #[wasm_bindgen(method, js_name = webkitGetAsEntry)]
    fn of_item(this: &Entry) -> Option<Entry>;
    #[wasm_bindgen(method, getter, js_name = isDirectory)]
    fn is_folder(this: &Entry) -> bool;
    #[wasm_bindgen(method, getter, js_name = fullPath)]
    fn path(this: &Entry) -> String;
    #[wasm_bindgen(method)]
    fn file(this: &Entry, resolve: &Function, reject: &Function);
    #[wasm_bindgen(method, js_name = createReader)]
    fn children(this: &Entry) -> Entry;
    #[wasm_bindgen(method, js_name = readEntries)]
    fn read_some(this: &Entry, resolve: &Function, reject: &Function);
}

/// The id of the page's hidden field for files.
pub(crate) const FILE_INPUT: &str = "open-files";

/// Opens the browser's dialog for files.
pub(crate) fn choose_files() {
    if let Some(input) = dom::document().and_then(|document| document.get_element_by_id(FILE_INPUT))
    {
        input.unchecked_into::<HtmlElement>().click();
    }
}

/// Opens the files of a file field. The field may be cleared afterwards.
pub(crate) fn open_chosen(list: Option<FileList>, app: &AppHandle) {
    let files = chosen(list);
    if !files.is_empty() {
        app.send(Msg::OpenFiles(files));
    }
}

pub(crate) fn pasted_text(event: &Event) -> Option<String> {
    let data = Reflect::get(event, &"clipboardData".into()).ok()?;
    data.dyn_ref::<DataTransfer>()?.get_data("text").ok()
}

pub(crate) fn open_dropped(data: &DataTransfer, app: &AppHandle) {
    match folders(data) {
        Some(entries) => app.send_later(async { Msg::OpenFiles(files_in(entries).await) }),
        None => open_chosen(data.files(), app),
    }
}

/// The content is `None` if the browser may not read the file.
fn user_file(path: String, content: Option<Blob>) -> UserFile {
    let size = content.as_ref().map_or(0, |content| content.size() as u64);
    let read: ReadBytes = Rc::new(move |most| {
        let content = content.clone();
        Box::pin(async move { bytes(&content?, most).await })
    });
    UserFile { path, size, read }
}

pub(super) fn blob(bytes: &[u8]) -> Option<Blob> {
    Blob::new_with_u8_array_sequence(&Array::of1(&Uint8Array::from(bytes))).ok()
}

/// The first `most` bytes.
async fn bytes(file: &Blob, most: usize) -> Option<Vec<u8>> {
    let start = file.slice_with_i32_and_i32(0, most as i32).ok()?;
    let buffer = JsFuture::from(start.array_buffer()).await.ok()?;
    Some(Uint8Array::new(&buffer).to_vec())
}

fn field(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

/// The files of a file field. Those of a chosen folder come in the order of their paths.
fn chosen(list: Option<FileList>) -> Vec<UserFile> {
    let files = (0..).map_while(|place| list.as_ref()?.get(place));
    let files = files.map(|file| user_file(path_of(&file), Some(file.into())));
    tidy(files.collect())
}

/// The path within a chosen folder, or else the file's name.
fn path_of(file: &File) -> String {
    match field(file, "webkitRelativePath").as_string() {
        Some(path) if !path.is_empty() => path,
        _ => file.name(),
    }
}

/// Everything that was dropped, if a folder is among it. The browser tells this only during the event.
fn folders(data: &DataTransfer) -> Option<Vec<Entry>> {
    let items = Array::from(&field(data, "items"));
    let entries = items.iter().map(JsCast::unchecked_into::<Entry>);
    let entries: Vec<_> = entries.filter_map(|item| item.of_item()).collect();
    entries.iter().any(Entry::is_folder).then_some(entries)
}

/// The files within these entries.
async fn files_in(mut entries: Vec<Entry>) -> Vec<UserFile> {
    let mut files = Vec::new();
    while let Some(entry) = entries.pop() {
        let path = entry.path().trim_start_matches('/').to_owned();
        if !entry.is_folder() {
            let file = answer(&entry, Entry::file).await;
            files.push(user_file(path, file.map(JsCast::unchecked_into)));
            continue;
        }
        let reader = entry.children();
        // The reader gives a hundred entries at a time, and then none.
        loop {
            let Some(some) = answer(&reader, Entry::read_some).await else {
                files.push(user_file(path, None));
                break;
            };
            let some = Array::from(&some);
            if some.length() == 0 {
                break;
            }
            entries.extend(some.iter().map(JsCast::unchecked_into));
        }
    }
    tidy(files)
}

async fn answer(entry: &Entry, ask: fn(&Entry, &Function, &Function)) -> Option<JsValue> {
    let promise = Promise::new(&mut |resolve, reject| ask(entry, &resolve, &reject));
    JsFuture::from(promise).await.ok()
}

fn tidy(mut files: Vec<UserFile>) -> Vec<UserFile> {
    files.retain(|file| !is_clutter(&file.path));
    if files.iter().any(|file| file.path.contains('/')) {
        files.sort_by(|one, other| one.path.cmp(&other.path));
    }
    files
}
