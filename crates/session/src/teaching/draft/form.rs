//! The rows of the form in which a teacher writes an exercise, with their choices, initial values
//! and error messages.
//!
//! A goal row says what students must achieve, such as "Break a guarantee". A budget row names an
//! intervention that they may use. Both convert to and from their text in a link.

use crate::Session;
use course::exercise::goal::verdict;
use course::exercise::{BudgetEntry, Goal, plural_noun};
use lesson::link::intervention::VERBS;
use lesson::run::trace::{NodeInfo, Trace};
use lesson::text::capitalize;
use serde::{Deserialize, Serialize};

/// The kind of a goal.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub enum GoalKind {
    /// The student must break a guarantee.
    Break,
    /// The student must make a guarantee hold in the run. The settings must also promise it, so a
    /// run in which it holds only by chance does not count.
    Keep,
    /// A metric must be at least some amount.
    Least,
    /// A metric must be at most some amount.
    Most,
}

impl GoalKind {
    /// Each kind with its keyword in links and its label in the form.
    pub const ALL: [(GoalKind, &str, &str); 4] = [
        (GoalKind::Break, "break", "Break a guarantee"),
        (GoalKind::Keep, "keep", "Keep a guarantee"),
        (GoalKind::Least, "least", "A figure is at least"),
        (GoalKind::Most, "most", "A figure is at most"),
    ];

    /// Returns the kind with this keyword.
    pub fn named(word: &str) -> Option<GoalKind> {
        GoalKind::ALL.iter().find(|(_, own, _)| *own == word).map(|(kind, ..)| *kind)
    }

    /// Returns its keyword in links.
    pub fn word(self) -> &'static str {
        GoalKind::ALL[self as usize].1
    }

    /// Whether it bounds a metric.
    pub fn has_amount(self) -> bool {
        matches!(self, GoalKind::Least | GoalKind::Most)
    }

    /// Returns the name and title of each guarantee or metric that such a goal can be about.
    pub fn subjects(self, trace: &Trace) -> Vec<(&'static str, &'static str)> {
        if self.has_amount() {
            return trace.metrics.iter().map(|metric| (metric.name, metric.label)).collect();
        }
        // A "sometimes" guarantee only says that something happens at least once. It cannot be
        // violated, so do not offer to break it.
        let all = trace.verdicts.iter();
        let all = all.filter(|it| self == GoalKind::Keep || it.when != "sometimes");
        all.map(|it| (it.id.unwrap_or(it.name), it.title)).collect()
    }
}

/// A goal as the form holds it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[non_exhaustive]
pub struct GoalRow {
    /// The kind of goal.
    pub kind: GoalKind,
    /// The name of the guarantee or metric.
    pub subject: String,
    /// The bound on a metric, as the author entered it.
    pub amount: String,
}

impl GoalRow {
    /// Suggests a goal that `rows` do not cover yet. Prefers breaking a guarantee, the most
    /// important first, over a lower bound on a metric. If all are taken, the subject is empty.
    pub fn unused(rows: &[GoalRow], trace: &Trace) -> GoalRow {
        let kinds = [GoalKind::Break, GoalKind::Least];
        let of_kind = |kind: GoalKind| {
            let mut subjects = kind.subjects(trace);
            let rank = |name| {
                verdict(trace, name)
                    .and_then(|it| trace.plain_statements().importance_rank(it.name))
            };
            sim::sorted::sort_by_key(&mut subjects, |(name, _)| rank(name));
            subjects.into_iter().map(move |(name, _)| GoalRow::new(kind, name))
        };
        let mut all = kinds.into_iter().flat_map(of_kind);
        let unused = all.find(|new| rows.iter().all(|row| row.subject != new.subject));
        unused.unwrap_or_else(|| GoalRow::new(GoalKind::Break, ""))
    }

    pub(super) fn new(kind: GoalKind, subject: &str) -> GoalRow {
        GoalRow { kind, subject: subject.to_string(), amount: "1".to_string() }
    }

    /// Reads a goal in link syntax. An invalid one becomes a row that [`GoalRow::goal`] rejects.
    pub(super) fn parse(text: &str, trace: &Trace) -> GoalRow {
        let parts = text.split_once('.');
        let known = parts.and_then(|(word, rest)| Some((GoalKind::named(word)?, rest)));
        match known {
            Some((kind, rest)) if kind.has_amount() => {
                let (name, amount) = rest.split_once('.').unwrap_or((rest, ""));
                GoalRow { amount: amount.to_string(), ..GoalRow::new(kind, name) }
            }
            Some((kind, name)) => {
                GoalRow::new(kind, verdict(trace, name).and_then(|it| it.id).unwrap_or(name))
            }
            None => GoalRow::new(GoalKind::Break, text),
        }
    }

    /// Changes the kind. Keeps the subject if it is valid for the new kind, and otherwise takes the
    /// first valid one.
    pub fn set_kind(&mut self, kind: GoalKind, trace: &Trace) {
        self.kind = kind;
        let subjects = kind.subjects(trace);
        if subjects.iter().all(|(name, _)| *name != self.subject) {
            self.subject = subjects.first().map_or("", |(name, _)| name).to_string();
        }
    }

    /// Returns the goal, or a sentence that says what is wrong with the row.
    pub fn goal(&self, trace: &Trace) -> Result<Goal, String> {
        let (word, subject, amount) = (self.kind.word(), &self.subject, self.amount.trim());
        if self.kind.subjects(trace).iter().all(|(name, _)| name != subject) {
            return Err(format!("“{subject}” cannot be this goal here. Choose from the list."));
        }
        if !self.kind.has_amount() {
            return Goal::read(&format!("{word}.{subject}"));
        }
        Goal::read(&format!("{word}.{subject}.{amount}"))
            .map_err(|_| "The amount must be a number, such as 2 or 0.5.".to_string())
    }
}

/// A row of the form that allows students one kind of intervention.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[non_exhaustive]
pub struct BudgetRow {
    /// The intervention's keyword in links, such as `crash`.
    pub verb: String,
    /// The maximum number of uses, as the author entered it. Empty for no limit.
    pub count: String,
    /// The codes of the allowed nodes. Empty for all nodes.
    pub nodes: Vec<String>,
}

/// Returns each verb that a budget can allow, with its label in the form.
pub fn budget_verbs(session: &Session) -> Vec<(&'static str, String)> {
    let commands = &session.declared.commands;
    let fault = |verb: &&'static str| (*verb, capitalize(plural_noun(verb, &[])));
    let commands = commands.iter().map(|spec| (spec.verb, spec.label.to_string()));
    VERBS.iter().map(fault).chain(commands).collect()
}

impl BudgetRow {
    /// Creates a row that allows one use of the first verb that none of `rows` has. Verbs that
    /// repair a fault, such as `restart`, are skipped.
    pub fn unused(rows: &[BudgetRow], session: &Session) -> BudgetRow {
        let verbs = budget_verbs(session).into_iter().map(|(verb, _)| verb);
        let mut faults = verbs.filter(|verb| !course::exercise::is_repair(verb));
        let verb = faults.find(|verb| rows.iter().all(|row| row.verb != *verb));
        BudgetRow::new(verb.unwrap_or("crash"), 1)
    }

    pub(super) fn new(verb: &str, count: usize) -> BudgetRow {
        BudgetRow { verb: verb.to_string(), count: count.to_string(), nodes: Vec::new() }
    }

    /// Reads a budget entry in link syntax, valid or not.
    pub(super) fn parse(text: &str) -> BudgetRow {
        let mut parts = text.splitn(3, '.');
        let mut part = || parts.next().unwrap_or_default().to_string();
        let (verb, count, nodes) = (part(), part(), part());
        let nodes = nodes.split(',').map(str::trim).filter(|code| !code.is_empty());
        BudgetRow { verb, count, nodes: nodes.map(String::from).collect() }
    }

    /// Returns the nodes that the row can be limited to.
    pub fn targets<'s>(&self, session: &'s Session) -> Vec<&'s NodeInfo> {
        if self.verb == "heal" {
            return Vec::new();
        }
        let command = session.declared.commands.iter().find(|spec| spec.verb == self.verb);
        let kind = command.map(|spec| spec.to).filter(|kind| !kind.is_empty());
        session.trace.cast.iter().filter(|it| kind.is_none_or(|kind| it.kind == kind)).collect()
    }

    /// Changes the verb, and removes the nodes that the new verb cannot target.
    pub fn set_verb(&mut self, verb: String, session: &Session) {
        self.verb = verb;
        let targets = self.targets(session);
        self.nodes.retain(|code| targets.iter().any(|info| info.code == *code));
    }

    /// Adds a node to the allowed ones, or removes it.
    pub fn toggle_node(&mut self, code: &str) {
        match self.nodes.iter().position(|it| it == code) {
            Some(at) => drop(self.nodes.remove(at)),
            None => self.nodes.push(code.to_string()),
        }
    }

    /// Returns the row in link syntax, or a sentence that says what is wrong with it.
    pub fn text(&self, session: &Session) -> Result<String, String> {
        let (verb, count) = (&self.verb, self.count.trim());
        if budget_verbs(session).iter().all(|(known, _)| known != verb) {
            return Err(format!("This run has no intervention “{verb}”. Choose from the list."));
        }
        if !count.is_empty() && !count.parse::<u32>().is_ok_and(|count| count > 0) {
            return Err("The limit must be a whole number from 1, or empty for no limit.".into());
        }
        let targets = self.targets(session);
        let is_missing = |code: &&String| targets.iter().all(|info| info.code != **code);
        if let Some(code) = self.nodes.iter().find(is_missing) {
            return Err(format!("This run has no such node as “{code}”. Choose other nodes."));
        }
        let text = format!("{verb}.{count}.{}", self.nodes.join(","));
        Ok(text.trim_end_matches('.').to_string())
    }
}

impl From<&BudgetEntry> for BudgetRow {
    fn from(allowed: &BudgetEntry) -> BudgetRow {
        let count = allowed.max_uses.map(|most| most.to_string()).unwrap_or_default();
        BudgetRow { verb: allowed.verb.clone(), count, nodes: allowed.allowed_targets.clone() }
    }
}
