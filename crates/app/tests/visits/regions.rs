//! A write across regions says how long it took and why, and one line stands for the links between two regions.

use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_explain::facts::ShareInCommit;
use flotilla_raft::Span;
use flotilla_simulator::scenario::parse;
use itertools::{Itertools, join};
use test_support::{Random, seeds};

use crate::browser::node;
use crate::rest::{headline, opened, skip, watch, world};
use crate::waiting::lab_of_address;

fn step(session: &Session, verb: &str) {
    let regions = "region = [
        { name = 'Virginia', nodes = ['S1', 'S2'], latency = { Oregon = '1ms', Ireland = '1ms' } },
        { name = 'Oregon', nodes = ['S3', 'S4'], latency.Ireland = '1ms' },
        { name = 'Ireland', nodes = ['S5', 'S6', 'S7', 'S8', 'S9'] },
    ]";
    let scenario = parse(&format!("title = 'T'\n{regions}\n[[step]]\n{verb}")).unwrap();
    session
        .act(Act::Do(scenario.steps[0].verb.clone()))
        .unwrap();
}

fn three_regions() -> Session {
    let session = lab_of_address("lab/regions");
    skip(&session, 2_000);
    session
}

fn resting_headline(session: &Session) -> String {
    skip(session, 2_000);
    watch(session, 12);
    headline(session)
}

/// The region of each server, and the latencies between the regions in ms. Inside a region, a message takes 1 ms.
struct RandomLayout {
    regions: Vec<usize>,
    latencies: Vec<Vec<u64>>,
}

impl RandomLayout {
    fn draw(random: &mut Random) -> Self {
        let count = 2 + random.below(4) as usize;
        let mut regions = Vec::from_iter(0..count);
        regions.extend((0..1 + random.below(4)).map(|_| random.below(count as u64) as usize));

        let mut latencies = vec![vec![1; count]; count];
        for [one, other] in (0..count).array_combinations() {
            latencies[one][other] = 2 + random.below(120);
            latencies[other][one] = latencies[one][other];
        }
        Self { regions, latencies }
    }

    fn round_trip(&self, one: usize, other: usize) -> u64 {
        if one == other {
            return 0;
        }
        2 * self.latencies[self.regions[one]][self.regions[other]]
    }

    fn tables(&self) -> String {
        let table = |(region, latencies): (usize, &Vec<u64>)| {
            let servers = self.regions.iter().positions(|&its| its == region);
            let servers = join(servers.map(|server| format!("'S{}'", server + 1)), ", ");
            let earlier = latencies[..region].iter().enumerate();
            let earlier = join(
                earlier.map(|(other, ms)| format!("R{other} = '{ms}ms'")),
                ", ",
            );
            format!(
                "[[region]]\nname = 'R{region}'\nnodes = [{servers}]\nlatency = {{ {earlier} }}"
            )
        };
        join(self.latencies.iter().enumerate().map(table), "\n")
    }
}

#[test]
fn latencies_alone_give_the_time_of_a_write() {
    for seed in 0..seeds(60) {
        let random = &mut Random(seed);
        let layout = RandomLayout::draw(random);
        let servers = layout.regions.len();
        let [leader, client] = [(); 2].map(|()| random.below(servers as u64) as usize);

        let round_trips =
            Vec::from_iter((0..servers).map(|other| layout.round_trip(leader, other)));
        let commit = *round_trips.iter().sorted().nth(servers / 2).unwrap();
        let saved = layout.round_trip(client, leader) + commit;

        let session = opened(&format!(
            "title = 'T'\nuntil = '600s'\nnetwork.latency = '1ms'\nproxy.latency = '0ms'
             raft = {{ heartbeat = '100ms', election_timeout = '5s..9s' }}
             step = [{{ timeout = 'S{}' }}]\n{}",
            leader + 1,
            layout.tables()
        ));
        // The first write only tells the client who leads.
        for value in [1, 2] {
            skip(&session, 2_000);
            let beside = client + 1;
            step(
                &session,
                &format!("request = {{ put = 'x', value = '{value}', beside = 'S{beside}' }}"),
            );
        }
        let told = resting_headline(&session);

        let waited = world(&session).operations().last().unwrap().waited();
        assert_eq!(waited, Some(Span::from_millis(saved)), "seed {seed}");

        let mut deciders = Vec::new();
        for (server, log) in session.view().logs.iter().enumerate() {
            let expected = (server != leader).then(|| Span::from_millis(round_trips[server]));
            assert_eq!(log.confirmation.map(|it| it.after), expected, "seed {seed}");
            match log.confirmation.map(|it| it.share) {
                Some(ShareInCommit::Deciding) => deciders.push(server),
                Some(ShareInCommit::Needless) => assert!(round_trips[server] >= commit),
                Some(ShareInCommit::Counted) | None => assert!(round_trips[server] <= commit),
            }
        }
        let [decider] = deciders[..] else {
            panic!("seed {seed}: {deciders:?}");
        };
        assert_eq!(round_trips[decider], commit, "seed {seed}");

        let far_leader = match layout.regions[leader] {
            region if region == layout.regions[client] => String::new(),
            region => format!(", by a leader in R{region}"),
        };
        let expected = format!(
            "x=2 was saved in {saved} ms{far_leader}. S{} in R{} completed the majority after {commit} ms.",
            decider + 1,
            layout.regions[decider]
        );
        assert_eq!(told, expected, "seed {seed}");
    }
}

#[test]
fn first_write_of_the_starting_point_waits_for_oregon() {
    let session = three_regions();
    step(&session, "request = { put = 'x', value = '1' }");
    assert_eq!(
        resting_headline(&session),
        "x=1 was saved in 71 ms. S3 in Oregon completed the majority after 70 ms."
    );
}

#[test]
fn first_client_stays_in_the_first_region() {
    let session = three_regions();
    step(&session, "transfer = 'S5'");
    skip(&session, 1_000);
    step(&session, "request = { put = 'x', value = '1' }");

    assert_eq!(session.view().clients[0].beside, node(1));
    assert!(resting_headline(&session).contains("by a leader in Ireland"));
}

/// Each line as its latencies, or as "cut". Then the links for which no line stands.
fn lines(session: &Session) -> Vec<String> {
    let scene = session.scene(None);
    let lines = scene.region_lines(&scene.groups);
    let words = lines.iter().map(|line| match line.latencies() {
        _ if line.is_cut() => "cut".to_owned(),
        latencies => join(latencies.iter().dedup(), " / "),
    });

    let links = scene.links.iter();
    let own = links.filter(|link| !lines.iter().any(|line| line.stands_for(link)));
    let own = own.map(|link| format!("{}-{}", link.ends.0, link.ends.1));
    words.chain(own).collect()
}

#[test]
fn line_shows_only_what_all_its_links_share() {
    let session = three_regions();
    assert_eq!(lines(&session), ["35 ms", "42 ms", "65 ms"]);

    step(
        &session,
        "link = { between = ['Virginia', 'Oregon'], latency = '50ms' }",
    );
    assert_eq!(
        headline(&session),
        "Each new message between Virginia and Oregon takes 50 ms."
    );
    step(
        &session,
        "link = { from = 'Ireland', to = 'Oregon', latency = '90ms' }",
    );
    step(&session, "cut = { between = ['S2', 'S5'] }");
    assert_eq!(
        lines(&session),
        ["50 ms", "42 ms", "65 ms / 90 ms", "S2-S5"]
    );

    step(&session, "network = { latency = '3ms' }");
    assert_eq!(
        headline(&session),
        "Inside a region, each new message takes 3 ms."
    );
    step(&session, "cut = { between = ['S1', 'S5'] }");
    assert_eq!(lines(&session), ["50 ms", "cut", "65 ms / 90 ms"]);
}

#[test]
fn partition_cuts_a_line_only_if_it_cuts_all_its_links() {
    let session = three_regions();
    step(&session, "partition = ['Oregon', ['Virginia', 'Ireland']]");
    assert_eq!(lines(&session), ["cut", "42 ms", "cut"]);

    step(&session, "partition = [['S1', 'S5'], ['S2', 'Oregon']]");
    assert_eq!(lines(&session), ["35 ms", "42 ms", "cut"]);
}
