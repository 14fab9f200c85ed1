//! Measures what a setting trades, where no guarantee is at stake: the means of the pattern's most
//! telling metrics with the learner's settings, beside those with the default settings.

use super::survey::Survey;
use crate::lesson::{AnyLesson, format_rounded};
use crate::link::Link;
use crate::live;
use serde::{Deserialize, Serialize};

/// Number of seeds that are measured with each of the two settings.
pub const SEEDS: u32 = 60;
/// Means that differ by less than this share count as equal.
const NOISE: f64 = 0.05;
const ROWS_MAX: usize = 2;

/// The mean of a metric under both settings.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct TradeOff {
    /// The metric's label.
    pub label: String,
    /// The mean with the learner's settings.
    pub own: String,
    /// The mean with the default settings.
    pub default: String,
}

/// A sum of values, and their number.
type Sum = (f64, u32);

/// The measurement, which advances one seed at a time.
pub(super) struct TradeOffs {
    lesson: &'static dyn AnyLesson,
    /// The learner's settings and the default ones, both with the pattern's workload.
    links: [Link; 2],
    seed: u32,
    /// For each metric: its name and label, and for both links its sum and number of values.
    sums: Vec<(&'static str, &'static str, [Sum; 2])>,
}

impl TradeOffs {
    pub(super) fn new(lesson: &'static dyn AnyLesson, link: &Link) -> TradeOffs {
        let default =
            if live::is_live(link) { lesson.free_play() } else { Link::of(&link.pattern) };
        let links = [link, &default].map(|link| {
            let own = Link { params: link.params.clone(), ..Link::of(&link.pattern) };
            let own = own.with_param(live::MODE.0, None).with_param("workload", None);
            let bare = Survey::bare(&own, lesson.study().measure).unwrap_or_else(|| own.clone());
            let set =
                |bare: Link, (name, value): &(String, String)| bare.with_param(name, Some(value));
            own.params.iter().fold(bare, set)
        });
        let effects = lesson.statements().effects()[0].iter();
        let sums = effects.map(|it| (it.metric, "", [(0.0, 0); 2])).collect();
        let seed = if links[0] == links[1] { SEEDS } else { 0 };
        TradeOffs { lesson, links, seed, sums }
    }

    /// Measures one more seed. Returns false if none is left.
    pub(super) fn advance(&mut self) -> bool {
        if self.seed == SEEDS {
            return false;
        }
        self.seed += 1;
        for (side, link) in self.links.iter().enumerate() {
            let seeded = link.clone().with_param("seed", Some(&self.seed.to_string()));
            for metric in self.lesson.measure(&seeded).metrics {
                let row = self.sums.iter_mut().find(|(name, ..)| *name == metric.name);
                if let Some(((_, label, sums), value)) = row.zip(metric.value) {
                    *label = metric.label;
                    sums[side] = (sums[side].0 + value, sums[side].1 + 1);
                }
            }
        }
        true
    }

    /// Returns the completed fraction.
    pub(super) fn progress(&self) -> f64 {
        f64::from(self.seed) / f64::from(SEEDS)
    }

    /// Returns the most important metrics whose means differ.
    pub(super) fn result(&self) -> Vec<TradeOff> {
        let row = |(_, label, sums): &(&str, &str, [(f64, u32); 2])| {
            let [own, default] =
                sums.map(|(sum, count)| (count > 0).then(|| sum / f64::from(count)));
            let (own, default) = own.zip(default)?;
            let differs = (own - default).abs() > NOISE * own.abs().max(default.abs());
            let [own, default] = [own, default].map(format_rounded);
            (differs && own != default).then(|| TradeOff { label: label.to_string(), own, default })
        };
        self.sums.iter().filter_map(row).take(ROWS_MAX).collect()
    }
}
