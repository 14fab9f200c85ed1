//! Keeps old methods that were part of an earlier release. Each method has since been renamed or is
//! no longer used.

mod deliveries {
    use crate::checks::deliveries::Deliveries;
    use crate::sim::NodeId;

    impl Deliveries {
        #[doc(hidden)]
        #[deprecated(note = "now called `last_consumed`")]
        pub fn taken(&self, who: NodeId) -> u32 {
            self.last_consumed(who)
        }
    }
}

mod machine {
    use crate::engine::machine::View;

    impl View {
        #[doc(hidden)]
        #[deprecated(note = "now called `describe_difference`")]
        pub fn unlike(&self, other: &View) -> String {
            self.describe_difference(other)
        }
    }
}

mod settings {
    use crate::Mistake;

    impl Mistake {
        /// Whether every later leader still has all committed entries despite this mistake.
        #[doc(hidden)]
        #[deprecated(note = "rules can be switched off in other ways, too")]
        pub fn keeps_what_is_committed(self) -> bool {
            use Mistake::{EarlyAnswer, ForgetVote, NoCheck, OldTerms, Truncate};
            !matches!(self, ForgetVote | OldTerms | NoCheck | EarlyAnswer | Truncate)
        }
    }
}

mod state {
    use crate::engine::log::Position;
    use crate::engine::state::Server;

    impl Server {
        #[doc(hidden)]
        #[deprecated(note = "now called `last_for_voting`")]
        pub fn vouches(&self) -> Position {
            self.last_for_voting()
        }
    }
}

mod timings {
    use crate::checks::timings::Timings;
    use crate::sim::Time;

    impl Timings {
        #[doc(hidden)]
        #[deprecated(note = "now called `leaderless_since`")]
        pub fn vacant(&self) -> Option<Time> {
            self.leaderless_since()
        }
    }
}
