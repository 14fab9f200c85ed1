//! Random input for a session, whose ids may come from another run or be out of any range.

use crate::settings::showing::{DemonstrationSpec, Subject};
use crate::teaching::notes::Note;
use crate::{
    Action, Edit, Guess, Inspect, Live, Move, Pace, Play, Read, Select, SelectionKind, Session,
    Set, Show,
};
use lesson::draw::Room;
use lesson::link::Link;
use lesson::live::{AnyIntervention, ClickEffect, Dice};
use lesson::run::cut::Cut;
use sim::fault::MessageFault;
use sim::{NodeId, Span, Time};
use view::Target;

/// Returns one value of each listed variant. It does not compile if a variant is missing.
macro_rules! each_variant {
    ($name:ident: $($variant:ident $(($($field:expr),*))?),* $(,)?) => {{
        let _is_complete = |value: $name| match value {
            $($name::$variant { .. } => (),)*
        };
        vec![$($name::$variant $(($($field),*))?),*]
    }};
}

/// Like `each_variant!`, for each group of actions, and then for the actions without a group.
macro_rules! each_action {
    ($($group:ident: $($variant:ident $(($($field:expr),*))?),*;)*
        => $($single:ident $(($($value:expr),*))?),*) => {{
        let _is_complete = |action: Action| match action {
            $(Action::$group(_) => (),)*
            $(Action::$single { .. } => (),)*
        };
        let mut all = vec![$(Action::$single $(($($value),*))?),*];
        $(all.extend(each_variant![$group: $($variant $(($($field),*))?),*]
            .into_iter().map(Action::$group));)*
        all
    }};
}

pub(super) struct Input<'w> {
    /// The session that gets the input.
    pub session: &'w Session,
    /// The session that the ids come from.
    pub source: &'w Session,
    pub dice: &'w mut Dice,
}

impl Input<'_> {
    /// Returns one action of each kind.
    pub fn actions(&mut self) -> Vec<Action> {
        let (setting, value) = self.setting_and_value();
        let (interventions, event) = (self.source.link.interventions.len(), self.event());
        each_action![
            Move: To(self.event()), By(self.offset()), Part(self.offset()), Home, End;
            Play: Step, StepBack, Toggle, NextPart, Pause, Tick;
            Pace: Speed(self.any(&[0, 25, 100, u16::MAX])), Present(!self.dice.one_in(4));
            Live: Advance(self.time()), Seek(self.time()), Cue(self.part());
            Select: Target(self.maybe(Self::target)), Hover(self.maybe(Self::target)), ToggleClocks;
            Inspect:
                CurrentEvent, CompareWithCurrentEvent, ToggleCut,
                Next(self.any(&each_variant![SelectionKind: Message, Node])),
                CellOrigin(self.node(), "log".to_string(), "1".to_string()),
                OperatorRows(self.node(), self.any(&[0, 3, usize::MAX])),
                CompareEvents(self.maybe(Self::event)),
                CompareNodes(self.node(), self.maybe(Self::node)),
                Cut(self.maybe(Self::cut));
            Show:
                PreviousRun(!self.dice.one_in(4)), DiscardPreviousRun, Escape,
                Demonstration(self.maybe(Self::showing)),
                AllValues(self.maybe(|_| setting));
            Read: Guess(self.part(), self.guess()), LeaveStory, BackToStory;
            Set:
                Param(setting, self.maybe(|_| value.clone())),
                Params(vec![self.setting_and_value(), self.setting_and_value()]);
            Edit:
                Add(self.act()),
                AddTimed(self.timed_intervention()),
                SetClock(self.node(), self.any(&[i64::MIN, 5_000, i64::MAX]), self.rate()),
                DeliverAt(self.message(), self.time()),
                Replace(self.below(interventions), self.timed_intervention()),
                Remove(self.below(interventions)),
                SwitchLine(self.line(), self.dice.one_in(2)),
                SkipScriptLine(self.below(self.source.trace.interventions.len())),
                UnskipScriptLine(self.below(self.source.trace.interventions.len())),
                SetNotes(vec![Note { event, text: "Why?".into(), stops_playback: true }]),
                TakeOffer, SkipScript, Reset;
            => Open(self.link().into()), Visit(self.link().into())
        ]
    }

    /// Returns the action of a click on an item of the source's scene, or on one of its buttons.
    pub fn click(&mut self) -> Option<Action> {
        let (trace, cursor) = (&self.source.trace, self.source.cursor());
        let scene = self.source.inspector().scene(Room::Wide)?;
        let items = trace.live_click_effects(cursor, &scene).into_iter().map(|(_, click)| click);
        let buttons = trace.live_buttons(cursor).into_iter().filter_map(|button| button.action);
        let all: Vec<ClickEffect> =
            items.chain(buttons.map(|it| ClickEffect::Intervention(String::new(), it))).collect();
        Some(match self.dice.pick(&all)? {
            ClickEffect::Intervention(_, intervention) => {
                self.session.acting().action_to_add(intervention)
            }
            ClickEffect::ChangeSetting(_, name, value) => {
                Action::Set(Set::Param(name, Some(value.to_string())))
            }
            ClickEffect::Menu(node) => Action::Select(Select::Target(Some(Target::Node(*node)))),
            ClickEffect::Rewind(_, event) => Action::Live(Live::Seek(trace.record(*event).time)),
            ClickEffect::SetSceneCue(_, cue) => Action::Live(Live::Cue(cue)),
            ClickEffect::ShowOperatorRows(_, node, operator) => {
                Action::Inspect(Inspect::OperatorRows(*node, *operator))
            }
            ClickEffect::DragSetting(_, name) => {
                let to = lesson::draw::Point::new(self.coordinate(), self.coordinate());
                Action::Set(Set::Param(
                    name,
                    self.session.trace.live_dragged_value(name, Room::Wide, to),
                ))
            }
        })
    }

    pub fn setting(&mut self) -> Action {
        let (name, value) = self.setting_and_value();
        Action::Set(Set::Param(name, Some(value)))
    }

    /// Returns the action of **Show me** for the source's latest change.
    pub fn demonstration(&mut self) -> Option<Action> {
        Some(Action::Show(Show::Demonstration(Some(
            self.source.settings().demonstration_spec_for(self.subject())?,
        ))))
    }

    pub fn target(&mut self) -> Target {
        let all =
            each_variant![Target: Node(self.node()), Event(self.event()), Message(self.message())];
        self.any(&all)
    }

    pub fn node(&mut self) -> NodeId {
        NodeId(self.below(self.source.trace.cast.len()) as u16)
    }

    pub fn event(&mut self) -> u32 {
        self.below(self.source.trace.records.len())
    }

    pub fn message(&mut self) -> u32 {
        self.below(self.source.trace.messages.len())
    }

    pub fn time(&mut self) -> Time {
        let recorded = self.source.trace.record(self.event()).time;
        self.any(&[recorded, recorded, recorded, Time(0), Time(u64::MAX)])
    }

    pub fn coordinate(&mut self) -> f64 {
        self.any(&[0.0, 300.0, -1e9, f64::MAX, f64::INFINITY, f64::NAN])
    }

    pub fn any<T: Clone>(&mut self, all: &[T]) -> T {
        self.dice.pick(all).expect("a value").clone()
    }

    fn maybe<T>(&mut self, make: impl FnOnce(&mut Self) -> T) -> Option<T> {
        (!self.dice.one_in(5)).then(|| make(self))
    }

    /// Returns an index into `count` items. Often it is the last one, or beyond it.
    fn below(&mut self, count: usize) -> u32 {
        let last = count.saturating_sub(1) as u32;
        let inside = self.dice.between(0, last.into()) as u32;
        self.any(&[inside, inside, inside, last, last + 1, u32::MAX])
    }

    fn offset(&mut self) -> i32 {
        self.any(&[i32::MIN, -1, 0, 1, 1, i32::MAX])
    }

    fn rate(&mut self) -> u32 {
        self.any(&[0, 1_200_000, u32::MAX])
    }

    fn cut(&mut self) -> Cut {
        Cut::at(&self.source.trace, self.event()).with_frontier(self.node(), self.event())
    }

    fn part(&mut self) -> &'static str {
        let asking = self.source.trace.parts.iter().filter(|part| part.question.is_some());
        let names: Vec<&str> = asking.map(|part| part.name).chain(["none"]).collect();
        self.any(&names)
    }

    fn guess(&mut self) -> Guess {
        let all = each_variant![Guess: Chose(self.below(4) as usize), Skipped];
        self.any(&all)
    }

    fn line(&mut self) -> &'static str {
        let rules = self.source.trace.algorithm.lines().filter(|line| line.rule.is_some());
        let ids: Vec<&str> = rules.map(|line| line.id).chain(["none"]).collect();
        self.any(&ids)
    }

    /// Returns one of the settings above the scene, which tend to change the nodes, with a value.
    fn setting_and_value(&mut self) -> (&'static str, String) {
        let declared = &self.source.declared;
        let shown = declared.storyboard.iter().flat_map(|storyboard| storyboard.shown_settings);
        let shown: Vec<_> = shown.filter_map(|(name, _)| declared.params.get(name)).collect();
        let Some(param) = self.dice.pick(&shown) else { return ("none", "1".to_string()) };
        let (least, most) = param.range_for(&declared.values);
        let number = self.any(&[least, least + 1, least + 2]).min(most);
        let text = match param.kind {
            lesson::Kind::Choice(words) => self.any(words).0.to_string(),
            _ => param.text(param.value_from_amount(number)),
        };
        (param.name, if self.dice.one_in(8) { "NaN".to_string() } else { text })
    }

    pub fn act(&mut self) -> String {
        let Session { trace, declared, .. } = self.source;
        let verb = self.dice.pick(&declared.commands).map_or("none", |command| command.verb);
        let Some(message) = self.dice.pick(&trace.messages) else { return "heal".to_string() };
        let span = self.any(&[Span(0), Span(9_000), Span(u64::MAX)]);
        let fault =
            self.any(&each_variant![MessageFault: Drop, Duplicate, Hold, Deliver, Delay(span)]);
        // `AnyIntervention` is not exhaustive, so the compiler cannot check this list.
        let all = [
            AnyIntervention::Command(self.node().into(), verb, Vec::new()),
            AnyIntervention::Crash(self.node().into()),
            AnyIntervention::CrashAfter(self.node().into(), self.below(2)),
            AnyIntervention::Restart(self.node().into()),
            AnyIntervention::Pause(self.node().into()),
            AnyIntervention::Resume(self.node().into()),
            AnyIntervention::Partition(vec![vec![self.node().into()]]),
            AnyIntervention::CutConnections(vec![self.node().into()], vec![self.node().into()]),
            AnyIntervention::Heal,
            AnyIntervention::SetClock(self.node().into(), self.offset().into(), self.rate()),
            AnyIntervention::SetFsyncLatency(self.node().into(), Some(span)),
            AnyIntervention::MessageFault(message.name, fault),
            AnyIntervention::Repair,
            AnyIntervention::SetTraffic(self.any(&[None, Some(1), Some(u8::MAX)])),
            AnyIntervention::ChaosOn,
            AnyIntervention::ChaosOff,
        ];
        self.any(&all).text(&trace.cast)
    }

    fn timed_intervention(&mut self) -> String {
        format!("{}.{}", self.time().exact(), self.act())
    }

    /// Returns a link that the source offers, or its own, to which Back leads.
    fn link(&mut self) -> Link {
        let source = self.source;
        let branch = source.acting().branch_link(source.intervention_time(), &self.act());
        let embedded = Link { embed: Some("story".to_string()), ..source.address() };
        let mut all =
            vec![source.address(), source.share(), source.story().story_link(), branch, embedded];
        all.extend(source.settings().free_play_link());
        self.any(&all)
    }

    fn subject(&mut self) -> Subject {
        let all = each_variant![Subject:
            Gain, Price, Effect, OwnRun, CountedRun("stale".into(), self.below(9))
        ];
        self.any(&all)
    }

    fn showing(&mut self) -> DemonstrationSpec {
        let (name, value) = self.setting_and_value();
        let settings = vec![(name.to_string(), value)];
        DemonstrationSpec { subject: self.subject(), settings, secondary_settings: Vec::new() }
    }
}
