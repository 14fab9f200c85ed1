//! Finds faults in a story's pictures that `Scene::layout_problems` allows: covered marks, crossed
//! labels, merged lines, cramped text, clipped highlights, leftover marks, early effects and
//! restarts without a sign.
//!
//! These rules are for the parts of a story. Other runs may be too crowded to follow them.

use lesson::draw::cross::cross_bounds;
use lesson::draw::{
    Capsule, CapsuleDetail, Color, DeliveryProgress, Geometry, Item, Point, Rect, Scene, Shape,
    Subject, Text,
};
use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, MessageOutcome};
use sim::NodeId;
use view::stage::obstacles::{crosses, distance};

/// Minimum distance between a text and the left and right sides of its border. Above and below,
/// the text's bounds already include some space.
const PADDING: f64 = 2.0;
/// Minimum distance between a highlight and the edge of the scene.
const HALO_MARGIN: f64 = 1.0;
/// Distance between the points at which a message's line is checked.
const TRAIL_STEP: f64 = 4.0;
/// Two lines look like one where they are closer than this, if they stay so for this length.
const MERGED_GAP: f64 = 4.0;
const MERGED_LENGTH: f64 = 48.0;

/// The place of a story part in its run.
#[derive(Copy, Clone)]
pub struct PartMoment<'t> {
    /// The run.
    pub trace: &'t Trace,
    /// The event at which the part is shown.
    pub event: u32,
    /// The last earlier event at which a part is shown, or 0.
    pub since: u32,
}

/// Returns a sentence for every fault in the scene of a story part.
pub fn problems(scene: &Scene, moment: PartMoment<'_>) -> Vec<String> {
    [
        covered_marks(scene),
        crossed_labels(scene),
        merged_trails(scene),
        cramped_texts(scene),
        clipped_highlights(scene),
        leftovers(scene, moment),
        early_effects(scene, moment),
        unmarked_restarts(scene, moment),
    ]
    .concat()
}

/// Finds a message, an arrowhead or a cross that lies on a box, a label or another of these.
pub fn covered_marks(scene: &Scene) -> Vec<String> {
    // Each mark has its owner's key, because a message may touch its own tip.
    let mut marks: Vec<(String, String, Rect)> = Vec::new();
    for capsule in scene.visible_capsules() {
        let (key, name) = (capsule.to_item().key, format!("message “{}”", capsule.content.label));
        // The arrowhead of a message that has arrived belongs at its receiver.
        let is_node = |item: &&Item| matches!(item.click_target, Some(Subject::Node(_)));
        let end = Rect::around(capsule.track.at(1.0), 2.0, 2.0);
        let has_landed = capsule.message.progress == DeliveryProgress::Arrived
            && scene.items.iter().filter(is_node).any(|node| node.bounds.overlaps(end));
        let tip = capsule.tip_bounds().filter(|_| !has_landed);
        marks.extend(tip.map(|it| (key.clone(), format!("tip of {name}"), it)));
        marks.push((key, name, capsule.body_bounds()));
    }
    let mut fixed: Vec<(String, String, Rect)> = Vec::new();
    for item in &scene.items {
        if !item.is_backdrop {
            fixed.push((item.key.clone(), item.key.clone(), item.bounds));
            continue;
        }
        let label = |it: &Text| (item.key.clone(), it.content.clone(), it.bounds());
        fixed.extend(item.texts().into_iter().map(label));
        let cross = |it: Rect| (item.key.clone(), format!("cross of {}", item.key), it.grown(-4.0));
        marks.extend(shapes(item).into_iter().filter_map(cross_bounds).map(cross));
    }
    let mut problems = Vec::new();
    for (index, (key, name, bounds)) in marks.iter().enumerate() {
        let others = marks[index + 1..].iter().chain(&fixed);
        let covered = others.filter(|other| other.0 != *key && other.2.overlaps(*bounds));
        problems.extend(covered.map(|other| format!("{name} lies on {}", other.1)));
    }
    problems
}

/// Returns the messages with a label, each with points along the line that it has traveled.
fn trails(scene: &Scene) -> Vec<(&Capsule, Vec<Point>)> {
    let points = |capsule: &Capsule| {
        let end = if capsule.message.progress == DeliveryProgress::Arrived {
            1.0
        } else {
            capsule.track_fraction
        };
        let step = TRAIL_STEP / capsule.track.length();
        (0..=(end / step) as u32).map(|index| capsule.track.at(f64::from(index) * step)).collect()
    };
    let labeled = scene.visible_capsules().filter(|capsule| capsule.detail != CapsuleDetail::Dot);
    labeled.map(|capsule| (capsule, points(capsule))).collect()
}

/// Finds a message's line that runs through a text or under the label of another message. Messages
/// that follow each other on one track may share its line.
pub fn crossed_labels(scene: &Scene) -> Vec<String> {
    let (trails, mut problems) = (trails(scene), Vec::new());
    for (capsule, points) in &trails {
        let others = trails.iter().filter(|(other, _)| !share_track(capsule, other));
        let messages = others.map(|(other, _)| (&other.content.label, other.body_bounds()));
        let texts = scene.items.iter().flat_map(Item::texts).map(|it| (&it.content, it.bounds()));
        let crossed = messages.chain(texts).filter(|(_, it)| crosses(points, it.grown(-PADDING)));
        let label = &capsule.content.label;
        problems.extend(crossed.map(|(text, _)| format!("line of “{label}” crosses “{text}”")));
    }
    problems
}

/// Whether `message` is a gray request, which stays on its track while newer ones pass.
fn is_slow(message: &Capsule) -> bool {
    !message.message.is_reply && message.content.color == Some(Color::MutedText)
}

/// Whether two messages use one track, or one passes a slow request on its last stretch.
fn share_track(one: &Capsule, other: &Capsule) -> bool {
    let passes = |message: &Capsule, slow: &Capsule| {
        is_slow(slow) && [0.0, 1.0].iter().any(|end| message.track.at(*end) == slow.track.at(1.0))
    };
    one.track == other.track || passes(one, other) || passes(other, one)
}

/// Finds two messages that travel in opposite directions on what looks like one line.
pub fn merged_trails(scene: &Scene) -> Vec<String> {
    let (trails, mut problems) = (trails(scene), Vec::new());
    for (index, (capsule, points)) in trails.iter().enumerate() {
        for (other, others) in &trails[index + 1..] {
            let opposes = |a: &[Point], b: &[Point]| {
                let along = (a[1].x - a[0].x) * (b[1].x - b[0].x);
                along + (a[1].y - a[0].y) * (b[1].y - b[0].y) < 0.0
                    && a[0].distance(b[0]) < MERGED_GAP
            };
            let shared = points.windows(2).filter(|a| others.windows(2).any(|b| opposes(a, b)));
            let is_passing = is_slow(capsule) != is_slow(other);
            if shared.count() as f64 * TRAIL_STEP > MERGED_LENGTH && !is_passing {
                let labels = (&capsule.content.label, &other.content.label);
                problems.push(format!("“{}” and “{}” share one line", labels.0, labels.1));
            }
        }
    }
    problems
}

/// Finds a text that touches the outline of a rectangle around it.
pub fn cramped_texts(scene: &Scene) -> Vec<String> {
    let mut problems = Vec::new();
    for item in scene.items_back_to_front() {
        let border = |shape: &Shape| match shape.geometry {
            Geometry::Rect(rect, _) if shape.stroke.is_some() => Some(rect),
            _ => None,
        };
        let borders: Vec<Rect> = shapes(&item).into_iter().filter_map(border).collect();
        for text in item.texts().into_iter().filter(|text| !text.content.is_empty()) {
            let it = text.bounds();
            let padded = it.sub_rect(-PADDING, 0.0, it.width + 2.0 * PADDING, it.height);
            let center = Rect::around(it.center(), 2.0, 2.0);
            if borders.iter().any(|border| border.contains(center) && !border.contains(padded)) {
                problems.push(format!("“{}” touches its border in {}", text.content, item.key));
            }
        }
    }
    problems
}

/// Finds a highlight that reaches the edge of the scene or another highlight.
pub fn clipped_highlights(scene: &Scene) -> Vec<String> {
    let halos: Vec<&Item> = scene.items.iter().filter(|it| it.key.starts_with("focus-")).collect();
    let mut problems = Vec::new();
    for (index, halo) in halos.iter().enumerate() {
        if !scene.room.area().contains(halo.bounds.grown(HALO_MARGIN)) {
            problems.push(format!("{} is cut off at the edge", halo.key));
        }
        let merged = halos[index + 1..].iter().filter(|it| it.bounds.overlaps(halo.bounds));
        problems.extend(merged.map(|other| format!("{} merges with {}", halo.key, other.key)));
    }
    problems
}

/// Finds the marks of things that were over by the previous part: a message, a cut or a restart.
pub fn leftovers(scene: &Scene, moment: PartMoment<'_>) -> Vec<String> {
    let PartMoment { trace, event, since, .. } = moment;
    let mut problems = Vec::new();
    for capsule in scene
        .visible_capsules()
        .filter(|it| it.message.progress != DeliveryProgress::QueuedAtPausedNode)
    {
        if let MessageOutcome::Arrived(end) | MessageOutcome::Lost(end, _) =
            trace.messages[capsule.message.id as usize].outcome
            && end <= since
        {
            problems.push(format!("message “{}” is left over", capsule.content.label));
        }
    }
    let mut faults = trace
        .fault_intervals
        .iter()
        .filter(|it| it.start_event <= event && it.end_event.is_none_or(|to| to > event));
    let is_cut = faults.any(|it| matches!(it.kind, FaultIntervalKind::Cut(_)));
    let has_restart = !restarts(moment).is_empty();
    let is_stale = |key: &str| {
        (key.starts_with("cut-") && !is_cut) || (key.starts_with("restarted-") && !has_restart)
    };
    let stale = scene.items.iter().filter(|item| is_stale(&item.key));
    problems.extend(stale.map(|item| format!("{} is left over", item.key)));
    problems
}

/// Finds a message that seems to be on its way although its receiver has handled it, or that is
/// drawn as delivered too early.
pub fn early_effects(scene: &Scene, moment: PartMoment<'_>) -> Vec<String> {
    let mut problems = Vec::new();
    for capsule in scene.visible_capsules() {
        let ending = &moment.trace.messages[capsule.message.id as usize].outcome;
        let has_arrived = matches!(ending, MessageOutcome::Arrived(end) if *end <= moment.event);
        let end = Rect::around(capsule.track.at(1.0), 0.0, 0.0);
        let tip = capsule.tip_bounds().unwrap_or_else(|| capsule.body_bounds());
        let fault = match capsule.message.progress {
            // These also stand for a message that its receiver has rejected or put off.
            DeliveryProgress::Lost | DeliveryProgress::QueuedAtPausedNode => continue,
            DeliveryProgress::Arrived if !has_arrived => "is drawn as delivered too early",
            DeliveryProgress::Arrived
                if capsule.detail == CapsuleDetail::Dot || distance(tip, end) < 1.0 =>
            {
                continue;
            }
            _ if has_arrived => "has taken effect, but is drawn on its way",
            _ => continue,
        };
        problems.push(format!("message “{}” {fault}", capsule.content.label));
    }
    problems
}

/// Finds a node or a story that has started again since the previous part, without a sign.
pub fn unmarked_restarts(scene: &Scene, moment: PartMoment<'_>) -> Vec<String> {
    let has_word =
        scene.items.iter().flat_map(Item::texts).any(|text| text.content.contains("restarted"));
    let has_icon = |node: &NodeId| {
        let key = format!("restarted-{}", node.0);
        let inside = scene.node(*node).into_iter().flat_map(|item| &item.children);
        scene.items.iter().chain(inside).any(|item| item.key == key)
    };
    let unmarked = restarts(moment).into_iter().filter(|node| !has_word && !has_icon(node));
    let names = unmarked.map(|node| moment.trace.name(node));
    names.map(|name| format!("{name} has restarted without a sign")).collect()
}

/// Returns the nodes whose latest crash has ended since the previous part.
fn restarts(PartMoment { trace, event, since, .. }: PartMoment<'_>) -> Vec<NodeId> {
    let restart = |node: &NodeId| {
        let crashes =
            trace.fault_intervals.iter().filter(|it| it.kind == FaultIntervalKind::Down(*node));
        let latest = crashes.filter(|it| it.start_event <= event).max_by_key(|it| it.start_event);
        latest.and_then(|it| it.end_event).is_some_and(|to| since < to && to <= event)
    };
    (0..).map(NodeId).take(trace.cast.len()).filter(restart).collect()
}

/// Returns the shapes of `item` and of its descendants.
fn shapes(item: &Item) -> Vec<&Shape> {
    item.shapes.iter().chain(item.children.iter().flat_map(shapes)).collect()
}
