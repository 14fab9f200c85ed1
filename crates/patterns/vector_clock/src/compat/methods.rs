//! Keeps the old names of methods that were renamed after a release. Each old method forwards to
//! its replacement.

mod feed {
    use crate::engine::feed::{Post, VersionOrder};
    use crate::sim::Lines;

    impl Post {
        #[doc(hidden)]
        #[deprecated(note = "now called `merge`")]
        pub fn absorb(&mut self, other: &Post, off: Lines) -> VersionOrder {
            self.merge(other, off)
        }
    }
}

mod history {
    use crate::checks::history::History;
    use crate::engine::slot::PostClock;
    use crate::sim::NodeId;

    impl History {
        #[doc(hidden)]
        #[deprecated(note = "now called `first_regression`")]
        pub fn fallen(&self) -> Option<&(NodeId, PostClock, PostClock)> {
            self.first_regression()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `first_concurrent`")]
        pub fn apart(&self) -> Option<&[(NodeId, PostClock); 2]> {
            self.first_concurrent()
        }
    }
}

mod likes {
    use crate::engine::likes::Likes;

    impl Likes {
        #[doc(hidden)]
        #[deprecated(note = "now called `describe`")]
        pub fn told(&self) -> String {
            self.describe()
        }
    }
}
