//! Saves each proof of an answer about logs as a scenario, reads it back, and runs it.

use flotilla_exam::proof::{can_run, lab, request, scenario};
use flotilla_exam::{
    Answers, Claim, EntryId, Exercise, ExerciseId, FIGURE_7, FIGURE_8, Fate, Kind, LEVELS, Logs,
    Marks,
};
use flotilla_explain::{Explained, Run};
use flotilla_raft::{LogIndex, Term};
use flotilla_simulator::scenario::{Advance, Report, Scenario, write};
use flotilla_simulator::sim::Server;
use flotilla_text::i18n::Lang;
use flotilla_typed_logs::TypedLogs;
use test_support::{FOREVER, Random, at_millis, s};

fn read(text: &str) -> Logs {
    TypedLogs::read(text).expect("these are logs").0
}

fn entry(index: u64, term: u64) -> EntryId {
    EntryId {
        index: LogIndex(index),
        term: Term(term),
    }
}

#[track_caller]
fn proof(logs: &Logs, claim: Claim) -> Scenario {
    scenario(logs, claim, Lang::English)
        .unwrap_or_else(|| panic!("no run for {claim:?} of {logs:?}"))
}

/// Saves the scenario, and runs the file with another seed.
#[track_caller]
fn passed(proof: &Scenario) -> Run {
    let text = write(proof);
    let mut run = Run::new(test_support::scenario(&text), 7);
    run.run_to_end();
    let (failures, violations) = (run.failures(), run.monitor().violations());
    assert!(run.is_ok(), "{failures:?} {violations:?} in {text}");
    assert_eq!(run.monitor().liveness_exemption(), None, "{text}");
    run
}

fn final_logs(run: &Run) -> Vec<Vec<Term>> {
    let nodes = Report::of(run, None).nodes.into_iter();
    nodes.map(|node| node.log).collect()
}

fn narration(proof: Scenario) -> Vec<String> {
    let (mut run, mut lines) = (Run::of(proof), Vec::new());
    while run.advance(FOREVER) != Advance::Idle {
        lines.push(run.narration().sentence.to_string());
    }
    lines.dedup();
    lines
}

fn claims(logs: &Logs) -> Vec<Claim> {
    let answers = Answers::of(logs);
    let elections = answers.elections.iter().map(|election| {
        let claim = if election.wins {
            Claim::Wins
        } else {
            Claim::Loses
        };
        claim(election.candidate)
    });
    let entries = |without| answers.entries.iter().filter(move |it| it.fate != without);
    let lost = entries(Fate::Safe).map(|it| Claim::Lost(it.entry));
    let committed = entries(Fate::Doomed).map(|it| Claim::Committed(it.entry));
    let occurs = (answers.possibility.verdict() == Some(true)).then_some(Claim::Occurs);
    elections
        .chain(lost)
        .chain(committed)
        .chain(occurs)
        .collect()
}

fn check(logs: &Logs, claim: Claim) {
    let proof = proof(logs, claim);
    let run = passed(&proof);
    let world = run.world();
    let has = |it: &Server, entry: EntryId| it.log().term_at(entry.index) == Some(entry.term);
    let mut servers = world.servers().iter();
    let is_proved = match claim {
        Claim::Wins(server) => world.leader() == Some(server),
        Claim::Loses(_) => world.leader().is_none() && world.flights().count() == 0,
        Claim::Lost(entry) => !servers.any(|it| has(it, entry)),
        Claim::Committed(entry) => {
            servers.any(|it| has(it, entry) && it.commit_index() >= entry.index)
        }
        Claim::Occurs => final_logs(&run) == logs.all() && proof.config.start.is_empty(),
    };
    assert!(is_proved, "{claim:?} of {logs:?}");
    if claim != Claim::Occurs {
        let start = proof.config.start.iter().map(|start| &start.log);
        assert!(start.eq(logs.all()), "{claim:?} of {logs:?}");
    }
}

/// Logs that match: any server leads a term, whether or not it could win, and some followers get a prefix.
fn random_logs(random: &mut Random) -> Logs {
    let servers = 1 + random.below(9);
    let first_index = [1, 1, 10][random.below(3) as usize];
    let is_fair = random.below(4) > 0;
    let mut logs = vec![Vec::new(); servers as usize];
    for term in 1..=random.below(9) {
        let leader = random.below(servers) as usize;
        let rank = |log: &Vec<u64>| (log.last().copied(), log.len());
        let votes = logs.iter().filter(|log| rank(log) <= rank(&logs[leader]));
        if is_fair && 2 * votes.count() <= logs.len() {
            continue;
        }
        logs[leader].extend(vec![term; random.below(3) as usize]);
        let sent = logs[leader].clone();
        for log in &mut logs {
            let prefix = &sent[..random.below(sent.len() as u64 + 1) as usize];
            if random.below(2) == 0 && !log.starts_with(prefix) {
                *log = prefix.to_vec();
            }
        }
    }
    let log = |log: Vec<u64>| (1..first_index).map(|_| 1).chain(log).map(Term).collect();
    Logs::new(logs.into_iter().map(log).collect())
}

#[test]
fn every_proof_of_random_logs_passes() {
    for seed in 0..test_support::seeds(40) {
        let logs = random_logs(&mut Random(seed));
        claims(&logs)
            .into_iter()
            .for_each(|claim| check(&logs, claim));
    }
}

#[test]
fn every_proof_of_known_logs_passes() {
    let cut_back = "3 / 1 2 4 6 7 / 1 5 / 1 2 4 6 7 / 1";
    for text in [
        FIGURE_7,
        FIGURE_8,
        cut_back,
        "1 / 1 / 4",
        "S1: 2 99",
        "1 99 / 1 / 1",
    ] {
        let logs = read(text);
        claims(&logs)
            .into_iter()
            .for_each(|claim| check(&logs, claim));
    }
}

#[test]
fn false_claims_have_no_proof() {
    let none = |text, claim| assert_eq!(scenario(&read(text), claim, Lang::English), None);
    none(FIGURE_8, Claim::Wins(s(4)));
    none(FIGURE_8, Claim::Lost(entry(1, 1)));
    none("1 / 2 / 3", Claim::Occurs);
    none("1 3 5 / 2 3", Claim::Wins(s(1)));
}

#[test]
fn proofs_end_with_a_sentence_about_their_claim() {
    let logs = read(FIGURE_8);
    let last = |claim| {
        narration(proof(&logs, claim))
            .pop()
            .expect("there is a line")
    };
    assert_eq!(last(Claim::Wins(s(5))), "S5 wins term 5 with 3 of 5 votes.");
    assert_eq!(
        last(Claim::Loses(s(4))),
        "S4 cannot win: S1–S3, S5 have more up-to-date logs, and refuse their votes."
    );
    assert!(last(Claim::Lost(entry(2, 2))).contains(" overwrites "));
    assert_eq!(
        last(Claim::Committed(entry(2, 2))),
        "The leader learns that x=5 is on a majority, 3 of 5 servers: committed, and so is everything before it."
    );
}

#[test]
fn usual_logs_come_about_without_faults() {
    let text = write(&proof(&read("1 1 2 / 1 1 2 / 1 1 2"), Claim::Occurs));
    assert!(!text.contains("drop"), "{text}");
}

#[test]
fn lab_continues_in_a_new_term() {
    for (text, term) in [(FIGURE_8, 5), ("1 / 1 / 4", 6)] {
        let mut run = Run::of(lab(&read(text)));
        while run.world().leader().is_none() {
            run.advance(FOREVER);
        }
        let leader = run.world().servers().iter().find(|it| it.is_leader());
        assert!(leader.expect("it leads").hard_state().current_term >= Term(term));
        run.run_to(at_millis(2_000));
        assert!(run.is_ok());
    }
}

#[test]
fn lab_shows_logs_that_cannot_run() {
    for (text, runs) in [
        ("1 / 2 / 3", true),
        ("1 3 5 / 2 3", false),
        ("S1: 1 1 3 3 2", false),
    ] {
        let logs = read(text);
        assert_eq!(can_run(&logs), runs);
        assert_eq!(final_logs(&Run::of(lab(&logs))), logs.all());
    }
}

#[test]
fn real_follower_answers_as_the_exercise_says() {
    for (level, seed) in (1..=LEVELS)
        .flat_map(|level| (0..test_support::seeds(20) as u32).map(move |seed| (level, seed)))
    {
        let kind = Kind::AppendEntries;
        let exercise = Exercise::new(ExerciseId { kind, level, seed });
        let asked = exercise.request.as_ref().expect("this kind has one");
        let proof = request(&exercise.logs, asked, Lang::English);
        let proof = proof.unwrap_or_else(|| panic!("no run for {asked:?} of {:?}", exercise.logs));
        let answer = Marks::Reply {
            success: proof.title.contains("accepts"),
            log: final_logs(&passed(&proof)).swap_remove(asked.follower.index()),
        };
        assert_eq!(answer, exercise.solution(), "{}", exercise.id);
    }
}

#[test]
fn election_runs_without_the_servers_that_are_down() {
    let logs = read("1 2 (down) / 1 / 1");
    assert!(scenario(&logs, Claim::Wins(s(1)), Lang::English).is_none());
    let proof = proof(&logs, Claim::Wins(s(2)));
    assert!(!passed(&proof).world().servers()[0].is_up());
    let logs = read("1 2 (down) / 1 1 / 1");
    passed(&self::proof(&logs, Claim::Loses(s(3))));
    passed(&self::proof(&logs, Claim::Committed(entry(2, 2))));
}
