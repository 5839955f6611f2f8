//! Compares the submissions of a class: finds students who handed in twice, and work that belongs to somebody else. It
//! looks everything up in maps, so its time grows with the class and not with the pairs in it.

use std::collections::BTreeMap;

use super::person::{IdentityKey, is_name, is_typo, name_key};
use super::similarity::{Fingerprint, fingerprints, similarity};
use super::{GradedSubmission, Person, Problem};

/// A student or a group: the place of its first submission.
type Party = usize;
/// The parties that have something in common, each with the place of one submission.
type Sharers = BTreeMap<Party, usize>;

pub struct Roll<'a> {
    rows: &'a [GradedSubmission],
    /// For each row, the same student's first submission, and `true` if more than the name says so.
    earlier: Vec<Option<(usize, bool)>>,
    parties: Vec<Party>,
    /// The parties that may sign with a name.
    by_name: BTreeMap<String, Sharers>,
    /// The parties whose exercises were made for a name.
    by_first_name: BTreeMap<String, Sharers>,
    /// Those of them whose own name it is.
    by_own_first_name: BTreeMap<String, Sharers>,
    by_link: BTreeMap<&'a str, Sharers>,
    by_steps: BTreeMap<Fingerprint, Sharers>,
}

impl<'a> Roll<'a> {
    pub fn new(rows: &'a [GradedSubmission]) -> Self {
        let mut roll = Self {
            rows,
            earlier: Vec::new(),
            parties: Vec::new(),
            by_name: BTreeMap::new(),
            by_first_name: BTreeMap::new(),
            by_own_first_name: BTreeMap::new(),
            by_link: BTreeMap::new(),
            by_steps: BTreeMap::new(),
        };

        let mut students: BTreeMap<IdentityKey, usize> = BTreeMap::new();
        let mut groups: BTreeMap<&str, Party> = BTreeMap::new();
        for (place, row) in rows.iter().enumerate() {
            let mut person = row.submission.person.clone();
            // A platform's list tells its students apart, even if it hides their names.
            if let Some(account) = &row.submission.account
                && row.submission.row.is_some()
            {
                person.number.clone_from(&account.number);
            }

            let identity = person.identity(&row.student);
            let earlier = identity
                .sought_keys()
                .filter_map(|key| Some((*students.get(&key)?, key.is_certain())))
                .min();
            for key in identity.keys() {
                students.entry(key).or_insert(place);
            }

            let party = match row.submission.group.as_str() {
                "" => earlier.map_or(place, |(earlier, _)| roll.parties[earlier]),
                group => *groups.entry(group).or_insert(place),
            };
            roll.earlier.push(earlier);
            roll.parties.push(party);
            roll.enter(place, party);
        }
        roll
    }

    fn enter(&mut self, place: usize, party: Party) {
        let row = &self.rows[place];
        let share = |sharers: &mut Sharers| _ = sharers.entry(party).or_insert(place);

        let signed = row.is_signed_as_listed.then_some(&row.signed);
        for name in signed.into_iter().chain([&row.submission.person.name]) {
            let name = name_key(name);
            if !name.is_empty() {
                share(self.by_name.entry(name).or_default());
            }
        }

        for name in &row.first_names {
            share(self.by_first_name.entry(name.to_lowercase()).or_default());
            if is_own_name(row, name) {
                share(
                    self.by_own_first_name
                        .entry(name.to_lowercase())
                        .or_default(),
                );
            }
        }

        for link in &row.signed_links {
            share(self.by_link.entry(link).or_default());
        }
        for fingerprint in row.graded.iter().flat_map(fingerprints) {
            share(self.by_steps.entry(fingerprint).or_default());
        }
    }

    /// The value for [`GradedSubmission::repetitions`] of the submission at this place.
    pub fn repetitions(&self, place: usize) -> Vec<Problem> {
        let mut problems = Vec::new();
        if let Some((earlier, is_certain)) = self.earlier[place] {
            let source = self.rows[earlier].submission.source.clone();
            problems.push(if is_certain {
                Problem::Repeated(source)
            } else {
                Problem::RepeatedName(source)
            });
        }

        match self.borrowed(place) {
            Some(problem) => problems.push(problem),
            None => {
                let names = self.rows[place].first_names.iter();
                problems.extend(names.filter_map(|name| self.same_exercises(place, name)));
                let tasks = 0..self.rows[place].graded.len();
                problems.extend(tasks.filter_map(|task| self.alike(place, task)));
            }
        }
        problems
    }

    /// Finds a link that has another student's name, or that another student handed in.
    fn borrowed(&self, place: usize) -> Option<Problem> {
        let row = &self.rows[place];
        let party = self.parties[place];
        let signers = self.by_name.get(&name_key(&row.signed));
        let is_own = signers.is_some_and(|signers| signers.contains_key(&party));
        if !is_own
            && !row.submission.person.name.is_empty()
            && let Some(owner) = self.other(signers, place)
        {
            return Some(Problem::LinkOfOther(self.describe(owner)));
        }
        let mut links = row.signed_links.iter();
        let other = links.find_map(|link| self.other(self.by_link.get(&**link), place))?;
        Some(Problem::SameLink {
            other: self.describe(other),
            is_own,
        })
    }

    /// Finds exercises that were made for somebody else's name. A corrected typo is nobody else's name.
    fn same_exercises(&self, place: usize, name: &str) -> Option<Problem> {
        if is_own_name(&self.rows[place], name) {
            return None;
        }
        let typed = name.to_lowercase();
        let owner = self.other(self.by_own_first_name.get(&typed), place);
        let Some(other) = owner.or_else(|| self.other(self.by_first_name.get(&typed), place))
        else {
            let is_typo = is_typo(name, &self.rows[place].signed);
            return (!is_typo).then(|| Problem::OtherExercises(name.to_owned()));
        };
        Some(Problem::SameExercises {
            first_name: name.to_owned(),
            other: self.describe(other),
            is_theirs: owner.is_some(),
        })
    }

    /// Both submissions get the hint: the order of a list does not say who copied.
    fn alike(&self, place: usize, task: usize) -> Option<Problem> {
        let graded = &self.rows[place].graded[task];
        let sharers = fingerprints(graded).into_iter();
        let mut sharers = sharers.filter_map(|fingerprint| self.by_steps.get(&fingerprint));
        let sharers = sharers.find(|sharers| sharers.len() > 1)?;
        let other = self.other(Some(sharers), place)?;
        Some(Problem::Alike {
            other: self.describe(other),
            more: sharers.len() - 2,
            task: graded.card.clone(),
            steps: similarity(graded, self.rows[other].graded.get(task)?)?,
        })
    }

    /// The place of the first submission by another party.
    fn other(&self, sharers: Option<&Sharers>, place: usize) -> Option<usize> {
        sharers?
            .iter()
            .find(|(party, _)| **party != self.parties[place])
            .map(|(_, &other)| other)
    }

    fn describe(&self, place: usize) -> String {
        let row = &self.rows[place];
        let source = &row.submission.source;
        match (row.submission.person.name.as_str(), &*row.student) {
            ("", "") => source.clone(),
            ("", name) | (name, _) => format!("{name} ({source})"),
        }
    }
}

/// `true` if a name agrees with the one under which the student handed in.
fn is_own_name(row: &GradedSubmission, name: &str) -> bool {
    if !is_name(name) {
        return false;
    }

    let student = Person {
        name: row.student.clone(),
        ..Person::default()
    };
    student.can_compare(name) && student.may_sign_as(name)
        || name_key(name) == name_key(&row.signed)
}
