//! Flags hand-ins that the lecturer should look at: those that altered their exercise, were made
//! for another student's ID, or look copied. `copied_code.rs`, `copied_solutions.rs` and
//! `copied_texts.rs` detect the copies.
//!
//! Flagging does not change any points. The points are awarded earlier, in `judge/entry.rs`.

use super::{Finding, Findings};
use crate::identify::id_owners::Ownership;
use crate::identify::people::Double;
use crate::judge::Judged;
use crate::list::identity::comparable_id;
use course::worksheet::Kind;
use sim::sorted::SortedMap;

impl Judged<'_> {
    /// Flags hand-ins that altered their exercise, or that were made for another student's ID.
    pub(super) fn id_findings(&self) -> Vec<Finding> {
        // If the list of hand-ins has no student IDs, an ID belongs to the first student whose
        // hand-in states it.
        let mut owners: SortedMap<String, usize> = SortedMap::new();
        for (at, entry) in self.entries.iter().enumerate() {
            if let Some(id) = entry.claim.as_ref().filter(|_| !self.class.checks_ids) {
                owners.entry(comparable_id(id).to_string()).or_insert(at);
            }
        }
        let mut findings = Vec::new();
        for at in 0..self.entries.len() {
            let entry = &self.entries[at];
            let judgments =
                || entry.attempts.iter().filter_map(|it| Some((it.task, it.judgment.as_ref()?)));
            let altered = judgments().filter_map(|(task, judgment)| {
                let parts = judgment.altered.describe()?;
                Some(self.with_item_number(
                    task,
                    &format!("The hand-in altered the exercise's {parts}."),
                ))
            });
            let mut flags = Vec::from_iter(self.double_flag(at));
            flags.extend(altered);
            let mut source = None;
            for id in judgments().filter_map(|(_, it)| it.made_for.as_ref()).chain(&entry.claim) {
                let ownership = match owners.get(comparable_id(id)) {
                    Some(owner) if self.entries[*owner].student == entry.student => Ownership::Own,
                    Some(owner) if self.is_same_file(at, *owner) => Ownership::Own,
                    Some(owner) => Ownership::Foreign(*owner),
                    None => self.class.ownership(at, id),
                };
                match &ownership {
                    Ownership::Own => {}
                    Ownership::Contested(other) => flags.push(format!(
                        "The hand-in was made for the ID “{id}”, which {} also gave.",
                        self.student_label(*other)
                    )),
                    Ownership::Foreign(owner) => {
                        source = Some(self.class.list.hand_ins[*owner].line);
                        flags.push(format!(
                            "The hand-in was made for the ID of {}.",
                            self.student_label(*owner)
                        ));
                    }
                    Ownership::Unlisted => flags.push(format!(
                        "The hand-in was made for the ID “{id}”, which is not in the list."
                    )),
                }
            }
            findings.push(Finding { flags, copy_of: source, similar: Vec::new() });
        }
        findings
    }

    /// Returns the flag of an entry that has the ID or name of another, but differs from it.
    fn double_flag(&self, at: usize) -> Option<String> {
        let own = &self.class.list.hand_ins[at];
        let (line, double) = own.double.as_ref()?;
        let other = self.class.place_as_subject(*line);
        Some(match double {
            Double::Separate(id) => format!(
                "{other} also has “{id}”, but seems to be another student's, so the rows were not \
                 merged."
            ),
            Double::Merged(id) => format!(
                "{other} and {} have “{id}” and similar names, so they were merged.",
                self.class.hand_in_location(own.line)
            ),
        })
    }

    /// Flags the answers to one task that resemble another student's.
    pub(super) fn flag_copies(&self, task: usize, findings: &mut Findings) {
        let found = match self.tasks[task].item.kind {
            Kind::Text { .. } => self.equal_texts(task),
            _ if self.tasks[task].challenge().is_some() => self.similar_code(task),
            _ => self.similar_solutions(task),
        };
        for (at, source, start) in found {
            if self.is_same_file(at, source) {
                continue;
            }
            let flag = self.with_item_number(
                task,
                &format!("{start} that of {}.", self.student_label(source)),
            );
            findings.entries[at].flags.push(flag);
            findings.entries[at].similar.push((task, source));
            findings.entries[at].copy_of.get_or_insert(self.class.list.hand_ins[source].line);
        }
    }

    /// Whether two entries are one file, which a group has handed in.
    fn is_same_file(&self, one: usize, other: usize) -> bool {
        let path = |at: usize| self.class.list.hand_ins[at].file.as_ref().map(|it| &it.path);
        path(one).is_some() && path(one) == path(other)
    }

    pub(super) fn with_item_number(&self, task: usize, sentence: &str) -> String {
        self.plan.with_item_number(self.tasks[task].number, sentence)
    }

    /// Names the student of an entry: "Ada (line 2)".
    pub(crate) fn student_label(&self, at: usize) -> String {
        let (entry, place) =
            (&self.entries[at], self.class.hand_in_location(self.class.list.hand_ins[at].line));
        let name = Some(&entry.name).filter(|it| !it.is_empty()).or(entry.identity.id.as_ref());
        name.map(|name| format!("{name} ({place})")).unwrap_or(place)
    }
}
