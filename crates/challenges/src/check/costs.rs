//! The costs of a solution in the run without faults, the reference's figures, and the budgets.

use super::runner::Runner;
use super::verdict::FailedRun;
use crate::guarantees::OVER_BUDGET_ID;
use crate::history::{Exhibit, Violation};
use lesson::link::Link;
use serde::{Deserialize, Serialize};
use sim::sorted::sort_by_key;

/// One cost, formatted for display.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Cost {
    pub label: String,
    pub yours: String,
    pub reference: String,
}

#[derive(Copy, Clone, PartialEq)]
pub(crate) enum Measure {
    /// Messages between servers, or with the store, per unit.
    Messages,
    /// Handlers that change a disk, per unit.
    DiskWrites,
    /// The median time of a request, in milliseconds.
    Wait,
    Lines,
}

/// The costs of a challenge. All figures are in tenths.
pub(crate) struct Costs {
    /// The unit of work, such as "order".
    pub(crate) unit: &'static str,
    /// The type of the requests that count, or `None` for all.
    pub(crate) counted: Option<&'static str>,
    pub(crate) references: &'static [(Measure, u64)],
    pub(crate) budget: Option<(Measure, u64)>,
}

/// Returns the costs of the run of `link`, which `runner` has just played without a violation, and
/// a failure if they exceed the budget.
pub(super) fn measure(runner: &Runner<'_>, link: Link) -> (Vec<Cost>, Option<FailedRun>) {
    let table = &runner.challenge().plan().costs;
    let cost = |(measure, reference): &(Measure, u64)| Cost {
        label: table.label(*measure),
        yours: measure.format(table.figure(runner, *measure)),
        reference: measure.format(*reference),
    };
    let excess = table.budget.filter(|(measure, budget)| table.figure(runner, *measure) > *budget);
    let failed = excess.map(|(measure, budget)| {
        let exhibit =
            |label: String, figure| Exhibit { label, value: measure.format(figure), request: None };
        let exhibits = [
            exhibit("Budget".to_string(), budget),
            exhibit(table.label(measure), table.figure(runner, measure)),
        ];
        let text = if measure == Measure::Wait {
            "A follower that is up to date must answer by itself."
        } else {
            "Every message between servers counts, including those that carry no news."
        };
        let violation = Violation::new(OVER_BUDGET_ID, "The code is over the budget", text);
        let requests = link.interventions.len() as u32;
        let link = Link { cursor_event: Some(runner.horizon().exact().to_string()), ..link };
        FailedRun { requests, ..FailedRun::new(violation.showing(exhibits), link) }
    });
    (table.references.iter().map(cost).collect(), failed)
}

impl Costs {
    fn label(&self, measure: Measure) -> String {
        match measure {
            Measure::Messages => format!("Messages per {}", self.unit),
            Measure::DiskWrites => format!("Disk writes per {}", self.unit),
            Measure::Wait => format!("Typical wait per {}", self.unit),
            Measure::Lines => "Lines of code".to_string(),
        }
    }

    /// Returns a cost in tenths. It is rounded up, so that it never hides an excess.
    fn figure(&self, runner: &Runner<'_>, measure: Measure) -> u64 {
        let (challenge, requests) = (runner.challenge(), runner.history().requests.iter());
        let requests = requests.filter(|it| self.counted.is_none_or(|kind| kind == it.kind));
        let per_unit = |count: u64| match requests.clone().count() as u64 {
            0 => (count * 10_000_000).div_ceil(runner.horizon().0.max(1)),
            units => (count * 10).div_ceil(units),
        };
        match measure {
            Measure::Messages => {
                let routes = runner.messages().iter().map(|it| (it.name.from, it.name.to));
                let internal =
                    routes.filter(|(from, to)| from != to && !challenge.is_client(*from.max(to)));
                per_unit(internal.count() as u64)
            }
            Measure::DiskWrites => per_unit(runner.disk_writes.into()),
            Measure::Wait => {
                let mut waits: Vec<u64> =
                    requests.filter_map(|it| Some(it.ended?.since(it.began).0)).collect();
                sort_by_key(&mut waits, |wait| *wait);
                waits.get(waits.len() / 2).map_or(0, |us| us.div_ceil(100))
            }
            Measure::Lines => runner.protocol().source().trim().lines().count() as u64 * 10,
        }
    }
}

impl Measure {
    fn format(self, tenths: u64) -> String {
        let unit = if self == Measure::Wait { "\u{a0}ms" } else { "" };
        match tenths % 10 {
            0 => format!("{}{unit}", tenths / 10),
            digit => format!("{}.{digit}{unit}", tenths / 10),
        }
    }
}
