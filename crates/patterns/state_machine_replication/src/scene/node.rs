//! Draws a Raft node with its letter, term, clock rate and role, such as "timed out". A leader gets
//! a crown, which turns gray once it has a successor. An arc counts down a node's election timer or
//! lease.

use super::factory_state::Condition;
use super::layout::SMALL;
use super::{BACKGROUND, SceneContext, TIMER, cue, footer_lines, remarks, term_color, term_label};
use crate::engine::lease::lease_duration;
use crate::engine::state::{Health, Role, Server};
use crate::engine::voters::MembershipStatus;
use crate::text::letter;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Rect, Shape, Sign, things};
use sim::NodeId;
use sim::time::TRUE_RATE_PPM;

pub(super) const CROWN: &str = "M-11 7l-2-13 7 5 6-8 6 8 7-5-2 13z";
const FOLLOWER: &str = "follower";

/// Returns the word under a node, and its color.
pub(super) fn role(ctx: &SceneContext<'_>, id: NodeId, server: &Server) -> (&'static str, Color) {
    if let Some((word, color, _)) = things::outage_label(ctx.shot.status(id)) {
        return (word, color);
    }
    let condition = Condition::from(server.machine.view.status);
    match &server.role {
        Role::Halted => ("log lost", Color::Bad),
        _ if !ctx.is_replicated() => (condition.word(), condition.color()),
        Role::Leader(_) if has_successor(ctx, server) => ("old leader", Color::Warn),
        Role::Leader(_) => ("leader", Color::Ink),
        Role::Candidate(_) => ("candidate", Color::Ink),
        Role::PreCandidate(_) if ctx.voters.has(id) => ("timed out", Color::Warn),
        Role::PreCandidate(_) | Role::Follower(_) => {
            match ctx.raft.membership_status(ctx.shot.world, id) {
                MembershipStatus::Votes => (FOLLOWER, Color::MutedText),
                MembershipStatus::Copies => ("joining", Color::Request),
                MembershipStatus::StandsBy => ("standby", Color::MutedText),
                MembershipStatus::Removed => ("removed", Color::Warn),
            }
        }
    }
}

/// Whether a later term than the node's has had a leader.
pub(super) fn has_successor(ctx: &SceneContext<'_>, server: &Server) -> bool {
    ctx.shot.world.history().leaders.last_key_value().is_some_and(|(term, _)| *term > server.term)
}

pub(super) fn crown_color(ctx: &SceneContext<'_>, leader: &Server) -> Color {
    if has_successor(ctx, leader) { Color::METAL } else { Color::GOLD }
}

/// Returns the term of a node. A crashed node has only the one on its disk.
pub(super) fn term(ctx: &SceneContext<'_>, id: NodeId, server: &Server) -> u32 {
    if ctx.is_down(id) { server.disk.term } else { server.term }
}

pub(super) fn node(ctx: &SceneContext<'_>, id: NodeId, server: &Server) -> Item {
    let (center, radius) = (ctx.layout.nodes[id.index()], ctx.layout.radius);
    let (term, outage) = (term(ctx, id, server), things::outage_label(ctx.shot.status(id)));
    let color = outage.map_or(term_color(term), |(_, color, _)| color);
    let leads = server.lead().is_some() && !ctx.is_down(id);
    let mut disc = Shape::circle(center, radius).stroke(color, if leads { 3.5 } else { 1.8 });
    if leads || outage.is_some() {
        disc = disc.fill(color.tint());
    }
    if outage.is_some() || !ctx.voters.has(id) {
        disc = disc.dash(Dash::Dashed);
    }
    let has_term = radius > SMALL && term > 0;
    // A small node has its term as a subscript.
    let subscript = (!has_term && (1..100).contains(&term)).then(|| term.to_string());
    let shift = subscript.as_ref().map_or(0.0, |digits| 4.0 * digits.len() as f64);
    let name = center.offset(-shift, if has_term { -10.0 } else { 0.0 });
    let name = Shape::centered_label(name, letter(id), 11.0 + 0.3 * radius);
    let frame = Rect::around(center, 2.0 * radius + 12.0, 2.0 * radius + 12.0);
    let mut item = Item::new(format!("node-{}", letter(id)), frame).node(id);
    item = item.shapes([disc, name.fill(if outage.is_some() { color } else { Color::Ink })]);
    if has_term {
        let wording = term_label(term);
        let label = Shape::text(center.offset(0.0, radius / 4.0 + 5.0), wording, MIN_FONT_SIZE);
        let label = if radius < 30.0 { label } else { label.bold() };
        let label = label.anchor(Anchor::Middle).fill(color);
        item = item.child(Item::of_text(format!("term-{term}"), label));
    }
    if let Some(digits) = subscript {
        let label = Shape::text(center.offset(6.5 - shift, 8.0), digits, MIN_FONT_SIZE);
        item = item.child(Item::of_text(format!("term-{term}"), label.fill(color)));
    }
    let corner = |side: f64| center.offset(side * 0.85 * radius, -0.75 * radius);
    let marked = |key: &str, shape: Shape| Item::new(key, frame).shape(shape).into_backdrop();
    let is_damaged = server.disk.health == Health::Damaged;
    let size = 0.6 + radius / 40.0;
    let disk = Sign::Disk.shape(corner(-1.0), Color::Bad, 1.0).fill(Color::Bad.tint());
    item = item
        .children(countdown_arc(ctx, id, server).map(|(key, arc)| marked(key, arc)))
        .children(crown(ctx, id, server))
        .children(outage.map(|(word, _, sign)| marked(word, sign.shape(corner(1.0), color, size))))
        .children(is_damaged.then(|| marked("damaged", disk)))
        .children(label(ctx, id, server))
        .children(clock_rate(ctx, id));
    item.bounds = item.children.iter().fold(frame, |all, child| all.union(child.bounds));
    item
}

/// Returns the key and the shape of the arc around a node. The arc shows how much remains of the
/// node's election timeout, or of a leader's lease.
fn countdown_arc(
    ctx: &SceneContext<'_>,
    id: NodeId,
    server: &Server,
) -> Option<(&'static str, Shape)> {
    let (center, radius) = (ctx.layout.nodes[id.index()], ctx.layout.radius);
    let arc = |left: f64, color: Color| {
        let width = if radius > SMALL { 4.0 } else { 3.0 };
        Shape::arc(center, radius + width + 1.0, (0.0, 360.0 * left)).stroke(color, width)
    };
    match server.role {
        _ if ctx.is_down(id) || !ctx.is_replicated() => None,
        // Draw no arc for these roles. A pre-candidate is labeled “timed out”, which a full arc
        // would contradict.
        Role::Halted | Role::PreCandidate(_) => None,
        Role::Leader(_) => {
            let whole = lease_duration(ctx.raft.election, ctx.raft.drift).as_ms();
            let left = footer_lines::lease_left(ctx, id, server)?.as_ms() / whole;
            Some(("lease", arc(left.min(1.0), Color::Answer)))
        }
        Role::Follower(_) | Role::Candidate(_) => {
            let left = ctx.shot.trace.countdown(id, ctx.shot.event)?.fraction_left(ctx.shot.now());
            Some(("timer", arc(left, if left < 0.25 { Color::Warn } else { Color::ThinLine })))
        }
    }
}

fn crown(ctx: &SceneContext<'_>, id: NodeId, server: &Server) -> Option<Item> {
    let (center, radius) = (ctx.layout.nodes[id.index()], ctx.layout.radius);
    let scale = 0.25 + radius / 26.0;
    let at = center.offset(0.0, -radius - 5.0 * scale);
    let outline = Shape::path(at, CROWN).scaled(scale);
    let shape = match server.role {
        _ if ctx.is_down(id) => return None,
        Role::Leader(_) => outline.fill(crown_color(ctx, server)),
        Role::Candidate(_) => {
            outline.fill(Color::Panel).stroke(Color::Warn, 1.3).dash(Dash::Dashed)
        }
        Role::Follower(_) | Role::PreCandidate(_) | Role::Halted => return None,
    };
    Some(
        Item::new("crown", Rect::around(at, 26.0 * scale, 18.0 * scale))
            .shape(shape)
            .into_backdrop(),
    )
}

/// Returns the label with a node's role. It has an opaque background, which hides the tracks behind
/// it.
fn label(ctx: &SceneContext<'_>, id: NodeId, server: &Server) -> Option<Item> {
    let (word, color) = remarks::tag(ctx, id).unwrap_or_else(|| role(ctx, id, server));
    if word == FOLLOWER && ctx.layout.is_narrow() {
        return None;
    }
    let center = ctx.layout.label(id).center();
    let size =
        if ctx.layout.radius >= 30.0 && color != Color::MutedText { 15.0 } else { MIN_FONT_SIZE };
    let frame = Rect::around(center, text::width(word, size) + 4.0, 16.0);
    let caption = if color == Color::MutedText {
        Shape::text(center.offset(0.0, 0.36 * size), word, size).anchor(Anchor::Middle)
    } else {
        Shape::centered_label(center, word, size)
    };
    let plate = Shape::rect(frame, 6.0).flat_fill(BACKGROUND);
    Some(Item::new(format!("role-{word}"), frame).shapes([plate, caption.fill(color)]))
}

/// Returns the line below a node's role, if its clock drifts.
fn clock_rate(ctx: &SceneContext<'_>, id: NodeId) -> Option<Item> {
    if !ctx.layout.has_second_line || ctx.is_down(id) {
        return None;
    }
    let center = ctx.layout.nodes[id.index()].offset(0.0, ctx.layout.radius + 32.5);
    let rate = ctx.shot.world.slot(id).clock.rate_ppm();
    let label = Shape::centered_label(center, format!("clock {}%", rate / 10_000), MIN_FONT_SIZE);
    let mut clock = Item::of_text("clock", label.fill(Color::Warn));
    clock.shapes.insert(0, Shape::rect(clock.bounds, 6.0).flat_fill(BACKGROUND));
    (rate != TRUE_RATE_PPM && ctx.layout.room.area().contains(clock.bounds)).then_some(clock)
}

/// Returns the label "election timer", which points to the arc around the bottommost node.
pub(super) fn timer_label(ctx: &SceneContext<'_>) -> Option<Item> {
    let center = |id: NodeId| ctx.layout.nodes[id.index()];
    let lowest =
        ctx.raft.servers().reduce(|low, id| if center(id).y > center(low).y { id } else { low });
    // A neighbor, or its tag "timed out", can take the label's place.
    let has_room =
        ctx.raft.nodes <= 5 && !(ctx.layout.is_narrow() && ctx.shot.has_cue(cue::SILENCE));
    let id = lowest.filter(|_| ctx.shot.has_cue(TIMER) && has_room)?;
    let arc = 360.0 * ctx.shot.trace.countdown(id, ctx.shot.event)?.fraction_left(ctx.shot.now());
    let on_arc = |angle: f64| center(id).polar_offset(ctx.layout.radius + 6.0, angle);
    let end = on_arc(110.0).offset(if ctx.layout.is_narrow() { 10.0 } else { 22.0 }, 18.0);
    let label = Shape::text(end.offset(3.0, 5.0), "election timer", MIN_FONT_SIZE).bold();
    let corners = [on_arc((arc - 6.0).min(110.0)), end.offset(-5.0, 0.0), end];
    let line = Shape::line(&corners).stroke(Color::MutedText, 1.2);
    let item = Item::of_text("timer-label", label.fill(Color::MutedText)).shape(line);
    // The line to a shorter arc would cross the node.
    (arc > 45.0 && is_free(ctx, item.bounds)).then_some(item)
}

/// Whether there is room for `frame`. In a narrow scene, it may meet the edge or a node's role.
fn is_free(ctx: &SceneContext<'_>, frame: Rect) -> bool {
    let mut roles = ctx.servers().filter_map(|(id, server)| label(ctx, id, server));
    !ctx.layout.is_narrow()
        || ctx.layout.room.area().contains(frame) && !roles.any(|role| role.bounds.overlaps(frame))
}
