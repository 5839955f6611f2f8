//! A student's work on an experiment, as the browser stores it and as a link hands it in.

use std::sync::Arc;

use flotilla_raft::Time;
use flotilla_timeline::share::{self, ShareError, SharedRun};

#[derive(Clone, PartialEq, Default, Debug)]
pub struct LabNotes {
    /// The answer in the student's own words.
    pub text: String,
    pub moments: Vec<KeptMoment>,
}

/// A moment with the whole run that leads to it, so it stays true whatever the student does next.
#[derive(Clone, PartialEq, Debug)]
pub struct KeptMoment {
    run: Arc<SharedRun>,
    /// The unpacked text of a link. Moments have most of it in common, so they pack well together.
    text: Arc<str>,
}

impl KeptMoment {
    /// Fails if the run exceeds a limit of links.
    pub fn new(run: &SharedRun) -> Result<Self, ShareError> {
        Self::read(&share::text(run)?)
    }

    fn read(text: &str) -> Result<Self, ShareError> {
        Ok(Self {
            run: Arc::new(share::read(text)?),
            text: text.into(),
        })
    }

    pub fn run(&self) -> &SharedRun {
        &self.run
    }

    pub fn at(&self) -> Time {
        self.run.at
    }
}

impl LabNotes {
    pub const MAX_MOMENTS: usize = 8;
    /// The limit for typing an answer. Longer answers that are stored or handed in stay whole.
    pub const MAX_CHARS: usize = 10_000;

    pub fn is_empty(&self) -> bool {
        self.text.is_empty() && self.moments.is_empty()
    }

    /// One line: a JSON array of the answer and the moments.
    pub fn reply(&self) -> String {
        let moments = self.moments.iter().map(|moment| &*moment.text);
        serde_json::Value::from_iter([self.text.as_str()].into_iter().chain(moments)).to_string()
    }

    /// `None` if the reply is damaged, or belongs to another kind of card.
    pub fn of_reply(reply: &str) -> Option<Self> {
        let parts: Vec<String> = serde_json::from_str(reply).ok()?;
        let (text, moments) = parts.split_first()?;
        if moments.len() > Self::MAX_MOMENTS {
            return None;
        }
        let moments = moments.iter().map(|text| KeptMoment::read(text).ok());
        Some(Self {
            text: text.clone(),
            moments: moments.collect::<Option<_>>()?,
        })
    }
}
