//! Makes one submission of all files and rows of an account. A file's number alone
//! proves nothing, because a group's files have a number, too. The name must agree as well.

use std::collections::{BTreeMap, BTreeSet};

use super::downloads::{by_download, counted};
use super::person::letters;
use super::platform::{Account, Platform};
use super::{List, Problem, Submission, moodle};

/// The name of every student in an English download of Moodle with anonymous marking.
const ANONYMOUS: &str = "participant";

/// Keeps the order of the rows, and of the files that belong to no row.
pub(super) fn join(submissions: &[Submission], lists: &[List]) -> Vec<Submission> {
    let mut copies = by_account(submissions);
    let mut all = Vec::from_iter(
        copies
            .iter()
            .map(|copies| latest_row(copies, lists).unwrap_or_else(|| counted(copies))),
    );
    let register = Register::new(&all, lists);

    let mut is_joined = vec![false; all.len()];
    for place in 0..all.len() {
        let Some(account) = files_account(&all[place]).cloned() else {
            continue;
        };
        if register.is_anonymous(&account) {
            let files = &mut all[place];
            files.person.name.clear();
            files.listed = format!("{} {}", account.name, account.number);
            files.unsigned.clone_from(&files.listed);
        }

        match register.owners(&account, &all) {
            Ok(owners) => {
                let files = copies[place].clone();
                let name = all[place].person.name.clone();
                is_joined[place] = !owners.is_empty();
                for row in owners {
                    copies[row].extend_from_slice(&files);
                    if all[row].person.name.is_empty() && all[row].group.is_empty() {
                        all[row].person.name.clone_from(&name);
                    }
                }
            }
            Err(problem) => {
                all[place].person.number.clear();
                all[place].problems.push(problem);
            }
        }
    }

    for (row, copies) in all.iter_mut().zip(&copies) {
        if row.row.is_some() {
            let work = counted(&by_download(copies));
            row.links = work.links;
            row.scenarios = work.scenarios;
            row.problems = work.problems;
            row.has_page_address = work.has_page_address;
            row.other_downloads = work.other_downloads;
        }
    }

    let kept = all
        .into_iter()
        .zip(is_joined)
        .filter(|(_, is_joined)| !is_joined);
    kept.map(|(submission, _)| submission).collect()
}

fn is_rotation(one: &str, other: &str) -> bool {
    one.len() == other.len() && other.repeat(2).contains(one)
}

/// `None` for a row of a list.
fn files_account(submission: &Submission) -> Option<&Account> {
    if submission.row.is_some() {
        return None;
    }
    submission.account.as_ref()
}

/// The rows of each account, and apart from them its files from each download. Any other submission stays alone.
fn by_account(submissions: &[Submission]) -> Vec<Vec<Submission>> {
    let mut all: Vec<Vec<&Submission>> = Vec::new();
    let mut of_files = BTreeMap::new();
    let mut of_rows: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for submission in submissions {
        let mut place = all.len();
        if let Some(account) = files_account(submission) {
            place = *of_files.entry(account).or_insert(place);
        } else if let Some(account) = &submission.account
            && !account.number.is_empty()
        {
            let known = of_rows
                .entry((account.platform, &account.number))
                .or_default();
            match known
                .iter()
                .find(|&&other| all[other][0].person.may_be(&submission.person))
            {
                Some(&same) => place = same,
                None => known.push(place),
            }
        }

        match all.get_mut(place) {
            Some(parts) => parts.push(submission),
            None => all.push(vec![submission]),
        }
    }
    all.into_iter().map(by_download).collect()
}

/// The row of an account in the latest list. `None` for files.
fn latest_row(copies: &[Submission], lists: &[List]) -> Option<Submission> {
    let mut rows = Vec::from_iter(copies.iter().filter_map(|copy| copy.row));
    rows.sort_by_key(|&(list, _)| lists.get(list).and_then(|list| list.date));
    let latest = rows.pop()?;
    let copy = copies.iter().find(|copy| copy.row == Some(latest))?;
    Some(Submission {
        earlier_rows: rows,
        ..copy.clone()
    })
}

/// Finds rows by their positions among the submissions. Its keys are the [`letters`] of names.
struct Register {
    /// The platforms whose list is there.
    platforms: BTreeSet<Platform>,
    by_number: BTreeMap<(Platform, String), Vec<usize>>,
    by_group: BTreeMap<String, Vec<usize>>,
    /// The number of Moodle's accounts with files, for each name.
    namesakes: BTreeMap<String, usize>,
    /// Moodle's words for an anonymous student.
    anonymous: BTreeSet<String>,
}

impl Register {
    fn new(all: &[Submission], lists: &[List]) -> Self {
        let mut register = Self {
            platforms: BTreeSet::new(),
            by_number: BTreeMap::new(),
            by_group: BTreeMap::new(),
            namesakes: BTreeMap::new(),
            anonymous: BTreeSet::from([ANONYMOUS.to_owned()]),
        };
        for (place, submission) in all.iter().enumerate() {
            if let Some(account) = &submission.account {
                register.enter(place, submission, account);
            }
        }

        for list in lists.iter().filter(|list| list.worksheet.is_some()) {
            let word = list.rows.last().and_then(moodle::participant);
            let word = word.map(|(word, _)| letters(word));
            register.anonymous.extend(word);
        }
        // Without a worksheet, the word of another language shows itself by being everybody's name.
        if let [(name, 2..)] = Vec::from_iter(&register.namesakes)[..] {
            register.anonymous.insert(name.clone());
        }
        register
    }

    fn enter(&mut self, place: usize, submission: &Submission, account: &Account) {
        if submission.row.is_some() {
            self.platforms.insert(account.platform);
            let number = (account.platform, account.number.clone());
            self.by_number.entry(number).or_default().push(place);
            let group = letters(&submission.group);
            if !group.is_empty() {
                self.by_group.entry(group).or_default().push(place);
            }
        } else if account.platform == Platform::Moodle {
            let name = letters(&account.name);
            *self.namesakes.entry(name).or_default() += 1;
        }
    }

    fn is_anonymous(&self, account: &Account) -> bool {
        let name = letters(&account.name);
        account.platform == Platform::Moodle && self.anonymous.contains(&name)
    }

    /// The rows that get the files of this account. There are none if its platform's list was not given.
    fn owners(&self, account: &Account, all: &[Submission]) -> Result<Vec<usize>, Problem> {
        if !self.platforms.contains(&account.platform) {
            return Ok(Vec::new());
        }
        if account.platform == Platform::Canvas && account.name.is_empty() {
            return Err(Problem::Anonymous);
        }

        let name = letters(&account.name);
        // Whatever a site calls its default group, only that one has no number.
        if account.platform == Platform::Moodle
            && !account.number.is_empty()
            && let Some(members) = self.by_group.get(&name)
        {
            let is_one_group = members
                .iter()
                .all(|&row| all[row].group == all[members[0]].group);
            return if is_one_group && self.namesakes[&name] == 1 {
                Ok(members.clone())
            } else {
                Err(Problem::SeveralGroups(account.name.clone()))
            };
        }

        let number = (account.platform, account.number.clone());
        let mut owners = self.by_number.get(&number).cloned().unwrap_or_default();
        owners.retain(|&row| self.name_agrees(&name, account.platform, &all[row]));
        if owners.is_empty() {
            return Err(Problem::NotListed(account.name.clone()));
        }
        Ok(owners)
    }

    /// `name` has the [`letters`] of the name in a file's path.
    fn name_agrees(&self, name: &str, platform: Platform, row: &Submission) -> bool {
        let listed = row.account.as_ref().map_or("", |account| &account.name);
        let listed = letters(listed);
        match platform {
            // Older versions put the group before the name.
            Platform::Moodle => self
                .anonymous
                .iter()
                .chain([&listed])
                .any(|end| !end.is_empty() && name.ends_with(end.as_str())),
            // In a group assignment, a student without a group has the given name first.
            Platform::Canvas => is_rotation(name, &listed),
        }
    }
}
