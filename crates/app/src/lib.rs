//! The state of Flotilla's page, without a browser.
//!
//! A [`Msg`] goes into the [`App`], its state changes, and [effects](effect::PageEffect) come out. The page draws the
//! state and carries out the effects. The clock and the storage are passed in as a [`host::PageHost`], so a test can
//! simulate whole visits.
//!
//! | module | job |
//! | --- | --- |
//! | `app` | hands each message to its place, and decides what concerns several places: navigation, opening and sharing |
//! | [`screen`], [`route`] | the places, their screens and the dialogs; the one parser and printer of addresses |
//! | [`keys`] | the table of keys. Their meaning depends on what the screen [offers](App::offer) |
//! | [`session`] | one run with its playhead, and the views of it. Each place has its own, and only the shown one gets time |
//! | [`learn`], [`rules`], [`exam`], [`your_raft`] | the state of these places. *Rules* plays two sessions in step |
//! | `talk`, [`composer`], [`grading`] | the state of *Teach* |
//! | [`be_the_server`] | the questions in which the reader decides for a server |
//! | [`details`], [`stepper`] | the side panel and its tab; where *Next* and *Back* lead among captions |
//! | [`diagram`] | the content and the layout of *Messages* and *Clients* |
//! | [`race`] | who would win the next election, for every length of one timeout |
//! | [`what_if`] | a run beside the same actions with one change, and how their outcomes differ |
//! | [`chapter`], [`slides`] | the figures of a chapter, each with a session of its own; the same chapter before a class |
//! | [`settings`] | the settings of the whole cluster, and the runs that they start |
//! | [`in_effect`], [`members`] | the faults and settings that are in effect; the voters during a membership change |
//! | [`storage`] | the table of all that the browser stores |
//! | [`memory`], `drafts`, [`unsaved`] | store runs and homework drafts, and keep the ones that they replace |
//! | [`files`], `sources`, [`editor`] | detect the kind of an opened file, keep its text, and hold the editor's draft |
//! | [`note`], [`job`] | the messages under the header, and long work in slices |
//!
//! A *place* is one of the six areas of the page, such as *Lab* or *Learn*. It gives its session `Controls`, which say what
//! the user may do there and where *Step* stops. The host provides only what the app needs synchronously; everything else is
//! an effect. Long work, such as checking a log, is a future that ends in a message.

mod app;
pub mod be_the_server;
pub mod by_address;
pub mod chapter;
pub mod composer;
mod context;
pub mod details;
pub mod diagram;
mod drafts;
pub mod editor;
pub mod effect;
pub mod exam;
pub mod file_name;
pub mod files;
pub mod grading;
pub mod host;
pub mod in_effect;
pub mod job;
pub mod keys;
pub mod learn;
pub mod members;
pub mod memory;
pub mod note;
pub mod race;
pub mod route;
pub mod rules;
pub mod screen;
pub mod session;
pub mod settings;
mod slide_choice;
pub mod slides;
mod sources;
pub mod stepper;
pub mod storage;
mod talk;
pub mod unsaved;
pub mod what_if;
pub mod your_raft;

pub use app::{
    App, KeyMeaning, Msg, MsgOutcome, PageControl, ReachMsg, ScreenOffer, ScriptCall, StoryMsg,
};
pub use flotilla_text::typed_number;
pub use talk::EarlierTalk;
