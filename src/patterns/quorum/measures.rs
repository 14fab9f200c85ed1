//! What is measured: the figures of a run, what theory expects of them, and both over many seeds.
//!
//! Theory speaks of the probe: one write, and a read so long after it was confirmed.
//!
//! Two models, neither of which runs the protocol: the closed form for quorums that are contacted
//! at random, and the WARS model of PBS (Bailis and others 2012) for quorums that everybody is
//! asked to join: a read is fresh when one of the first R answers left after the write came there,
//! w_t + t + R_i ≥ W_i.

use super::history::Ended;
use super::message::Ask;
use super::{Contact, Handoff, Latency, Mistake, Quorum, Workload, text};
use crate::lesson::phrase::said_of;
use crate::lesson::{Lesson, Metric, Plot, Run, Setting, Spacing, Sweep, Theory};
use crate::sim::Span;
use crate::sim::random::{Random, Tag, below};
use crate::sim::sorted::{sort_by_key, sort_numbers};

/// Figures of a run. Latencies are of the first write and the first read that ended well.
pub(super) fn metrics(quorum: &Quorum, run: &Run<'_, Quorum>) -> Vec<Metric> {
    let history = run.world.history();
    let latency = |ask| {
        let mut ended: Vec<_> = history
            .entries()
            .filter(|(_, entry)| entry.ask == ask)
            .filter_map(|(_, entry)| Some((entry.began, entry.latency()?)))
            .collect();
        sort_by_key(&mut ended, |(began, _)| *began);
        ended.first().map(|(_, latency)| latency.as_ms())
    };
    let reads = history.reads();
    let behind: Vec<usize> = reads
        .iter()
        .map(|(_, entry, copy, _)| history.missed(copy, entry.began, quorum.conflict).len())
        .collect();
    let stale = behind.iter().filter(|missed| **missed > 0).count();
    let failed =
        history.entries().filter(|(_, entry)| matches!(entry.ended, Some((_, _, Ended::Refused))));
    let count = |number: usize| Some(number as f64);
    let values = [
        latency(Ask::Write),
        latency(Ask::Read),
        behind.first().map(|missed| if *missed == 0 { 1.0 } else { 0.0 }),
        behind.first().map(|missed| *missed as f64),
        count(reads.len()),
        count(stale),
        count(history.saved().len()),
        count(failed.count()),
    ];
    let figures = text::FIGURES.iter().zip(values);
    figures.map(|((name, label), value)| Metric::new(name, label, value)).collect()
}

/// The chance that R clinics, chosen at random, miss W clinics chosen at random: C(N−W,R) / C(N,R).
pub fn miss(n: u16, r: u16, w: u16) -> f64 {
    (0..r)
        .map(|k| (f64::from(n) - f64::from(w) - f64::from(k)).max(0.0) / f64::from(n - k))
        .product()
}

/// What WARS expects of one write and one read.
#[derive(Clone, Debug)]
pub struct Wars {
    /// The share of fresh reads.
    pub fresh: f64,
    /// Latencies of reads in ms, sorted.
    pub reads_ms: Vec<f64>,
    /// Latencies of writes in ms, sorted.
    pub writes_ms: Vec<f64>,
}

/// What becomes of a request to one clinic: when it came there and when its answer was back, in
/// microseconds after it left.
#[derive(Copy, Clone, Default)]
struct Trip {
    there: u64,
    back: u64,
}

/// When the last of the first `count` answers is back.
fn complete(trips: &[Trip], count: u16) -> u64 {
    let counted = |at: usize| u64::from(is_among_first(trips, at, count)) * trips[at].back;
    (0..trips.len()).map(counted).fold(0, u64::max)
}

/// Whether the answer at this place is one of the first `count`; of those that are back at once the
/// one with the lower place comes first. Without branches, because no processor foresees chance.
fn is_among_first(trips: &[Trip], at: usize, count: u16) -> bool {
    let earlier = |(other, it): (usize, &Trip)| it.back < trips[at].back + u64::from(other < at);
    trips.iter().enumerate().map(earlier).map(u16::from).sum::<u16>() < count
}

/// Draws `runs` writes and reads from the delays of the pattern, by the WARS model.
pub fn wars(quorum: &Quorum, after: Span, runs: u32) -> Wars {
    let (mut reads, mut writes) = (Vec::new(), Vec::new());
    let fresh = draw(quorum, after, runs, |read, write| {
        reads.push(read);
        writes.push(write);
    });
    let sorted = |mut all: Vec<u64>| {
        sort_numbers(&mut all);
        all.into_iter().map(|us| Span(us).as_ms()).collect()
    };
    Wars { fresh, reads_ms: sorted(reads), writes_ms: sorted(writes) }
}

/// What the same draws come to on average.
#[derive(Copy, Clone, Debug)]
pub struct Means {
    /// The share of fresh reads.
    pub fresh: f64,
    /// The latency of a read in ms.
    pub read_ms: f64,
    /// The latency of a write in ms.
    pub write_ms: f64,
}

/// The means of [`wars`], for which nothing has to be kept or sorted.
pub fn wars_means(quorum: &Quorum, after: Span, runs: u32) -> Means {
    let (mut reads, mut writes) = (0, 0);
    let fresh = draw(quorum, after, runs, |read, write| {
        reads += read;
        writes += write;
    });
    let mean = |us: u64| Span(us).as_ms() / f64::from(runs);
    Means { fresh, read_ms: mean(reads), write_ms: mean(writes) }
}

/// The share of fresh reads; `each` gets the microseconds of every read and of its write.
fn draw(quorum: &Quorum, after: Span, runs: u32, mut each: impl FnMut(u64, u64)) -> f64 {
    let (network, near) = (quorum.network(), quorum.latency == Latency::Wan);
    let mut rng = Random::stream(0, Tag::Test, [0; 3]);
    let mut spans = vec![[Span(0); 2]; quorum.n.into()];
    let mut ask = |first: usize, trips: &mut [Trip]| {
        let close = below(&mut rng, quorum.n.into()) as usize;
        if let [every] = &*network.legs {
            every.fill(spans.as_flattened_mut(), &mut rng);
        } else {
            for (at, spans) in spans.iter_mut().enumerate() {
                let leg = if near && at == close { first + 4 } else { first };
                *spans = [leg, leg + 1].map(|leg| network.leg(leg).draw(&mut rng));
            }
        }
        for (trip, [there, back]) in trips.iter_mut().zip(&spans) {
            *trip = Trip { there: there.0, back: there.0 + back.0 };
        }
    };
    let mut fresh = 0_u32;
    let mut write = vec![Trip::default(); quorum.n.into()];
    let mut read = write.clone();
    for _ in 0..runs {
        ask(0, &mut write);
        ask(2, &mut read);
        let saved = complete(&write, quorum.w);
        let mut is_fresh = false;
        for (at, trip) in read.iter().enumerate() {
            let has_it = saved + after.0 + trip.there >= write[at].there;
            is_fresh |= has_it & is_among_first(&read, at, quorum.r);
        }
        fresh += u32::from(is_fresh);
        each(complete(&read, quorum.r), saved);
    }
    f64::from(fresh) / f64::from(runs)
}

const RUNS: u32 = 5_000;

/// What to expect of the metrics of this pattern; nothing where neither model applies.
pub(super) fn expected(quorum: &Quorum) -> Vec<Theory> {
    let (Workload::Probe, 1, after) = (quorum.workload, quorum.writes, quorum.after) else {
        return Vec::new();
    };
    let plain = quorum.mistake == Mistake::None
        && quorum.off.is_empty()
        && !quorum.write_back
        && quorum.anti_entropy.is_none()
        && quorum.handoff == Handoff::Off;
    if !plain {
        return Vec::new();
    }
    let theory = |metric, mean, source| Theory { metric, mean, source };
    match quorum.contact {
        Contact::Quorum => {
            let fresh = 1.0 - miss(quorum.n, quorum.r, quorum.w);
            vec![theory("fresh", fresh, text::RANDOM_QUORUMS)]
        }
        Contact::All => {
            let Means { fresh, read_ms, write_ms } = wars_means(quorum, after, RUNS);
            let source = text::WARS;
            vec![
                theory("fresh", fresh, source),
                theory("read_latency_ms", read_ms, source),
                theory("write_latency_ms", write_ms, source),
            ]
        }
    }
}

const SIZES: &[&str] = &["1", "2", "3", "4", "5"];

/// What is measured over many seeds: what quorums cost, and how fresh what they read is.
pub(super) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "latency",
        title: said_of("latency", text::SWEEPS).title,
        watch: said_of("latency", text::SWEEPS).text,
        claim: 7,
        base: "workload=probe&n=5&r=1",
        over: "w",
        values: SIZES,
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "exponential", link: "latency=exponential" },
            Setting { name: "uniform", link: "latency=uniform" },
            Setting { name: "LinkedIn, solid state", link: "latency=linkedin-ssd" },
        ],
        plots: &[Plot::of("write_latency_ms").logarithmic(), Plot::share("fresh")],
        seeds: 200,
    },
    Sweep {
        name: "fresh",
        title: said_of("fresh", text::SWEEPS).title,
        watch: said_of("fresh", text::SWEEPS).text,
        claim: 4,
        base: "workload=probe&n=5&contact=quorum&read_repair=off&latency=exponential",
        over: "r",
        values: SIZES,
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "W = 1", link: "w=1" },
            Setting { name: "W = 2", link: "w=2" },
            Setting { name: "W = 3", link: "w=3" },
        ],
        plots: &[Plot::share("fresh")],
        seeds: 200,
    },
];
