//! An exercise's budget (`may=`): the interventions and changes of settings that the learner may
//! use. Counts what an attempt uses ("2 lost messages"), and reports violations ("is locked", "is
//! not allowed here"). Repairing one's own fault is free, but undoing a fault that the exercise
//! injects is a violation.
//!
//! A budget's entries look like this:
//!
//! ```text
//! crash.2          up to 2 crashes
//! crash.1.A,B      up to 1 crash, of node A or B
//! delay            any number of delays, which are not counted
//! set.r,w          changes to the settings R and W, which count 1 each
//! set.r:5          a change to the setting R, whose original value is 5
//! ```
//!
//! An entry can list nodes, such as `A,B` above. For a message fault, these nodes are the allowed
//! senders. For a network split, they are the nodes that may be cut off.
//!
//! Repairs need no entry. For example, a budget that allows a crash also allows restarting that
//! node.

use super::Exercise;
use lesson::link::Link;
use lesson::link::intervention::{self, CommandSpec};
use lesson::link::params::Params;
use lesson::run::trace::{FaultIntervalKind, InterventionSource, NodeInfo, Trace};

/// One entry of a budget: a kind of intervention that is allowed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BudgetEntry {
    /// The intervention's verb, such as `crash` or `write`, or `set` for changing settings.
    pub verb: String,
    /// The maximum number of uses, or `None` if uses are unlimited and not counted.
    pub max_uses: Option<u32>,
    /// The codes of the allowed target nodes (empty for all nodes), or the names of the settings.
    pub allowed_targets: Vec<String>,
}

/// The vocabulary needed to parse a run's settings and interventions.
#[derive(Copy, Clone)]
pub struct Vocabulary<'p> {
    /// The pattern's settings.
    pub params: &'p Params,
    /// The pattern's commands.
    pub commands: &'p [CommandSpec],
    /// The nodes.
    pub cast: &'p [NodeInfo],
}

/// The part of a budget that an attempt uses.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BudgetUsed {
    /// Total number of interventions and changed settings, including those that are not allowed.
    /// Repairs of the learner's own faults and uses of unlimited entries are not counted.
    pub count: u32,
    /// Number of uses of each budget entry, in the exercise's order.
    pub uses_per_entry: Vec<u32>,
    /// One message for each violation of the budget.
    pub violations: Vec<String>,
}

/// Each repairing verb, with the fault verbs that it undoes.
const REPAIRS: &[(&str, &[&str])] = &[
    ("restart", &["crash"]),
    ("resume", &["pause"]),
    ("heal", &["split", "cut"]),
    ("deliver", &["hold"]),
];

/// The singular and plural noun for each built-in verb.
const NOUNS: &[(&str, &str, &str)] = &[
    ("crash", "crash", "crashes"),
    ("restart", "restart", "restarts"),
    ("pause", "pause", "pauses"),
    ("resume", "resume", "resumes"),
    ("split", "split of the network", "splits of the network"),
    ("cut", "cut connection", "cut connections"),
    ("heal", "mended network", "mended networks"),
    ("clock", "changed clock", "changed clocks"),
    ("disk", "changed disk", "changed disks"),
    ("drop", "lost message", "lost messages"),
    ("dup", "doubled message", "doubled messages"),
    ("hold", "held message", "held messages"),
    ("deliver", "delivered message", "delivered messages"),
    ("delay", "delayed message", "delayed messages"),
    ("set", "changed setting", "changed settings"),
];

fn verb_and_args(text: &str) -> Option<(&str, &str)> {
    let (_, rest) = intervention::split_time(text)?;
    Some(rest.split_once('.').unwrap_or((rest, "")))
}

/// Whether `verb` repairs a fault.
pub fn is_repair(verb: &str) -> bool {
    REPAIRS.iter().any(|(repair, _)| *repair == verb)
}

/// Formats a number of interventions: "2 crashes", "1 lost message", "2 × Write".
pub fn counted_noun(verb: &str, count: u32, commands: &[CommandSpec]) -> String {
    if let Some((_, one, many)) = NOUNS.iter().find(|(word, ..)| *word == verb) {
        return format!("{count} {}", if count == 1 { one } else { many });
    }
    format!("{count} × {}", command_label(verb, commands))
}

/// Names a kind of intervention without a count: "crashes", "lost messages", "Write".
pub fn plural_noun<'a>(verb: &'a str, commands: &[CommandSpec]) -> &'a str {
    match NOUNS.iter().find(|(word, ..)| *word == verb) {
        Some((.., many)) => many,
        None => command_label(verb, commands),
    }
}

fn command_label<'a>(verb: &'a str, commands: &[CommandSpec]) -> &'a str {
    commands.iter().find(|spec| spec.verb == verb).map_or(verb, |spec| spec.label)
}

impl BudgetEntry {
    /// Parses a budget entry. The error is a message for the user.
    pub fn read(text: &str) -> Result<BudgetEntry, String> {
        let (verb, rest) = text.split_once('.').unwrap_or((text, ""));
        let names = |list: &str| -> Vec<String> {
            let names = list.split(',').map(str::trim).filter(|name| !name.is_empty());
            names.map(str::to_string).collect()
        };
        if verb == "set" {
            return Ok(BudgetEntry {
                verb: verb.to_string(),
                max_uses: None,
                allowed_targets: names(rest),
            });
        }
        let (count, targets) = rest.split_once('.').unwrap_or((rest, ""));
        let max_uses = match count {
            "" => None,
            count => Some(count.parse().map_err(|_| {
                format!("“{text}” does not say how often; one writes crash.2 or crash.1.A,B")
            })?),
        };
        Ok(BudgetEntry { verb: verb.to_string(), max_uses, allowed_targets: names(targets) })
    }

    /// Returns the settings that may be changed, each with its original value if the entry gives
    /// one.
    pub fn settings(&self) -> impl Iterator<Item = (&str, Option<&str>)> {
        let settings = self.allowed_targets.iter().filter(|_| self.verb == "set");
        settings.map(|one| match one.split_once(':') {
            Some((name, was)) => (name, Some(was)),
            None => (one.as_str(), None),
        })
    }

    /// Whether this entry covers an intervention with `verb` and `args`.
    fn covers(&self, verb: &str, args: &str, cast: &[NodeInfo]) -> bool {
        if self.verb != verb {
            return false;
        }
        let is_allowed = |code: &str| {
            self.allowed_targets.is_empty() || self.allowed_targets.iter().any(|one| one == code)
        };
        let list = |codes: &str| codes.split(',').all(&is_allowed);
        match verb {
            // Only the entry's nodes may be cut off, so the others must stay on one side. With
            // nodes A, B and C, an entry for A allows `split.A` and `split.B,C`, but not `split.B`.
            // Nodes that the split omits form one more side.
            //
            // Other kinds of node are ignored: if the entry names only servers, a client may be on
            // any side.
            "split" => {
                let kind = |code: &str| cast.iter().find(|it| it.code == code).map(|it| it.kind);
                let is_relevant =
                    |code: &str| self.allowed_targets.iter().any(|one| kind(one) == kind(code));
                let has_disallowed_node =
                    |side: &str| side.split(',').any(|code| is_relevant(code) && !is_allowed(code));
                let is_listed = |code: &str| args.split(['.', ',']).any(|one| one == code);
                let mut rest = cast.iter().map(|it| it.code.as_str()).filter(|it| !is_listed(it));
                let sides = args.split('.').filter(|side| has_disallowed_node(side)).count();
                self.allowed_targets.is_empty()
                    || sides + usize::from(rest.any(has_disallowed_node)) <= 1
            }
            // The first argument names the target. For a connection or a message, such as `A-B`,
            // only the sender has to be allowed.
            _ => {
                let target = args.split('.').next().unwrap_or_default();
                list(target.split('-').next().unwrap_or_default())
            }
        }
    }
}

impl Exercise {
    /// Whether `verb` is in the budget, or repairs a fault that is.
    pub fn allows(&self, verb: &str) -> bool {
        let repaired =
            REPAIRS.iter().find(|(repair, _)| *repair == verb).map_or(&[][..], |(_, it)| *it);
        self.budget.iter().any(|one| one.verb == verb || repaired.contains(&one.verb.as_str()))
    }

    /// Returns the part of the budget that `link` uses, without running the link.
    pub fn budget_used(&self, link: &Link, vocabulary: &Vocabulary<'_>) -> BudgetUsed {
        let mut spent =
            BudgetUsed { uses_per_entry: vec![0; self.budget.len()], ..BudgetUsed::default() };
        let canonical =
            |text: &String| intervention::canonicalize(vocabulary.commands, vocabulary.cast, text);
        let texts: Vec<String> = link.interventions.iter().map(canonical).collect();
        let interventions: Vec<(&str, &str)> =
            texts.iter().filter_map(|it| verb_and_args(it)).collect();
        for intervention in &interventions {
            spent.charge(self, *intervention, &interventions, vocabulary);
        }
        for name in self.changed_settings(link, vocabulary.params) {
            let allowed =
                self.budget.iter().position(|one| one.settings().any(|(it, _)| it == name));
            spent.count += 1;
            match allowed {
                Some(at) => spent.uses_per_entry[at] += 1,
                None if name == "off" => {
                    spent.violations.push("the algorithm is locked".to_string())
                }
                None => spent.violations.push(format!("{name} is locked")),
            }
        }
        if link.skipped_lines != self.start.skipped_lines {
            spent.violations.push("the script is locked".to_string());
        }
        spent
    }

    /// Returns the settings whose values differ from the exercise's.
    fn changed_settings(&self, link: &Link, params: &Params) -> Vec<&'static str> {
        let (now, _) = params.resolve(&link.params);
        let (was, _) = params.resolve(&self.start.params);
        // Consider only settings that one of the two links sets explicitly. Any other setting can
        // differ only because its default depends on another setting.
        let typed = |link: &Link| params.canonicalize(&link.params);
        let (typed, before) = (typed(link), typed(&self.start));
        let is_explicit = |name: &str| typed.iter().chain(&before).any(|(it, _)| it == name);
        let all = params.iter().filter(|param| is_explicit(param.name));
        all.filter(|it| now.get(it.name) != was.get(it.name)).map(|param| param.name).collect()
    }
}

impl BudgetUsed {
    fn charge(
        &mut self,
        exercise: &Exercise,
        (verb, args): (&str, &str),
        interventions: &[(&str, &str)],
        vocabulary: &Vocabulary<'_>,
    ) {
        let fits = |one: &BudgetEntry| one.covers(verb, args, vocabulary.cast);
        let mut fitting = (0..).zip(&exercise.budget).filter(|(_, one)| fits(one));
        let has_room = |(at, one): &(usize, &BudgetEntry)| {
            one.max_uses.is_none_or(|most| self.uses_per_entry[*at] < most)
        };
        let all: Vec<(usize, &BudgetEntry)> = fitting.by_ref().collect();
        if let Some((at, one)) = all.iter().find(|one| has_room(one)).or(all.first()) {
            self.uses_per_entry[*at] += 1;
            let Some(most) = one.max_uses else { return };
            self.count += 1;
            if self.uses_per_entry[*at] > most {
                let [used, most] = [self.uses_per_entry[*at], most]
                    .map(|count| counted_noun(verb, count, vocabulary.commands));
                self.violations.push(format!("this run has {used}, but the task allows {most}"));
            }
            return;
        }
        let repairs =
            REPAIRS.iter().find(|(repair, _)| *repair == verb).map(|(_, fault_verbs)| *fault_verbs);
        // A repair is free if the learner also caused a matching fault. Search all interventions,
        // not only those listed earlier, because a link need not list them in order of time.
        let is_matching_fault = |&(fault_verb, to): &(&str, &str)| {
            let target = |text: &str| text.split('.').next().map(str::to_string);
            repairs.is_some_and(|fault_verbs| fault_verbs.contains(&fault_verb))
                && match verb {
                    "heal" => true,
                    "deliver" => to == args,
                    _ => target(to) == target(args),
                }
        };
        if interventions.iter().any(is_matching_fault) {
            return;
        }
        self.count += 1;
        let name = |code: &String| {
            let info = vocabulary.cast.iter().find(|info| info.code == *code);
            info.map_or_else(|| code.clone(), |info| info.name.clone())
        };
        let allowed = exercise.budget.iter().filter(|one| one.verb == verb);
        let only: Vec<String> = allowed.flat_map(|one| &one.allowed_targets).map(name).collect();
        self.violations.push(match repairs {
            Some(_) => format!("{verb} is only allowed to undo one of your own faults"),
            None if only.is_empty() => format!("{verb} is not allowed here"),
            None => format!("{verb} is not allowed here, only for {}", only.join(", ")),
        });
    }

    /// Adds a violation that was found only by running the link, if there is one.
    pub(super) fn with_violation(mut self, refused: Option<String>) -> BudgetUsed {
        self.violations.extend(refused);
        self
    }
}

/// Returns an error message if the student repaired a fault that the exercise itself injects.
pub(super) fn forbidden_repair(exercise: &Exercise, trace: &Trace) -> Option<String> {
    let source = |event: u32| {
        let index = trace.record(event).intervention?;
        trace.interventions.get(index as usize).map(|planned| planned.source)
    };
    let crashes = |event: u32| {
        trace
            .fault_intervals
            .iter()
            .any(|it| it.start_event == event && matches!(it.kind, FaultIntervalKind::Down(_)))
    };
    let ended = trace.fault_intervals.iter().find_map(|interval| {
        let to = interval.end_event?;
        let by_exercise = match interval.kind {
            // A crash in the middle of a step begins at the event of that step, so the event's
            // source does not say who caused the crash. Look for the crash among the exercise's
            // given interventions instead.
            FaultIntervalKind::Down(node)
                if trace.record(interval.start_event).kind.runs_protocol_code() =>
            {
                let prefix = format!("{}.", trace.cast[node.index()].code);
                let mut given =
                    exercise.start.given_interventions.iter().filter_map(|it| verb_and_args(it));
                given.any(|(verb, args)| verb == "crash" && args.starts_with(&prefix))
            }
            _ => matches!(
                source(interval.start_event),
                Some(InterventionSource::Script(_) | InterventionSource::Given(_))
            ),
        };
        let repaired = match interval.kind {
            FaultIntervalKind::Down(_) | FaultIntervalKind::Cut(_) => true,
            // Crashing a paused node does not repair it.
            FaultIntervalKind::Paused(_) => !crashes(to),
            FaultIntervalKind::ClockSkewed(_) | FaultIntervalKind::SlowDisk(_) => false,
        };
        let by_student = matches!(source(to), Some(InterventionSource::Link(_)));
        (by_exercise && repaired && by_student).then_some(to)
    })?;
    Some(format!("a fault of the exercise must not be undone: {}", trace.record(ended).text))
}
