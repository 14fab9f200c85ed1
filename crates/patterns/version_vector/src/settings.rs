//! The options, ranges and defaults of the pattern's settings, such as the sync interval. Some
//! settings and mistakes are offered only when they have an effect. This file also limits a run's
//! sync rounds. The labels and help texts are in `text/settings.rs`.

use super::text::{CONTEXT, MISTAKE, RESOLVE, SCHEME, SETTINGS, WORKLOAD};
use crate::engine::algorithm;
use crate::engine::algorithm::Line;
use lesson::algorithm::off;
use lesson::kit::settings::{Setting, settings};
use lesson::phrase::phrase_by_id;
use lesson::{Choice, Group, Latency, Param, Value, Values, choice};
use sim::{Lines, Span};

settings! {
    /// The pattern with its settings.
    pub struct VersionVectors with SETTINGS {
        /// Number of warehouses.
        warehouses: u16, range(|_| (2, 7)), default(|_| Value::Number(3));
        /// The versioning scheme.
        scheme: Scheme, default(|_| Value::Choice(Scheme::VersionVector.word()));
        /// The conflict resolution rule.
        resolve: Resolve, applies_when(uses_vectors);
        /// The mean interval between periodic sync rounds, or `None` if they are off.
        sync: Option<Span>, range(|_| (50_000, 5_000_000)),
            default(|_| Value::Span(Span::seconds(1)));
        /// Whether a write carries its causal context: the vector of the record that its writer
        /// read.
        context: CausalContext;
    }
    and {
        /// Maximum number of entries in a vector, beyond which the oldest are pruned. `None` if the
        /// `prune` setting is off.
        prune: Option<u16> = number("prune").or_off().range(|_| (2, 10)).default(|_| Value::Off)
            .applies_when(uses_vectors),
                |it: &Values| it.number_or_off("prune").map(|most| most as u16);
        /// Number of clerks, the clients that read and write through a warehouse.
        clerks: u16 = number("clerks").range(|_| (0, 3)).default(|_| Value::Number(0)),
            |it: &Values| it.count("clerks") as u16;
        /// The stock at the start.
        opening: i64 = number("opening").group(Group::More).range(|_| (0, 1_000))
            .default(|_| Value::Number(100)), |it: &Values| it.number("opening");
        /// The scripted workload.
        workload: Workload = Workload::param(phrase_by_id("workload", SETTINGS)).group(Group::More),
            |it: &Values| it.choice("workload");
        /// The probability distribution of message delays.
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        /// The mean one-way message delay.
        delay: Span = Param::delay(|_| Value::Span(Span::ms(5))), |it: &Values| it.span("delay");
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES), |it| off::<Line>(&algorithm::RULES, it);
        /// The legacy way to switch off a rule. The setting `off` supersedes it.
        mistake: Mistake = Param::mistake::<Mistake>()
            .options_available_when(|values, word| {
                Mistake::of(word).is_some_and(|it| it.matters(values))
            }),
            |it: &Values| it.choice("mistake");
    }
    so {
        /// Number of sync periods for which a run continues once only periodic syncs remain. The
        /// limit grows with the loss rate, and lets the warehouses converge even with an
        /// unfavorable seed. It therefore cuts off only runs that cannot converge.
        rounds: u32 = rounds;
    }
}

/// Builds the parameter for the numeric setting `id`, with its label and description from
/// `SETTINGS`.
fn number(id: &str) -> Param {
    u32::param(phrase_by_id(id, SETTINGS))
}

/// Whether the scheme uses vectors. Last-writer-wins uses timestamps instead, which are totally
/// ordered, so it has no conflicts to resolve and no vectors to prune.
fn uses_vectors(values: &Values) -> bool {
    values.choice::<Scheme>("scheme") != Scheme::LastWriterWins
}

/// Returns the limit on sync rounds: 40, plus 8 per percentage point of message loss. This allows
/// for 50% loss in each direction, and for a slow warehouse that syncs ten times less often.
///
/// The setting `loss` is stored in tenths of a percent.
fn rounds(values: &Values) -> u32 {
    const BASE_ROUNDS: u32 = 40;
    BASE_ROUNDS + 8 * values.count("loss").div_ceil(10)
}

choice! {
    /// The versioning scheme, which determines which version of the record is newer.
    pub enum Scheme with SCHEME {
        LastWriterWins = "last-writer-wins";
        VersionVector = "version-vector";
        Dotted = "dotted";
    }
}

choice! {
    /// The conflict resolution rule, which determines the stock shown for conflicting versions.
    pub(crate) enum Resolve with RESOLVE {
        MergeMovements = "merge-movements";
        Priority = "priority";
        KeepHighest = "keep-highest";
        KeepSiblings = "keep-siblings";
    }
}

choice! {
    /// Whether a write carries its causal context: the vector of the record that its writer read.
    pub(crate) enum CausalContext with CONTEXT {
        Keep = "keep";
        Omit = "omit";
    }
}

choice! {
    /// The scripted workload.
    pub(crate) enum Workload with WORKLOAD {
        Scenario = "scenario";
        Busy = "busy";
        Empty = "empty";
    }
}

choice! {
    /// A rule that the legacy `mistake` setting can switch off.
    pub(crate) enum Mistake with MISTAKE {
        None = "none";
        SumStocks = "sum-stocks";
        ReplaceAll = "replace-all";
        PreferOwn = "prefer-own";
        CompareBySum = "compare-by-sum";
    }
}

impl Mistake {
    /// Parses a mistake from its name in links.
    fn of(word: &str) -> Option<Mistake> {
        <Mistake as Choice>::read(word)
    }

    /// Whether omitting the rule has any effect under these settings.
    fn matters(self, values: &Values) -> bool {
        match self {
            Mistake::None => true,
            Mistake::SumStocks | Mistake::PreferOwn => uses_vectors(values),
            // Replacing all versions only makes a difference if a writer may not have read them
            // all. That happens with clerks, with writes that omit their context, and while
            // siblings await manual resolution. Otherwise a warehouse's own write has read every
            // version.
            Mistake::ReplaceAll => {
                let waits = values.choice::<Resolve>("resolve") == Resolve::KeepSiblings;
                let off = off::<Line>(&algorithm::RULES, values);
                let blind = values.choice::<CausalContext>("context") == CausalContext::Omit
                    || off.intersects(Line::SayWhatYouRead.into());
                uses_vectors(values) && (blind || waits || values.count("clerks") > 0)
            }
            Mistake::CompareBySum => values.choice::<Scheme>("scheme") == Scheme::VersionVector,
        }
    }
}

/// Builds the pattern from parameter values.
pub(super) fn read(values: &Values) -> VersionVectors {
    let set = VersionVectors::set(values);
    // Switching off the `keep-both` rule, which keeps concurrent versions as siblings, is
    // equivalent to selecting last-writer-wins.
    let scheme = if set.is_enabled(Line::KeepBoth) { set.scheme } else { Scheme::LastWriterWins };
    VersionVectors { scheme, ..set }
}
