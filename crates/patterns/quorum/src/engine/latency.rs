//! The options of the `latency` setting, each a distribution of message delays. Some are based on a
//! given mean, while LinkedIn, Yammer and WAN are fitted to published measurements. A clinic's disk
//! write counts as part of the write message's delay.

use crate::text::LATENCY;
use lesson::choice;
use sim::{Delay, Span};

choice! {
    /// The one-way delays of the network.
    pub(crate) enum Latency with LATENCY {
        Constant = "constant";
        Uniform = "uniform";
        Exponential = "exponential";
        LinkedinSsd = "linkedin-ssd";
        LinkedinDisk = "linkedin-disk";
        Yammer = "yammer";
        Wan = "wan";
    }
}

/// Returns the delay distribution for each kind of message. If all kinds share one distribution,
/// the result has one element.
///
/// Otherwise it has eight. Indexes 0–3 are write, acknowledgment, read and response. Indexes 4–7
/// repeat these for `latency=wan`, in which one nearby clinic is spared the extra 75 ms.
///
/// The parameters of the measured distributions are from table 3 of Probabilistically Bounded
/// Staleness (PBS, Bailis and others 2012), with its rates per millisecond converted to means in
/// microseconds.
pub(crate) fn leg_delays(latency: Latency, delay: Span) -> Vec<Delay> {
    let mix = |share, least, alpha, mean| {
        let pareto = Delay::Pareto { least: Span(least), alpha };
        Delay::Mix(share, Box::new(pareto), Box::new(Delay::Exponential(Span(mean))))
    };
    let ssd = || mix(0.9122, 235, 10.0, 602);
    let disk = || mix(0.38, 1_050, 1.51, 5_464);
    let four = |w: &Delay, rest: &Delay| vec![w.clone(), rest.clone(), rest.clone(), rest.clone()];
    let one = match latency {
        Latency::Constant => Delay::Constant(delay),
        Latency::Uniform => Delay::Uniform(Span(delay.0 / 2), Span(delay.0 * 3 / 2)),
        Latency::Exponential => Delay::Exponential(delay),
        Latency::LinkedinSsd => ssd(),
        Latency::LinkedinDisk => return [four(&disk(), &ssd()), four(&disk(), &ssd())].concat(),
        Latency::Yammer => {
            let write = mix(0.939, 3_000, 3.5, 357_143);
            let rest = mix(0.982, 1_500, 3.8, 46_083);
            return [four(&write, &rest), four(&write, &rest)].concat();
        }
        Latency::Wan => {
            let near = four(&disk(), &ssd());
            let far = near.iter().map(|leg| Delay::Shifted(Span::ms(75), Box::new(leg.clone())));
            return [far.collect(), near].concat();
        }
    };
    vec![one]
}
