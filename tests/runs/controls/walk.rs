//! Presses buttons, changes settings, switches modes and undoes, in a seeded random order.

use super::board::Board;
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::live::{AnyIntervention, Dice};
use lesson::{AnyLesson, Kind, Param, Value};
use session::{Action, Live, Move, Play, Read, Select, Session, Set};
use sim::NodeId;
use sim::fault::MessageFault;
use test_catalog::catalog;
use view::Target;

/// Number of controls that one walk uses.
const STEPS: usize = 10;

struct Walk {
    lesson: &'static dyn AnyLesson,
    catalog: Catalog,
    session: Session,
    /// The links that Undo leads to.
    earlier: Vec<Link>,
    dice: Dice,
    /// The actions so far, for the message of a failure.
    log: Vec<String>,
}

/// Plays one sequence. Asserts that no step gives a complaint, that `check` accepts each
/// scoreboard, and that the final link opens the same moment of the same run.
pub(super) fn walk(lesson: &'static dyn AnyLesson, seed: u64, check: fn(&Board<'_>)) {
    let (catalog, mut dice) = (catalog(), Dice::new(seed, 0, 0));
    let chapter = dice.pick(lesson.storyboard().expect("a storyboard").chapters).unwrap();
    let link = if dice.one_in(4) { chapter.link(lesson.about().name) } else { lesson.free_play() };
    let (log, session) = (vec![link.to_string()], Session::open(&catalog, link).unwrap());
    let mut walk = Walk { lesson, catalog, session, earlier: Vec::new(), dice, log };
    for _ in 0..STEPS {
        match walk.dice.between(0, 11) {
            0..=4 => walk.press(),
            5..=7 => walk.change_setting(),
            8 => walk.switch_mode(),
            9 => walk.undo(),
            10 => walk.flip_switch(),
            _ => walk.touch_scene(),
        }
        walk.wait();
        let session @ Session { link, trace, .. } = &walk.session;
        for event in
            [session.cursor(), trace.last()].into_iter().filter(|_| session.live().is_some())
        {
            check(&Board { link, trace, event });
        }
    }
    walk.reopen();
}

impl Walk {
    fn apply(&mut self, action: impl Into<Action>) {
        let action = action.into();
        self.log.push(if let Action::Open(link) = &action {
            format!("Open({link})")
        } else {
            format!("{action:?}")
        });
        self.session = self.session.update(&self.catalog, action);
        let complaints: Vec<_> = self.session.complaints().collect();
        assert!(complaints.is_empty(), "{complaints:?} in {}: {:#?}", self.session.link, self.log);
    }

    fn edit(&mut self, action: Action) {
        self.earlier.push(self.session.link.clone());
        self.apply(action);
    }

    fn undo(&mut self) {
        if let Some(link) = self.earlier.pop() {
            self.apply(Action::Open(Box::new(link)));
        }
    }

    /// Makes an intervention as the page does: in a story, it branches off into free play.
    fn act(&mut self, intervention: &AnyIntervention) {
        let session = &self.session;
        let branch = || {
            session
                .acting()
                .branch_link(session.intervention_time(), &intervention.text(&session.trace.cast))
        };
        self.edit(if session.acting().can_branch() {
            Action::Open(branch().into())
        } else {
            session.acting().action_to_add(intervention)
        });
    }

    fn press(&mut self) {
        let (trace, cursor) = (&self.session.trace, self.session.cursor());
        let buttons = match self.session.live() {
            Some(_) => trace.live_buttons(cursor),
            None => self.lesson.buttons(trace, cursor),
        };
        let interventions: Vec<AnyIntervention> =
            buttons.into_iter().filter_map(|it| it.action).collect();
        if let Some(intervention) = self.dice.pick(&interventions) {
            self.act(intervention);
        }
    }

    fn flip_switch(&mut self) {
        let Some(run) = self.session.trace.live() else { return };
        let [traffic, chaos] = run.journal.traffic_and_chaos_at(self.session.intervention_time());
        let intervention = if run.setup.traffic_interval_and_text.is_some() && !self.dice.one_in(3)
        {
            AnyIntervention::SetTraffic((!traffic).then_some(run.traffic_version))
        } else if chaos {
            AnyIntervention::ChaosOff
        } else {
            AnyIntervention::ChaosOn
        };
        self.act(&intervention);
    }

    /// Disturbs the latest message, or selects a node and perhaps stops it.
    fn touch_scene(&mut self) {
        let (trace, cursor) = (self.session.trace.clone(), self.session.cursor());
        let node = NodeId(self.dice.between(0, trace.cast.len() as u64 - 1) as u16);
        let latest = trace.messages.iter().rfind(|it| it.send_event <= cursor);
        match (self.dice.between(0, 3), latest) {
            (0, Some(message)) => {
                self.act(&AnyIntervention::MessageFault(message.name, MessageFault::Hold))
            }
            (1, _) => self.act(&AnyIntervention::crash(node)),
            _ => self.apply(Select::Target(Some(Target::Node(node)))),
        }
    }

    fn change_setting(&mut self) {
        let declared = self.session.declared.clone();
        let names = self.lesson.storyboard().unwrap().shown_settings.iter();
        let shown = names.filter_map(|(name, _)| declared.params.get(name));
        let shown: Vec<&Param> = shown.filter(|it| it.applies(&declared.values)).collect();
        let Some(param) = self.dice.pick(&shown) else { return };
        let text = any_text(param, param.range_for(&declared.values), &mut self.dice);
        self.edit(Action::Set(Set::Param(param.name, text)));
    }

    fn switch_mode(&mut self) {
        self.earlier.clear();
        self.apply(match self.session.live() {
            Some(_) => Action::Read(Read::BackToStory),
            None => Action::Open(self.session.settings().free_play_link().unwrap().into()),
        });
    }

    fn wait(&mut self) {
        let Some(run) = self.session.trace.live() else {
            let event = self.dice.between(0, self.session.trace.last().into());
            return self.apply(Move::To(event as u32));
        };
        let time = self
            .session
            .intervention_time()
            .after(run.setup.span_of_screen_ms(self.dice.between(0, 4_000)));
        if !self.session.is_playing() {
            self.apply(Play::Toggle);
        }
        self.apply(Live::Advance(time));
    }

    fn reopen(&self) {
        let view = |session: &Session| {
            let (event, now) = (session.cursor(), session.intervention_time());
            let live = session.trace.live().map(|run| {
                (run.scores_at(event).collect::<Vec<_>>(), run.journal.feed_at(event, now, 99))
            });
            (
                event,
                now,
                session.trace.record(event).running_digest,
                live,
                session.complaints().count(),
            )
        };
        let text = self.session.share().to_string();
        let reopened = Session::open(&self.catalog, Link::parse(&text)).unwrap();
        assert_eq!(view(&reopened), view(&self.session), "{text}: {:#?}", self.log);
    }
}

/// Returns what a learner may enter for `param`: often an end of its range, or a value beyond it.
pub(super) fn any_text(
    param: &Param,
    (least, most): (i64, i64),
    dice: &mut Dice,
) -> Option<String> {
    let value = match (param.kind, dice.between(0, 9)) {
        (_, 0) => return dice.one_in(2).then(|| "nonsense".to_string()),
        (Kind::Choice(words), _) => Value::Choice(dice.pick(words)?.0),
        (Kind::Subset(words), _) => Value::Subset(1 << dice.between(0, words.len() as u64) >> 1),
        (_, 1) if param.can_be_off => Value::Off,
        (_, 2) => param.value_from_amount(most.saturating_mul(2)),
        (_, 3) => param.value_from_amount(most),
        (_, 4) => param.value_from_amount(least),
        _ => param.value_from_amount(
            least + dice.between(0, (most - least) as u64) as i64 / dice.between(1, 9) as i64,
        ),
    };
    Some(param.text(value))
}
