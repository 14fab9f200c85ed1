//! Keeps the old, released names of methods that have been renamed. Each old method calls its
//! replacement.

mod dispatcher {
    use crate::engine::dispatcher::Orchestrator;
    use crate::sim::NodeId;

    impl Orchestrator {
        #[doc(hidden)]
        #[deprecated(note = "now called `is_reconciled`")]
        pub fn is_met(&self, service: NodeId) -> bool {
            self.is_reconciled(service)
        }
    }
}

mod swim {
    use crate::engine::swim::Config;
    use crate::sim::Span;

    impl Config {
        #[doc(hidden)]
        #[deprecated(note = "now called `ping_timeout`")]
        pub fn answer(&self) -> Span {
            self.ping_timeout()
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `pause_tolerance`")]
        pub fn asleep(&self) -> Span {
            self.pause_tolerance()
        }
    }
}

mod swim_gossip {
    use crate::engine::swim::gossip::{Gossip, Update};

    impl Gossip {
        #[doc(hidden)]
        #[deprecated(note = "now called `take_piggyback`")]
        pub fn ride(&mut self, first: Option<Update>, limit: u32) -> Vec<Update> {
            self.take_piggyback(first, limit)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `enqueue`")]
        pub fn hear(&mut self, update: Update) {
            self.enqueue(update);
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `queued`")]
        pub fn waiting(&self) -> impl Iterator<Item = (u32, &Update)> {
            self.queued()
        }
    }
}

mod swim_history {
    use crate::checks::swim::history::History;
    use crate::engine::swim::member_status::Incarnation;
    use crate::sim::{NodeId, Time};

    impl History {
        #[doc(hidden)]
        #[deprecated(note = "now called `own_incarnation`")]
        pub fn own(&self, who: NodeId) -> Incarnation {
            self.own_incarnation(who)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `detectable_since`")]
        pub fn could_tell_since(&self, watcher: NodeId, who: NodeId) -> Option<Time> {
            self.detectable_since(watcher, who)
        }
    }
}

mod swim_member {
    use crate::engine::swim::member::Member;

    impl Member {
        #[doc(hidden)]
        #[deprecated(note = "now called `restarted`")]
        pub fn returner(life_on_disk: u32) -> Member {
            Self::restarted(life_on_disk)
        }

        #[doc(hidden)]
        #[deprecated(note = "now called `group_size`")]
        pub fn group(&self) -> u32 {
            self.group_size()
        }
    }
}

mod swim_message {
    use crate::engine::swim::Message;
    use crate::engine::swim::gossip::Update;

    impl Message {
        #[doc(hidden)]
        #[deprecated(note = "now called `updates`")]
        pub fn news(&self) -> &[Update] {
            self.updates()
        }
    }
}

mod watch {
    use crate::FailureDetector;
    use crate::engine::message::Level;
    use crate::engine::watch::Watch;
    use crate::sim::LocalTime;

    impl FailureDetector {
        #[doc(hidden)]
        #[deprecated(note = "now called `classify`")]
        pub fn judge(&self, watch: &Watch, now: LocalTime) -> Level {
            self.classify(watch, now)
        }
    }
}

impl crate::checks::swim::history::Crash {
    /// Returns the time by which all other members had learned of the crash, or `None` if that has
    /// not happened yet. Members that crashed before learning of it are ignored. `members` is the
    /// group size.
    pub fn known_to_all_at(&self, members: u16) -> Option<crate::sim::Time> {
        let mut last = self.declared?;
        for id in (0..members).map(crate::sim::NodeId).filter(|id| *id != self.who) {
            match self.learned_at.get(&id) {
                Some(time) => last = last.max(*time),
                None if self.crashed_later.contains(&id) => {}
                None => return None,
            }
        }
        Some(last)
    }
}
