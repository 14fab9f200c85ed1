//! Accepts nonstandard spellings of hand-typed interventions, such as `12 ms.crash.Clinic E`,
//! `0,5s.crash.e`, or the synonym `kill` for `crash`. Warns the user when it has to guess.
//!
//! An intervention is parsed leniently only after the strict parser has rejected it. This module
//! then rewrites the text in canonical form, and the strict parser tries again. So the strict
//! parser alone decides what is valid. Free-text arguments are left unchanged.

use super::{ArgKind, CommandSpec, Specs, VERBS};
use crate::link::node_info::NodeInfo;
use crate::link::spelling::amounts::{
    canonical_time_unit, guess_durations, guess_numbers, split_number,
};
use crate::link::spelling::{comparison_key, find_equivalent, normalize_text, to_halfwidth};
use sim::time::{ExactDuration, parse_us};

/// Synonyms for the built-in verbs.
const SYNONYMS: &[(&str, &[&str])] = &[
    ("crash", &["kill", "stop", "fail", "die", "halt", "shutdown", "down"]),
    ("restart", &["start", "recover", "reboot", "revive", "boot", "up"]),
    ("pause", &["freeze", "sleep", "suspend"]),
    ("resume", &["wake", "unpause", "continue", "unfreeze"]),
    ("heal", &["mend", "repair", "join", "reconnect", "unsplit"]),
    ("split", &["partition", "isolate"]),
    ("cut", &["block", "disconnect"]),
    ("drop", &["lose", "discard"]),
    ("dup", &["duplicate", "copy"]),
    ("hold", &["keep", "retain"]),
    ("deliver", &["release", "arrive"]),
    ("delay", &["slow", "postpone"]),
];

/// Maximum number of bytes that are examined to find a time or a verb at the start of a text.
const PREFIX_MAX: usize = 40;

/// An intervention rewritten in canonical form.
pub(crate) struct Normalized {
    pub(crate) text: String,
    /// A warning about other possible interpretations.
    pub(crate) warning: Option<String>,
}

/// Splits a leading time off `text`. Returns the time in canonical form, and the rest.
pub fn split_leading_time(text: &str) -> Option<(String, &str)> {
    let (guesses, rest) = time_guesses(text)?;
    Some((guesses.into_iter().next()?, rest))
}

/// Returns every interpretation of the time at the start of `text`, most likely first, and the text
/// after it. Only the first `PREFIX_MAX` bytes are examined, because `text` may be the whole of a
/// long link.
fn time_guesses(text: &str) -> Option<(Vec<String>, &str)> {
    let is_leading_junk = |c: char| !c.is_alphanumeric() && c != '-' && c != '−';
    let head: String = bounded_prefix(text).chars().map(to_halfwidth).collect();
    let start = head.trim_start_matches(is_leading_junk);
    let (number, after) = split_number(start);
    if !number.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }
    let after = after.trim_start();
    let letters = after.find(|c: char| !c.is_alphabetic()).unwrap_or(after.len());
    let (guesses, after) = match canonical_time_unit(&after[..letters]) {
        Some(unit) => {
            let times = guess_durations(&format!("{number}{unit}")).into_iter();
            let exact =
                |text: String| parse_us(&text).map_or(text, |us| ExactDuration(us).to_string());
            (times.map(|it| exact(it.text)).collect(), &after[letters..])
        }
        None if number == "0" && after.starts_with('.') => (vec!["0".to_string()], after),
        None => return None,
    };
    let verb = after.trim_start_matches(['.', ' ', ':', '+']);
    // Map the position in `head` back to `text`. `to_halfwidth` preserves the number of characters
    // but not of bytes, so count characters.
    let consumed = head.chars().count() - verb.chars().count();
    let (at, _) = text.char_indices().nth(consumed)?;
    (verb.len() < after.len()).then_some((guesses, &text[at..]))
}

/// Returns at most the first `PREFIX_MAX` bytes of `text`, ending at a character boundary.
fn bounded_prefix(text: &str) -> &str {
    let end = (0..=text.len().min(PREFIX_MAX)).rev().find(|end| text.is_char_boundary(*end));
    &text[..end.unwrap_or(0)]
}

/// Returns the folded verb of the intervention at the start of `text`, or an empty string.
pub fn verb_of(text: &str) -> String {
    let rest = split_leading_time(text).map_or("", |(_, rest)| rest);
    let word = bounded_prefix(rest).split(|c: char| !c.is_alphanumeric()).next();
    word.map(comparison_key).unwrap_or_default()
}

/// Whether the intervention at the start of `text` may end in a free-text argument, which can
/// contain any character. Only the built-in verbs and their synonyms are known to have none.
pub fn may_have_free_text(text: &str) -> bool {
    let verb = verb_of(text);
    let is_synonym = |(verb, others): &(&str, &[&str])| others.contains(verb);
    !VERBS.contains(&verb.as_str())
        && !SYNONYMS.iter().any(|(_, others)| is_synonym(&(&verb, others)))
}

/// Rewrites `text` in canonical form, or returns `None` if it cannot be interpreted.
pub(crate) fn normalize(specs: Specs<'_>, cast: &[NodeInfo], text: &str) -> Option<Normalized> {
    let (times, rest) = time_guesses(text)?;
    let mut normalizer = Normalizer { cast, warnings: Vec::new() };
    if let [time, other, ..] = times.as_slice() {
        normalizer.warnings.push(format!("its time is read as {time}, not as {other}"));
    }
    let is_dot = |c: char| to_halfwidth(c) == '.';
    let (word, args) = match rest.split_once(is_dot) {
        Some(pair) => pair,
        None => rest.split_once(|c: char| " :(/+".contains(c)).unwrap_or((rest, "")),
    };
    let specs = specs();
    let commands = specs.iter().map(|spec| spec.verb);
    let verb =
        find_equivalent(word, commands).or_else(|| find_equivalent(word, VERBS.iter().copied()));
    let verb = verb.or_else(|| {
        let folded = Some(word).filter(|word| word.len() <= PREFIX_MAX).map(comparison_key)?;
        let (verb, _) = SYNONYMS.iter().find(|(_, others)| others.contains(&folded.as_str()))?;
        normalizer.warnings.push(format!("“{word}” is read as {verb}"));
        Some(*verb)
    })?;
    let args = match specs.iter().find(|spec| spec.verb == verb) {
        Some(spec) if !VERBS.contains(&verb) => normalizer.command(spec, args),
        _ => normalizer.builtin_args(verb, &normalize_text(args)),
    };
    let separator = if args.is_empty() { "" } else { "." };
    let text = format!("{}.{verb}{separator}{args}", times.first()?);
    let warning = (!normalizer.warnings.is_empty()).then(|| normalizer.warnings.join("; "));
    Some(Normalized { text, warning })
}

/// Normalizes a reference to a node, an event or a message: `B`, `event.12`, `A-B.3`.
pub fn normalize_selection(cast: &[NodeInfo], text: &str) -> String {
    let text = normalize_text(text);
    let folded = comparison_key(bounded_prefix(&text));
    let number = folded.strip_prefix("event").unwrap_or_default();
    if !number.is_empty() && !text.contains('-') && number.bytes().all(|byte| byte.is_ascii_digit())
    {
        return format!("event.{number}");
    }
    let mut normalizer = Normalizer { cast, warnings: Vec::new() };
    if text.contains(['-', '→', '>']) {
        // A message is written like the argument of `drop`.
        normalizer.builtin_args("drop", &text)
    } else {
        normalizer.node(&text)
    }
}

struct Normalizer<'c> {
    cast: &'c [NodeInfo],
    warnings: Vec<String>,
}

impl Normalizer<'_> {
    /// Returns the code of the node that `text` refers to, or else `text` itself.
    fn node(&self, text: &str) -> String {
        let codes = || self.cast.iter().map(|info| info.code.as_str());
        let names = || self.cast.iter().map(|info| info.name.as_str());
        let last_word = |name: &'_ str| name.rsplit(' ').next().unwrap_or_default().to_string();
        let by_name = |name: &str| self.cast.iter().find(|info| info.name == name);
        if let Some(code) = find_equivalent(text, codes()) {
            return code.to_string();
        }
        let named = find_equivalent(text, names()).and_then(by_name).or_else(|| {
            let folded = comparison_key(text);
            let mut all =
                self.cast.iter().filter(|info| comparison_key(&last_word(&info.name)) == folded);
            all.next().filter(|_| all.next().is_none())
        });
        // Also accept a generic noun before a node's code, as in "node E" or "the clinic E". That
        // is not the node's name, but it is unambiguous.
        let is_generic_noun = |word: &str| {
            let kinds = self.cast.iter().map(|info| info.kind);
            find_equivalent(word, kinds.chain(["node", "server", "replica", "member", "machine"]))
                .is_some()
        };
        let (before, code) = text.trim().rsplit_once([' ', '+']).unwrap_or_default();
        let has_generic_noun = before.rsplit(' ').next().is_some_and(is_generic_noun);
        let by_code =
            has_generic_noun.then_some(code).and_then(|code| find_equivalent(code, codes()));
        let found = named.map(|info| info.code.as_str()).or(by_code);
        found.unwrap_or(text.trim()).to_string()
    }

    fn nodes(&self, text: &str) -> String {
        let all: Vec<String> = text.split(',').map(|one| self.node(one)).collect();
        all.join(",")
    }

    /// Normalizes senders and receivers to `A,B-C`, whatever kind of arrow was typed.
    fn endpoints(&self, text: &str) -> String {
        let found_arrow = ["->", "=>", "→", "⇒", ">"].iter().find(|arrow| text.contains(**arrow));
        match text.split_once(found_arrow.copied().unwrap_or("-")) {
            Some((from, to)) => format!("{}-{}", self.nodes(from), self.nodes(to)),
            None => text.to_string(),
        }
    }

    fn span(&mut self, text: &str) -> String {
        let guesses = if parse_us(text).is_some() { Vec::new() } else { guess_durations(text) };
        match guesses.as_slice() {
            [one, other, ..] => {
                self.warnings
                    .push(format!("{text} is read as {}, not as {}", one.text, other.text));
                one.text.clone()
            }
            [one] => one.text.clone(),
            [] => text.trim().to_string(),
        }
    }

    /// Normalizes the arguments of a built-in verb.
    fn builtin_args(&mut self, verb: &str, text: &str) -> String {
        let (first, rest) = text.split_once('.').unwrap_or((text, ""));
        let with_dot = |rest: String| if rest.is_empty() { rest } else { format!(".{rest}") };
        match verb {
            "heal" => String::new(),
            "split" => {
                let groups: Vec<String> =
                    text.split(['.', '|']).map(|one| self.nodes(one)).collect();
                groups.join(".")
            }
            "cut" => self.endpoints(text),
            "clock" => {
                let Some((offset, rate)) = rest.rsplit_once(',') else { return text.to_string() };
                let (sign, size) = match offset.trim().strip_prefix('-') {
                    Some(size) => ("-", size),
                    None => ("", offset.trim().trim_start_matches('+')),
                };
                format!("{}.{sign}{},{}", self.node(first), self.span(size), rate.replace(' ', ""))
            }
            "disk" => {
                let setting = find_equivalent(rest, ["normal"]).map(str::to_string);
                format!("{}.{}", self.node(first), setting.unwrap_or_else(|| self.span(rest)))
            }
            "drop" | "dup" | "hold" | "deliver" => {
                let (ends, ordinal) = text.split_once(['.', '#', ':']).unwrap_or((text, ""));
                format!("{}{}", self.endpoints(ends), with_dot(ordinal.trim().to_string()))
            }
            "delay" => {
                let (ordinal, span) = rest.split_once('.').unwrap_or((rest, ""));
                format!("{}.{}{}", self.endpoints(first), ordinal.trim(), with_dot(self.span(span)))
            }
            _ => format!("{}{}", self.node(first), with_dot(rest.trim().to_string())),
        }
    }

    /// Normalizes the target node and the arguments of a pattern's own command.
    fn command(&mut self, spec: &CommandSpec, text: &str) -> String {
        let mut parts = text.splitn(spec.args.len() + 1, |c| to_halfwidth(c) == '.');
        let mut all = vec![self.node(parts.next().unwrap_or_default())];
        for (arg, part) in spec.args.iter().zip(parts) {
            all.push(match arg.kind {
                ArgKind::Node(_) => self.node(part),
                ArgKind::Number(..) => match guess_numbers(part, "").as_slice() {
                    [one] if !one.needs_warning => one.text.clone(),
                    _ => part.trim().to_string(),
                },
                ArgKind::Word(_) | ArgKind::CardRowName(..) => part.to_string(),
            });
        }
        all.join(".")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::link::intervention::{ArgSpec, canonicalize};

    const WORD: &[ArgSpec] = &[ArgSpec { label: "allergy", kind: ArgKind::Word(&[]) }];

    fn clinics() -> Vec<NodeInfo> {
        let clinic =
            |c: char| NodeInfo { code: c.into(), name: format!("Clinic {c}"), kind: "clinic" };
        "ABCDE".chars().map(clinic).collect()
    }

    #[test]
    fn hand_typed_interventions_are_normalized() {
        let spec = |verb, args| CommandSpec { verb, label: verb, to: "clinic", args };
        let specs = [spec("write", WORD), spec("read", &[])];
        for (text, expected) in [
            ("12ms.crash.E", "12ms.crash.E"),
            ("12 ms.crash.Clinic E", "12ms.crash.E"),
            ("12ms.crash.Clinic+E", "12ms.crash.E"),
            ("12ms.CRASH.e.", "12ms.crash.E"),
            ("12ms crash E", "12ms.crash.E"),
            ("12ms.crash.node e", "12ms.crash.E"),
            ("12ms.kill.E", "12ms.crash.E"),
            ("12ms.crash.e.2", "12ms.crash.E.2"),
            ("0,5s.Crash.e", "500ms.crash.E"),
            ("１２ｍｓ．ｃｒａｓｈ．Ｅ", "12ms.crash.E"),
            ("1ms.cut.a,b→c", "1ms.cut.A,B-C"),
            ("1ms.cut.a,b–c", "1ms.cut.A,B-C"),
            ("1ms.drop.a->b.3", "1ms.drop.A-B.3"),
            ("1ms.delay.a-b.3.0,5ms", "1ms.delay.A-B.3.0.5ms"),
            ("1ms.clock.a.−1.5s, 120 %", "1ms.clock.A.-1.5s,120%"),
            ("1ms.disk.a.Normal", "1ms.disk.A.normal"),
            ("1ms.split.a,b|c,d,e", "1ms.split.A,B.C,D,E"),
            ("0.Heal", "0.heal"),
            ("6 ms.Write.a.Penicillin. V", "6ms.write.A.Penicillin. V"),
            // Text that cannot be parsed is kept, so that the user can correct it.
            ("crash.A", "crash.A"),
            ("1.crash.A", "1.crash.A"),
            ("12ms.crash.Z", "12ms.crash.Z"),
        ] {
            assert_eq!(canonicalize(&specs, &clinics(), text), expected, "{text}");
        }
    }

    #[test]
    fn hand_typed_selections_are_normalized() {
        for (text, expected) in [
            ("b", "B"),
            ("Clinic B.", "B"),
            ("event 12", "event.12"),
            ("a→b.3", "A-B.3"),
            ("x", "x"),
        ] {
            assert_eq!(normalize_selection(&clinics(), text), expected, "{text}");
        }
    }
}
