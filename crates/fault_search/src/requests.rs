//! Draws requests from the declarations of a pattern's commands.

use lesson::link::intervention::{AnyIntervention, Arg, ArgKind, CommandSpec};
use lesson::live::Dice;
use lesson::run::trace::NodeInfo;
use sim::time::NodeId;

/// The requests of one run. Each run uses only some of the commands (swarm testing), so that rare
/// combinations become frequent in some runs.
pub(super) struct Requests<'n> {
    cast: &'n [NodeInfo],
    commands: Vec<&'n CommandSpec>,
    /// Whether numbers are small. Requests then tend to concern the same key.
    has_small_numbers: bool,
    /// Number of requests so far. It selects their words, so that successive values differ.
    count: usize,
}

impl<'n> Requests<'n> {
    pub(super) fn new(all: &'n [CommandSpec], cast: &'n [NodeInfo], dice: &mut Dice) -> Self {
        // Patterns list their everyday commands first.
        let is_used =
            |(index, _): &(usize, _)| dice.between(1, 8) <= if *index < 2 { 7 } else { 3 };
        let commands = all.iter().enumerate().filter(is_used).map(|(_, spec)| spec).collect();
        Requests { cast, commands, has_small_numbers: dice.one_in(2), count: 0 }
    }

    /// Returns a request, or `None` if this run has no commands.
    pub(super) fn draw(&mut self, dice: &mut Dice) -> Option<AnyIntervention> {
        let spec = *dice.pick(&self.commands)?;
        self.count += 1;
        let (to, mut args) = (self.node(spec.to, dice)?, Vec::new());
        let word = |word: &str| Arg::Word(word.to_string());
        for arg in spec.args {
            args.push(match arg.kind {
                ArgKind::Word(words) if dice.one_in(3) => word(dice.pick(words)?),
                ArgKind::Word(words) => word(words.get(self.count % words.len().max(1))?),
                ArgKind::Number(least, most, usual) => {
                    Arg::Number(self.number(usual, dice).clamp(least, most))
                }
                ArgKind::Node(kind) => Arg::Node(self.node(kind, dice)?),
                ArgKind::CardRowName(_, sample) => word(sample),
            });
        }
        Some(AnyIntervention::command(to, spec.verb, args))
    }

    fn node(&self, kind: &str, dice: &mut Dice) -> Option<NodeId> {
        let all = (0..).map(NodeId).zip(self.cast).filter(|(_, info)| info.kind == kind);
        dice.pick(&all.map(|(node, _)| node).collect::<Vec<_>>()).copied()
    }

    /// Draws a number near `usual`, the default of the command's form.
    fn number(&self, usual: i64, dice: &mut Dice) -> i64 {
        match dice.between(0, 3) {
            0 => usual,
            1 | 2 if self.has_small_numbers => usual + dice.between(0, 2) as i64,
            1 => usual.saturating_mul(dice.between(2, 6) as i64),
            _ => dice.between(0, usual.unsigned_abs().max(6) * 2) as i64,
        }
    }
}

/// Returns `request` with the first command that is listed before its own and takes the same
/// arguments, such as a like instead of its removal.
pub(super) fn with_earlier_verb(
    request: &AnyIntervention,
    commands: &[CommandSpec],
) -> Option<AnyIntervention> {
    let AnyIntervention::Command(to, verb, args) = request else { return None };
    let own = commands.iter().find(|spec| spec.verb == *verb)?;
    let first = commands.iter().find(|spec| (spec.to, spec.args) == (own.to, own.args))?;
    (first.verb != *verb).then(|| AnyIntervention::command(to.clone(), first.verb, args.clone()))
}

/// Returns `request` with the default of its first number.
pub(super) fn with_usual_number(
    request: &AnyIntervention,
    commands: &[CommandSpec],
) -> Option<AnyIntervention> {
    let AnyIntervention::Command(to, verb, mut args) = request.clone() else { return None };
    let spec = commands.iter().find(|spec| spec.verb == verb)?;
    let (arg, usual) = args.iter_mut().zip(spec.args).find_map(|(arg, spec)| match spec.kind {
        ArgKind::Number(_, _, usual) => Some((arg, usual)),
        _ => None,
    })?;
    *arg = Arg::Number(usual);
    Some(AnyIntervention::Command(to, verb, args)).filter(|plainer| plainer != request)
}
