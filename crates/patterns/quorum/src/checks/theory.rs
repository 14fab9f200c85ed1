//! The theoretical values that **Many runs** shows: the latencies and the chance of a fresh read.
//! Decides under which settings they apply, and from how many random samples they are estimated.
//!
//! The predictions apply only to `workload=probe` with a single write. That workload reads once, a
//! fixed delay after the write is confirmed. The read is fresh if it sees the write. There is no
//! prediction with broken rules, write-back, anti-entropy or hints.
//!
//! The predictions come from two models, and neither runs the protocol. If a request goes to a
//! randomly chosen quorum (`contact=quorum`), a closed formula applies. If a request goes to all
//! replicas, the WARS model applies. WARS is named after its four message delays: write,
//! acknowledgment, read and response. It comes from PBS (Probabilistically Bounded Staleness,
//! Bailis and others 2012).
//!
//! In WARS, a read is fresh if one of the replies in its quorum (the first R to arrive) is fresh. A
//! replica's reply is fresh if the write arrived there before the reply left.
//!
//! Let W_i and R_i be the delays with which the write and the read reach replica i. Let w_t be the
//! write's latency until its confirmation, and t the delay before the read. Then the reply of
//! replica i is fresh if w_t + t + R_i ≥ W_i.

use crate::{Contact, Handoff, Latency, Mistake, Quorum, Workload, text};
use lesson::{Lesson, TheoreticalMean};
use sim::Span;
use sim::random::{Random, StreamPurpose, uniform_below};

/// Returns the probability that a random set of R clinics and a random set of W clinics, both out
/// of N, have no clinic in common. It is C(N−W, R) / C(N, R), where C is the binomial coefficient.
pub(crate) fn miss_probability(n: u16, r: u16, w: u16) -> f64 {
    (0..r)
        .map(|k| (f64::from(n) - f64::from(w) - f64::from(k)).max(0.0) / f64::from(n - k))
        .product()
}

/// The timing of a request to one clinic, in microseconds after it was sent.
#[derive(Copy, Clone, Default)]
struct RoundTrip {
    /// When the request reaches the clinic.
    arrival: u64,
    /// When the reply reaches the coordinator.
    reply: u64,
}

/// Returns the time at which the first `count` replies have all arrived.
fn quorum_time(trips: &[RoundTrip], count: u16) -> u64 {
    let counted = |at: usize| u64::from(is_among_first(trips, at, count)) * trips[at].reply;
    (0..trips.len()).map(counted).fold(0, u64::max)
}

/// Whether the reply at index `at` is among the first `count`; ties go to the lower index.
/// Branchless, because branches on random data are unpredictable.
fn is_among_first(trips: &[RoundTrip], at: usize, count: u16) -> bool {
    let earlier =
        |(other, it): (usize, &RoundTrip)| it.reply < trips[at].reply + u64::from(other < at);
    trips.iter().enumerate().map(earlier).map(u16::from).sum::<u16>() < count
}

/// The means of the WARS samples.
#[derive(Copy, Clone, Debug)]
pub struct Means {
    /// The fraction of reads that are fresh.
    pub fresh: f64,
    /// The latency of a read in ms.
    pub(crate) read_ms: f64,
    /// The latency of a write in ms.
    pub(crate) write_ms: f64,
}

/// Samples `runs` pairs of a write and a read from the pattern's delay distributions, using the
/// WARS model. `after` is the time from the confirmation of a write to the start of its read.
pub fn wars_means(quorum: &Quorum, after: Span, runs: u32) -> Means {
    let (mut reads, mut writes) = (0, 0);
    let fresh = simulate_wars(quorum, after, runs, |read, write| {
        reads += read;
        writes += write;
    });
    let mean = |us: u64| Span(us).as_ms() / f64::from(runs);
    Means { fresh, read_ms: mean(reads), write_ms: mean(writes) }
}

/// Returns the fraction of fresh reads. Calls `each` with the read and write latency of every
/// sample, in microseconds.
fn simulate_wars(quorum: &Quorum, after: Span, runs: u32, mut each: impl FnMut(u64, u64)) -> f64 {
    let (network, has_near) = (quorum.network(), quorum.latency == Latency::Wan);
    let mut rng = Random::stream(0, StreamPurpose::Test, [0; 3]);
    let mut spans = vec![[Span(0); 2]; quorum.n.into()];
    // Draws a round trip to each clinic. `first` is the index of the request's delay distribution
    // in `network.legs`: 0 for a write, 2 for a read. The reply uses the next index. For the one
    // nearby clinic of `latency=wan`, both indexes are 4 higher.
    let mut sample_trips = |first: usize, trips: &mut [RoundTrip]| {
        let near_index = uniform_below(&mut rng, quorum.n.into()) as usize;
        if let [every] = &*network.delays_by_class {
            every.fill(spans.as_flattened_mut(), &mut rng);
        } else {
            for (at, spans) in spans.iter_mut().enumerate() {
                let leg = if has_near && at == near_index { first + 4 } else { first };
                *spans = [leg, leg + 1].map(|leg| network.delay_for_class(leg).draw(&mut rng));
            }
        }
        for (trip, [arrival, reply]) in trips.iter_mut().zip(&spans) {
            *trip = RoundTrip { arrival: arrival.0, reply: arrival.0 + reply.0 };
        }
    };
    let mut fresh = 0_u32;
    let mut write = vec![RoundTrip::default(); quorum.n.into()];
    let mut read = write.clone();
    for _ in 0..runs {
        sample_trips(0, &mut write);
        sample_trips(2, &mut read);
        let confirmed_at = quorum_time(&write, quorum.w);
        let mut is_fresh = false;
        for (at, trip) in read.iter().enumerate() {
            let has_it = confirmed_at + after.0 + trip.arrival >= write[at].arrival;
            is_fresh |= has_it & is_among_first(&read, at, quorum.r);
        }
        fresh += u32::from(is_fresh);
        each(quorum_time(&read, quorum.r), confirmed_at);
    }
    f64::from(fresh) / f64::from(runs)
}

const WARS_SAMPLES: u32 = 5_000;

/// Returns the predicted metrics, or none if neither model applies.
pub(crate) fn expected(quorum: &Quorum) -> Vec<TheoreticalMean> {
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
    let theory = |metric, mean, derivation| TheoreticalMean { metric, mean, derivation };
    match quorum.contact {
        Contact::Quorum => {
            let fresh = 1.0 - miss_probability(quorum.n, quorum.r, quorum.w);
            vec![theory("fresh", fresh, text::RANDOM_QUORUMS)]
        }
        Contact::All => {
            let Means { fresh, read_ms, write_ms } = wars_means(quorum, after, WARS_SAMPLES);
            let derivation = text::WARS;
            vec![
                theory("fresh", fresh, derivation),
                theory("read_latency_ms", read_ms, derivation),
                theory("write_latency_ms", write_ms, derivation),
            ]
        }
    }
}
