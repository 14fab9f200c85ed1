//! What a link says of the parameters: which is meant by a name, and what is used of each.

use super::{Param, Params, Value, Values};
use crate::link::complaint::Complaint;
use crate::link::spelling::{did_you_mean, fold, same};
use crate::link::{LENGTH_MAX, TOO_LONG};

/// Names that people use for the same thing. One stands for another where a pattern declares only
/// one of them.
const ALIKE: &[&[&str]] = &[
    &["n", "nodes", "replicas", "servers", "members", "participants", "services", "machines"],
    &["loss", "drop", "drops", "lossrate", "packetloss"],
    &["dup", "dups", "duplicate", "duplicates"],
    &["seed", "luck", "random", "rng"],
    &["force", "fsync", "forcedwrite"],
    &["timeout", "deadline", "timelimit"],
    &["mistake", "bug", "brokenrule", "missingrule"],
    &["heartbeat", "ping", "interval"],
];

/// What sites append to every link that is posted there. It means nothing here, and nobody typed
/// it, so nothing is said of it.
const APPENDED: &[&str] = &[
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
const APPENDED_FAMILIES: &[&str] = &["utm_", "mc_", "_hs", "hsa_", "pk_", "mtm_", "ga_"];

/// So many complaints at most come with a suggestion: finding one is work.
const SUGGESTIONS: usize = 50;

/// How surely a name means a parameter.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Sure {
    Perhaps,
    Plainly,
    Exactly,
}

/// Is told how what was typed is understood: its place, the parameter, its value if it has one, and
/// the values of the parameters declared before.
type Used<'u> = &'u mut dyn FnMut(usize, &Param, Option<Value>, &Values);

impl Params {
    /// Values for everything: what `typed` says where it can be used, and defaults elsewhere.
    /// What cannot be used becomes a complaint. Of a name typed twice the last counts.
    pub fn resolve(&self, typed: &[(String, String)]) -> (Values, Vec<Complaint>) {
        self.resolved(typed, &mut |_, _, _, _| {})
    }

    /// `typed` in the words of the declarations. What is exact stays as it is, and so does what
    /// cannot be used; what sites appended is gone.
    pub fn exactly(&self, typed: &[(String, String)]) -> Vec<(String, String)> {
        let mut exact = typed.to_vec();
        self.resolved(typed, &mut |at, param, value, values| {
            let (name, text) = &mut exact[at];
            *name = param.name.to_string();
            let is_exact =
                || !text.contains(char::is_whitespace) && param.exact(text, values).is_ok();
            if let Some(value) = value.filter(|_| !is_exact()) {
                *text = param.text(value);
            }
        });
        let mut known = typed.iter().map(|(name, _)| self.named(name).is_some());
        let is_kept = |name: &str| !is_appended(name) && name != TOO_LONG;
        exact.retain(|(name, _)| known.next() == Some(true) || is_kept(name));
        exact
    }

    fn resolved(&self, typed: &[(String, String)], used: Used<'_>) -> (Values, Vec<Complaint>) {
        let named: Vec<Option<(usize, Sure)>> =
            typed.iter().map(|(name, _)| self.named(name)).collect();
        let (mut values, mut complaints) = (Values::default(), Vec::new());
        for (number, param) in self.0.iter().enumerate() {
            let mut value = param.default_for(&values);
            let about = (0..).zip(&named).filter_map(|(at, named)| {
                named.filter(|(of, _)| *of == number).map(|(_, sure)| (at, sure))
            });
            // An exact name counts before all others, and then the last one.
            let said = about.clone().max_by_key(|(_, sure)| *sure);
            if let Some((at, sure)) = said {
                let (name, text) = &typed[at];
                let others = about.filter(|(other, sure)| *other != at && *sure != Sure::Exactly);
                for (other, _) in others {
                    let part = format!("{}={}", typed[other].0, typed[other].1);
                    let why = format!("{name}={text} says the same, and is used");
                    complaints.push(Complaint::new(&part, &why));
                }
                let mut complain = |why: &str| {
                    complaints.push(Complaint::new(&format!("{name}={text}"), why));
                };
                let read = param.read(text, &values);
                used(at, param, read.as_ref().ok().map(|read| read.value), &values);
                match read {
                    Ok(read) => {
                        value = read.value;
                        match read.doubt {
                            _ if sure == Sure::Perhaps => {
                                complain(&format!("read as {}={}", param.name, param.text(value)));
                            }
                            Some(doubt) => complain(&doubt),
                            None => {}
                        }
                    }
                    Err(why) => complain(&format!("{why}; {} is used", param.text(value))),
                }
            }
            values.set(param.name, value);
        }
        let mut unknown = typed.iter().zip(&named).filter(|(_, named)| named.is_none());
        for ((name, text), _) in unknown.by_ref().filter(|((name, _), _)| !is_appended(name)) {
            complaints.push(self.unknown(name, text, complaints.len() < SUGGESTIONS));
        }
        (values, complaints)
    }

    /// The parameter that is meant by `name`.
    fn named(&self, name: &str) -> Option<(usize, Sure)> {
        let place = |name: &str| self.0.iter().position(|param| param.name == name);
        if let Some(at) = place(name) {
            return Some((at, Sure::Exactly));
        }
        let names = || self.0.iter().map(|param| param.name);
        if let Some(at) = same(name, names()).and_then(place) {
            return Some((at, Sure::Plainly));
        }
        let labels = self.0.iter().map(|param| param.label);
        if let Some(label) = same(name, labels) {
            let at = self.0.iter().position(|param| param.label == label)?;
            return Some((at, Sure::Perhaps));
        }
        let folded = Some(name).filter(|name| name.len() < 100).map(fold)?;
        let alike = ALIKE.iter().find(|all| all.contains(&folded.as_str()))?;
        let mut declared = names().filter(|name| alike.contains(name));
        let only = declared.next().filter(|_| declared.next().is_none())?;
        Some((place(only)?, Sure::Perhaps))
    }

    fn unknown(&self, name: &str, text: &str, suggest: bool) -> Complaint {
        if name == TOO_LONG {
            let most = LENGTH_MAX / 1_024;
            let why = format!("a link may have {most} KB; this one has more, so defaults are used");
            return Complaint::new(text, &why);
        }
        let part = if text.is_empty() { name.to_string() } else { format!("{name}={text}") };
        let names = self.0.iter().map(|param| param.name);
        let suggestion = if suggest { did_you_mean(name, names) } else { String::new() };
        Complaint::new(&part, &format!("this pattern has no such parameter{suggestion}"))
    }
}

fn is_appended(name: &str) -> bool {
    let family = |family: &&str| name.starts_with(*family);
    APPENDED.contains(&name) || APPENDED_FAMILIES.iter().any(family)
}
