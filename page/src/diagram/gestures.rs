//! Clicks, drags and pinches in the diagram. A click selects something or moves the playhead. A
//! Shift-click compares two events. An arrowhead, the playhead and a cut's snapshot line can be
//! dragged. Any other drag pans. The mouse wheel's modifier keys and zoom speed are in
//! `widgets/wheel.rs`.

use super::Render;
use crate::widgets::gesture::{Drag, Gestures, Phase, Pick, Pinch};
use crate::widgets::wheel::WheelGesture;
use lesson::run::trace::RecordKind;
use session::{Action, Edit, Inspect, Move, Select};
use view::{
    DragHandle, Target, axis_fraction_at, event_near, last_node_event_at, time_at, window_edges,
};
use yew::prelude::*;

/// Height of the time axis at the top of the diagram. A drag that starts on it moves the playhead.
const AXIS_HEIGHT: f64 = 26.0;

impl Render {
    pub(super) fn gestures(&self) -> Gestures {
        let (pick, drag, pinch) = (self.clone(), self.clone(), self.clone());
        Gestures {
            pick: Callback::from(move |it| pick.pick(it)),
            hover: self.props.on_hover(),
            drag: Callback::from(move |it| drag.drag(it)),
            pinch: Callback::from(move |it| pinch.pinch(it)),
        }
    }

    fn pick(&self, Pick { target, at, extends }: Pick) {
        let send = &self.props.send;
        // Pin the viewport so that it does not move under the pointer.
        self.set_viewport.emit(self.viewport);
        match target {
            Some(Target::Event(event)) if extends => {
                send.emit(Action::Inspect(Inspect::CompareEvents(Some(event))))
            }
            Some(target) => {
                if let Target::Event(event) = target {
                    send.emit(Action::Move(Move::To(event)));
                }
                let was_selected = self.props.session.selected() == Some(target);
                send.emit(Action::Select(Select::Target((!was_selected).then_some(target))));
            }
            None => send.emit(Action::Move(Move::To(event_near(self.trace(), &self.options, at)))),
        }
    }

    fn drag(&self, Drag { phase, grip, target, from, last, to }: Drag) {
        let (trace, options, send) = (self.trace(), &self.options, &self.props.send);
        self.set_viewport.emit(self.viewport);
        // Dragging a delivery event is the same as dragging its arrowhead.
        let arrival = match target {
            Some(Target::Event(event)) if trace.record(event).kind == RecordKind::Deliver => {
                trace.record(event).message.map(DragHandle::Arrowhead)
            }
            _ => None,
        };
        match grip.or(arrival) {
            // Messages in an imported log cannot be delayed.
            Some(DragHandle::Arrowhead(_)) if trace.is_imported() => self.pan(last.x - to.x),
            Some(DragHandle::Arrowhead(message)) => {
                let time = time_at(trace, options, to.x);
                self.dragged.set((phase == Phase::Moving).then_some((message, time)));
                if phase == Phase::Dropped {
                    send.emit(Action::Edit(Edit::DeliverAt(message, time)));
                }
            }
            Some(DragHandle::CutPoint(node)) => {
                let cut = self.props.session.selection.cut();
                let cut = cut.map(|cut| {
                    cut.with_frontier(node, last_node_event_at(trace, options, node, to.x))
                });
                send.emit(Action::Inspect(Inspect::Cut(cut)));
            }
            Some(DragHandle::WholeCut) => {
                let event = event_near(trace, options, to);
                send.emit(Action::Inspect(Inspect::Cut(Some(lesson::run::cut::Cut::at(
                    trace, event,
                )))));
            }
            Some(DragHandle::Playhead) => {
                send.emit(Action::Move(Move::To(event_near(trace, options, to))))
            }
            None if from.y < AXIS_HEIGHT => {
                send.emit(Action::Move(Move::To(event_near(trace, options, to))))
            }
            None => self.pan(last.x - to.x),
        }
    }

    fn pan(&self, by: f64) {
        self.set_viewport.emit(self.viewport.panned(self.fraction_of(by)));
    }

    /// Converts a horizontal distance in the drawing to a fraction of the whole axis.
    fn fraction_of(&self, units: f64) -> f64 {
        let (left, right) = window_edges(self.trace(), &self.options);
        units * (self.viewport.to - self.viewport.from) / (right - left).max(1.0)
    }

    fn pinch(&self, Pinch { factor, at }: Pinch) {
        let around = axis_fraction_at(self.trace(), &self.options, at.x);
        self.set_viewport.emit(self.viewport.zoomed(self.trace(), 1.0 / factor, around));
    }

    pub(super) fn wheel(&self) -> Callback<WheelGesture, bool> {
        let me = self.clone();
        Callback::from(move |gesture: WheelGesture| match gesture {
            WheelGesture::Zoom(factor, x) => {
                let around = axis_fraction_at(me.trace(), &me.options, x);
                me.set_viewport.emit(me.viewport.zoomed(me.trace(), factor, around));
                true
            }
            WheelGesture::Pan(by) => {
                let next = me.viewport.panned(me.fraction_of(by));
                me.set_viewport.emit(next);
                // Report the event as unhandled at either end of the axis, so that the page can
                // scroll.
                next != me.viewport
            }
        })
    }
}
