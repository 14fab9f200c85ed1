//! Tests that, with overlapping quorums, a read returns the latest confirmed write.
//!
//! The tests use their own checker, `Oracle`. For each write, the checker looks only at the value,
//! the event that invoked the write and the event that confirmed it. The checker therefore does not
//! depend on how the protocol orders versions.

use crate::Quorum;
use crate::engine::message::Note;
use lesson::link::Link;
use lesson::run::watch;
use lesson::{AnyLesson, Moment};
use sim::OpId;
use sim::random::uniform_below;
use std::collections::BTreeMap;
use testing::support::{link, pick, seeded_rng, with_random_interventions};

/// For each written value, the events at which its write was invoked and confirmed.
type Writes = BTreeMap<String, (u32, Option<u32>)>;

/// Returns a random link with R + W > N, random faults and accurate clocks, plus 4 to 23 random
/// reads and writes. Every write has a distinct value.
fn random_link(quorum: &dyn AnyLesson, number: u64) -> Link {
    let mut rng = seeded_rng(0x1a57, number);
    let n = 1 + uniform_below(&mut rng, 6);
    let w = 1 + uniform_below(&mut rng, n);
    let r = n - w + 1 + uniform_below(&mut rng, w);
    let latency = pick(&mut rng, &["constant", "uniform", "exponential", "linkedin-disk"]);
    let extra_params =
        pick(&mut rng, &["", "&loss=10%", "&dup=20%", "&read_repair=off", "&handoff=hints"]);
    let seed = uniform_below(&mut rng, 1 << 40);
    let query = format!("n={n}&r={r}&w={w}&latency={latency}{extra_params}&seed={seed}&skip=all");
    let base = link(quorum, &query);
    let busy = quorum.run(&link(quorum, &format!("n={n}&workload=busy")));
    let mut all = with_random_interventions(quorum, &base, &busy, 12, &mut rng);
    all.interventions.retain(|it| !it.contains(".clock.") && !it.contains(".write."));
    let code = |at: u64| char::from(b'A' + at as u8);
    for at in 0..4 + uniform_below(&mut rng, 20) {
        let (time, clinic) = (uniform_below(&mut rng, 120_000), code(uniform_below(&mut rng, n)));
        all.interventions.push(match uniform_below(&mut rng, 2) {
            0 => format!("{time}us.write.{clinic}.w{at}"),
            _ => format!("{time}us.read.{clinic}"),
        });
    }
    all
}

#[derive(Default)]
struct Oracle {
    /// For each operation, the event at which it was invoked and the value that it writes (empty
    /// for a read).
    invocations: BTreeMap<OpId, (u32, String)>,
    writes: Writes,
    /// Number of reads that began after some write was confirmed, and so could have missed a write.
    reads: u32,
    /// A description of the first read that missed a confirmed write, if any.
    missed: Option<String>,
}

impl Oracle {
    fn observe(&mut self, now: &Moment<'_, Quorum>) {
        let event = now.step.index;
        for (_, note) in now.notes() {
            match note {
                Note::Reading { op, .. } => {
                    self.invocations.insert(*op, (event, String::new()));
                }
                Note::Asking { op, value, .. } | Note::Writing { op, value, .. } => {
                    let (invoked_at, _) =
                        *self.invocations.entry(*op).or_insert((event, value.clone()));
                    self.writes.entry(value.clone()).or_insert((invoked_at, None));
                }
                Note::Saved { op, .. } => {
                    let value = &self.invocations[op].1;
                    self.writes.get_mut(value).expect("it was written").1 = Some(event);
                }
                Note::Answered { op, copy, .. } => self.read(*op, &copy.value()),
                _ => {}
            }
        }
    }

    fn read(&mut self, op: OpId, value: &str) {
        let began = self.invocations[&op].0;
        // When the returned value was confirmed. The initial record counts as confirmed at event 0.
        // An unconfirmed write may take effect at any time, so returning it is never wrong.
        let confirmed_at = match value {
            "none" => Some(0),
            _ => self.writes.get(value).and_then(|(_, confirmed)| *confirmed),
        };
        let before = self.writes.iter().filter(|(_, (_, end))| end.is_some_and(|end| end < began));
        let mut any = false;
        for (later, (invoked_at, _)) in before {
            any = true;
            if later != value && confirmed_at.is_some_and(|confirmed_at| confirmed_at < *invoked_at)
            {
                self.missed.get_or_insert(format!("{value}, not {later}"));
            }
        }
        self.reads += u32::from(any);
    }
}

fn oracle(link: &Link) -> Oracle {
    let mut oracle = Oracle::default();
    watch::<Quorum>(link, |now| oracle.observe(now));
    oracle
}

#[test]
fn a_read_returns_the_last_confirmed_write_or_a_later_one() {
    let (quorum, mut reads) = (crate::tests::lesson(), 0);
    for number in 0..effort::cases(2_000) {
        let link = random_link(quorum, number);
        let checked = oracle(&link);
        assert_eq!(checked.missed, None, "{number}: {link}");
        reads += checked.reads;
    }
    assert!(reads > effort::minimum(2_000), "only {reads} reads could have missed a write");
}

/// Shows that the oracle is not vacuous: it detects a write lost to clock skew.
#[test]
fn a_wrong_clock_loses_the_last_write() {
    let script = "do=1ms.clock.A.-1s,100%~0.delay.C-A.1.40ms~5ms.write.C.latex~20ms.write.A.iodine~\
                60ms.read.A";
    let missed = |extra_params: &str| {
        oracle(&Link::parse(&format!("quorum?skip=all&latency=constant{extra_params}&{script}")))
            .missed
    };
    assert_eq!(missed("").as_deref(), Some("latex, not iodine"));
    assert_eq!(missed("&write_back=on"), None, "a write that queries first needs no clock");
}
