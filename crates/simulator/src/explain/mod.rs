//! A run in words: what happened, and why.
//!
//! # From an event to a sentence
//!
//! 1. After each event, the observers in `observed` remember what the servers forget. `facts` decides each fact once.
//! 2. The run's `Narration` finds what there is to tell. Each `Sentence` is a typed value, which gets its words from `wording`
//!    only when it is shown. The weightiest one becomes the headline, and the story collects them.
//! 3. At rest, a `RestingHeadline` tells what came of the last action, by comparing the run with its `BeforeAction`. The
//!    `Situation` of the cluster follows.
//! 4. A headline has a `WhyQuestion`. `Run::answer` answers it in the run at that headline's event.
//! 5. The answer has typed reasons, a rule of the paper, and causes. An earlier event is one cause with its own question.
//!
//! Nothing here changes what a cluster does.

pub mod answer;
pub mod facts;
pub mod narration;
pub mod observed;
mod period;
pub mod state;
pub mod wording;
