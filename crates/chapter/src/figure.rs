//! The block quote that puts a figure or a diagram into a chapter.

use crate::link_parts;

pub const TRY_IT: &str = "Try it:";

pub struct FigureBlock<'a> {
    pub id: &'a str,
    /// The context of its texts in the translations.
    pub chapter: &'a str,
    /// The text alternative and the file of each picture.
    pub pictures: Vec<(&'a str, &'a str)>,
    /// Only a diagram has one. A figure that plays has a link to its file instead.
    pub caption: Option<&'a str>,
    pub experiment: Option<&'a str>,
}

/// The text alternative and the file of an image in Markdown.
pub(crate) fn image_parts(image: &str) -> Option<(&str, &str)> {
    let (alternative, path) = link_parts(image.strip_prefix('!')?)?;
    Some((alternative, path.strip_prefix("figures/")?))
}

impl<'a> FigureBlock<'a> {
    pub(crate) fn parse(chapter: &'a str, lines: &[&'a str]) -> Option<Self> {
        let experiment = lines.last()?.strip_prefix(&format!("> **{TRY_IT}** "));
        let lines = match experiment {
            Some(_) => lines[..lines.len() - 1].strip_suffix(&[">"])?,
            None => lines,
        };
        let [pictures @ .., ">", caption] = lines else {
            return None;
        };

        let pictures = pictures
            .iter()
            .map(|line| image_parts(line.strip_prefix("> ")?));
        let pictures: Vec<_> = pictures.collect::<Option<_>>()?;
        let caption = caption.strip_prefix("> ")?;
        Some(Self {
            id: pictures.first()?.1.split('.').next()?,
            chapter,
            pictures,
            caption: link_parts(caption).is_none().then_some(caption),
            experiment,
        })
    }

    pub(crate) fn texts(&self) -> impl Iterator<Item = &'a str> {
        let alternatives = self.pictures.iter().map(|&(alternative, _)| alternative);
        alternatives
            .filter(|alternative| !alternative.is_empty())
            .chain(self.caption)
            .chain(self.experiment)
    }

    pub const fn is_diagram(&self) -> bool {
        self.caption.is_some()
    }
}
