//! Turns a link's `name=value` pairs into a value for each of a pattern's settings. It accepts
//! synonyms (`nodes` for `n`), picks one value if a setting is repeated, and uses the default for
//! an invalid value. It removes tracking parameters such as `utm_source`, and complains about
//! unknown settings and about a link that is too long.

use super::{Param, Params, Value, Values};
use crate::link::complaint::{COMPLAINTS_MAX, Complaint, truncate_input};
use crate::link::spelling::{comparison_key, did_you_mean, find_equivalent};
use crate::link::{CHAPTER_PARAM, LENGTH_MAX, TOO_LONG_PARAM};

/// Tracking parameters that sites append to posted links. The user did not type them, so they are
/// ignored without a complaint.
const TRACKING_PARAMS: &[&str] = &[
    "fbclid",
    "gclid",
    "gbraid",
    "wbraid",
    "dclid",
    "msclkid",
    "yclid",
    "twclid",
    "ttclid",
    "li_fat_id",
    "igsh",
    "igshid",
    "mkt_tok",
    "ref_src",
    "ref_url",
    "_ga",
    "_gl",
    "si",
];
const TRACKING_PREFIXES: &[&str] = &["utm_", "mc_", "_hs", "hsa_", "pk_", "mtm_", "ga_"];

fn is_tracking_param(name: &str) -> bool {
    let has_prefix = |prefix: &&str| name.starts_with(*prefix);
    TRACKING_PARAMS.contains(&name) || TRACKING_PREFIXES.iter().any(has_prefix)
}

/// Labels of earlier releases, each with its setting. A stored link may use a label as a name.
const FORMER_LABELS: &[(&str, &str)] = &[
    ("Minimum σ", "sigma_min"),
    ("Gossip λ", "gossip"),
    ("Pings", "probe"),
    ("Entries kept", "prune"),
    ("Service time", "service"),
    ("Mean service time", "work"),
];

/// Groups of synonymous parameter names. A link may use any name in a group, provided that the
/// pattern declares exactly one of them.
const SYNONYMS: &[&[&str]] = &[
    &["n", "nodes", "replicas", "servers", "members", "participants", "services", "machines"],
    &["n", "clinics"],
    &["phi", "φ", "threshold", "phithreshold"],
    &["loss", "drop", "drops", "lossrate", "packetloss"],
    &["dup", "dups", "duplicate", "duplicates"],
    &["seed", "luck", "random", "rng"],
    &["force", "fsync", "forcedwrite"],
    &["timeout", "deadline", "timelimit"],
    &["mistake", "bug", "brokenrule", "missingrule"],
    &["heartbeat", "ping", "interval"],
    // Labels that released versions showed.
    &["election", "electiontimeoutfrom"],
    &["election_most", "electiontimeoutto"],
    &["key_ttl", "keysarekeptfor"],
];

/// Maximum number of complaints that get a spelling suggestion, which is expensive to compute.
const SUGGESTIONS_MAX: usize = 50;

/// The way in which a name in a link matched a parameter, from least to most certain: by its label
/// or a synonym, by ignoring case and punctuation, or exactly.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Confidence {
    Guessed,
    Folded,
    Exact,
}

/// A callback for each `name=value` pair of the link that sets a parameter. Its arguments are the
/// pair's index, the parameter, the value if it is valid, and the values of the earlier parameters.
type OnUsed<'u> = &'u mut dyn FnMut(usize, &Param, Option<Value>, &Values);

impl Params {
    /// Returns a value for every parameter. `typed` holds the link's (name, value) pairs as the
    /// user entered them. A parameter without a valid value in `typed` gets its default. Invalid
    /// pairs become complaints. If several pairs name one parameter, the best-matching name wins,
    /// and among equal matches the last.
    pub fn resolve(&self, typed: &[(String, String)]) -> (Values, Vec<Complaint>) {
        self.resolve_with(typed, &mut |_, _, _, _| {})
    }

    /// Returns the link's (name, value) pairs `typed` in canonical spelling. Unknown names and
    /// invalid values stay as the user entered them. Tracking parameters, such as `utm_source`, are
    /// removed, and so are the unknown names that are too many to complain about.
    pub fn canonicalize(&self, typed: &[(String, String)]) -> Vec<(String, String)> {
        let mut exact = typed.to_vec();
        self.resolve_with(typed, &mut |at, param, value, values| {
            let (name, text) = &mut exact[at];
            *name = param.name.to_string();
            let is_exact =
                || !text.contains(char::is_whitespace) && param.parse_strict(text, values).is_ok();
            if let Some(value) = value.filter(|_| !is_exact()) {
                *text = param.text(value);
            }
        });
        let (mut matched, mut unknown) = (self.match_names(typed).into_iter(), 0);
        exact.retain(|pair @ (name, _)| {
            if matched.next().flatten().is_some() || self.is_no_setting(pair) {
                return true;
            }
            unknown += 1;
            unknown <= COMPLAINTS_MAX && !is_tracking_param(name) && name != TOO_LONG_PARAM
        });
        exact
    }

    /// Whether `pair` switches free play on, or holds the free text.
    fn is_no_setting(&self, (name, text): &(String, String)) -> bool {
        (&**name, &**text) == crate::live::LIVE_MODE_PARAM || self.1 == Some(name)
    }

    /// Returns the result of [`match_name`](Self::match_name) for each pair. Comparing spellings is
    /// expensive, so only an exact name counts after the last complaint.
    fn match_names(&self, typed: &[(String, String)]) -> Vec<Option<(usize, Confidence)>> {
        let mut unknown = 0;
        let match_pair = |(name, _): &(String, String)| {
            if unknown >= COMPLAINTS_MAX {
                return Some((self.0.iter().position(|it| it.name == name)?, Confidence::Exact));
            }
            let matched = self.match_name(name);
            unknown += usize::from(matched.is_none());
            matched
        };
        typed.iter().map(match_pair).collect()
    }

    fn resolve_with(
        &self,
        typed: &[(String, String)],
        on_used: OnUsed<'_>,
    ) -> (Values, Vec<Complaint>) {
        let matched = self.match_names(typed);
        let (mut values, mut complaints) = (Values::default(), Vec::new());
        for (number, param) in self.0.iter().enumerate() {
            let mut value = param.default_for(&values);
            let candidates = (0..).zip(&matched).filter_map(|(at, matched)| {
                matched
                    .filter(|(index, _)| *index == number)
                    .map(|(_, confidence)| (at, confidence))
            });
            // If several pairs name this parameter, use the one whose name matches best. If that is
            // a tie, use the last one.
            let chosen = candidates.clone().max_by_key(|(_, confidence)| *confidence);
            if let Some((at, confidence)) = chosen {
                let (name, text) = &typed[at];
                let others = candidates
                    .filter(|(other, confidence)| *other != at && *confidence != Confidence::Exact);
                for (other, _) in others {
                    let part = format!("{}={}", typed[other].0, typed[other].1);
                    let why = format!("{name}={text} sets the same parameter and is used instead");
                    complaints.push(Complaint::new(&part, &why));
                }
                let mut complain = |why: &str| {
                    complaints.push(Complaint::new(&format!("{name}={text}"), why));
                };
                let read = param.parse_with_warning(text, &values);
                on_used(at, param, read.as_ref().ok().map(|read| read.value), &values);
                match read {
                    Ok(read) => {
                        value = read.value;
                        match read.warning {
                            _ if confidence == Confidence::Guessed => {
                                complain(&format!("read as {}={}", param.name, param.text(value)));
                            }
                            Some(warning) => complain(&warning),
                            None => {}
                        }
                    }
                    Err(why) => {
                        let why = wrong_separator(name, text).unwrap_or(why);
                        complain(&format!("{why}; {} is used", param.text(value)));
                    }
                }
            }
            values.set(param.name, value);
        }
        if let Some((_, text)) = typed.iter().rfind(|(name, _)| self.1 == Some(name)) {
            values.1.clone_from(text);
        }
        for (pair @ (name, text), matched) in typed.iter().zip(&matched) {
            if matched.is_some() || self.is_no_setting(pair) || is_tracking_param(name) {
                continue;
            }
            complaints.push(match complaints.len() {
                COMPLAINTS_MAX.. => Complaint::new(name, "this pattern has no such parameter"),
                count => self.unknown_complaint(name, text, count < SUGGESTIONS_MAX),
            });
        }
        (values, complaints)
    }

    /// Returns the index of the parameter that `name` refers to, and the confidence of the match.
    fn match_name(&self, name: &str) -> Option<(usize, Confidence)> {
        let index_of = |name: &str| self.0.iter().position(|param| param.name == name);
        if let Some(at) = index_of(name) {
            return Some((at, Confidence::Exact));
        }
        let names = || self.0.iter().map(|param| param.name);
        if let Some(at) = find_equivalent(name, names()).and_then(index_of) {
            return Some((at, Confidence::Folded));
        }
        let labels = self.0.iter().map(|param| param.label);
        if let Some(label) = find_equivalent(name, labels) {
            let at = self.0.iter().position(|param| param.label == label)?;
            return Some((at, Confidence::Guessed));
        }
        let folded = Some(name).filter(|name| name.len() < 100).map(comparison_key)?;
        if let Some((_, name)) =
            FORMER_LABELS.iter().find(|(label, _)| comparison_key(label) == folded)
        {
            return Some((index_of(name)?, Confidence::Guessed));
        }
        let meant = self.synonym_of(&folded).or_else(|| self.main_setting(&folded))?;
        Some((index_of(meant)?, Confidence::Guessed))
    }

    /// Returns the only declared name in the group of synonyms of `folded`.
    fn synonym_of(&self, folded: &str) -> Option<&'static str> {
        let synonyms = SYNONYMS.iter().find(|all| all.contains(&folded))?;
        let mut declared = self.0.iter().map(|it| it.name).filter(|name| synonyms.contains(name));
        declared.next().filter(|_| declared.next().is_none())
    }

    /// Returns the parameter that each of the `typed` pairs refers to, in any accepted spelling.
    pub fn named_by(
        &self,
        typed: &[(String, String)],
    ) -> impl Iterator<Item = Option<&Param>> + use<'_> {
        self.match_names(typed).into_iter().map(|matched| Some(&self.0[matched?.0]))
    }

    fn unknown_complaint(&self, name: &str, text: &str, suggest: bool) -> Complaint {
        if name == TOO_LONG_PARAM {
            let max_kb = LENGTH_MAX / 1_024;
            let why = format!("the link is longer than {max_kb} KB, so the defaults are used");
            return Complaint::new(text, &why);
        }
        let part = if text.is_empty() { name.to_string() } else { format!("{name}={text}") };
        let chapter = (self.2.chapter_count > 0).then_some(CHAPTER_PARAM);
        if find_equivalent(name, chapter).is_some() {
            let why = wrong_separator(name, text).map(|why| why + "; this part is ignored");
            return Complaint::new(&part, &why.unwrap_or_else(|| self.2.chapter_problem(text)));
        }
        let names = self.0.iter().map(|param| param.name).chain(chapter);
        let main = self.2.list_of_settings();
        let suggestion = if suggest { did_you_mean(name, names) } else { String::new() };
        Complaint::new(&part, &format!("this pattern has no such parameter{suggestion}{main}"))
    }
}

/// Says so if the value `text` runs on into a further part of the link, as in `2,n=7`.
fn wrong_separator(name: &str, text: &str) -> Option<String> {
    const SEPARATORS: [char; 7] = ['?', ',', ' ', '+', '/', '#', '|'];
    let (before, rest) = text.split_once('=')?;
    let (value, next) = before.rsplit_once(SEPARATORS)?;
    let value = value.trim_end_matches(SEPARATORS);
    let next_value = rest.split(SEPARATORS).next().unwrap_or_default();
    let example = truncate_input(&format!("{name}={value}&{next}={next_value}"));
    Some(format!("the parts of a link are joined by &, as in {example}"))
}
