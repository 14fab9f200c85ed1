//! Parses interventions such as `12ms.crash.E`, `6ms.write.A.penicillin` and `18ms.drop.A-B.3`.
//!
//! An intervention is a time, a verb and arguments, separated by dots. The examples below show each
//! verb, without the time. A to E are node codes, and `A-B.3` names the third message from A to B.
//!
//! ```text
//! crash.A               A crashes
//! crash.A.2             A crashes in the middle of a step, after sending 2 more messages
//! restart.A             A boots again
//! pause.A               A stops processing
//! resume.A              A continues
//! split.A,B.C,D,E       the network splits into the groups A,B and C,D,E;
//!                       any unlisted nodes form one more group
//! cut.A,B-C             messages from A and B to C are lost, in that direction only
//! heal                  all splits and cuts end
//! clock.A.-1.5s,120%    A's clock gets an offset of -1.5 s and a rate of 120%
//! disk.A.500ms          an fsync on A takes 500 ms
//! disk.A.normal         an fsync on A takes the default time again
//! drop.A-B.3            the message is lost
//! dup.A-B.3             the message is duplicated
//! hold.A-B.3            the message stays in flight until it is released
//! deliver.A-B.3         the message arrives now
//! delay.A-B.3.8ms       the message arrives after 8 ms
//! write.A.penicillin    a command of the pattern: its verb, its target node and its arguments
//! ```

mod lenient;

pub use crate::compat::intervention::*;
pub use lenient::normalize_selection;
pub(crate) use lenient::{VERBS, may_have_free_text, split_leading_time};

use super::spelling::{did_you_mean, is_invisible};
use crate::link::actor::Actor;
use crate::sim::fault::{Fault, MessageFault, MessageName};
use crate::sim::time::{NodeId, Span, TRUE_RATE_PPM, Time, parse_us};

/// The type of a command's argument.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ArgKind {
    /// Free text. The field lists the values that the form suggests. The first is the default.
    Word(&'static [&'static str]),
    /// An integer: the minimum, the maximum and the form's default.
    Number(i64, i64, i64),
    /// A node of this kind.
    Node(&'static str),
    /// The name of a row on the target node's card. The first field is a prefix: the form offers
    /// the rows whose names start with it, and links omit it. The second field is an example of a
    /// name without the prefix. This must be the command's last argument, because it may contain
    /// dots.
    Row(&'static str, &'static str),
}

/// The declaration of a command's argument.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct ArgSpec {
    /// The label in the form.
    pub label: &'static str,
    /// The argument's type.
    pub kind: ArgKind,
}

/// The declaration of a client command, for forms and links.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct CommandSpec {
    /// The command's verb in links.
    pub verb: &'static str,
    /// The label in the form, such as "Write".
    pub label: &'static str,
    /// The kind of node that accepts the command.
    pub to: &'static str,
    /// The arguments that follow the target node, in order.
    pub args: &'static [ArgSpec],
}

/// A parsed argument.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Arg {
    /// Free text.
    Word(String),
    /// An integer within its bounds.
    Number(i64),
    /// A node of the declared kind.
    Node(NodeId),
}

const WORD_LENGTH_MAX: usize = 40;

/// Returns `text` in canonical form. Text that is already canonical or cannot be parsed is
/// unchanged.
pub fn canonicalize(commands: &[CommandSpec], cast: &[Actor], text: &str) -> String {
    let Ok(parsed) = parse_with_fallback(&|| commands.to_vec(), cast, text) else {
        return text.to_string();
    };
    let text = parsed.canonical.unwrap_or_else(|| text.to_string());
    let rest = split_time(&text).map_or(text.as_str(), |(_, rest)| rest);
    // The parser accepts spaces in a time, but the canonical form has none.
    let time = text[..text.len() - rest.len()].split_whitespace().collect::<String>();
    time + rest
}

pub(crate) struct Parsed {
    pub(crate) time: Time,
    pub(crate) raw: RawIntervention,
    /// The canonical text, if the input had to be rewritten.
    canonical: Option<String>,
    pub(crate) warning: Option<String>,
}

/// Parses `text` strictly, and falls back to lenient parsing only if that fails.
pub(crate) fn parse_with_fallback(
    specs: Specs<'_>,
    cast: &[Actor],
    text: &str,
) -> Result<Parsed, String> {
    let why = match parse_strict(specs, cast, text) {
        Ok((time, raw)) => return Ok(Parsed { time, raw, canonical: None, warning: None }),
        Err(why) => why,
    };
    let normalized = lenient::normalize(specs, cast, text).ok_or(why)?;
    let (time, raw) = parse_strict(specs, cast, &normalized.text)?;
    Ok(Parsed { time, raw, canonical: Some(normalized.text), warning: normalized.warning })
}

/// A parsed intervention that does not use the pattern's types. A command is still a (target node,
/// verb, arguments) triple, because only the pattern can turn it into its own command type.
pub(crate) enum RawIntervention {
    Command(NodeId, &'static str, Vec<Arg>),
    Fault(Fault),
    MessageFault(MessageName, MessageFault),
}

type Specs<'s> = &'s dyn Fn() -> Vec<CommandSpec>;

fn parse_strict(
    specs: Specs<'_>,
    cast: &[Actor],
    text: &str,
) -> Result<(Time, RawIntervention), String> {
    let (time, rest) =
        split_time(text).ok_or("it does not start with a time, as in 12ms.crash.A")?;
    let (verb, rest) = rest.split_once('.').unwrap_or((rest, ""));
    let parser = Parser { cast };
    let raw = match verb {
        "crash" => RawIntervention::Fault(parser.crash(rest)?),
        "restart" => RawIntervention::Fault(Fault::Restart(parser.node(rest)?)),
        "pause" => RawIntervention::Fault(Fault::Pause(parser.node(rest)?)),
        "resume" => RawIntervention::Fault(Fault::Resume(parser.node(rest)?)),
        "heal" => RawIntervention::Fault(Fault::Heal),
        "split" => RawIntervention::Fault(Fault::Cut(parser.split(rest)?)),
        "cut" => RawIntervention::Fault(Fault::Cut(parser.one_way(rest)?)),
        "clock" => RawIntervention::Fault(parser.clock(rest)?),
        "disk" => RawIntervention::Fault(parser.disk(rest)?),
        "drop" => parser.message_fault(rest, MessageFault::Drop)?,
        "dup" => parser.message_fault(rest, MessageFault::Duplicate)?,
        "hold" => parser.message_fault(rest, MessageFault::Hold)?,
        "deliver" => parser.message_fault(rest, MessageFault::Deliver)?,
        "delay" => parser.delay(rest)?,
        _ => {
            let specs = specs();
            let spec = specs.iter().find(|spec| spec.verb == verb);
            let spec = spec.ok_or_else(|| parser.unknown_verb_error(verb, &specs))?;
            let (node, args) = parser.command(spec, rest)?;
            RawIntervention::Command(node, spec.verb, args)
        }
    };
    Ok((time, raw))
}

/// Splits `12.5ms.crash.E` into its time and the rest. Times beyond one day are rejected.
pub fn split_time(text: &str) -> Option<(Time, &str)> {
    const DAY_US: u64 = 86_400_000_000;
    let number = text.find(|c: char| !c.is_ascii_digit() && c != '.')?;
    let unit = text[number..].find('.').map_or(text.len(), |dot| number + dot);
    let (time, rest) = match (parse_us(&text[..unit]), text.strip_prefix("0.")) {
        (Some(us), _) => (us, text.get(unit + 1..)?),
        (None, Some(rest)) => (0, rest),
        (None, None) => return None,
    };
    (time <= DAY_US).then_some((Time(time), rest))
}

/// Returns the name of the message that a message fault targets, such as `A-B.3`. `text` includes
/// the time.
pub fn message(text: &str) -> Option<&str> {
    let (verb, rest) = split_time(text)?.1.split_once('.')?;
    let (ends, ordinal) = rest.split_once('.')?;
    let ordinal = ordinal.split('.').next().unwrap_or_default();
    let is_message_fault = matches!(verb, "drop" | "dup" | "hold" | "deliver" | "delay");
    is_message_fault.then(|| &rest[..ends.len() + 1 + ordinal.len()])
}

struct Parser<'c> {
    cast: &'c [Actor],
}

impl Parser<'_> {
    fn node(&self, code: &str) -> Result<NodeId, String> {
        let at = self.cast.iter().position(|actor| actor.code == code);
        let id = at.and_then(|at| u16::try_from(at).ok()).map(NodeId);
        id.ok_or_else(|| {
            let known = self.cast.iter().take(12).map(|actor| actor.code.as_str());
            let known = known.collect::<Vec<_>>().join(", ");
            let names = self.cast.iter().map(|actor| actor.name.as_str());
            let suggestion = did_you_mean(code, names);
            format!("there is no node called “{}”; there are {known}{suggestion}", truncate(code))
        })
    }

    fn nodes(&self, codes: &str) -> Result<Vec<NodeId>, String> {
        codes.split(',').map(|code| self.node(code)).collect()
    }

    fn crash(&self, rest: &str) -> Result<Fault, String> {
        let Some((code, sends)) = rest.split_once('.') else {
            return Ok(Fault::Crash(self.node(rest)?));
        };
        let sends = sends.parse().map_err(|_| "the message count must be a number")?;
        Ok(Fault::CrashAfter(self.node(code)?, sends))
    }

    fn split(&self, rest: &str) -> Result<Vec<(NodeId, NodeId)>, String> {
        let mut group = vec![0_usize; self.cast.len()];
        for (number, codes) in rest.split('.').enumerate() {
            for node in self.nodes(codes)? {
                group[node.index()] = number + 1;
            }
        }
        let ids = || (0..).map(NodeId).take(self.cast.len());
        let apart = |a: NodeId, b: NodeId| group[a.index()] != group[b.index()];
        let pairs = ids().flat_map(|a| ids().map(move |b| (a, b)));
        Ok(pairs.filter(|(a, b)| apart(*a, *b)).collect())
    }

    fn one_way(&self, rest: &str) -> Result<Vec<(NodeId, NodeId)>, String> {
        let (from, to) =
            rest.split_once('-').ok_or("write a cut as A,B-C, meaning from A and B to C")?;
        let (from, to) = (self.nodes(from)?, self.nodes(to)?);
        Ok(from.iter().flat_map(|a| to.iter().map(|b| (*a, *b))).collect())
    }

    fn clock(&self, rest: &str) -> Result<Fault, String> {
        let usage = "give a node, an offset and a rate, as in clock.A.-1.5s,120%";
        let (code, setting) = rest.split_once('.').ok_or(usage)?;
        let (offset, rate) = setting.split_once(',').ok_or(usage)?;
        let (sign, size) = match offset.strip_prefix('-') {
            Some(size) => (-1, size),
            None => (1, offset.trim_start_matches('+')),
        };
        let us = parse_us(size).and_then(|us| i64::try_from(us).ok()).ok_or(usage)?;
        let rate = rate.trim_end_matches('%');
        // Reuse the duration parser to read a percentage with up to four decimals. Read as seconds,
        // 100% gives 100,000,000 µs, so dividing by 100 gives parts per million (ppm).
        let ppm = parse_us(&format!("{rate}s")).filter(|us| us % 100 == 0).ok_or(usage)? / 100;
        let ppm = u32::try_from(ppm)
            .ok()
            .filter(|ppm| (TRUE_RATE_PPM / 10..=TRUE_RATE_PPM * 10).contains(ppm));
        let ppm = ppm.ok_or("a clock's rate must be between 10% and 1000%")?;
        Ok(Fault::Clock(self.node(code)?, sign * us, ppm))
    }

    fn disk(&self, rest: &str) -> Result<Fault, String> {
        let usage = "give a node and the duration of a forced write, as in disk.A.500ms or \
                    disk.A.normal";
        let (code, setting) = rest.split_once('.').ok_or(usage)?;
        let span = match setting {
            "normal" => None,
            _ => Some(Span(parse_us(setting).ok_or(usage)?)),
        };
        Ok(Fault::Disk(self.node(code)?, span))
    }

    fn message_name(&self, ends: &str, ordinal: &str) -> Result<MessageName, String> {
        let usage = "name a message as in A-B.3, the third message from A to B";
        let (from, to) = ends.split_once('-').ok_or(usage)?;
        let ordinal = ordinal.parse().ok().filter(|k| (1..=1_000_000).contains(k)).ok_or(usage)?;
        Ok(MessageName { from: self.node(from)?, to: self.node(to)?, ordinal })
    }

    fn message_fault(&self, rest: &str, fate: MessageFault) -> Result<RawIntervention, String> {
        let (ends, ordinal) = rest.split_once('.').unwrap_or((rest, ""));
        Ok(RawIntervention::MessageFault(self.message_name(ends, ordinal)?, fate))
    }

    fn delay(&self, rest: &str) -> Result<RawIntervention, String> {
        let mut parts = rest.splitn(3, '.');
        let mut part = || parts.next().unwrap_or("");
        let name = self.message_name(part(), part())?;
        let us = parse_us(part()).ok_or("the length of the delay is missing, such as 8ms")?;
        Ok(RawIntervention::MessageFault(name, MessageFault::Delay(Span(us))))
    }

    fn command(&self, spec: &CommandSpec, rest: &str) -> Result<(NodeId, Vec<Arg>), String> {
        let mut parts = rest.splitn(spec.args.len() + 1, '.');
        let code = parts.next().unwrap_or("");
        let node = self.node(code)?;
        if self.cast[node.index()].kind != spec.to {
            return Err(format!("“{}” applies only to a {}", spec.verb, spec.to));
        }
        let mut args = Vec::new();
        for arg in spec.args {
            let text = parts.next().ok_or_else(|| format!("the {} is missing", arg.label))?;
            args.push(self.arg(arg, text)?);
        }
        match parts.next() {
            Some(_) => Err("it has too many arguments".to_string()),
            None => Ok((node, args)),
        }
    }

    fn arg(&self, spec: &ArgSpec, text: &str) -> Result<Arg, String> {
        match spec.kind {
            ArgKind::Word(_) | ArgKind::Row(..) => {
                let is_valid = !text.is_empty() && text.chars().count() <= WORD_LENGTH_MAX;
                let is_valid = is_valid && text.chars().all(|c| !c.is_control());
                let why = || format!("the {} needs 1 to {WORD_LENGTH_MAX} characters", spec.label);
                is_valid.then(|| Arg::Word(clean_text(text))).ok_or_else(why)
            }
            ArgKind::Number(least, most, _) => {
                let number = text.parse().ok().filter(|number| (least..=most).contains(number));
                let why = || format!("the {} must be between {least} and {most}", spec.label);
                number.map(Arg::Number).ok_or_else(why)
            }
            ArgKind::Node(kind) => {
                let node = self.node(text)?;
                let is_valid = self.cast[node.index()].kind == kind;
                is_valid.then_some(Arg::Node(node)).ok_or_else(|| format!("{text} is not a {kind}"))
            }
        }
    }

    fn unknown_verb_error(&self, verb: &str, specs: &[CommandSpec]) -> String {
        let known: Vec<&str> = specs.iter().map(|spec| spec.verb).collect();
        let suggestion = did_you_mean(verb, known.iter().chain(lenient::VERBS).copied());
        format!(
            "unknown action “{}”{suggestion}; this pattern has {}, and every pattern has \
             {}",
            truncate(verb),
            known.join(", "),
            lenient::VERBS.join(", ")
        )
    }
}

/// Removes the invisible characters and no-break spaces that chat programs insert into text.
fn clean_text(text: &str) -> String {
    let visible = text.chars().filter(|c| !is_invisible(*c));
    visible.map(|c| if c == '\u{a0}' { ' ' } else { c }).collect()
}

fn truncate(text: &str) -> String {
    text.chars().take(20).collect()
}
