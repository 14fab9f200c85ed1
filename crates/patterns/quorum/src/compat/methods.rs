//! Keeps the old names of methods that were renamed after a release. Each old method forwards to
//! the method that replaced it.

mod history {
    use crate::checks::history::History;

    impl History {
        #[doc(hidden)]
        #[deprecated(note = "now called `within_limits`")]
        pub fn judged(&self) -> Result<(), String> {
            self.within_limits()
        }
    }
}

mod replica {
    use crate::Quorum;
    use crate::sim::Span;

    impl Quorum {
        #[doc(hidden)]
        #[deprecated(note = "now called `hint_interval`")]
        pub fn patience(&self) -> Span {
            self.hint_interval()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `quorums_overlap`")]
        pub fn quorums_meet(&self) -> bool {
            self.quorums_overlap()
        }
    }
}
