//! With quorums that meet, a read returns the latest confirmed write: judged by when writes were
//! asked for and confirmed, and by what they said. Nothing here knows how versions are ordered.

use crate::lesson::{AnyLesson, Entry, Moment};
use crate::link::Link;
use crate::patterns::quorum::Quorum;
use crate::patterns::quorum::message::Note;
use crate::patterns::testing::support::{chance, disturbed, link, pick};
use crate::run::watch;
use crate::sim::OpId;
use crate::sim::random::below;
use std::collections::BTreeMap;

/// A write: the events at which it was asked for and confirmed.
type Writes = BTreeMap<String, (u32, Option<u32>)>;

/// Random settings that keep R + W > N, true clocks, and up to 24 requests among other trouble.
/// Every write says something else.
fn drawn(quorum: &dyn AnyLesson, number: u64) -> Link {
    let mut rng = chance(0x1a57, number);
    let n = 1 + below(&mut rng, 6);
    let w = 1 + below(&mut rng, n);
    let r = n - w + 1 + below(&mut rng, w);
    let latency = pick(&mut rng, &["constant", "uniform", "exponential", "linkedin-disk"]);
    let more = pick(&mut rng, &["", "&loss=10%", "&dup=20%", "&read_repair=off", "&handoff=hints"]);
    let seed = below(&mut rng, 1 << 40);
    let query = format!("n={n}&r={r}&w={w}&latency={latency}{more}&seed={seed}&skip=all");
    let base = link(quorum, &query);
    let busy = quorum.run(&link(quorum, &format!("n={n}&workload=busy")));
    let mut all = disturbed(quorum, &base, &busy, 12, &mut rng);
    all.acts.retain(|act| !act.contains(".clock.") && !act.contains(".write."));
    let code = |at: u64| char::from(b'A' + at as u8);
    for at in 0..4 + below(&mut rng, 20) {
        let (time, clinic) = (below(&mut rng, 120_000), code(below(&mut rng, n)));
        all.acts.push(match below(&mut rng, 2) {
            0 => format!("{time}us.write.{clinic}.w{at}"),
            _ => format!("{time}us.read.{clinic}"),
        });
    }
    all
}

#[derive(Default)]
struct Judge {
    /// When each operation was asked for, and what it writes.
    asked: BTreeMap<OpId, (u32, String)>,
    writes: Writes,
    /// How many reads could have missed a write, and the first that did.
    reads: u32,
    missed: Option<String>,
}

impl Judge {
    fn see(&mut self, now: &Moment<'_, Quorum>) {
        let event = now.step.index;
        for (_, note) in now.notes() {
            match note {
                Note::Reading { op, .. } => {
                    self.asked.insert(*op, (event, String::new()));
                }
                Note::Asking { op, value, .. } | Note::Writing { op, value, .. } => {
                    let (asked, _) = *self.asked.entry(*op).or_insert((event, value.clone()));
                    self.writes.entry(value.clone()).or_insert((asked, None));
                }
                Note::Saved { op, .. } => {
                    let value = &self.asked[op].1;
                    self.writes.get_mut(value).expect("it was written").1 = Some(event);
                }
                Note::Answered { op, copy, .. } => self.read(*op, &copy.value()),
                _ => {}
            }
        }
    }

    fn read(&mut self, op: OpId, value: &str) {
        let began = self.asked[&op].0;
        // When the write that was returned was over: the record as it was at first always is, and
        // what was never confirmed may take effect at any time.
        let over = match value {
            "none" => Some(0),
            _ => self.writes.get(value).and_then(|(_, confirmed)| *confirmed),
        };
        let before = self.writes.iter().filter(|(_, (_, end))| end.is_some_and(|end| end < began));
        let mut any = false;
        for (later, (asked, _)) in before {
            any = true;
            if later != value && over.is_some_and(|over| over < *asked) {
                self.missed.get_or_insert(format!("{value}, not {later}"));
            }
        }
        self.reads += u32::from(any);
    }
}

fn judge(link: &Link) -> Judge {
    let mut judge = Judge::default();
    watch::<Quorum>(link, |now| judge.see(now));
    judge
}

#[test]
fn a_read_returns_the_last_confirmed_write_or_a_later_one() {
    let (quorum, mut reads) = (Entry::<Quorum>::new(), 0);
    for number in 0..2_000 {
        let link = drawn(&quorum, number);
        let judged = judge(&link);
        assert_eq!(judged.missed, None, "{number}: {link}");
        reads += judged.reads;
    }
    assert!(reads > 2_000, "only {reads} reads could have missed a write");
}

/// The same judge finds what a wrong clock does: nothing is proved by one that finds nothing.
#[test]
fn a_wrong_clock_loses_the_last_write() {
    let late = "do=1ms.clock.A.-1s,100%~0.delay.C-A.1.40ms~5ms.write.C.latex~20ms.write.A.iodine~\
                60ms.read.A";
    let missed = |more: &str| {
        judge(&Link::parse(&format!("quorum?skip=all&latency=constant{more}&{late}"))).missed
    };
    assert_eq!(missed("").as_deref(), Some("latex, not iodine"));
    assert_eq!(missed("&write_back=on"), None, "who asks first needs no clock");
}
