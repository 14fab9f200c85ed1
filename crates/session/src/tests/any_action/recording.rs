//! Writes what seeded sequences of every kind of action give, to the file `$RECORDING`.

use super::Input;
use crate::patterns::catalog;
use crate::teaching::notes::Note;
use crate::{
    Action, Edit, Guess, Inspect, Live, Move, Pace, Play, Read, Select, SelectionKind, Session,
    Set, Show, UndoHistory, ViewOptions,
};
use lesson::draw::Room;
use lesson::link::Link;
use lesson::live::Dice;
use std::fmt::Write;

impl Input<'_> {
    fn kind(&mut self, kind: u64) -> Action {
        match kind {
            0 => Action::Move(Move::To(self.event())),
            1 => Action::Move(Move::By(self.offset())),
            2 => Action::Move(Move::Part(self.offset())),
            3 => Action::Play(Play::Step),
            4 => Action::Play(Play::StepBack),
            5 => Action::Move(Move::Home),
            6 => Action::Move(Move::End),
            7 => Action::Play(Play::Toggle),
            8 => Action::Play(Play::NextPart),
            9 => Action::Play(Play::Pause),
            10 => Action::Play(Play::Tick),
            11 => Action::Pace(Pace::Speed(self.any(&[25, 100, 400]))),
            12 => Action::Select(Select::Target(self.maybe(Self::target))),
            13 => Action::Select(Select::Hover(self.maybe(Self::target))),
            14 => Action::Inspect(Inspect::CompareEvents(self.maybe(Self::event))),
            15 => Action::Inspect(Inspect::CompareNodes(self.node(), self.maybe(Self::node))),
            16 => Action::Inspect(Inspect::CellOrigin(
                self.node(),
                "log".to_string(),
                "1".to_string(),
            )),
            17 => Action::Select(Select::ToggleClocks),
            18 => Action::Inspect(Inspect::CurrentEvent),
            19 => Action::Inspect(Inspect::CompareWithCurrentEvent),
            20 => Action::Escape,
            21 => Action::Inspect(Inspect::Next(
                self.any(&[SelectionKind::Message, SelectionKind::Node]),
            )),
            22 => Action::Inspect(Inspect::Cut(self.maybe(Self::cut))),
            23 => Action::Inspect(Inspect::ToggleCut),
            24 => Action::Show(Show::PreviousRun(!self.dice.one_in(4))),
            25 => Action::Read(Read::LeaveStory),
            26 => Action::Read(Read::BackToStory),
            27 => Action::Read(Read::Guess(self.part(), self.guess())),
            28 => self.setting(),
            29 => Action::Edit(Edit::SwitchLine(self.line(), self.dice.one_in(2))),
            30 => Action::Edit(Edit::Add(self.act())),
            31 => Action::Edit(Edit::SetClock(self.node(), 5_000, 1_200_000)),
            32 => Action::Edit(Edit::AddTimed(self.timed_intervention())),
            33 => Action::Edit(Edit::DeliverAt(self.message(), self.time())),
            34 => Action::Edit(Edit::Replace(self.below(2), self.timed_intervention())),
            35 => Action::Edit(Edit::Remove(self.below(self.source.link.interventions.len()))),
            36 => Action::Edit(Edit::SkipScriptLine(
                self.below(self.source.trace.interventions.len()),
            )),
            37 => Action::Edit(Edit::UnskipScriptLine(
                self.below(self.source.trace.interventions.len()),
            )),
            38 => Action::Edit(Edit::SkipScript),
            39 => {
                let note = Note { event: self.event(), text: "Why?".into(), stops_playback: true };
                Action::Edit(Edit::SetNotes(vec![note]))
            }
            40 => Action::Edit(Edit::Reset),
            41 => Action::Show(Show::DiscardPreviousRun),
            42 => Action::Edit(Edit::TakeOffer),
            43 => Action::Open(self.link().into()),
            44 => Action::Visit(self.link().into()),
            45 => Action::Live(Live::Advance(self.source.trace.record(self.event()).time)),
            46 => Action::Live(Live::Seek(self.time())),
            47 => Action::Live(Live::Cue(self.part())),
            48 => Action::Inspect(Inspect::OperatorRows(self.node(), 0)),
            49 => {
                Action::Set(Set::Params(vec![self.setting_and_value(), self.setting_and_value()]))
            }
            50 => Action::Show(Show::Demonstration(self.maybe(Self::showing))),
            51 => Action::Show(Show::AllValues(self.maybe(|it| it.setting_and_value().0))),
            52 => Action::Pace(Pace::Present(!self.dice.one_in(4))),
            53 => self.demonstration().unwrap_or(Action::Play(Play::Tick)),
            54 => self.click().unwrap_or(Action::Play(Play::Tick)),
            55 => Action::Set(Set::Param(self.setting_and_value().0, None)),
            56 => Action::Edit(Edit::Add(format!(
                "crash.{}",
                self.any(&[0, 1].map(|it| {
                    self.session.trace.cast.get(it).map_or(String::new(), |it| it.code.to_string())
                }))
            ))),
            57 => match self.session.story().question() {
                Some((part, _)) => Action::Read(Read::Guess(
                    part.name,
                    self.any(&[Guess::Chose(0), Guess::Skipped]),
                )),
                None => self.session.transport.action_after_clip(),
            },
            58 => Action::Move(Move::Part(1)),
            59 => Action::Move(Move::Part(-1)),
            _ => self.session.transport.action_after_clip(),
        }
    }
}

fn state(it: &Session) -> String {
    let text = |link: Option<&Link>| link.map(Link::to_string);
    let (head, transport, left) = (&it.playhead, &it.transport, &it.left);
    let mut clips = transport.clone();
    let clips = std::iter::from_fn(|| {
        let clip = clips.clip()?.clone();
        clips.end_clip();
        Some((clip.from, clip.to, clip.ms(), clip.subtitle.clone()))
    });
    let selection = &it.selection;
    format!(
        "{} head={:?} transport={:?} clips={:?} selection={:?} live={:?} story={:?} \
         solving={:?} changes={:?} left={:?}",
        it.link,
        (
            it.cursor(),
            head.previous(),
            head.pending_parts(),
            head.furthest_seen(),
            head.is_paused_midway()
        ),
        (
            it.is_playing(),
            transport.is_held(),
            transport.is_presented(),
            transport.speed(),
            transport.drive() as u8,
            transport.is_in_reading_pause()
        ),
        clips.collect::<Vec<_>>(),
        (
            it.selected(),
            selection.hovered(),
            selection.compared(),
            selection.cut(),
            selection.operator()
        ),
        (
            it.live().map(|it| (it.now, it.latest_reached)),
            it.free_play.cue(),
            it.free_play.inherited(),
            it.free_play.follows_step(),
            it.free_play.clicker().next_stop()
        ),
        (
            it.reading.guesses().iter().collect::<Vec<_>>(),
            text(it.reading.return_link().map(|it| &**it)),
            it.story().part().map(|it| it.id),
            it.story().is_at_last_own_part(),
            it.complaints().count()
        ),
        (it.solving.refusal_reason(), it.solving.awaits_result()),
        (
            it.changes.previous_run().map(|it| it.1),
            it.changes.shows_previous_run(),
            it.changes.setting_in_all_values(),
            it.changes.rejected_value_reason(),
            it.changes.choices().touched(),
            it.settings()
                .demonstration_spec_for(crate::showing::Subject::OwnRun)
                .map(|it| it.text(None))
        ),
        (
            text(left.last_part_link().map(|it| &**it)),
            text(left.free_play_link()),
            text(left.changed_story_link().map(|it| &**it)),
            text(left.detour_origin()),
            text(left.last_what_if_link().map(|it| &**it)),
            left.had_custom_settings()
        ),
    )
}

/// The kinds that a walk draws from, besides all of them.
const MIXES: [&[u64]; 4] = [
    &[],
    &[3, 4, 7, 7, 8, 8, 8, 57, 57, 57, 58, 58, 58, 59, 60, 60, 60, 60, 12, 13, 20, 11, 6],
    &[56, 56, 30, 35, 42, 42, 8, 8, 58, 58, 60, 60, 28, 53, 51, 20, 0, 3, 6, 54, 31],
    &[52, 8, 8, 58, 59, 45, 45, 11, 54, 54, 56, 7, 12, 3, 4, 1, 43, 60, 26],
];

fn walk(start: &Session, seed: u64, out: &mut String) {
    let (catalog, mut dice) = (catalog(), Dice::new(seed, 0, 0));
    let room = [None, None, Some(Room::Wide)][seed as usize % 3];
    let options = ViewOptions { room, reduces_motion: seed % 7 == 0, shows_events: seed % 5 == 0 };
    let (mut session, mut undo) = (start.clone().seen_as(options), UndoHistory::default());
    undo.record_visit(None, &session, None);
    writeln!(out, "== {seed} {}", session.link).unwrap();
    for _ in 0..40 {
        let mix = dice.pick(MIXES[seed as usize % 4]).copied().filter(|_| !dice.one_in(8));
        let kind = mix.unwrap_or_else(|| dice.between(0, 61));
        let undone = (kind == 61).then(|| undo.undo(&session)).flatten();
        let source = if dice.one_in(8) { start } else { &session };
        let action = Input { session: &session, source, dice: &mut dice }.kind(kind);
        let action = undone.map_or(action, |link| Action::Open(link.into()));
        if session.trace.is_imported() && !action.is_allowed_in_logs() {
            continue;
        }
        let needs = (session.rerun_link(&action).map(|it| it.to_string()), action.chunks());
        let next = session.update(&catalog, action.clone());
        undo.record_action((&session, &next), &action, 0.0);
        writeln!(out, "{kind} {} needs={needs:?}", state(&next)).unwrap();
        session = next;
    }
}

#[test]
fn record() {
    let Ok(path) = std::env::var("RECORDING") else { return };
    let (catalog, mut starts) = (catalog(), Vec::new());
    for lesson in catalog.iter() {
        let name = lesson.about().name;
        let exercise = course::exercise::parse_all(name, lesson.tables().exercises);
        let mut links = vec![Link::of(name), lesson.free_play()];
        links.push(Link { embed: Some("1".into()), ..lesson.free_play() });
        links.extend(lesson.tables().experiments.first().map(|it| it.opening_link(name)));
        links.extend(
            exercise.first().map(|it| Link { exercise: Some(it.id.clone()), ..Link::of(name) }),
        );
        let chapters = lesson.storyboard().map_or(&[][..], |it| it.chapters);
        links
            .extend(chapters.last().map(|it| it.part_link(name, it.parts.len().saturating_sub(3))));
        starts.extend(links.into_iter().filter_map(|it| Session::open(&catalog, it)));
    }
    let text = "host,event,msg_id\na,sends,m1\nb,receives,m1\nb,sends,m2\nc,starts,\n";
    let log = patternscope::logs::read_guessing_columns(text).expect("a log");
    starts.extend(vec![Session::of_log(log.executions[0].trace.clone()); 3]);
    let rounds: usize = std::env::var("ROUNDS").map_or(4, |it| it.parse().unwrap());
    let mut file = std::fs::File::create(path).unwrap();
    for round in 0..rounds {
        for (index, start) in starts.iter().enumerate() {
            let mut out = String::new();
            let walk = || walk(start, (index * 101 + round) as u64, &mut out);
            if std::panic::catch_unwind(std::panic::AssertUnwindSafe(walk)).is_err() {
                out += "panic\n";
            }
            std::io::Write::write_all(&mut file, out.as_bytes()).unwrap();
        }
    }
}
