//! Draws requests from the declarations of a pattern's commands.

use crate::link::intervention::{ArgKind, CommandSpec};
use crate::live::Dice;
use crate::run::trace::Actor;

/// The requests of one run. Each run uses only some of the commands (swarm testing), so that rare
/// combinations become frequent in some runs.
pub(super) struct Requests<'n> {
    cast: &'n [Actor],
    commands: Vec<&'n CommandSpec>,
    /// Whether numbers are small. Requests then tend to concern the same key.
    has_small_numbers: bool,
    /// Number of requests so far. It selects their words, so that successive values differ.
    count: usize,
}

impl<'n> Requests<'n> {
    pub(super) fn new(all: &'n [CommandSpec], cast: &'n [Actor], dice: &mut Dice) -> Self {
        // Patterns list their everyday commands first.
        let is_used =
            |(index, _): &(usize, _)| dice.between(1, 8) <= if *index < 2 { 7 } else { 3 };
        let commands = all.iter().enumerate().filter(is_used).map(|(_, spec)| spec).collect();
        Requests { cast, commands, has_small_numbers: dice.one_in(2), count: 0 }
    }

    /// Returns a request without its time, or `None` if this run has no commands.
    pub(super) fn draw(&mut self, dice: &mut Dice) -> Option<String> {
        let spec = *dice.pick(&self.commands)?;
        self.count += 1;
        let mut parts = vec![spec.verb.to_string(), self.node(spec.to, dice)?];
        for arg in spec.args {
            parts.push(match arg.kind {
                ArgKind::Word(words) if dice.one_in(3) => dice.pick(words)?.to_string(),
                ArgKind::Word(words) => words.get(self.count % words.len().max(1))?.to_string(),
                ArgKind::Number(least, most, usual) => {
                    self.number(usual, dice).clamp(least, most).to_string()
                }
                ArgKind::Node(kind) => self.node(kind, dice)?,
                ArgKind::Row(_, sample) => sample.to_string(),
            });
        }
        Some(parts.join("."))
    }

    fn node(&self, kind: &str, dice: &mut Dice) -> Option<String> {
        let all: Vec<&Actor> = self.cast.iter().filter(|actor| actor.kind == kind).collect();
        dice.pick(&all).map(|actor| actor.code.clone())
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

/// Returns the request `text` with the first command that is listed before its own and takes the
/// same arguments, such as a like instead of its removal.
pub(super) fn with_earlier_verb(text: &str, commands: &[CommandSpec]) -> Option<String> {
    let (verb, rest) = text.split_once('.')?;
    let own = commands.iter().find(|spec| spec.verb == verb)?;
    let first = commands.iter().find(|spec| (spec.to, spec.args) == (own.to, own.args))?;
    (first.verb != verb).then(|| format!("{}.{rest}", first.verb))
}

/// Returns the request `text` with the default of its first number.
pub(super) fn with_usual_number(text: &str, commands: &[CommandSpec]) -> Option<String> {
    let mut parts: Vec<String> = text.split('.').map(String::from).collect();
    let spec = commands.iter().find(|spec| spec.verb == parts[0])?;
    let (index, usual) = (2..).zip(spec.args).find_map(|(index, arg)| match arg.kind {
        ArgKind::Number(_, _, usual) => Some((index, usual)),
        _ => None,
    })?;
    *parts.get_mut(index)? = usual.to_string();
    Some(parts.join(".")).filter(|plainer| plainer != text)
}
