//! Names the CSS classes for message roles, tones (such as good or bad), event kinds, selected
//! items and hovered items.

use super::shapes::Target;
use lesson::Tone;
use lesson::run::trace::{MessageRole, RecordKind};

/// Returns the CSS class of a message's role.
pub fn role_class(role: MessageRole) -> &'static str {
    match role {
        MessageRole::Request => "look-request",
        MessageRole::Answer => "look-answer",
        MessageRole::Question => "look-question",
    }
}

/// Returns the CSS class of a tone.
pub fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain => "tone-plain",
        Tone::Active => "tone-active",
        Tone::Good => "tone-good",
        Tone::Warn => "tone-warn",
        Tone::Bad => "tone-bad",
    }
}

/// Returns the CSS class of an event kind.
pub fn kind_class(kind: RecordKind) -> &'static str {
    match kind {
        RecordKind::Start => "kind-start",
        RecordKind::Deliver => "kind-deliver",
        RecordKind::Lost => "kind-lost",
        RecordKind::Timer => "kind-timer",
        RecordKind::Fsynced => "kind-forced",
        RecordKind::Command => "kind-command",
        RecordKind::Fault => "kind-fault",
        RecordKind::MessageFault => "kind-fate",
    }
}

/// Appends the classes `selected` and `hovered` if they apply to `target`.
pub fn push_selection_classes(
    class: &mut String,
    target: Target,
    selected: Option<Target>,
    hovered: Option<Target>,
) {
    if selected == Some(target) {
        class.push_str(" selected");
    }
    if hovered == Some(target) {
        class.push_str(" hovered");
    }
}
