//! A browser with tabs, a history and a storage, and the things that its user does often.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::fs;
use std::path::Path;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

use flotilla_app::effect::{PageEffect, SiteFile, Timer};
use flotilla_app::host::{Clock, LocalFuture, PageHost, StorageArea, UserFile};
use flotilla_app::note::Note;
use flotilla_app::route::Route;
use flotilla_app::screen::Place;
use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_app::{App, Msg, MsgOutcome, ScriptCall};
use flotilla_course::draft::FrozenWorksheet;
use flotilla_raft::{NodeId, Time};
use flotilla_simulator::scenario::{Step, Verb};
use flotilla_simulator::sim::Config;
use flotilla_text::i18n::Lang;

pub fn project_file(path: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../..")
        .join(path);
    fs::read_to_string(path).expect("the project has this file")
}

#[derive(Clone, Copy, PartialEq, Default, Debug)]
pub enum StorageState {
    #[default]
    Works,
    /// The keys and values that all tabs share may have so many bytes.
    Quota(usize),
    /// Nothing may grow, not even in the storage of a tab.
    Full,
    Missing,
}

pub type Entries = RefCell<BTreeMap<String, String>>;

fn bytes_of(entries: &Entries) -> usize {
    let entries = entries.borrow();
    let sizes = entries.iter().map(|(key, value)| key.len() + value.len());
    sizes.sum()
}

/// All that the tabs of one browser share.
#[derive(Clone, Default)]
pub struct Browser {
    pub storage: Entries,
    pub state: Cell<StorageState>,
    /// In ms since 1970. It advances with each look at it.
    pub date: Cell<u64>,
    pub utc_offset_minutes: i64,
    pub is_embedded: bool,
    pub lacks_frozen_worksheets: Cell<bool>,
}

impl Browser {
    /// Sets the quota so that this many more bytes fit.
    pub fn leave_room(&self, bytes: usize) {
        let quota = bytes_of(&self.storage) + bytes;
        self.state.set(StorageState::Quota(quota));
    }
}

struct TabHost {
    browser: Rc<Browser>,
    storage: Entries,
}

impl TabHost {
    fn entries(&self, area: StorageArea) -> &Entries {
        match area {
            StorageArea::Browser => &self.browser.storage,
            StorageArea::Tab => &self.storage,
        }
    }
}

impl PageHost for TabHost {
    fn clock(&self) -> Clock {
        thread_local!(static NOW: Cell<f64> = const { Cell::new(0.0) });
        Clock {
            millis: || NOW.replace(NOW.get() + 0.1),
            wake: || (),
        }
    }

    fn date(&self) -> u64 {
        self.browser.date.replace(self.browser.date.get() + 1) + 1
    }

    fn utc_offset_minutes(&self) -> i64 {
        self.browser.utc_offset_minutes
    }

    fn random_below(&self, bound: u64) -> u64 {
        // A hundred steps, and within a wide step a number that does not return.
        let date = self.date();
        date * 37 % 100 * bound / 100 + date % (bound / 100).max(1)
    }

    fn is_embedded(&self) -> bool {
        self.browser.is_embedded
    }

    fn read(&self, area: StorageArea, key: &str) -> Option<String> {
        assert!(!self.is_embedded(), "an embedded page reads {key}");
        if self.browser.state.get() == StorageState::Missing {
            return None;
        }
        self.entries(area).borrow().get(key).cloned()
    }

    fn write(&self, area: StorageArea, key: &str, value: &str) -> bool {
        assert!(!self.is_embedded(), "an embedded page writes {key}");
        let quota = match (self.browser.state.get(), area) {
            (StorageState::Missing, _) => return false,
            (StorageState::Full, _) => 0,
            (StorageState::Quota(bytes), StorageArea::Browser) => bytes,
            (StorageState::Quota(_), StorageArea::Tab) | (StorageState::Works, _) => usize::MAX,
        };

        let entries = self.entries(area);
        let old_bytes = self.read(area, key).map_or(0, |old| key.len() + old.len());
        let growth = (key.len() + value.len()).saturating_sub(old_bytes);
        let fits = growth == 0 || bytes_of(entries) + growth <= quota;
        if fits {
            entries
                .borrow_mut()
                .insert(key.to_owned(), value.to_owned());
        }
        fits
    }

    fn remove(&self, area: StorageArea, key: &str) {
        if self.browser.state.get() != StorageState::Missing {
            self.entries(area).borrow_mut().remove(key);
        }
    }

    fn names(&self, area: StorageArea) -> Vec<String> {
        assert!(!self.is_embedded(), "an embedded page lists the keys");
        if self.browser.state.get() == StorageState::Missing {
            return Vec::new();
        }
        self.entries(area).borrow().keys().cloned().collect()
    }

    fn slice_millis(&self) -> f64 {
        30.0
    }

    fn pause(&self) -> LocalFuture<()> {
        Box::pin(async {})
    }

    fn frozen_worksheet(&self, worksheet: FrozenWorksheet) -> LocalFuture<Result<String, String>> {
        let name = worksheet.file_name();
        let text = if self.browser.lacks_frozen_worksheets.get() {
            Err(format!("{name}: HTTP 404"))
        } else {
            Ok(project_file(&format!("crates/course/frozen/{name}")))
        };
        Box::pin(async { text })
    }
}

pub struct Tab {
    host: Rc<TabHost>,
    pub app: App,
    pub history: Vec<String>,
    /// The position of the shown entry in `history`.
    pub at: usize,
    /// Files on their way, and work that has not yet ended.
    waiting: VecDeque<LocalFuture<Msg>>,
    timers: Vec<Timer>,
    /// `false` leaves fetches and work waiting until [`Self::settle`].
    pub is_quick: bool,
    pub clipboard: String,
    pub downloads: Vec<(String, Vec<u8>)>,
    /// The page has said that the browser cannot remember something.
    pub was_warned: bool,
    /// The page has said that a run is too long to remember.
    pub has_too_long_run: bool,
}

impl Tab {
    pub fn new() -> Self {
        Self::open(&Rc::default(), "")
    }

    pub fn open(browser: &Rc<Browser>, address: &str) -> Self {
        let host = TabHost {
            browser: browser.clone(),
            storage: Entries::default(),
        };
        let mut tab = Self::load(Rc::new(host), vec![address.to_owned()], 0, false);
        tab.settle();
        tab
    }

    fn load(host: Rc<TabHost>, history: Vec<String>, at: usize, is_return: bool) -> Self {
        let (app, response) = App::start(host.clone(), Lang::English, &history[at], is_return);
        let mut tab = Self {
            host,
            app,
            history,
            at,
            waiting: VecDeque::new(),
            timers: Vec::new(),
            is_quick: true,
            clipboard: String::new(),
            downloads: Vec::new(),
            was_warned: false,
            has_too_long_run: false,
        };
        tab.respond(response);
        tab
    }

    pub fn browser(&self) -> &Rc<Browser> {
        &self.host.browser
    }

    pub fn storage(&self) -> &Entries {
        &self.host.storage
    }

    pub fn address(&self) -> &str {
        &self.history[self.at]
    }

    pub fn reload(&mut self) {
        self.send(Msg::Leave);
        *self = Self::load(self.host.clone(), self.history.clone(), self.at, true);
        self.settle();
    }

    /// Leaves the page without its knowledge, and opens its first screen again in this tab.
    pub fn start_anew(&mut self) {
        *self = Self::load(self.host.clone(), vec![String::new()], 0, false);
    }

    /// The tab as a reload would show it, in a copy of the browser.
    pub fn reloaded_copy(&mut self) -> Self {
        self.send(Msg::Leave);
        let host = TabHost {
            browser: Rc::new((**self.browser()).clone()),
            storage: self.storage().clone(),
        };
        Self::load(Rc::new(host), self.history.clone(), self.at, true)
    }

    pub fn send(&mut self, msg: Msg) {
        let response = self.app.update(msg);
        self.respond(response);
        if self.is_quick {
            self.settle();
        }
    }

    fn respond(&mut self, response: MsgOutcome) {
        self.was_warned |= matches!(
            self.app.note(),
            Some(Note::StorageRefused | Note::RunTooLong)
        );
        self.was_warned |= self.app.unsaved().is_some();
        self.has_too_long_run |= self.app.note() == Some(&Note::RunTooLong);
        self.waiting.extend(response.work);
        for effect in response.effects {
            match effect {
                PageEffect::ShowAddress {
                    address,
                    is_new_page: true,
                } => self.push(address),
                PageEffect::ShowAddress { address, .. } => self.history[self.at] = address,
                PageEffect::Fetch(file) => self.waiting.push_back(Box::pin(async move {
                    Msg::Fetched(file, Ok(site_file(file)))
                })),
                PageEffect::StartTimer(timer) => self.timers.push(timer),
                PageEffect::CopyLink { address, purpose } => {
                    self.clipboard.clone_from(&address);
                    let link = format!("https://example.org/#{address}");
                    self.waiting.push_back(Box::pin(async move {
                        Msg::Copied {
                            link,
                            purpose,
                            is_on_clipboard: true,
                        }
                    }));
                }
                PageEffect::CopyStory(text) => self.clipboard = text,
                PageEffect::Download { name, bytes } => self.downloads.push((name, bytes)),
                PageEffect::Draw
                | PageEffect::OpenChapter(_)
                | PageEffect::Export { .. }
                | PageEffect::Focus(_) => {}
            }
        }
    }

    fn push(&mut self, address: String) {
        self.history.truncate(self.at + 1);
        self.history.push(address);
        self.at += 1;
    }

    /// Delivers all files, finishes all work, and lets the playhead arrive.
    pub fn settle(&mut self) {
        loop {
            let msg = match self.waiting.pop_front() {
                Some(mut work) => match work.as_mut().poll(&mut Context::from_waker(Waker::noop()))
                {
                    Poll::Ready(msg) => msg,
                    // The job was stopped.
                    Poll::Pending => continue,
                },
                None if self
                    .app
                    .shown_session()
                    .is_some_and(|it| it.time().under_way.is_some()) =>
                {
                    Msg::Tick(0.0)
                }
                None => return,
            };
            let response = self.app.update(msg);
            self.respond(response);
        }
    }

    /// Lets a few frames and all timers pass.
    pub fn wait(&mut self) {
        for _ in 0..3 {
            self.send(Msg::Tick(0.1));
        }
        for timer in std::mem::take(&mut self.timers) {
            self.send(Msg::Timer(timer));
        }
    }

    /// Types an address into the address bar.
    pub fn visit(&mut self, address: &str) {
        self.push(address.to_owned());
        self.send(Msg::Visit {
            address: address.to_owned(),
            is_return: false,
        });
    }

    /// *Back* for −1, *Forward* for 1. Does nothing at the ends of the history.
    pub fn traverse(&mut self, by: isize) {
        if let Some(at) = self
            .at
            .checked_add_signed(by)
            .filter(|&at| at < self.history.len())
        {
            self.at = at;
            self.send(Msg::Visit {
                address: self.address().to_owned(),
                is_return: true,
            });
        }
    }

    /// Follows a link of the page.
    pub fn follow(&mut self, address: &str) {
        self.send(Msg::Go(Route::parse(address)));
    }

    /// Presses a place in the header.
    pub fn go_to(&mut self, place: Place) {
        self.follow(&self.app.route_to(place).to_string());
    }

    pub fn drop_file(&mut self, name: &str, text: &str) {
        self.send(Msg::OpenFiles(vec![UserFile::of_bytes(
            name.to_owned(),
            text.into(),
        )]));
    }

    pub fn act(&mut self, act: Act) {
        self.send(Msg::Act(act));
    }

    pub fn crash(&mut self, server: u8) {
        self.act(Act::Do(Verb::Crash(node(server).into())));
    }

    pub fn pause_server(&mut self, server: u8) {
        self.act(Act::Do(Verb::Pause(node(server).into())));
    }

    /// Lets so many milliseconds of the shown run pass.
    pub fn run_for(&mut self, millis: u64) {
        let until = Time(self.app.session().time().now.0 + millis * 1_000);
        self.send(Msg::Script(ScriptCall::RunUntil(until)));
    }

    /// Makes a run of the user's own with this seed, and lets the browser remember it.
    pub fn make_run(&mut self, seed: u64) {
        self.act(Act::NewRun {
            config: Box::new(Config::fresh()),
            seed,
        });
        self.run_for(500);
        self.crash(1);
        self.wait();
    }

    pub fn seed(&self) -> u64 {
        self.app.session().run().seed
    }
}

pub fn node(number: u8) -> NodeId {
    NodeId::new(number).expect("a server has this number")
}

/// The steps that the user has taken in the shown branch.
pub fn own_steps(session: &Session) -> Vec<Step> {
    session
        .script()
        .steps
        .into_iter()
        .filter(Step::is_by_user)
        .collect()
}

fn site_file(file: SiteFile) -> String {
    project_file(&match file {
        SiteFile::Lesson(id) => format!("course/lessons/{id}.toml"),
        SiteFile::ExampleLog => "examples/example.log".to_owned(),
        SiteFile::Figure(id) => format!("course/figures/{id}.toml"),
        SiteFile::Chapter(_) | SiteFile::Answers | SiteFile::Keywords | SiteFile::Recaps => {
            file.path()
        }
    })
}
