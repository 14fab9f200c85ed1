//! The scoreboard of a live run at one event, as a pattern's check reads it.

use lesson::link::Link;
use lesson::live::Figure;
use lesson::run::Trace;

pub(super) struct Board<'b> {
    pub(super) link: &'b Link,
    pub(super) trace: &'b Trace,
    pub(super) event: u32,
}

impl Board<'_> {
    /// Returns a figure, unless the scoreboard lacks it with these settings.
    pub(super) fn figure(&self, id: &str) -> Option<Figure> {
        let mut all = self.trace.live().expect("a live run").scores_at(self.event);
        all.find(|(name, _)| name.id == id).map(|(_, score)| score.value)
    }

    /// Returns the number of notes so far that have this fact.
    pub(super) fn facts(&self, fact: &str) -> usize {
        let records = self.trace.records[..=self.event as usize].iter();
        records.flat_map(|record| &record.notes).filter(|note| note.fact_id == fact).count()
    }

    /// Asserts that the figure `id` is the count `expected`. A figure that is not known yet must
    /// have nothing to count.
    #[track_caller]
    pub(super) fn assert_count(&self, id: &str, expected: usize) {
        let count = match self.figure(id) {
            Some(Figure::Count(count)) => count as usize,
            Some(Figure::None) => 0,
            other => panic!("{id} is {other:?} at event {} of {}", self.event, self.link),
        };
        assert_eq!(count, expected, "{id} at event {} of {}", self.event, self.link);
    }

    /// Asserts that the figure `id` equals the metric `name`. Metrics describe the whole trace, so
    /// this checks only its last event.
    #[track_caller]
    pub(super) fn assert_metric(&self, id: &str, name: &str) {
        let metric = self.trace.metrics.iter().find(|it| it.name == name).expect(name);
        if self.event == self.trace.last() {
            self.assert_count(id, metric.value.unwrap_or_default() as usize);
        }
    }
}
