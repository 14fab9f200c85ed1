//! The animated bank transfer on the home page, and its pace. It stops midway and waits for a click
//! on "Crash the coordinator". After the crash, it offers "Replay" and a link to the story.
//!
//! The scene is the first chapter of the two-phase commit story. It is rendered as two flipbooks,
//! which are CSS animations. One shows the run up to the crash, and the other shows the crash. An
//! HTML `details` element switches between them, so the click needs neither the engine nor
//! JavaScript.

use super::flipbook::Flipbook;
use course::catalog::Catalog;
use lesson::SceneOptions;
use lesson::draw::{Rect, Room, Scene};
use lesson::run::Trace;
use lesson::run::trace::RecordKind;
use maud::{Html, html};
use sim::{NodeId, Status};
use view::{format_length, stage};

/// The key that [`home`](super::home) passes to its `picture` callback to get the [`live_scene`].
pub const LIVE: &str = "live";
/// The pattern whose first chapter the live scene plays.
pub const LIVE_PATTERN: &str = "two-phase-commit";

/// The length of the transition to the next event, in ms.
const STEP_MS: u32 = 800;
/// The pause before each transition, in ms.
const PAUSE_MS: u32 = 350;

/// The run of the live scene.
struct Transfer {
    trace: Trace,
    /// The node that crashes.
    victim: NodeId,
    /// The event in which it crashes.
    crash: u32,
}

impl Transfer {
    fn new(catalog: &Catalog) -> Option<Transfer> {
        let lesson = catalog.get(LIVE_PATTERN)?;
        let trace = lesson.run(&lesson.storyboard()?.chapters.first()?.link(LIVE_PATTERN));
        let (victim, crash) = (0..=trace.last()).find_map(|event| {
            let statuses = trace.state_queries().statuses(event);
            let down = (0..).map(NodeId).zip(statuses).find(|(_, it)| *it == Status::Down);
            Some((down?.0, event))
        })?;
        Some(Transfer { trace, victim, crash })
    }

    /// Returns the scene after `event`. It highlights the coordinator before the crash, and the
    /// bank's total from the crash on.
    fn scene(&self, event: u32, room: Room) -> Option<Scene> {
        let focus: &[&str] = if event < self.crash { &["coordinator"] } else { &["total"] };
        stage::scene(&self.trace, event, room, &SceneOptions { focus, ..SceneOptions::default() })
    }

    /// Returns two flipbooks: the run up to the crash, and the crash itself.
    fn flipbooks(&self, room: Room) -> Option<[Flipbook; 2]> {
        let mut before = Flipbook::new(self.scene(0, room)?);
        // Skip the fault event that only schedules the crash. It changes nothing in the scene.
        let is_visible = |event: &u32| self.trace.record(*event).kind != RecordKind::Fault;
        for event in (1..self.crash).filter(is_visible) {
            before.hold(PAUSE_MS);
            before.move_to(self.scene(event, room)?, STEP_MS);
        }
        let mut after = Flipbook::new(self.scene(self.crash - 1, room)?);
        after.move_to(self.scene(self.crash, room)?, STEP_MS);
        Some([before, after])
    }
}

/// Returns the frames of the live scene and the button that crashes the coordinator. Returns `None`
/// if the catalog lacks the scene's pattern.
pub fn live_scene(catalog: &Catalog) -> Option<Html> {
    let transfer = Transfer::new(catalog)?;
    let (mut frames, mut targets) = (String::new(), String::new());
    for (room, name) in [(Room::Wide, "wide"), (Room::Narrow, "narrow")] {
        for (book, state) in transfer.flipbooks(room)?.iter().zip(["running", "crashed"]) {
            frames += &book.markup(&format!("{name}-room when-{state}")).into_string();
        }
        let victim = transfer.scene(0, room)?.node(transfer.victim)?.bounds;
        targets += &format!("--{name}-target:{};", inset(victim, room.area()));
    }
    let summary = |event| Some(transfer.scene(event, Room::Wide)?.summary);
    Some(html! {
        div.frames { (Html::from_already_escaped(frames)) }
        // Only the crash is announced, because the reader has not asked for the rest.
        p.hidden.when-running { (summary(transfer.crash - 1)?) }
        p.hidden aria-live="polite" { span.when-crashed { (summary(transfer.crash)?) } }
        details style=(targets) {
            summary data-test="live-crash" {
                span.invite.when-running {
                    svg viewBox="-8 -8 16 16" aria-hidden="true" {
                        path d="M2-8-5 1.5h4L-2 8l7-9.5H1z" {}
                    }
                    "Crash the coordinator"
                }
                span.replay.when-crashed { "Replay" }
            }
            a.invite href={ "#/" (LIVE_PATTERN) } data-test="live-lesson" {
                "See how to prevent this"
            }
        }
    })
}

/// Returns the CSS `inset` of `part` within `whole`, in percent.
fn inset(part: Rect, whole: Rect) -> String {
    let sides = [
        part.y / whole.height,
        1.0 - part.right() / whole.width,
        1.0 - part.bottom() / whole.height,
        part.x / whole.width,
    ];
    sides.map(|share| format_length(100.0 * share) + "%").join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;

    #[test]
    fn the_scene_waits_with_a_message_in_flight_and_the_crash_breaks_a_guarantee() {
        let transfer = Transfer::new(&catalog()).expect("a run with a crash");
        assert_eq!(transfer.trace.node_by_code("C"), Some(transfer.victim));
        assert!(!transfer.trace.record(transfer.crash).violated_guarantees.is_empty());
        assert_ne!(transfer.trace.record(transfer.crash - 1).kind, RecordKind::Fault);
        for room in [Room::Wide, Room::Narrow] {
            let waiting = transfer.scene(transfer.crash - 1, room).expect("a scene");
            assert!(waiting.visible_capsules().any(|capsule| capsule.message.is_in_transit()));
            assert!(waiting.item("focus-coordinator").is_some());
            let crashed = transfer.scene(transfer.crash, room).expect("a scene");
            assert!(crashed.item("focus-total").is_some());
        }
    }
}
