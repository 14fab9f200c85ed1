//! Keeps the old names of methods that were renamed after a release. Each old method forwards to
//! its replacement.

mod exercise {
    use crate::exercise::Exercise;
    use crate::link::Link;

    impl Exercise {
        #[doc(hidden)]
        #[deprecated(note = "now called `from_link`")]
        pub fn said(link: &Link) -> Exercise {
            Self::from_link(link)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `is_custom`")]
        pub fn is_own(&self) -> bool {
            self.is_custom()
        }
    }
}

mod exercise_solver {
    use crate::exercise::solver::Solver;

    impl Solver {
        #[doc(hidden)]
        #[deprecated(note = "now called `progress`")]
        pub fn share(&self) -> f64 {
            self.progress()
        }
    }
}

mod lesson_algorithm {
    use crate::lesson::algorithm::{Algorithm, Line};
    use crate::link::params::{Params, Values};
    use crate::sim::lines::Lines;

    impl Line {
        #[doc(hidden)]
        #[deprecated(note = "now called `text`")]
        pub fn words(&self, params: &Params, values: &Values) -> String {
            self.text(params, values)
        }
    }

    impl Algorithm {
        #[doc(hidden)]
        #[deprecated(note = "now called `current_line`")]
        pub fn present(&self, reached: Lines) -> Option<&Line> {
            self.current_line(reached)
        }
    }
}

mod lesson_catalog {
    use crate::lesson::{AnyLesson, Catalog, CatalogEntry, Lesson};
    use crate::link::Link;

    impl Catalog {
        #[doc(hidden)]
        #[deprecated(note = "now called `normalize`")]
        pub fn meant(&self, link: Link) -> Link {
            self.normalize(link)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `resolve_alias`")]
        pub fn called_by_name(&self, link: Link) -> Link {
            self.resolve_alias(link)
        }
    }

    impl CatalogEntry {
        #[doc(hidden)]
        #[deprecated(note = "now called `without_details`")]
        pub fn in_short(self) -> CatalogEntry {
            self.without_details()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `lazy`")]
        pub fn found_by<L: Lesson>(lesson: fn() -> &'static dyn AnyLesson) -> CatalogEntry {
            Self::lazy::<L>(lesson)
        }
    }
}

mod lesson_chart {
    use crate::lesson::chart::Chart;
    use crate::link::params::{Param, Values};

    impl Chart {
        #[doc(hidden)]
        #[deprecated(note = "now called `param_text`")]
        pub fn typed(&self, param: &Param, values: &Values, value: f64) -> String {
            self.param_text(param, values, value)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `unit_factor`")]
        pub fn amounts(&self, param: &Param) -> f64 {
            self.unit_factor(param)
        }
    }
}

mod lesson_erased {
    use crate::check::{Check, Checking};
    use crate::lesson::{Entry, Lesson};

    impl<L: Lesson> Entry<L> {
        #[doc(hidden)]
        #[deprecated(note = "now called `with_checker`")]
        pub const fn proved_by(begin_check: fn(&Check) -> Box<dyn Checking>) -> Entry<L> {
            Self::with_checker(begin_check)
        }
    }
}

mod lesson_inspect {
    use crate::lesson::inspect::{Cell, Lasting};

    impl Lasting {
        #[doc(hidden)]
        #[deprecated(note = "now called `is_same_state`")]
        pub fn goes_on_as(&self, later: &Lasting) -> bool {
            self.is_same_state(later)
        }
    }

    impl Cell {
        #[doc(hidden)]
        #[deprecated(note = "now called `has_same_content`")]
        pub fn says(&self, other: &Cell) -> bool {
            self.has_same_content(other)
        }
    }
}

mod link_params_resolve {
    use crate::link::params::Params;

    impl Params {
        #[doc(hidden)]
        #[deprecated(note = "now called `canonicalize`")]
        pub fn exactly(&self, typed: &[(String, String)]) -> Vec<(String, String)> {
            self.canonicalize(typed)
        }
    }
}

mod logs_columns {
    use crate::logs::{Columns, Meaning};

    impl Columns {
        #[doc(hidden)]
        #[deprecated(note = "now called `index_of`")]
        pub fn place(&self, meaning: Meaning) -> Option<usize> {
            self.index_of(meaning)
        }
    }
}

mod run_cache {
    use crate::lesson::inspect::Card;
    use crate::run::trace::Trace;
    use crate::sim::time::NodeId;

    impl Trace {
        #[doc(hidden)]
        #[deprecated(note = "now called `first_and_last_cards`")]
        pub fn ends(&self) -> &[Vec<Card>; 2] {
            self.first_and_last_cards()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `chart_max`")]
        pub fn reach(&self, chart: usize) -> f64 {
            self.chart_max(chart)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `clock_nodes`")]
        pub fn counters(&self) -> &[NodeId] {
            self.clock_nodes()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `clock_entries`")]
        pub fn counts(&self, at: u32) -> Option<Vec<u64>> {
            self.clock_entries(at)
        }
    }
}

mod run_causality {
    use crate::run::trace::Trace;

    impl Trace {
        #[doc(hidden)]
        #[deprecated(note = "now called `predecessors`")]
        pub fn reasons(&self, event: u32) -> impl Iterator<Item = u32> + use<> {
            self.predecessors(event)
        }
    }
}

mod run_imported {
    use crate::run::trace::Trace;

    impl Trace {
        #[doc(hidden)]
        #[deprecated(note = "now called `is_imported`")]
        pub fn is_recorded(&self) -> bool {
            self.is_imported()
        }
    }
}

mod run_incremental {
    use crate::run::IncrementalRun;

    impl IncrementalRun {
        #[doc(hidden)]
        #[deprecated(note = "now called `progress`")]
        pub fn share(&self) -> f64 {
            self.progress()
        }
    }
}

mod run_legend {
    use crate::run::Trace;

    impl Trace {
        #[doc(hidden)]
        #[deprecated(note = "now called `legend`")]
        pub fn signs(&self) -> Vec<(&'static str, String)> {
            self.legend()
        }
    }
}

mod run_statistics {
    use crate::run::statistics::Summary;

    impl Summary {
        #[doc(hidden)]
        #[deprecated(note = "now called `contains`")]
        pub fn holds(&self, value: f64, slack: f64) -> bool {
            self.contains(value, slack)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `proportion`")]
        pub fn share(values: &[f64]) -> Option<Summary> {
            Self::proportion(values)
        }
    }
}

mod run_timers {
    use crate::run::Countdown;
    use crate::run::trace::Trace;
    use crate::sim::time::{NodeId, Time};

    impl Trace {
        #[doc(hidden)]
        #[deprecated(note = "now called `countdown`")]
        pub fn wait(&self, node: NodeId, at: u32) -> Option<&Countdown> {
            self.countdown(node, at)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `has_countdown`")]
        pub fn waits(&self, node: NodeId) -> bool {
            self.has_countdown(node)
        }
    }

    impl Countdown {
        #[doc(hidden)]
        #[deprecated(note = "now called `describe`")]
        pub fn words(&self, now: Time) -> String {
            self.describe(now)
        }
    }
}

mod session {
    use crate::session::Session;

    impl Session {
        #[doc(hidden)]
        #[deprecated(note = "now called `has_open_question`")]
        pub fn asked(&self) -> bool {
            self.has_open_question()
        }
    }
}

mod session_imported {
    use crate::session::Action;

    impl Action {
        #[doc(hidden)]
        #[deprecated(note = "now called `is_read_only`")]
        pub fn only_looks(&self) -> bool {
            self.is_read_only()
        }
    }
}

mod session_jobs {
    use crate::session::jobs::{Report, Request, Scheduler};

    impl Request {
        #[doc(hidden)]
        #[deprecated(note = "now called `resume_after`")]
        pub fn go_on_after(&mut self, report: &Report) {
            self.resume_after(report);
        }
    }

    impl Scheduler {
        #[doc(hidden)]
        #[deprecated(note = "now called `run_slice`")]
        pub fn turn(&mut self, has_time: &dyn Fn() -> bool) -> Option<(u32, Report, bool)> {
            self.run_slice(has_time)
        }
    }
}

mod session_progress {
    use crate::session::progress::Progress;

    impl Progress {
        #[doc(hidden)]
        #[deprecated(note = "now called `record_part`")]
        pub fn came(&mut self, pattern: &str, part_and_total: (u32, u32), done: bool) {
            self.record_part(pattern, part_and_total, done);
        }
    }
}

mod session_survey {
    use crate::session::survey::{Batch, Survey, Tally};

    impl Survey {
        #[doc(hidden)]
        #[deprecated(note = "now called `batches`")]
        pub fn parcels(&self, workers: usize) -> Vec<Batch> {
            self.batches(workers)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `merge`")]
        pub fn take(&mut self, at: usize, tally: Tally) {
            self.merge(at, tally);
        }
    }
}

mod session_variants {
    use crate::link::Link;
    use crate::session::variants::{Outcome, Variants};

    impl Variants {
        #[doc(hidden)]
        #[deprecated(note = "now called `pending_runs`")]
        pub fn open(&self) -> Vec<(usize, Link)> {
            self.pending_runs()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `set_outcome`")]
        pub fn take(&mut self, at: usize, outcome: Outcome) {
            self.set_outcome(at, outcome);
        }
    }
}

mod session_verdict {
    use crate::run::trace::Verdict;
    use crate::session::Session;
    use crate::session::verdict::GuaranteeStatus;

    impl Session {
        #[doc(hidden)]
        #[deprecated(note = "now called `guarantee_status`")]
        pub fn stands(&self, verdict: &Verdict) -> GuaranteeStatus {
            self.guarantee_status(verdict)
        }
    }
}

mod session_view_state {
    use crate::session::{Emphasis, Session};
    use crate::sim::time::NodeId;
    use crate::view::Target;

    impl Session {
        #[doc(hidden)]
        #[deprecated(note = "now called `emphasis`")]
        pub fn lit(&self, target: Target) -> Option<Emphasis> {
            self.emphasis(target)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `describe_changes`")]
        pub fn change_words(&self, node: NodeId) -> String {
            self.describe_changes(node)
        }
    }
}

mod sim_protocol {
    use crate::sim::protocol::{Context, Protocol};
    use crate::sim::time::LocalTime;

    impl<'a, P: Protocol> Context<'a, P> {
        #[doc(hidden)]
        #[deprecated(note = "now called `monotonic_now`")]
        pub fn stopwatch(&self) -> LocalTime {
            self.monotonic_now()
        }
    }
}

mod sim_random {
    use crate::sim::random::Odometer;

    impl Odometer {
        #[doc(hidden)]
        #[deprecated(note = "now called `advance`")]
        pub fn turn(&mut self) -> bool {
            self.advance()
        }
    }
}

mod sim_search_moves {
    use crate::sim::protocol::Protocol;
    use crate::sim::search::Move;

    impl<P: Protocol> Move<P> {
        #[doc(hidden)]
        #[deprecated(note = "now called `describe`")]
        pub fn words(&self, protocol: &P) -> String {
            self.describe(protocol)
        }
    }
}

mod sim_simulation {
    use crate::sim::protocol::Protocol;
    use crate::sim::simulation::Simulation;

    impl<'p, P: Protocol> Simulation<'p, P> {
        #[doc(hidden)]
        #[deprecated(note = "now called `dry_run`")]
        pub fn rehearse(&mut self) {
            self.dry_run();
        }
    }
}

mod sim_time {
    use crate::sim::time::{Clock, LocalTime, Time};

    impl Clock {
        #[doc(hidden)]
        #[deprecated(note = "now called `monotonic`")]
        pub fn stopwatch(&self, now: Time) -> LocalTime {
            self.monotonic(now)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `reaches_monotonic`")]
        pub fn passes(&self, monotonic: LocalTime, now: Time) -> Time {
            self.reaches_monotonic(monotonic, now)
        }
    }
}

mod sim_world {
    use crate::sim::{NodeId, NodeSlot, Protocol, World};
    use std::rc::Rc;

    impl<P: Protocol> World<P> {
        #[doc(hidden)]
        #[deprecated(note = "now called `slots`")]
        pub fn seats(&self) -> &[Rc<NodeSlot<P>>] {
            self.slots()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `slot`")]
        pub fn seat(&self, id: NodeId) -> &NodeSlot<P> {
            self.slot(id)
        }
    }
}

mod view_chart_y_axis {
    use crate::view::YAxis;

    impl YAxis {
        #[doc(hidden)]
        #[deprecated(note = "now called `format_value`")]
        pub fn reading(&self, value: Option<f64>) -> String {
            self.format_value(value)
        }
    }
}

mod view_ring {
    use crate::sim::fault::MessageName;
    use crate::sim::time::NodeId;
    use crate::view::ring::Stage;

    impl Stage<'_> {
        #[doc(hidden)]
        #[deprecated(note = "now called `shows_node`")]
        pub fn has(&self, node: NodeId) -> bool {
            self.shows_node(node)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `shows_message`")]
        pub fn has_way(&self, name: MessageName) -> bool {
            self.shows_message(name)
        }
    }
}

mod view_ring_large_cluster {
    use crate::view::ring::Stage;

    impl Stage<'_> {
        #[doc(hidden)]
        #[deprecated(note = "now called `is_large_cluster`")]
        pub fn crowded(&self) -> bool {
            self.is_large_cluster()
        }
    }
}

mod view_shapes {
    use crate::sim::time::Time;
    use crate::view::shapes::Dial;

    impl Dial {
        #[doc(hidden)]
        #[deprecated(note = "now called `elapsed_length`")]
        pub fn gone(&self, now: Time) -> f64 {
            self.elapsed_length(now)
        }
    }
}
