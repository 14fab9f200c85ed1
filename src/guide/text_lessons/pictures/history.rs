//! The reads and writes of a run as its people saw them. Picks the pair that the strip marks, and
//! words the verdict and the description for screen readers.

use super::people::Person;
use super::value::Value;
use lesson::draw::Color;
use lesson::live::duration;
use lesson::run::Trace;
use sim::{NodeId, Span};

#[derive(Copy, Clone, PartialEq)]
pub(super) enum Kind {
    Read,
    Write,
}

/// A read or a write. Its ends are events of the run.
#[derive(PartialEq)]
pub(super) struct Operation {
    pub person: Person,
    pub kind: Kind,
    pub start: u32,
    pub end: Option<u32>,
    /// The value written or returned. A failed operation has none.
    pub value: Option<Value>,
    /// The text after the verb once it has ended, such as ", 2 ACKs".
    pub note: String,
    /// The letter of the node that gave a read its value, if the reader's own node lacks it.
    pub source: Option<char>,
    /// Whether it is half of an add, which reads a chart and writes it with one more entry.
    pub is_in_add: bool,
}

impl Operation {
    pub fn read(person: Person, start: u32) -> Operation {
        let note = String::new();
        let kind = Kind::Read;
        Operation {
            person,
            kind,
            start,
            end: None,
            value: None,
            note,
            source: None,
            is_in_add: false,
        }
    }

    pub fn write(person: Person, start: u32, value: Value) -> Operation {
        Operation { kind: Kind::Write, value: Some(value), ..Operation::read(person, start) }
    }

    pub fn has_ended(&self, event: u32) -> bool {
        self.end.is_some_and(|end| end <= event)
    }

    /// Returns its value, if it has succeeded by `event`.
    pub fn result(&self, event: u32) -> Option<&Value> {
        self.value.as_ref().filter(|_| self.has_ended(event))
    }

    pub fn verb(&self) -> &'static str {
        if self.kind == Kind::Read { "read" } else { "write" }
    }

    fn sentence(&self, event: u32) -> String {
        let name = &self.person.name;
        let note = &self.note;
        match (self.kind, self.value.as_ref().map(Value::phrase)) {
            (Kind::Write, Some(value)) if !self.has_ended(event) => {
                format!("{name} writes {value}, not confirmed yet.")
            }
            _ if !self.has_ended(event) => format!("{name} waits for a {}.", self.verb()),
            (_, Some(value)) => format!("{name} {}s {value}{note}.", self.verb()),
            (_, None) => format!("{name}’s {} fails{note}.", self.verb()),
        }
    }
}

/// A read, and an operation that ended before the read began.
pub(super) struct Pair<'h> {
    pub earlier: &'h Operation,
    pub read: &'h Operation,
    /// Whether the read lacks what the earlier operation wrote or saw.
    pub is_stale: bool,
}

impl Pair<'_> {
    pub fn color(&self) -> Color {
        if self.is_stale { Color::Bad } else { Color::Answer }
    }
}

#[derive(Default)]
pub(super) struct History {
    /// In the order of their starts. A person does one at a time.
    pub operations: Vec<Operation>,
    /// The last event that is played.
    pub stop: u32,
    /// Whether no copy has one of the confirmed entries at the stop.
    pub has_loss: bool,
    /// The length of the time axis, if the operations are drawn to scale.
    pub scale: Option<Span>,
}

impl History {
    /// Returns the unfinished operation of the person at `node`.
    pub fn open(&mut self, node: NodeId) -> Option<&mut Operation> {
        self.operations.iter_mut().find(|it| it.person.node == node && it.end.is_none())
    }

    /// Ends the unfinished operation of the person at `node`.
    pub fn end(&mut self, node: NodeId, event: u32, value: Option<Value>) {
        if let Some(operation) = self.open(node) {
            operation.end = Some(event);
            operation.value = value;
        }
    }

    pub fn note_durations(&mut self, trace: &Trace) {
        for operation in &mut self.operations {
            let Some(end) = operation.end else { continue };
            let span = trace.record(end).time.since(trace.record(operation.start).time);
            operation.note = format!(", {}", duration(span));
        }
    }

    pub fn begun(&self, event: u32) -> &[Operation] {
        &self.operations[..self.operations.partition_point(|it| it.start <= event)]
    }

    pub fn latest(&self, node: NodeId, event: u32) -> Option<&Operation> {
        self.begun(event).iter().rfind(|it| it.person.node == node)
    }

    /// Returns the people in the order in which they first act.
    pub fn people(&self) -> Vec<&Person> {
        let mut people = Vec::new();
        for Operation { person, .. } in &self.operations {
            if !people.contains(&person) {
                people.push(person);
            }
        }
        people
    }

    /// Returns the latest operation that ended before `read` began, and whose value `read` lacks.
    pub fn missed_by(&self, read: &Operation) -> Option<&Operation> {
        let seen = read.value.as_ref()?;
        self.operations
            .iter()
            .rfind(|it| it.result(read.start).is_some_and(|it| !seen.includes(it)))
    }

    /// Pairs the run's last answered read with what it missed, once it has ended by `event`. A
    /// correct read is paired with what it could have missed: the first add, or the last operation.
    pub fn pair(&self, event: u32) -> Option<Pair<'_>> {
        let read =
            self.operations.iter().rfind(|it| it.kind == Kind::Read && it.value.is_some())?;
        let before = || self.operations.iter().filter(|it| it.result(read.start).is_some());
        let first_add = before().find(|it| it.is_in_add && it.kind == Kind::Write);
        let missed = self.missed_by(read);
        let earlier = missed.or(first_add).or(before().next_back())?;
        read.has_ended(event).then_some(Pair { earlier, read, is_stale: missed.is_some() })
    }

    /// Returns the write of one add, and the read of another that began before that write ended.
    pub fn overlapping_adds(&self, event: u32) -> Option<(&Operation, &Operation)> {
        let halves =
            |kind| self.operations.iter().filter(move |it| it.is_in_add && it.kind == kind);
        let write = halves(Kind::Write).next()?;
        let read = halves(Kind::Read).find(|it| it.person != write.person && it.start <= event)?;
        (write.has_ended(event) && !write.has_ended(read.start)).then_some((write, read))
    }

    pub fn verdict(&self, event: u32) -> Option<(String, Color)> {
        let Some(pair) = self.pair(event) else {
            let last = self.begun(event).last()?;
            let request = if last.is_in_add { "add" } else { last.verb() };
            let has_failed = last.has_ended(event) && last.value.is_none();
            return has_failed.then(|| (format!("The {request} fails"), Color::Warn));
        };
        let text = if pair.is_stale && self.has_loss {
            "Confirmed, then lost"
        } else if pair.is_stale {
            "Later read, older value"
        } else if pair.earlier.is_in_add {
            "Confirmed, and kept"
        } else if pair.earlier.value == pair.read.value {
            "Later read, same value"
        } else {
            "Later read, newer value"
        };
        Some((text.to_string(), pair.color()))
    }

    pub fn description(&self, event: u32) -> String {
        if self.begun(event).is_empty() {
            return "No read or write has begun.".to_string();
        }
        let mut sentences = vec!["Reads and writes, in the order in which they begin.".to_string()];
        sentences.extend(self.begun(event).iter().map(|it| it.sentence(event)));
        sentences.extend(self.overlapping_adds(event).map(|_| "The two adds overlap.".to_string()));
        if let Some((pair, (verdict, _))) = self.pair(event).zip(self.verdict(event)) {
            sentences.push(format!(
                "{verdict}: {}’s last read begins after {}’s {} has ended, and {} {}.",
                pair.read.person.name,
                pair.earlier.person.name,
                pair.earlier.verb(),
                if pair.is_stale { "misses" } else { "includes" },
                pair.earlier.value.as_ref().map(Value::phrase).unwrap_or_default(),
            ));
        }
        sentences.join(" ")
    }
}
