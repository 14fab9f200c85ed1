//! Parses the settings and client commands of a model check, and describes the commands in words.

use super::Check;
use crate::lesson::text::describe_intervention;
use crate::lesson::{Lesson, intervention};
use crate::link::Link;
use crate::run::trace::NodeInfo;
use sim::fault::Intervention;
use sim::time::NodeId;

/// Returns a description of each command in `check`.
pub fn describe_commands<L: Lesson>(check: &Check) -> Vec<String> {
    let base = Link::parse(&format!("{}?{}", L::about().name, check.params));
    let lesson = L::new(&L::params().resolve(&base.params).0);
    let cast = crate::run::recorder::cast(&lesson);
    // A check's commands have no time, but the parser requires one, so prepend time 0.
    let describe = |text: &&str| match intervention::parse(&lesson, &cast, &format!("0.{text}")) {
        Ok((_, intervention)) => describe_intervention(&intervention, &cast),
        Err(why) => why,
    };
    check.commands.iter().map(describe).collect()
}

/// A check with its settings and commands parsed.
pub(super) struct Plan<L: Lesson> {
    pub(super) lesson: L,
    pub(super) cast: Vec<NodeInfo>,
    pub(super) check: Check,
    pub(super) base: Link,
    pub(super) commands: Vec<(NodeId, L::Command)>,
}

/// Parses `check` for the lesson `L`.
///
/// # Panics
///
/// If the settings or commands are invalid, or the guarantee does not exist. That is a bug in the
/// pattern's declaration, which any test that runs the check finds.
pub(super) fn plan<L: Lesson>(check: &Check) -> Plan<L> {
    let base = Link::parse(&format!("{}?{}", L::about().name, check.params));
    let (values, complaints) = L::params().resolve(&base.params);
    assert_eq!(complaints, [], "{}", check.title);
    let lesson = L::new(&values);
    let has_guarantee =
        lesson.guarantee_checks().iter().any(|guarantee| guarantee.name == check.guarantee);
    assert!(has_guarantee, "{}: no property is called “{}”", check.title, check.guarantee);
    let cast = crate::run::recorder::cast(&lesson);
    let command = |text: &&str| match intervention::parse(&lesson, &cast, &format!("0.{text}")) {
        Ok((_, Intervention::Command(node, command))) => (node, command),
        other => panic!("{}: {text} is not a command: {other:?}", check.title),
    };
    let commands = check.commands.iter().map(command).collect();
    Plan { lesson, cast, check: *check, base, commands }
}
