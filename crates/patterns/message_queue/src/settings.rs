//! The pattern's settings, with their labels, ranges and defaults.

use crate::engine::algorithm::{Line, OFF_VALUES, RULES};
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::{Choice, Param, Phrase, Switch, Value, Values, choice, phrase};
use sim::{Lines, Span};

const LABELS: &[Phrase] = &[
    phrase("queue", "Queue", "Whether a broker stands between the shop and the packers"),
    phrase("commit", "Commit", "Whether a packer commits its offset before or after the work"),
    phrase("partitions", "Partitions", "How many logs the orders are spread over"),
    phrase("packers", "Packers", "How many consumers share the partitions"),
    phrase("session", "Session timeout", "How long a packer may be silent before it is replaced"),
    phrase("work", "Time to pack", "How long one try at packing an order takes"),
];

settings! {
    /// The pattern with its settings.
    pub struct MessageQueue with LABELS {
        queue: bool, default(|_| Value::Choice(Switch::On.word()));
        commit: Commit, applies_when(has_queue);
        partitions: u16, range(|_| (1, 3)), default(|_| Value::Number(2)), applies_when(has_queue);
        packers: u16, range(|_| (1, 3)), default(|_| Value::Number(2)), applies_when(has_queue);
        session: Span, range(|_| (1_500_000, 10_000_000)),
            default(|_| Value::Span(Span::seconds(2))), applies_when(has_queue);
        work: Span, range(|_| (100_000, 3_000_000)), default(|_| Value::Span(Span::ms(700)));
    }
    and {
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(OFF_VALUES), |it| off::<Line>(&RULES, it);
    }
}

choice! {
    /// The moment at which a packer commits its offset.
    pub enum Commit {
        After = "after", "after the work: at least once";
        Before = "before", "before the work: at most once";
    }
}

fn has_queue(values: &Values) -> bool {
    values.is_on("queue")
}

impl MessageQueue {
    pub(crate) fn is_on(&self, rule: Line) -> bool {
        !self.off.intersects(rule.into())
    }

    pub(crate) fn commits_after(&self) -> bool {
        self.queue && self.commit == Commit::After
    }

    pub(crate) fn commits_before(&self) -> bool {
        self.queue && self.commit == Commit::Before
    }
}
