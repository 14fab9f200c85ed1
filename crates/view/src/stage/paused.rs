//! Labels the messages of a paused live run. While the clock runs, a message is a dot wherever its
//! label has no room. In a pause, it slides along its track to where it has, but not past a cut.

use super::spacing::spread_messages;
use lesson::draw::cross::cut_cross_fraction;
use lesson::draw::{Capsule, CapsuleDetail, DeliveryProgress, Scene};
use lesson::run::Trace;
use sim::sorted::sort_by_key;

const MIDDLE: f64 = 0.5;

/// Labels as many messages as possible in `scene`, the live scene after `event`.
pub fn label_messages(scene: &mut Scene, trace: &Trace, event: u32) {
    let own: fn(&Capsule) -> f64 = |capsule| capsule.track_fraction;
    // Messages that have just left one node crowd each other. Further on, their tracks are apart.
    let resting = |capsule: &Capsule| capsule.track.pinned_message_fraction().unwrap_or(MIDDLE);
    for start in [own, resting] {
        let missing = missing_labels(scene);
        if missing == 0 {
            break;
        }
        let earlier = scene.capsules.clone();
        for capsule in scene.capsules.iter_mut().filter(|it| !it.content.label.is_empty()) {
            capsule.detail = CapsuleDetail::Full;
            if capsule.message.is_in_transit() {
                capsule.track_fraction = start(capsule);
            }
        }
        scene.place_capsules();
        spread_messages(scene);
        keep_before_cuts(scene, &earlier, trace, event);
        if missing_labels(scene) >= missing {
            scene.capsules = earlier;
        }
    }
    // Dots pass under the labels.
    sort_by_key(&mut scene.capsules, |capsule| capsule.detail != CapsuleDetail::Dot);
}

fn missing_labels(scene: &Scene) -> usize {
    let dots = scene.visible_capsules().filter(|capsule| capsule.detail == CapsuleDetail::Dot);
    dots.filter(|dot| !dot.content.label.is_empty()).count()
}

/// Returns each message that has slid past a cut to its place in `earlier`, as a dot.
fn keep_before_cuts(scene: &mut Scene, earlier: &[Capsule], trace: &Trace, event: u32) {
    let cuts = trace.state_queries().cut_connections(event);
    for capsule in &mut scene.capsules {
        let Some(old) = earlier.iter().find(|it| it.message == capsule.message) else { continue };
        let name = trace.messages[capsule.message.id as usize].name;
        let is_blocked = cuts.contains(&(name.from, name.to))
            || capsule.message.progress == DeliveryProgress::Lost;
        let cross = cut_cross_fraction(&old.track, &scene.items).unwrap_or(MIDDLE);
        if is_blocked && capsule.track_fraction > old.track_fraction.max(cross) {
            capsule.detail = CapsuleDetail::Dot;
            capsule.track_fraction = old.track_fraction;
        }
    }
}
