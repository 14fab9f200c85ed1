//! Keeps the old names of methods that were renamed after a release. Each old method forwards to
//! its replacement.

mod history {
    use crate::checks::history::{Dots, History};
    use crate::engine::version::Vector;
    use crate::sim::{Dot, NodeId, Time};

    impl History {
        #[doc(hidden)]
        #[deprecated(note = "now called `seen_by`")]
        pub fn heard(&self, who: NodeId) -> Dots {
            self.seen_by(who)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `expected_versions`")]
        pub fn standing(&self, who: NodeId) -> Vec<Dot> {
            self.expected_versions(who)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `true_stock`")]
        pub fn due(&self, opening: i64) -> i64 {
            self.true_stock(opening)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `first_lost_update`")]
        pub fn forgotten(&self) -> Option<(NodeId, Dot)> {
            self.first_lost_update()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `first_regression`")]
        pub fn fallen(&self) -> Option<&(NodeId, Vector, Vector)> {
            self.first_regression()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `max_versions`")]
        pub fn most(&self) -> u32 {
            self.max_versions()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `last_write_at`")]
        pub fn booked_at(&self) -> Option<Time> {
            self.last_write_at()
        }
    }
}

mod record {
    use crate::engine::record::{Record, Tag};
    use crate::sim::{LocalTime, NodeId};

    impl Record {
        #[doc(hidden)]
        #[deprecated(note = "now called `record_tag`")]
        pub fn newness(&self) -> Option<Tag> {
            self.record_tag()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `note_write_time`")]
        pub fn counted(&mut self, who: NodeId, at: LocalTime) {
            self.note_write_time(who, at);
        }
    }
}

mod warehouse {
    use crate::VersionVectors;
    use crate::engine::message::ShownStock;
    use crate::engine::warehouse::Warehouse;
    use crate::sim::NodeId;

    impl VersionVectors {
        #[doc(hidden)]
        #[deprecated(note = "now called `shown_stock`")]
        pub fn shows(&self, warehouse: &Warehouse, me: NodeId) -> ShownStock {
            self.shown_stock(warehouse, me)
        }
    }
}
