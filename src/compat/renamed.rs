//! Keeps the old names of items that were renamed after a release.
//!
//! Each module here holds the old names for one module of the crate. For example, `run_clocks`
//! holds the old names for `run::clocks`, and `run::clocks` re-exports them.

pub mod check {
    pub use crate::check::{
        CheckResult as Found, DeliveryMode as Mail, begin_timed as begin_counted,
        describe_commands as asked,
    };
}

pub mod exercise {
    pub use crate::exercise::{
        Par as Least, Vocabulary as Words, has_practice_variants as has_more,
    };
}

pub mod exercise_hand_in {
    pub use crate::exercise::hand_in::ExerciseGrader as Marker;
}

pub mod export_json {
    pub use crate::export::json::{StateIntervalLine as LastedLine, transcript as lecture};
}

pub mod export_mermaid {
    pub use crate::export::mermaid::size_warning as caution;
}

pub mod guide_closing {
    pub use crate::guide::closing::{
        KeyMoment as Seen, interview_questions as asked, key_moments as seen_parts,
        misconceptions_and_figures as more, next_pattern_link as onward, when_to_use as when,
    };
}

pub mod guide_home {
    pub use crate::guide::home::StoryProgress as Standing;
}

pub mod guide_read {
    pub use crate::guide::read::ExampleRun as Shown;
}

pub mod guide_write {
    pub use crate::guide::write::{
        UrlContext as Place, cited_sources as documents, run_links as seen,
        strip_citations as plain,
    };
}

pub mod kit_history {
    pub use crate::patterns::kit::history::{
        DisplayOnly as Shown, MAX_CHECKED_OPS as JUDGED, non_linearizable_ops as unexplained,
    };
}

pub mod kit_story {
    pub use crate::patterns::kit::story::Question as Asked;
}

pub mod kit_words {
    pub use crate::patterns::kit::words::{capitalize as capital, pluralize as many};
}

pub mod lesson_algorithm {
    pub use crate::lesson::algorithm::rule_options as words;
}

pub mod lesson_inspect {
    pub use crate::lesson::inspect::{
        CellDiff as Beside, diff_cells as beside, has_groups as grouped,
    };

    #[deprecated(note = "now called `Durability`")]
    pub type Keep = crate::lesson::inspect::Durability;
}

pub mod lesson_metric {
    pub use crate::lesson::metric::{format_number as figure, format_rounded as reading};
}

pub mod lesson_phrase {
    pub use crate::lesson::phrase::{
        AlternateAnswer as Elsewhere, description_by_id as described_by, phrase_by_id as said_of,
    };
}

pub mod lesson_story {
    pub use crate::lesson::story::MessagePredicate as Pick;
}

pub mod lesson_sweep {
    pub use crate::lesson::sweep::MetricKind as Figures;
}

pub mod lesson_text {
    pub use crate::lesson::text::{
        capitalize as capital, describe_fault as fault_words, describe_intervention as words,
        describe_message_fault as fate_words, not_linearizable as no_order, pluralize as many,
    };
}

pub mod logs {
    pub use crate::logs::{
        EventDetails as Told, export as write, normalize_newlines as lines_of,
        size_error as refusal,
    };
}

pub mod logs_search {
    pub use crate::logs::search::matching_events as found;
}

pub mod run_clocks {
    pub use crate::run::clocks::{ClockHistory as Dials, ClockInterval as Piece};
}

pub mod run_cut {
    pub use crate::run::cut::CutVerdict as Judged;
}

pub mod run_digest {
    pub use crate::run::digest::DigestMatch as Reproduced;
}

pub mod run_imported {
    pub use crate::run::imported::ImportedRun as Recorded;
}

pub mod run_trace {
    pub use crate::run::trace::{
        MessageRole as Look, PlannedIntervention as Planned, PropertyStatus as Standing,
    };

    #[deprecated(note = "now called `Message`")]
    pub type Letter = crate::run::trace::Message;

    #[deprecated(note = "now called `NarratedPart`")]
    pub type Told = crate::run::trace::NarratedPart;

    #[deprecated(note = "now called `Question`")]
    pub type Puzzle = crate::run::trace::Question;
}

pub mod session {
    pub use crate::session::{
        Agreement as Accord, Declarations as Declared, Emphasis as Lit, Route as Place,
        canonical_link as exactly, target_text as pointer,
    };
}

pub mod session_jobs {
    pub use crate::session::jobs::{
        Report as News, Request as Order, Scheduler as Desk, SolveResult as Sought,
    };
}

pub mod session_notes {
    pub use crate::session::notes::CHARS_MAX as LETTERS_MAX;
}

pub mod session_survey {
    pub use crate::session::survey::{Batch as Parcel, VariedParam as Over};
}

pub mod session_tour {
    pub use crate::session::tour::GradedAnswer as Judged;
}

pub mod session_verdict {
    pub use crate::session::verdict::GuaranteeStatus as Now;
}

pub mod sim {
    #[allow(deprecated, reason = "re-exports deprecated aliases")]
    pub use super::{
        sim_fault::{Act, Fate},
        sim_protocol::Io,
        sim_simulation::Flight,
        sim_world::Seat,
    };
    pub use crate::sim::{
        DeliveryMode as Mail, DeliveryStatus as Journey, OrderedClock as Listed,
        PendingActivity as Routine,
    };

    #[deprecated(note = "now called `TimedChecker`")]
    pub type Counted<P> = crate::sim::TimedChecker<P>;

    #[deprecated(note = "now called `timed_checker`")]
    pub mod counted {
        pub use crate::sim::timed_checker::{TimedChecker as Counted, TimedState as Due};
    }
}

pub mod sim_checker {
    pub use crate::sim::checker::{BudgetUsage as Spent, DeliveryMode as Mail};
}

pub mod sim_fault {
    #[deprecated(note = "now called `Intervention`")]
    pub type Act<P> = crate::sim::Intervention<P>;

    #[deprecated(note = "now called `MessageFault`")]
    pub type Fate = crate::sim::MessageFault;
}

pub mod sim_linearizable {
    pub use crate::sim::linearizable::check_linearizable as judge;
}

pub mod sim_protocol {
    pub use crate::sim::protocol::PendingActivity as Routine;

    #[deprecated(note = "now called `Context`")]
    pub type Io<'a, P> = crate::sim::Context<'a, P>;
}

pub mod sim_search {
    pub use crate::sim::search::{
        Memoized as Recalling, SearchState as Place, Successors as Following,
    };
}

pub mod sim_simulation {
    pub use crate::sim::simulation::DeliveryStatus as Journey;

    #[deprecated(note = "now called `Envelope`")]
    pub type Flight<P> = crate::sim::Envelope<P>;

    #[deprecated(note = "now called `Priority`")]
    pub type Turn = crate::sim::simulation::Priority;
}

pub mod sim_timed_checker {
    pub use crate::sim::timed_checker::TimedState as Due;
}

pub mod sim_vector {
    pub use crate::sim::vector::OrderedClock as Listed;
}

pub mod sim_world {
    #[deprecated(note = "now called `NodeSlot`")]
    pub type Seat<P> = crate::sim::NodeSlot<P>;
}

pub mod view_diagram_dial {
    pub use crate::view::diagram::dial::{point_at as place, rotation as way};
}

pub mod view_diagram_export {
    pub use crate::view::diagram::export::diagram_with_charts as keepsake;
}

pub mod view_diagram_fold {
    pub use crate::view::diagram::fold::{
        is_drawn_individually as tells, is_message_shown as carries, most_relevant_nodes as telling,
    };
}

pub mod view_labels {
    pub use crate::view::labels::{message_label as letter, message_label_so_far as letter_so_far};
}

pub mod view_ring {
    pub use crate::view::ring::max_zoom as enlarged;
}

pub mod view_ring_overlay {
    pub use crate::view::ring::overlay::best_side as aside;
}

pub mod view_ring_thumbnail {
    pub use crate::view::ring::thumbnail::thumbnail as tableau;
}
