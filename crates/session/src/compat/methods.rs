//! Keeps the old names of methods that were renamed after a release. Each old method forwards to
//! its replacement.

mod session {
    use crate::Session;

    impl Session {
        #[doc(hidden)]
        #[deprecated(note = "now called `has_open_question`")]
        pub fn asked(&self) -> bool {
            self.has_open_question()
        }
    }
}

mod session_imported {
    use crate::Action;

    impl Action {
        #[doc(hidden)]
        #[deprecated(note = "now called `is_read_only`")]
        pub fn only_looks(&self) -> bool {
            self.is_read_only()
        }
    }
}

mod session_jobs {
    use crate::measure::jobs::{Report, Request, Scheduler};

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

mod session_verdict {
    use crate::Session;
    use crate::inspection::verdict::GuaranteeStatus;
    use crate::run::trace::Verdict;

    impl Session {
        #[doc(hidden)]
        #[deprecated(note = "now called `guarantee_status`")]
        pub fn stands(&self, verdict: &Verdict) -> GuaranteeStatus {
            self.guarantee_status(verdict)
        }
    }
}

mod session_view_state {
    use crate::sim::time::NodeId;
    use crate::{Emphasis, Session};
    use view::Target;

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
