//! Limits on what one class may hand in. Each is well above what 3,000 students need. Beyond one of them nothing is
//! graded, because half of a student's files could give a wrong grade.

use flotilla_text::i18n::{Lang, say};

/// The links and scenario files of one submission. This limit concerns only that submission.
pub(super) const MAX_WORKS: usize = 20;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GradingLimit {
    /// Counts the files in archives, too.
    Files,
    /// The bytes that all archives unpack to.
    Unpacked,
    /// The bytes of all lists, links and scenario files.
    Text,
    /// The rows of all lists.
    Rows,
    /// The cells of all lists.
    Cells,
    /// The cells in one row.
    Columns,
    /// The bytes in one row.
    RowBytes,
}

impl GradingLimit {
    pub(crate) const fn most(self) -> usize {
        match self {
            Self::Files => 20_000,
            Self::Unpacked => 512 << 20,
            Self::Text => 32 << 20,
            Self::Rows => 10_000,
            Self::Cells => 2_000_000,
            Self::Columns => 1_000,
            Self::RowBytes => 1 << 20,
        }
    }

    pub(super) const fn check(self, amount: usize) -> Result<(), Self> {
        if amount > self.most() {
            Err(self)
        } else {
            Ok(())
        }
    }

    pub(super) fn say(self, lang: Lang) -> String {
        let most = self.most();
        let size = most >> 20;
        match self {
            Self::Files => say!(lang, "There are more than {most} files.", most),
            Self::Unpacked => say!(lang, "The ZIP files unpack to more than {size} MiB.", size),
            Self::Text => say!(
                lang,
                "The lists, links and scenario files have more than {size} MiB.",
                size
            ),
            Self::Rows => say!(lang, "The lists have more than {most} rows.", most),
            Self::Cells => say!(lang, "The lists have more than {most} cells.", most),
            Self::Columns => say!(lang, "A row has more than {most} columns.", most),
            Self::RowBytes => say!(lang, "A row has more than {size} MiB.", size),
        }
    }
}

/// The amounts that count for the class as a whole.
#[derive(Clone, Copy, Default)]
pub(super) struct Usage {
    pub files: usize,
    pub unpacked: usize,
    pub text: usize,
    pub rows: usize,
    pub cells: usize,
}

impl Usage {
    pub(super) fn add(&mut self, more: Self) -> Result<(), GradingLimit> {
        for (limit, used, more) in [
            (GradingLimit::Files, &mut self.files, more.files),
            (GradingLimit::Unpacked, &mut self.unpacked, more.unpacked),
            (GradingLimit::Text, &mut self.text, more.text),
            (GradingLimit::Rows, &mut self.rows, more.rows),
            (GradingLimit::Cells, &mut self.cells, more.cells),
        ] {
            *used = used.saturating_add(more);
            limit.check(*used)?;
        }
        Ok(())
    }
}
