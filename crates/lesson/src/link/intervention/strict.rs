//! Parses interventions in canonical syntax, such as `12ms.crash.A`, and formats the errors. Limits
//! times, clock rates, message numbers and the length of a command's text arguments.

use super::{AnyIntervention, Arg, ArgKind, ArgSpec, CommandSpec, Specs, Target};
use crate::link::node_info::NodeInfo;
use crate::link::spelling::{did_you_mean, is_invisible};
use sim::fault::{MessageFault, MessageName};
use sim::time::{NodeId, Span, TRUE_RATE_PPM, Time, parse_us};

/// The built-in verbs, which every pattern supports.
pub const VERBS: &[&str] = &[
    "crash", "restart", "pause", "resume", "heal", "split", "cut", "clock", "disk", "drop", "dup",
    "hold", "deliver", "delay",
];

const WORD_LENGTH_MAX: usize = 40;

type Timed = Result<(Time, AnyIntervention), String>;

pub(super) fn parse_strict(specs: Specs<'_>, cast: &[NodeInfo], text: &str) -> Timed {
    Parser { cast, is_live: false }.timed(specs, text)
}

pub(super) fn parse_strict_live(specs: Specs<'_>, cast: &[NodeInfo], text: &str) -> Timed {
    Parser { cast, is_live: true }.timed(specs, text)
}

/// Parses the interventions that only a live run has.
fn live_control(text: &str) -> Option<AnyIntervention> {
    Some(match text {
        "repair" => AnyIntervention::Repair,
        "traffic.off" => AnyIntervention::SetTraffic(None),
        "traffic.on" => AnyIntervention::SetTraffic(Some(1)),
        "traffic.on.2" => AnyIntervention::SetTraffic(Some(2)),
        "chaos.on" => AnyIntervention::ChaosOn,
        "chaos.off" => AnyIntervention::ChaosOff,
        _ => return None,
    })
}

/// Splits `12.5ms.crash.E` into its time and the rest. Times beyond one day are rejected.
pub fn split_time(text: &str) -> Option<(Time, &str)> {
    const DAY_US: u64 = 86_400_000_000;
    let number_end = text.find(|c: char| !c.is_ascii_digit() && c != '.')?;
    let unit_end = text[number_end..].find('.').map_or(text.len(), |dot| number_end + dot);
    // The time 0 needs no unit, as in `0.crash.A`.
    let (time, rest) = match (parse_us(&text[..unit_end]), text.strip_prefix("0.")) {
        (Some(us), _) => (us, text.get(unit_end + 1..)?),
        (None, Some(rest)) => (0, rest),
        (None, None) => return None,
    };
    (time <= DAY_US).then_some((Time(time), rest))
}

struct Parser<'c> {
    cast: &'c [NodeInfo],
    is_live: bool,
}

impl Parser<'_> {
    fn timed(&self, specs: Specs<'_>, text: &str) -> Timed {
        let (time, rest) =
            split_time(text).ok_or("it does not start with a time, as in 12ms.crash.A")?;
        if let Some(intervention) = live_control(rest).filter(|_| self.is_live) {
            return Ok((time, intervention));
        }
        let (verb, rest) = rest.split_once('.').unwrap_or((rest, ""));
        let intervention = match verb {
            "crash" => self.crash(rest)?,
            "restart" => AnyIntervention::Restart(self.target(rest)?),
            "pause" => AnyIntervention::Pause(self.target(rest)?),
            "resume" => AnyIntervention::Resume(self.target(rest)?),
            "heal" => AnyIntervention::Heal,
            "split" => AnyIntervention::Partition(
                rest.split('.').map(|it| self.targets(it)).collect::<Result<_, _>>()?,
            ),
            "cut" => self.one_way(rest)?,
            "clock" => self.clock(rest)?,
            "disk" => self.disk(rest)?,
            "drop" => self.message_fault(rest, MessageFault::Drop)?,
            "dup" => self.message_fault(rest, MessageFault::Duplicate)?,
            "hold" => self.message_fault(rest, MessageFault::Hold)?,
            "deliver" => self.message_fault(rest, MessageFault::Deliver)?,
            "delay" => self.delay(rest)?,
            _ => {
                let specs = specs();
                let spec = specs.iter().find(|spec| spec.verb == verb);
                self.command(spec.ok_or_else(|| self.unknown_verb_error(verb, &specs))?, rest)?
            }
        };
        Ok((time, intervention))
    }

    fn node(&self, code: &str) -> Result<NodeId, String> {
        let at = self.cast.iter().position(|info| info.code == code);
        let id = at.and_then(|at| u16::try_from(at).ok()).map(NodeId);
        id.ok_or_else(|| {
            let known = self.cast.iter().take(12).map(|info| info.code.as_str());
            let known = known.collect::<Vec<_>>().join(", ");
            let names = self.cast.iter().map(|info| info.name.as_str());
            let suggestion = did_you_mean(code, names);
            format!("there is no node called “{}”; there are {known}{suggestion}", truncate(code))
        })
    }

    fn target(&self, code: &str) -> Result<Target, String> {
        match code.strip_prefix('@').filter(|_| self.is_live) {
            Some(role) => Ok(Target::Role(role.to_string().into())),
            None => self.node(code).map(Target::Node),
        }
    }

    fn targets(&self, codes: &str) -> Result<Vec<Target>, String> {
        codes.split(',').map(|code| self.target(code)).collect()
    }

    fn crash(&self, rest: &str) -> Result<AnyIntervention, String> {
        let Some((code, sends)) = rest.split_once('.') else {
            return Ok(AnyIntervention::Crash(self.target(rest)?));
        };
        let sends = sends.parse().map_err(|_| "the message count must be a number")?;
        Ok(AnyIntervention::CrashAfter(self.target(code)?, sends))
    }

    fn one_way(&self, rest: &str) -> Result<AnyIntervention, String> {
        let (from, to) =
            rest.split_once('-').ok_or("write a cut as A,B-C, meaning from A and B to C")?;
        let (from, to) = (self.targets(from)?, self.targets(to)?);
        if from.len() == 1 && from == to {
            return Err("a cut needs two different nodes".into());
        }
        Ok(AnyIntervention::CutConnections(from, to))
    }

    fn clock(&self, rest: &str) -> Result<AnyIntervention, String> {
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
        Ok(AnyIntervention::SetClock(self.target(code)?, sign * us, ppm))
    }

    fn disk(&self, rest: &str) -> Result<AnyIntervention, String> {
        let usage = "give a node and the duration of a forced write, as in disk.A.500ms or \
                    disk.A.normal";
        let (code, setting) = rest.split_once('.').ok_or(usage)?;
        let span = match setting {
            "normal" => None,
            _ => Some(Span(parse_us(setting).ok_or(usage)?)),
        };
        Ok(AnyIntervention::SetFsyncLatency(self.target(code)?, span))
    }

    fn message_name(&self, ends: &str, ordinal: &str) -> Result<MessageName, String> {
        let usage = "name a message as in A-B.3, the third message from A to B";
        let (from, to) = ends.split_once('-').ok_or(usage)?;
        let ordinal = ordinal.parse().ok().filter(|k| (1..=1_000_000).contains(k)).ok_or(usage)?;
        Ok(MessageName { from: self.node(from)?, to: self.node(to)?, ordinal })
    }

    fn message_fault(
        &self,
        rest: &str,
        message_fault: MessageFault,
    ) -> Result<AnyIntervention, String> {
        let (ends, ordinal) = rest.split_once('.').unwrap_or((rest, ""));
        Ok(AnyIntervention::MessageFault(self.message_name(ends, ordinal)?, message_fault))
    }

    fn delay(&self, rest: &str) -> Result<AnyIntervention, String> {
        let mut parts = rest.splitn(3, '.');
        let mut part = || parts.next().unwrap_or("");
        let name = self.message_name(part(), part())?;
        let us =
            parse_us(part()).ok_or("it does not end with the length of the delay, such as 8ms")?;
        Ok(AnyIntervention::MessageFault(name, MessageFault::Delay(Span(us))))
    }

    fn command(&self, spec: &CommandSpec, rest: &str) -> Result<AnyIntervention, String> {
        let mut parts = rest.splitn(spec.args.len() + 1, '.');
        let code = parts.next().unwrap_or("");
        let to = self.target(code)?;
        if to.node().is_some_and(|node| self.cast[node.index()].kind != spec.to) {
            return Err(format!("“{}” applies only to a {}", spec.verb, spec.to));
        }
        let mut args = Vec::new();
        for arg in spec.args {
            let text = parts.next().ok_or_else(|| format!("the {} is missing", arg.label))?;
            args.push(self.arg(arg, text)?);
        }
        match parts.next() {
            Some(_) => Err("it has too many arguments".to_string()),
            None => Ok(AnyIntervention::Command(to, spec.verb, args)),
        }
    }

    fn arg(&self, spec: &ArgSpec, text: &str) -> Result<Arg, String> {
        match spec.kind {
            ArgKind::Word(_) | ArgKind::CardRowName(..) => {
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
        let suggestion = did_you_mean(verb, known.iter().chain(VERBS).copied());
        format!(
            "unknown action “{}”{suggestion}; this pattern has {}, and every pattern has \
             {}",
            truncate(verb),
            known.join(", "),
            VERBS.join(", ")
        )
    }
}

/// Removes invisible characters, and replaces no-break spaces with plain spaces. Chat programs
/// insert both into text.
fn clean_text(text: &str) -> String {
    let visible = text.chars().filter(|c| !is_invisible(*c));
    visible.map(|c| if c == '\u{a0}' { ' ' } else { c }).collect()
}

fn truncate(text: &str) -> String {
    text.chars().take(20).collect()
}
