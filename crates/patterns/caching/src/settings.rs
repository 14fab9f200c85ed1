//! The settings, with their labels, ranges and defaults.

use crate::engine::algorithm::{Line, OFF_VALUES, RULES};
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::{Choice, Param, Phrase, Switch, Value, Values, choice, phrase};
use sim::{Lines, Span};

const LABELS: &[Phrase] = &[
    phrase("cache", "Cache", "Whether the servers ask a cache before they query the database"),
    phrase("ttl", "Lifetime (TTL)", "Whether a copy in the cache expires, and after how long"),
    phrase("on_write", "On a write", "What a server tells the cache after it changes the price"),
    phrase("leases", "Leases", "Whether a server needs a token from the cache to fill it"),
];

settings! {
    /// The pattern with its settings.
    pub struct Caching with LABELS {
        /// Whether there is a cache. Without one, the other settings have no effect.
        cache: bool, default(|_| Value::Choice(Switch::On.word()));
        /// How long the cache keeps a copy, or `None` for no limit.
        ttl: Option<Span>, range(|_| (500_000, 60_000_000)),
            default(|_| Value::Span(Span::seconds(5))), applies_when(has_cache);
        /// The message to the cache after a write.
        on_write: OnWrite, applies_when(has_cache);
        /// Whether the cache enforces its tokens.
        leases: bool, applies_when(has_cache);
    }
    and {
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(OFF_VALUES).applies_when(has_cache), |it| off::<Line>(&RULES, it);
    }
}

choice! {
    /// The message to the cache after a write.
    pub(crate) enum OnWrite {
        Delete = "delete", "it deletes the copy, so the next read misses";
        Update = "update", "it replaces the copy with the new price";
        Nothing = "nothing", "it leaves the copy until that expires";
    }
}

fn has_cache(values: &Values) -> bool {
    values.is_on("cache")
}

impl Caching {
    pub(crate) fn is_on(&self, rule: Line) -> bool {
        !self.off.intersects(rule.into())
    }
}
