//! Keeps the old names of methods that were renamed after a release. Each old method calls its
//! replacement.

mod history {
    use crate::checks::abort_reasons::UnjustifiedAbort;
    use crate::checks::history::{DirtyRead, History, Reversal, TxHistory};
    use crate::engine::record::Tx;

    impl History {
        #[doc(hidden)]
        #[deprecated(note = "now called `transactions`")]
        pub fn deeds(&self) -> impl Iterator<Item = (Tx, &TxHistory)> {
            self.transactions()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `transaction`")]
        pub fn deed(&self, tx: Tx) -> Option<&TxHistory> {
            self.transaction(tx)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `reversal`")]
        pub fn changed(&self) -> Option<&Reversal> {
            self.reversal()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `unjustified_abort`")]
        pub fn groundless_abort(&self) -> Option<&UnjustifiedAbort> {
            self.unjustified_abort()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `lowest_balance`")]
        pub fn lowest(&self) -> Option<i64> {
            self.lowest_balance()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `dirty_read`")]
        pub fn seen(&self) -> Option<&DirtyRead> {
            self.dirty_read()
        }
    }
}

mod nodes {
    use crate::TwoPhaseCommit;
    use crate::engine::coordinator::Coordinator;
    use crate::engine::nodes::Node;
    use crate::engine::record::Log;
    use crate::sim::Span;

    impl Node {
        #[doc(hidden)]
        #[deprecated(note = "now called `wal`")]
        pub fn journal(&self) -> &Log {
            self.wal()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `coordinator`")]
        pub fn desk(&self) -> Option<&Coordinator> {
            self.coordinator()
        }
    }

    impl TwoPhaseCommit {
        #[doc(hidden)]
        #[deprecated(note = "now called `takeover_timeout`")]
        pub fn patience(&self) -> Span {
            self.takeover_timeout()
        }
    }
}

mod participant {
    use crate::engine::participant::Bank;
    use crate::engine::record::Tx;

    impl Bank {
        #[doc(hidden)]
        #[deprecated(note = "now called `precommitted_durably`")]
        pub fn ready_durably(&self, tx: Tx) -> bool {
            self.precommitted_durably(tx)
        }
    }
}

mod record {
    use crate::engine::record::{Log, Record};

    impl Log {
        #[doc(hidden)]
        #[deprecated(note = "now called `made_durable_by`")]
        pub fn brought(&self, token: u64) -> Option<Vec<Record>> {
            self.made_durable_by(token)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `after_crash`")]
        pub fn survivor(&self) -> Log {
            self.after_crash()
        }
    }
}
