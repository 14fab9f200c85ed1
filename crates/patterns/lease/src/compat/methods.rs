//! Keeps the old, released names of methods that have been renamed. Each old method forwards to the
//! method that replaced it.

mod roles {
    use crate::Lease;
    use crate::sim::Span;

    impl Lease {
        #[doc(hidden)]
        #[deprecated(note = "now called `reply_timeout`")]
        pub fn patience(&self) -> Span {
            self.reply_timeout()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `skewed_rate_ppm`")]
        pub fn skewed(&self) -> u32 {
            self.skewed_rate_ppm()
        }
    }
}

mod timing {
    use crate::engine::safety_margin::Window;
    use crate::sim::{LocalTime, Span};

    impl Window {
        #[doc(hidden)]
        #[deprecated(note = "now called `for_holder`")]
        pub fn believed(asked: LocalTime, deadline: Span) -> Window {
            Self::for_holder(asked, deadline)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `for_coordinator`")]
        pub fn kept(granted: LocalTime, lease: Span) -> Window {
            Self::for_coordinator(granted, lease)
        }
    }
}
