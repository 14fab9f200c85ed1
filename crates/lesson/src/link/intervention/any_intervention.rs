//! [`AnyIntervention`], an intervention without the pattern's types. Buttons, Traffic, Chaos, the
//! search and the shrinker pass these values. This file also writes them in the syntax of links.

use super::{Arg, ArgKind, CommandSpec};
use crate::link::node_info::NodeInfo;
use sim::fault::{MessageFault, MessageName};
use sim::time::{NodeId, Percent, Span, Time};
use std::borrow::Cow;

/// The node that an [`AnyIntervention`] aims at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// A fixed node.
    Node(NodeId),
    /// In a live run, the node that has this role when the intervention is due.
    Role(Cow<'static, str>),
}

impl Target {
    /// Returns the target that a link writes as `@name`.
    pub const fn role(name: &'static str) -> Target {
        Target::Role(Cow::Borrowed(name))
    }

    /// Returns the node, unless the target is a role.
    pub fn node(&self) -> Option<NodeId> {
        match self {
            Target::Node(node) => Some(*node),
            Target::Role(_) => None,
        }
    }
}

impl From<NodeId> for Target {
    fn from(node: NodeId) -> Target {
        Target::Node(node)
    }
}

/// An intervention without its time. [The module](super) describes each kind. Only a live run has
/// the last four.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum AnyIntervention {
    /// A command of the pattern, with its verb and arguments.
    Command(Target, &'static str, Vec<Arg>),
    Crash(Target),
    /// A crash after this many further messages.
    CrashAfter(Target, u32),
    Restart(Target),
    Pause(Target),
    Resume(Target),
    /// A partition into these groups. The other nodes form one more.
    Partition(Vec<Vec<Target>>),
    /// The loss of all messages from the first nodes to the second.
    CutConnections(Vec<Target>, Vec<Target>),
    Heal,
    /// A clock's offset in microseconds, and its rate in parts per million.
    SetClock(Target, i64, u32),
    /// The latency of an fsync, or `None` for the usual one.
    SetFsyncLatency(Target, Option<Span>),
    MessageFault(MessageName, MessageFault),
    /// **Repair everything**.
    Repair,
    /// Starts this version of Traffic, or stops Traffic.
    SetTraffic(Option<u8>),
    ChaosOn,
    ChaosOff,
}

fn targets(all: impl IntoIterator<Item = impl Into<Target>>) -> Vec<Target> {
    all.into_iter().map(Into::into).collect()
}

impl AnyIntervention {
    pub fn command(
        to: impl Into<Target>,
        verb: &'static str,
        args: impl Into<Vec<Arg>>,
    ) -> AnyIntervention {
        AnyIntervention::Command(to.into(), verb, args.into())
    }

    pub fn crash(node: impl Into<Target>) -> AnyIntervention {
        AnyIntervention::Crash(node.into())
    }

    pub fn restart(node: impl Into<Target>) -> AnyIntervention {
        AnyIntervention::Restart(node.into())
    }

    pub fn pause(node: impl Into<Target>) -> AnyIntervention {
        AnyIntervention::Pause(node.into())
    }

    pub fn resume(node: impl Into<Target>) -> AnyIntervention {
        AnyIntervention::Resume(node.into())
    }

    /// Returns the partition that separates `nodes` from all others.
    pub fn partition(nodes: impl IntoIterator<Item = impl Into<Target>>) -> AnyIntervention {
        AnyIntervention::Partition(vec![targets(nodes)])
    }

    /// Returns the one-way cut from the nodes `from` to the nodes `to`.
    pub fn cut_connections(
        from: impl IntoIterator<Item = impl Into<Target>>,
        to: impl IntoIterator<Item = impl Into<Target>>,
    ) -> AnyIntervention {
        AnyIntervention::CutConnections(targets(from), targets(to))
    }

    /// Returns the verb, by which an exercise allows the intervention.
    pub fn verb(&self) -> &'static str {
        match self {
            AnyIntervention::Command(_, verb, _) => verb,
            AnyIntervention::Crash(_) | AnyIntervention::CrashAfter(..) => "crash",
            AnyIntervention::Restart(_) => "restart",
            AnyIntervention::Pause(_) => "pause",
            AnyIntervention::Resume(_) => "resume",
            AnyIntervention::Partition(_) => "split",
            AnyIntervention::CutConnections(..) => "cut",
            AnyIntervention::Heal => "heal",
            AnyIntervention::SetClock(..) => "clock",
            AnyIntervention::SetFsyncLatency(..) => "disk",
            AnyIntervention::MessageFault(_, MessageFault::Drop) => "drop",
            AnyIntervention::MessageFault(_, MessageFault::Duplicate) => "dup",
            AnyIntervention::MessageFault(_, MessageFault::Hold) => "hold",
            AnyIntervention::MessageFault(_, MessageFault::Deliver) => "deliver",
            AnyIntervention::MessageFault(_, MessageFault::Delay(_)) => "delay",
            AnyIntervention::Repair => "repair",
            AnyIntervention::SetTraffic(_) => "traffic",
            AnyIntervention::ChaosOn | AnyIntervention::ChaosOff => "chaos",
        }
    }

    /// Returns the intervention that ends this fault.
    pub fn inverse(&self) -> AnyIntervention {
        match self {
            AnyIntervention::Crash(node) | AnyIntervention::CrashAfter(node, _) => {
                AnyIntervention::Restart(node.clone())
            }
            AnyIntervention::Pause(node) => AnyIntervention::Resume(node.clone()),
            AnyIntervention::Partition(_) | AnyIntervention::CutConnections(..) => {
                AnyIntervention::Heal
            }
            _ => AnyIntervention::Repair,
        }
    }

    /// Replaces each node and role by the result of `map`. A partition loses the targets for which
    /// that is `None`. Returns `None` if the intervention cannot do without them.
    pub fn map_targets(&self, map: &dyn Fn(&Target) -> Option<Target>) -> Option<AnyIntervention> {
        let node = |node: NodeId| map(&node.into())?.node();
        let group = |all: &Vec<Target>| {
            Some(all.iter().filter_map(map).collect::<Vec<_>>()).filter(|all| !all.is_empty())
        };
        let arg = |arg: &Arg| match arg {
            Arg::Node(id) => node(*id).map(Arg::Node),
            other => Some(other.clone()),
        };
        Some(match self {
            AnyIntervention::Command(to, verb, args) => AnyIntervention::Command(
                map(to)?,
                verb,
                args.iter().map(arg).collect::<Option<_>>()?,
            ),
            AnyIntervention::Crash(it) => AnyIntervention::Crash(map(it)?),
            AnyIntervention::CrashAfter(it, sends) => AnyIntervention::CrashAfter(map(it)?, *sends),
            AnyIntervention::Restart(it) => AnyIntervention::Restart(map(it)?),
            AnyIntervention::Pause(it) => AnyIntervention::Pause(map(it)?),
            AnyIntervention::Resume(it) => AnyIntervention::Resume(map(it)?),
            AnyIntervention::Partition(groups) => {
                let groups: Vec<_> = groups.iter().filter_map(group).collect();
                (!groups.is_empty()).then_some(AnyIntervention::Partition(groups))?
            }
            AnyIntervention::CutConnections(from, to) => {
                AnyIntervention::CutConnections(group(from)?, group(to)?)
            }
            AnyIntervention::SetClock(it, offset_us, rate_ppm) => {
                AnyIntervention::SetClock(map(it)?, *offset_us, *rate_ppm)
            }
            AnyIntervention::SetFsyncLatency(it, latency) => {
                AnyIntervention::SetFsyncLatency(map(it)?, *latency)
            }
            AnyIntervention::MessageFault(name, fault) => {
                let (from, to) = (node(name.from)?, node(name.to)?);
                AnyIntervention::MessageFault(MessageName { from, to, ..*name }, *fault)
            }
            AnyIntervention::Heal
            | AnyIntervention::Repair
            | AnyIntervention::SetTraffic(_)
            | AnyIntervention::ChaosOn
            | AnyIntervention::ChaosOff => self.clone(),
        })
    }

    /// Whether a pattern with these commands and nodes has the nodes, the verb and the arguments.
    pub fn is_valid(&self, commands: &[CommandSpec], cast: &[NodeInfo]) -> bool {
        let is_kind = |node: NodeId, kind| cast.get(node.index()).is_some_and(|it| it.kind == kind);
        let fits = |(arg, kind): (&Arg, ArgKind)| match (arg, kind) {
            (Arg::Word(_), ArgKind::Word(_) | ArgKind::CardRowName(..)) => true,
            (Arg::Number(number), ArgKind::Number(min, max, _)) => (min..=max).contains(number),
            (Arg::Node(node), ArgKind::Node(kind)) => is_kind(*node, kind),
            _ => false,
        };
        let AnyIntervention::Command(to, verb, args) = self else {
            let exists = |it: &Target| it.node().is_none_or(|node| node.index() < cast.len());
            return self.map_targets(&|it| exists(it).then(|| it.clone())).as_ref() == Some(self);
        };
        commands.iter().find(|spec| spec.verb == *verb).is_some_and(|spec| {
            to.node().is_none_or(|node| is_kind(node, spec.to))
                && args.len() == spec.args.len()
                && args.iter().zip(spec.args.iter().map(|it| it.kind)).all(fits)
        })
    }

    /// Returns the text in a link, with the time: `12ms.crash.E`.
    pub fn text_at(&self, time: Time, cast: &[NodeInfo]) -> String {
        format!("{}.{}", time.exact(), self.text(cast))
    }

    /// Returns the text in a link, without a time: `crash.E`.
    pub fn text(&self, cast: &[NodeInfo]) -> String {
        let code = |node: NodeId| cast.get(node.index()).map_or("?", |info| &info.code);
        let name = |target: &Target| match target {
            Target::Node(node) => code(*node).to_string(),
            Target::Role(role) => format!("@{role}"),
        };
        let group = |all: &Vec<Target>| all.iter().map(name).collect::<Vec<_>>().join(",");
        let arg = |arg: &Arg| match arg {
            Arg::Word(word) => format!(".{word}"),
            Arg::Number(number) => format!(".{number}"),
            Arg::Node(node) => format!(".{}", code(*node)),
        };
        let operands = match self {
            AnyIntervention::Command(to, _, args) => {
                name(to) + &args.iter().map(arg).collect::<String>()
            }
            AnyIntervention::Crash(it)
            | AnyIntervention::Restart(it)
            | AnyIntervention::Pause(it)
            | AnyIntervention::Resume(it) => name(it),
            AnyIntervention::CrashAfter(it, sends) => format!("{}.{sends}", name(it)),
            AnyIntervention::Partition(groups) => {
                groups.iter().map(group).collect::<Vec<_>>().join(".")
            }
            AnyIntervention::CutConnections(from, to) => format!("{}-{}", group(from), group(to)),
            AnyIntervention::SetClock(it, offset_us, rate_ppm) => {
                format!("{}.{}", name(it), clock_text(*offset_us, *rate_ppm))
            }
            AnyIntervention::SetFsyncLatency(it, None) => format!("{}.normal", name(it)),
            AnyIntervention::SetFsyncLatency(it, Some(latency)) => {
                format!("{}.{}", name(it), latency.exact())
            }
            AnyIntervention::MessageFault(MessageName { from, to, ordinal }, fault) => {
                let message = format!("{}-{}.{ordinal}", code(*from), code(*to));
                match fault {
                    MessageFault::Delay(delay) => format!("{message}.{}", delay.exact()),
                    _ => message,
                }
            }
            AnyIntervention::SetTraffic(None) | AnyIntervention::ChaosOff => "off".to_string(),
            AnyIntervention::SetTraffic(Some(1)) | AnyIntervention::ChaosOn => "on".to_string(),
            AnyIntervention::SetTraffic(Some(version)) => format!("on.{version}"),
            AnyIntervention::Heal | AnyIntervention::Repair => return self.verb().to_string(),
        };
        format!("{}.{operands}", self.verb())
    }
}

/// Formats a clock's offset and rate: `-1.5s,120%`.
fn clock_text(offset_us: i64, rate_ppm: u32) -> String {
    let sign = if offset_us < 0 { "-" } else { "" };
    let offset = Span(offset_us.unsigned_abs()).exact();
    format!("{sign}{offset},{}", Percent(rate_ppm))
}

#[cfg(test)]
mod tests {
    use super::super::ArgSpec;
    use super::*;

    const WRITE: CommandSpec = CommandSpec {
        verb: "write",
        label: "Write",
        to: "node",
        args: &[
            ArgSpec { label: "size", kind: ArgKind::Number(1, 9, 1) },
            ArgSpec { label: "value", kind: ArgKind::Word(&["x"]) },
        ],
    };

    fn cast(codes: &[&str]) -> Vec<NodeInfo> {
        let actor = |code: &&str| NodeInfo { code: (*code).into(), name: "n".into(), kind: "node" };
        codes.iter().map(actor).collect()
    }

    #[test]
    fn every_kind_is_written_as_it_was_read() {
        let all = "crash.A crash.A.2 restart.B pause.@leader resume.C split.A,@leader.C cut.A,B-C \
            heal clock.A.-1.5s,120% clock.B.0,99.5% disk.A.500ms disk.A.normal drop.A-B.3 \
            dup.A-B.1 hold.B-C.2 deliver.B-C.2 delay.A-B.3.8ms write.A.3.@leader repair \
            traffic.on traffic.on.2 traffic.off chaos.on chaos.off";
        let cast = cast(&["A", "B", "C"]);
        for text in all.split(' ').map(|text| format!("12ms.{text}")) {
            let (time, intervention) =
                AnyIntervention::parse_live(&[WRITE], &cast, &text).expect(&text);
            assert_eq!(intervention.text_at(time, &cast), text);
            assert!(intervention.is_valid(&[WRITE], &cast), "{text}");
        }
    }

    #[test]
    fn only_a_live_run_has_roles_and_switches() {
        for text in ["0.crash.@leader", "0.traffic.on", "0.chaos.on"] {
            assert!(AnyIntervention::parse(&[], &cast(&["A"]), text).is_err(), "{text}");
        }
    }

    #[test]
    fn an_unknown_node_or_argument_is_invalid() {
        let write = |size| [Arg::Number(size), Arg::Word("x".into())];
        let (a, b) = (NodeId(0), NodeId(1));
        let all = [
            AnyIntervention::partition([a, b]),
            AnyIntervention::command(b, "write", write(1)),
            AnyIntervention::command(a, "write", write(10)),
            AnyIntervention::command(a, "read", []),
        ];
        assert!(!all.iter().any(|intervention| intervention.is_valid(&[WRITE], &cast(&["A"]))));
    }
}
