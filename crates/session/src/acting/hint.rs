//! The one-line hints that tell the user what to do next, such as "Click a node to act on it." The
//! hint depends on the hovered or selected item, and on what an exercise allows.

use crate::ActingView;
use lesson::run::trace::MessageOutcome;
use view::Target;

const NODE_HINT: &str = "Click a node to act on it.";
const MESSAGE_HINT: &str = "Click a message to act on it.";
const LINE_HINT: &str = "Draw a line to split the network.";
const ARROW_HINT: &str = "Drag an arrow's head in the diagram to delay a message.";

/// Returns the sentence that explains how to make an intervention with `verb`.
fn gesture(verb: &str) -> Option<&'static str> {
    match verb {
        "set" => None,
        "drop" | "dup" | "hold" | "deliver" => Some(MESSAGE_HINT),
        "split" | "cut" => Some(LINE_HINT),
        "delay" => Some(ARROW_HINT),
        _ => Some(NODE_HINT),
    }
}

impl ActingView<'_> {
    /// Returns one sentence for each way to intervene that the exercise allows. Outside an
    /// exercise, returns only those for clicking a node and for splitting the network.
    pub fn gesture_hints(self) -> Vec<&'static str> {
        let Some(exercise) = self.exercise() else {
            return if self.inspector().offers_split() {
                vec![NODE_HINT, LINE_HINT]
            } else {
                vec![NODE_HINT]
            };
        };
        let is_allowed =
            |it: &&str| exercise.budget.iter().any(|one| gesture(&one.verb) == Some(*it));
        [NODE_HINT, MESSAGE_HINT, LINE_HINT, ARROW_HINT].into_iter().filter(is_allowed).collect()
    }

    /// Returns a hint about what the user can do next. An open prediction question takes precedence
    /// over all other hints. An embedded page gets no other hint, only an empty string.
    pub fn next_action_hint(self) -> &'static str {
        if self.story().question().is_some() {
            return "The story asks what comes next: choose an answer, skip it, or play on.";
        }
        if self.embedded() {
            return "";
        }
        if self.trace().is_imported() {
            return match (self.selected(), self.selection().cut()) {
                (Some(Target::Event(_)), _) => {
                    "Shift-click another event to see how the two are related."
                }
                (_, Some(_)) => "Drag a knob along its lane: no arrow may come out of the future.",
                _ => "Click an event to see what could have influenced it, and what it influenced.",
            };
        }
        match (self.selection().hovered().or(self.selected()), self.selected()) {
            (Some(Target::Event(event)), Some(Target::Event(other))) if event != other => {
                "Shift-click it to see how it and the selected event are related."
            }
            (Some(Target::Event(_)), _) => {
                "Click an event to go there; shift-click another to relate the two."
            }
            (None, _) if self.selection().cut().is_some() => {
                "Drag a knob along its lane: no arrow may come out of the future."
            }
            _ if self.exercise().is_some() => {
                self.gesture_hints().first().copied().unwrap_or_default()
            }
            (Some(Target::Message(at)), _) => {
                let ending = self.trace().messages.get(at as usize).map(|message| message.outcome);
                match ending {
                    Some(MessageOutcome::Arrived(_)) => {
                        "Drag its arrow's head to deliver it later; click it to hold or drop it."
                    }
                    _ => "Click it to hold it, drop it or deliver it now.",
                }
            }
            (Some(Target::Node(_)), _) if !self.inspector().offers_split() => NODE_HINT,
            (Some(Target::Node(_)), _) => {
                "Click a node to crash or ask it, or draw a line to split the network."
            }
            (None, _) => "Click anything to act on it, or drag an arrow's head to delay a message.",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use crate::{Action, Inspect, Select, Session};
    use lesson::link::Link;

    #[test]
    fn an_exercise_names_only_the_gestures_that_it_allows() {
        for (may, expected) in [
            ("dup.1", &[MESSAGE_HINT][..]),
            ("read.1~crash.1", &[NODE_HINT]),
            ("delay~split.1", &[LINE_HINT, ARROW_HINT]),
            ("set.r", &[]),
        ] {
            let link = Link::parse(&format!("quorum?goal=break.fresh&may={may}"));
            let session = Session::open(&catalog(), link).expect("a pattern");
            assert_eq!(session.acting().gesture_hints(), expected, "{may}");
            assert_eq!(
                session.acting().next_action_hint(),
                expected.first().copied().unwrap_or_default(),
                "{may}"
            );
        }
    }

    #[test]
    fn the_hint_depends_on_hover_and_selection() {
        let catalog = catalog();
        let event = |at| Action::Select(Select::Hover(Some(Target::Event(at))));
        for (query, action, expected) in [
            ("quorum", None, "Click anything"),
            ("quorum?at=26&select=event.9", None, "shift-click another"),
            ("quorum?at=26&select=event.9", Some(event(9)), "shift-click another"),
            ("quorum?at=26&select=event.9", Some(event(12)), "Shift-click it"),
            (
                "quorum?at=26&select=event.9",
                Some(Action::Select(Select::Hover(Some(Target::Message(0))))),
                "head",
            ),
            ("quorum?select=B", None, "crash"),
            ("quorum?select=B", Some(event(3)), "Click an event"),
            ("quorum?at=26", Some(Action::Inspect(Inspect::ToggleCut)), "knob"),
            ("quorum?at=26&select=A-B.1", None, "head"),
            ("quorum?embed=1&select=B", None, ""),
            ("quorum?seed=1&at=2", None, "choose an answer"),
            ("quorum?embed=1&at=2", None, ""),
            ("quorum?seed=1&at=4", None, "choose an answer"),
            ("quorum?at=12", None, "choose an answer"),
        ] {
            let session = crate::tests::by_button(query);
            let session = match action {
                Some(action) => session.update(&catalog, action),
                None => session,
            };
            let hint = session.acting().next_action_hint();
            assert!(
                hint.contains(expected) && (hint.is_empty() == expected.is_empty()),
                "{query}: {hint}"
            );
        }
    }
}
