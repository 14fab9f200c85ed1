//! The shapes, such as lines, circles and text, that make up the diagram, the charts and the ring
//! view, independent of how they are rendered. A group of shapes can be selectable or draggable.
//! This header is the reference for their CSS classes.
//!
//! # CSS classes
//!
//! Shapes have no colors, dash patterns or line weights of their own. The style sheets in `static/`
//! define these properties for the classes that are listed here.
//!
//! An item, such as a node or a message, is drawn as a `Group` of shapes. The group's classes give
//! the item's type and state. Each shape inside the group has a class that names a part of the
//! item. In the tables, "stage" means the ring view.
//!
//! ## On any group
//!
//! | class | meaning | shown by |
//! |---|---|---|
//! | `selected` `hovered` | this [`Target`] is selected or hovered | page: outline, weight |
//! | `linked` | an end, message or lane of the selected or hovered item | weight |
//! | `now` | the event at the cursor, and its node | extra ring `node-now`, larger mark |
//! | `future` | lies after the cursor; also on single paths and lines | faint |
//! | `past` `after` `concurrent` | causal relation to the selected event | page: weight |
//! | `compared` | compared with the selection | square `event-compared`, dashed border |
//! | `tone-plain` `tone-active` `tone-good` | a [`Tone`] | text; `node-box`: thin, thick, thin |
//! | `tone-warn` `tone-bad` | | text; `node-box`: dashed, dotted border |
//! | `look-request` | a [`MessageRole`] | disc, solid line |
//! | `look-answer` | | hollow diamond, dashed line |
//! | `look-question` | | triangle, dotted line |
//! | `lost` | a lost message; on the stage, only once it is lost | a `cross` at its end |
//! | `held` | a message that the user holds | dashed outline, the word "held" |
//! | `waiting` | a message that waits for a paused node | drawn just short of the node |
//! | `copy` | the duplicate of a message | thinner line, `×2` |
//!
//! ## Stage ([`ring`](mod@super::ring))
//!
//! | class | element | meaning |
//! |---|---|---|
//! | `links` | path | all intact links, in one path |
//! | `link cut` | group | a cut link: line `cut-line` (dashed), path `cross` |
//! | `link cut one-way` | group | cut in one direction: the cross is nearer to the receiver |
//! | `node` | group | a node; with `tone-…`, and `down` or `paused` |
//! | `node small` | group | an unfocused node in a large cluster; it has no label |
//! | `focus` | group | a large cluster's central card: line `focus-line`, group `node focused` |
//! | `near-name` | text | the name label beside a node in a large cluster |
//! | `node-box` | rect, circle | its border; needs an opaque fill, as messages pass below |
//! | `node-now` | rect, circle | ring around the node of the current event |
//! | `node-name` `node-line` | text | full name (or code, when small), one short line |
//! | `node-badge` | text | its badge, monospaced; carries a `tone-…` of its own |
//! | `cell` | group | a cell, `durable` or `volatile`; with `tone-…`, and `changed` by this event |
//! | `cell-box` | rect | its border: solid if durable, dashed if not, thick if changed |
//! | `cell-label` `cell-value` | text | its label, if there is room; its value |
//! | `cell-foot` | line | underline for a non-plain tone: thick, thin, dashed or dotted |
//! | `cell-new` | path | the corner mark of a changed cell |
//! | `cell fold` | group | log entries that do not fit, merged into one; text `cell-group` |
//! | `cell gone` | group | an entry that this step truncated; struck through by line `cell-cut` |
//! | `group-0` to `group-5` | group | on a `cell`: the color of its group |
//! | `cell-group` | text | the group's number |
//! | `strip-mark rail-0` | group | line `rail-line` under cells up to a mark; `rail-1` is thin |
//! | `strip-mark other-0` | group | text `mark-text`: the peers there; `other-1` after a "›" |
//! | `outline` | group | nodes that belong together, path `outline-area`; with `look-…` |
//! | `outline-words` | text | a caption; `both`: the intersection, `apart`: an empty one |
//! | `note` | group | a patient's note: rect `note-box`, paths `note-sign`; `blank` if empty |
//! | `heart` | path | a post's heart; `liked`: filled |
//! | `node-number` | text | a count or an amount; `low`: smaller |
//! | `chart-clip` `chart-person` | rect, circle | the clip of a patient's chart; a person |
//! | `dial` | group | a countdown: circle `dial-track`, arc `dial-left` |
//! | `cells-more` | text | "+3" for cells that do not fit; `changed` when one of them is |
//! | `cross` | path | on a node that is down, a cut link, a lost message |
//! | `pause` | path | two bars on a node that is paused |
//! | `loop` | path | the path of a message that a node sends to itself |
//! | `letter` | group | a message in flight; with `look-…`; moves by its [`Motion`] |
//! | `letter landed` | group | the message that arrived or was `lost` in the current event |
//! | `trail` | line | in a `letter`: from where it was sent to the mark; see below |
//! | `mark` | circle, path | in a `letter`: the disc, diamond or triangle |
//! | `letter-label` | text | its label, monospaced; needs a halo in the page's color |
//! | `held-label` | text | the word "held" |
//!
//! A `trail` moves with its group, but its `from` end must stay at the sender. So in every frame,
//! its `x1` and `y1` are set to `motion.from − (the group's current position)`.
//!
//! ## Space-time diagram ([`diagram`](mod@super::diagram))
//!
//! | class | element | meaning |
//! |---|---|---|
//! | `grid` | line | at a tick of the axis |
//! | `tick` `axis-name` | text | its time or event number; "time" or "event" |
//! | `rail` | line | the axis itself, which holds the events that belong to no node |
//! | `lane` | group | a node's lane |
//! | `lane-name` | text | its name, or its code when there are many |
//! | `lane-line` | line | its line; `lane-line down` (dotted), `lane-line paused` (dashed) |
//! | `fold` | group | lanes that are folded: rect `fold-band`, text `fold-name`, paths `ticks` |
//! | `lane-skew` | line | above the lane of a node whose clock is skewed |
//! | `local-ticks` | path | the ticks of a node's clock, on its lane |
//! | `local-time` | text | the clock's reading; `local-time jump` is the size of a jump |
//! | `bar` | group | an interval of a node's state; with `tone-…`: rect `bar-box` |
//! | `bar fork` | group | concurrent versions: rect `fork-box`, paths `strand` |
//! | `bar-until` | path | in a bar: the end that its node currently expects |
//! | `bar-text` | text | the label of a bar or a strand |
//! | `overlap` | group | two exclusive holders: rect `overlap-box`, path `overlap-hatch` |
//! | `overlap-text` | text | the overlap's duration |
//! | `split` | group | a partition: rect `split-band`, and path `cross` on the rail |
//! | `split one-way` | group | links cut in one direction: path `cut-arrow` with crosses |
//! | `letter` | group | an arrow; with `look-…` and the states above |
//! | `letter chain` | group | part of the causal chain between the two compared events |
//! | `letter channel` | group | in flight across the cut |
//! | `letter orphan` | group | received inside the cut but sent outside: group `orphan-mark` |
//! | `letter leaving` | group | being dragged; `letter dragged` is the preview |
//! | `hit` | path | an arrow's wide, invisible hit area |
//! | `arrow` | path | its line; the part after the cursor is another, `arrow future` |
//! | `arrow wait` | path | the segment in which it was held or waited (dashed) |
//! | `head` | path | filled triangle, open angle or hollow triangle by `look-…` |
//! | `grip` | group | a head that can be dragged, with circle `catch` around it |
//! | `dragged-time` | text | the dragged message's new arrival time |
//! | `copy-label` `held-label` | text | "×2", "held" |
//! | `event` | group | an event; with a `kind-…`, and `look-…` when it is about a message |
//! | `mark` `cross` `pause` | circle, path | its mark, see below |
//! | `event-now` | circle | ring around the mark of the current event |
//! | `event-selected` | circle | wider ring around the selected event |
//! | `event-compared` | path | square around the compared event |
//! | `chain-path` | path | the causal chain: wide and faint, below everything else |
//! | `chip` | group | a badge that changed; rect `chip-box`, text `chip-text`; with `tone-…` |
//! | `flag` | group | a note; path `flag-cloth`, text `flag-text` |
//! | `clocked` | group | an event's logical clock: text `clock-text` |
//! | `break` | group | a guarantee first found broken: line `break-line`, path `cross` |
//! | `ticks` | path | many events of a lane at once; `ticks lost` for losses |
//! | `density` | path | a histogram of where many messages end; `look-…` or `lost` |
//! | `playhead` | group | line `playhead-line`, at its foot a `playhead-grip`; moves |
//! | `playhead-grip` | group | the handle: path `playhead-handle` |
//! | `differs` | group | where this run diverges from another: line `differs-line`, |
//! | | | path `differs-flag`, text `differs-text` |
//! | `ghost` | group | that other run: paths `ghost-arrows` `ghost-marks` `ghost-crosses` |
//! | `cut` | group | a cut, `consistent` or `inconsistent`; the verdict is text `cut-text` |
//! | `cut-whole` | group | its line, path `cut-path`, with path `hit` for dragging |
//! | `cut-handle` | group | on each lane: circle `cut-knob`, with circle `catch` around it |
//!
//! ## Charts ([`chart`](mod@super::chart), [`histogram`](mod@super::chart::histogram))
//!
//! | class | element | meaning |
//! |---|---|---|
//! | `curve` | group | a line, with `ink-…` `dash-…`; `chosen` or `aside` if one is highlighted |
//! | `curve-line` `curve-ticks` | path | its line, dashed by `dash-…`; its ticks below the axis |
//! | `curve end` | group | its name at its right end: text `curve-name` |
//! | `bar shade` | group | an interval: path `shade-area`, and in its row rect `bar-box` |
//! | `veil` | rect | over the future; opaque when `discreet` |
//! | `level` | group | a threshold: line `level-line`, text `level-text`; with `tone-…` |
//! | `bins` `fit` `tail` | path | the observed samples, the fitted curve and its tail |
//! | `chart` | group | in an exported picture: a chart under the diagram |
//! | `tail-line` | line | the start of the tail |
//!
//! ## Tree ([`tree`](mod@super::tree))
//!
//! | class | element | meaning |
//! |---|---|---|
//! | `tree-lines` | path | the lines from an operator to its parent and children |
//! | `tree-edge` | line | its output so far: `width-0` (none) to `width-4` |
//! | `tree-mark` | circle, path | `waiting` hollow and dashed, `running` ringed, `done` filled, |
//! | | | `skipped` a dash; one that failed is a `cross` |
//!
//! ## Graphs ([`graph`](mod@super::chart::sweep))
//!
//! | class | element | meaning |
//! |---|---|---|
//! | `curve` | group | a line, with `ink-…` `dash-…`: path `curve-line` |
//! | `band` `whiskers` | path | its 95% confidence intervals, as an area and at each value |
//! | `dot` | circle, path | its means: disc, square, triangle, diamond |
//! | `curve-theory` | path | the theoretical curve |
//! | `legend-text` | text | a name in the legend |
//!
//! A group with a [`DragHandle`] can be dragged.
//!
//! Event kinds and their marks:
//!
//! - `kind-start`: a stroke
//! - `kind-deliver`: the mark of the message's role
//! - `kind-lost`: a `cross`
//! - `kind-timer`: a ring
//! - `kind-forced` (fsync): a bar
//! - `kind-command` and `kind-fate` (both user interventions): a square with a stem
//! - `kind-fault`: a `cross`, two bars (`pause`) or a clock (`mark clock`). A recovery is a check
//!   mark (`mark tick`). A fault that takes effect later, or has no effect, is a hollow square with
//!   a stem
//!
//! Requirements for the style sheet: `future` must override every other opacity rule. `split-band`
//! must be shaded with `fill-opacity`, which leaves `opacity` free for `future`. `hit` needs a
//! transparent stroke and `pointer-events: stroke`. `catch` needs a transparent fill and
//! `pointer-events: all`.
//!
//! [`Tone`]: lesson::Tone
//! [`MessageRole`]: lesson::MessageRole

pub use lesson::draw::{Anchor, Point};
use sim::time::{NodeId, Time};
use std::borrow::Cow;

/// A drawing in its own coordinates.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drawing {
    /// The width, in drawing units.
    pub width: f64,
    /// The height, in drawing units.
    pub height: f64,
    /// The accessible description of the drawing.
    pub label: String,
    /// The shapes, from back to front.
    pub shapes: Vec<Shape>,
}

impl Drawing {
    /// Returns the number of DOM elements needed. A group counts as one, plus a `<title>` if it has
    /// a label.
    pub fn element_count(&self) -> usize {
        self.shapes.iter().map(Shape::elements).sum()
    }
}

/// CSS classes. All colors and line styles are defined in `static/`.
pub type Class = Cow<'static, str>;

/// One shape.
#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    /// A straight line.
    Line { from: Point, to: Point, class: Class },
    /// An SVG path.
    Path { d: String, class: Class },
    /// A circle.
    Circle { at: Point, r: f64, class: Class },
    /// A rectangle with rounded corners.
    Rect { at: Point, width: f64, height: f64, r: f64, class: Class },
    /// A line of text.
    Text { at: Point, anchor: Anchor, text: String, class: Class },
    /// A countdown indicator.
    Dial(Dial),
    /// A group of shapes.
    Group(Group),
}

impl Shape {
    /// A straight line.
    pub fn line(from: Point, to: Point, class: impl Into<Class>) -> Shape {
        let class = class.into();
        Shape::Line { from, to, class }
    }

    /// An SVG path.
    pub fn path(d: impl Into<String>, class: impl Into<Class>) -> Shape {
        let (d, class) = (d.into(), class.into());
        Shape::Path { d, class }
    }

    /// A line of text.
    pub fn text(
        at: Point,
        anchor: Anchor,
        text: impl Into<String>,
        class: impl Into<Class>,
    ) -> Shape {
        Shape::Text { at, anchor, text: text.into(), class: class.into() }
    }

    /// Returns its CSS classes.
    pub(crate) fn class(&self) -> &str {
        match self {
            Shape::Line { class, .. }
            | Shape::Path { class, .. }
            | Shape::Circle { class, .. }
            | Shape::Rect { class, .. }
            | Shape::Text { class, .. }
            | Shape::Dial(Dial { class, .. })
            | Shape::Group(Group { class, .. }) => class,
        }
    }

    fn elements(&self) -> usize {
        match self {
            Shape::Group(group) => {
                let inner: usize = group.shapes.iter().map(Shape::elements).sum();
                1 + usize::from(group.label.is_some()) + inner
            }
            _ => 1,
        }
    }
}

/// Shapes that move together or represent one item.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Group {
    /// The position of its origin.
    pub at: Point,
    /// Its classes.
    pub class: Class,
    /// The item that it represents, so that pointing at it selects that item in every view.
    pub target: Option<Target>,
    /// Its description, for a tooltip and for screen readers.
    pub label: Option<String>,
    /// Its animation between two events.
    pub motion: Option<Motion>,
    /// The thing that dragging this group moves, or `None` if the group cannot be dragged.
    pub drag_handle: Option<DragHandle>,
    /// Its shapes, back to front.
    pub shapes: Vec<Shape>,
}

/// The track along which a dial is drawn.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Track {
    /// A circle around `at`, clockwise from the top.
    Circle,
    /// A line from `at` to the right, with the length 2π times the dial's `r`.
    Line,
}

/// A countdown indicator. It covers the whole track at `start`, and shrinks to nothing at `due`.
#[derive(Clone, Debug, PartialEq)]
pub struct Dial {
    /// The shape of its track.
    pub track: Track,
    /// The center of the circle, or the start of the line.
    pub at: Point,
    /// The radius of the circle. For a line, its length divided by 2π.
    pub r: f64,
    /// The start of the wait.
    pub start: Time,
    /// The end of the wait.
    pub due: Time,
    /// The time at which it is drawn.
    pub now: Time,
    /// Its classes.
    pub class: Class,
}

impl Dial {
    /// Returns the length of the whole track.
    pub fn length(&self) -> f64 {
        std::f64::consts::TAU * self.r
    }

    /// Returns the length of the part of the track that has run out at `now`. This is the
    /// `stroke-dashoffset` to use with a dash as long as the track.
    pub fn elapsed_length(&self, now: Time) -> f64 {
        let (whole, left) = (self.due.since(self.start).0, self.due.since(now).0);
        match whole {
            0 => self.length(),
            _ => self.length() * (1.0 - (left as f64 / whole as f64).min(1.0)),
        }
    }
}

/// An item of the run that can be hovered or selected.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Target {
    /// A node.
    Node(NodeId),
    /// An event, by its number.
    Event(u32),
    /// A message: an index into [`Trace::messages`](lesson::run::Trace::messages).
    Message(u32),
}

/// A drag handle: the thing that follows the pointer when a group is dragged.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DragHandle {
    /// This message's arrowhead. Dragging it along the receiver's lane changes the arrival time.
    Arrowhead(u32),
    /// The point where the cut crosses this node's lane.
    CutPoint(NodeId),
    /// The cut as a whole.
    WholeCut,
    /// The playhead.
    Playhead,
}

/// A linear movement between two points, over an interval of simulated time.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct Motion {
    /// The start position.
    pub from: Point,
    /// The end position.
    pub to: Point,
    /// The start time.
    pub start: Time,
    /// The end time.
    pub end: Time,
}

impl Motion {
    /// Returns the position at `time`.
    pub fn at(&self, time: Time) -> Point {
        let whole = self.end.since(self.start).0;
        let fraction = match whole {
            0 => 1.0,
            _ => (time.since(self.start).0 as f64 / whole as f64).min(1.0),
        };
        self.from.toward(self.to, fraction)
    }
}
