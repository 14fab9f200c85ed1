//! Checks that playback follows the narration tables: in every chapter, whose subtitles are golden
//! files, and in sampled settings, faults and rules.

use super::sentences::absent_names;
use super::ways::words;
use super::*;
use crate::golden;
use lesson::run::Trace;
use lesson::run::trace::RecordKind;
use session::clip::{Clip, Kind};
use session::{Move, Play};
use std::fmt::Write;
use view::narration::{Importance, Row, Table};
use view::stage::SceneRenderer;

const PART_MAX_MS: f64 = 20_000.0;

/// The clips under one subtitle, or in one silence.
struct Caption<'s> {
    words: Option<String>,
    sessions: &'s [Session],
}

impl Caption<'_> {
    fn moves(&self) -> impl Iterator<Item = &Clip> {
        let clips = self.sessions.iter().filter_map(Session::clip).map(|clip| &**clip);
        clips.filter(|clip| matches!(clip.kind, Kind::Move | Kind::KeyMoment(_)))
    }

    fn events(&self) -> Vec<u32> {
        self.moves().flat_map(|clip| clip.from + 1..=clip.to).collect()
    }
}

fn captions(clips: &[Session]) -> Vec<Caption<'_>> {
    let same = clips.chunk_by(|one, next| words(one) == words(next));
    same.map(|sessions| Caption { words: words(&sessions[0]), sessions }).collect()
}

/// Plays a story with **Next part**. Returns the clips that lead to each part, and that part.
fn parts(viewing: ViewOptions, link: &Link) -> Vec<(Vec<Session>, Session)> {
    let mut all = Vec::new();
    let mut session = open(link.clone());
    while !is_over(&session) {
        all.push(watch_in(viewing, &session, Action::Play(Play::NextPart)));
        session = all[all.len() - 1].1.clone();
    }
    all
}

fn chapter_ms(link: &Link) -> f64 {
    parts(LAPTOP, link).iter().map(|(clips, _)| total_ms(clips)).sum()
}

#[test]
fn the_subtitles_of_every_chapter_are_golden_and_few_say_that_something_is_received() {
    let counts = std::sync::Mutex::new((0, 0));
    check_patterns(|lesson| {
        let mut text = String::new();
        let mut faults = Vec::new();
        for (number, link) in (1..).zip(chapters(lesson)) {
            writeln!(text, "== Chapter {number}").unwrap();
            for (clips, arrived) in parts(LAPTOP, &link) {
                for words in captions(&clips).into_iter().filter_map(|it| it.words) {
                    let counts = &mut *counts.lock().unwrap();
                    *counts = (counts.0 + 1, counts.1 + usize::from(words.contains("receives")));
                    writeln!(text, "  {words}").unwrap();
                }
                writeln!(text, "[{}]", arrived.story().part().unwrap().id).unwrap();
                if total_ms(&clips) > PART_MAX_MS {
                    faults.push(format!("{}: takes {:.0} ms", arrived.link, total_ms(&clips)));
                }
            }
        }
        for (id, _, label) in lesson.story().unwrap().fast_forwarded_events() {
            if !text.contains(&format!("Fast forward: {label}\n")) {
                faults.push(format!("{} {id}: never fast-forwards", lesson.about().name));
            }
        }
        let name = format!("{}/subtitles.txt", lesson.about().name);
        faults.extend(golden::check(&name, &text).err());
        faults
    });
    let (all, receiving) = counts.into_inner().unwrap();
    assert!(all > 500 && 10 * receiving <= all, "{receiving} of {all}");
}

#[test]
fn the_main_chapters_play_within_their_times() {
    let catalog = catalog();
    let main = ["vector-clock", "two-phase-commit", "quorum", "failure-detector"];
    let links = main.into_iter().flat_map(|name| chapters(catalog.get(name).unwrap()));
    let recoveries = ["during-split", "after-split", "told-one", "reads-commit", "sends-again"];
    let (mut main_ms, mut recovery_ms) = (0.0, 0.0);
    for (clips, arrived) in links.flat_map(|link| parts(LAPTOP, &link)) {
        let is_recovery = recoveries.contains(&arrived.story().part().unwrap().id);
        *(if is_recovery { &mut recovery_ms } else { &mut main_ms }) += total_ms(&clips);
    }
    assert!(main_ms <= 420_000.0 && recovery_ms <= 50_000.0, "{main_ms} and {recovery_ms}");
    for (name, max_ms) in [("raft", 85_000.0), ("lease", 65_000.0)] {
        let ms = chapter_ms(&Link::parse(&format!("{name}?chapter=2")));
        assert!(ms <= max_ms, "{name}: {ms}");
    }
}

/// Whether the state before `event`, drawn at the time of that event, differs from that after it,
/// or the event's message is drawn. `session` is on its way through that event.
fn is_drawn(session: &Session, event: u32, room: Room) -> bool {
    let (trace, direction) = (&session.trace, session.story().scene_options());
    let record = trace.record(event);
    let draw = |at| trace.state_queries().scene_at(trace, (at, record.time), room, &direction);
    let Some((before, after)) = draw(event - 1).zip(draw(event)) else { return true };
    let has_message = before.capsules.iter().any(|it| Some(it.message.id) == record.message);
    before != after || has_message
}

/// Whether `event` is told although the scene may not show it.
fn is_always_told(trace: &Trace, event: u32) -> bool {
    let record = trace.record(event);
    let has_no_effect = record
        .intervention
        .is_some_and(|intervention| trace.interventions[intervention as usize].no_effect.is_some());
    record.kind == RecordKind::Fault
        || has_no_effect
        || trace.fault_intervals.iter().any(|it| it.start_event == event)
}

/// Whether the picture shows `event` with all that its subtitle names.
fn is_shown(session: &Session, row: &Row, event: u32, room: Room) -> bool {
    let (trace, options) = (&*session.trace, &session.story().scene_options());
    let camera = SceneRenderer { trace, room, options, painter: None };
    let Some((before, after)) = camera.scene_after(event - 1).zip(camera.scene_after(event)) else {
        return true;
    };
    row.is_shown(trace, event, camera.visible_change(event, [&before, &after], Default::default()))
}

/// Returns the key events that a fast-forward without a label skips. Only a row that has spoken
/// three times in this range may be skipped, or one that has spoken at all in a changed run.
fn skipped_key_events(clips: &[Session], room: Room) -> Vec<String> {
    let Some(trace) = clips.first().map(|it| &*it.trace) else { return Vec::new() };
    let table = Table::of(trace);
    let spoken = captions(clips).into_iter().filter(|it| it.words.is_some());
    let spoken: Vec<Vec<u32>> = spoken.map(|it| it.events()).collect();
    let least = if clips[0].chapter().is_some() && !clips[0].story().is_changed() { 3 } else { 1 };
    let mut faults = Vec::new();
    for session in clips.iter().filter(|it| words(it).as_deref() == Some("Fast forward")) {
        let clip = session.clip().unwrap();
        for event in clip.from + 1..=clip.to {
            let row = table.row(trace, event);
            let has_row = |events: &&Vec<u32>| events.iter().any(|it| table.row(trace, *it) == row);
            let is_told = || spoken.iter().filter(has_row).count() >= least;
            let repeats = || (1..event).filter(|it| table.row(trace, *it) == row).count() >= 3;
            if row.importance == Importance::Key
                && !is_told()
                && !(repeats() && spoken.iter().any(|it| has_row(&it)))
                && is_shown(session, row, event, room)
            {
                faults.push(format!("skips event {event}: {}", trace.record(event).text));
            }
        }
    }
    faults
}

/// Returns the values of `event` that the plural subtitle of `row` has to contain.
fn named_values(trace: &Trace, row: &Row, event: u32) -> Vec<String> {
    let record = trace.record(event);
    let template = row.source.split('|').nth(3).unwrap_or_default();
    let message = record.message.map(|id| &trace.messages[id as usize]);
    let sent = record.sent.first().map(|id| &trace.messages[*id as usize]);
    let code = |node| trace.name(node).rsplit(' ').next().unwrap().to_string();
    let values = [
        ("{from}", message.map(|it| code(it.name.from))),
        ("{to}", sent.map(|it| code(it.name.to))),
        ("{message}", message.map(|it| trace.message_title(it).to_string())),
        ("{sent}", sent.map(|it| trace.message_title(it).to_string())),
        ("{note}", record.notes.first().map(|note| note.text.clone())),
    ];
    values.into_iter().filter(|(name, _)| template.contains(name)).filter_map(|it| it.1).collect()
}

/// Returns the faults of a subtitle: it is about a hidden event, it names a node that is not drawn,
/// or it is not true of each of its events.
fn subtitle_faults(caption: &Caption, arrived: &Session, room: Room) -> Vec<String> {
    let (events, session) = (caption.events(), &caption.sessions[0]);
    let is_title = |words: &&String| arrived.trace.parts.iter().any(|it| it.title == *words);
    let Some((words, first)) =
        caption.words.as_ref().filter(|it| !is_title(it)).zip(events.first())
    else {
        return Vec::new();
    };
    let (trace, table) = (&*session.trace, Table::of(&session.trace));
    let row = table.row(trace, *first);
    let mut faults = Vec::new();
    if !is_always_told(trace, *first) {
        let on_its_way = press(&press(arrived, Move::To(first - 1)), Play::Toggle);
        if !is_drawn(session, *first, room) && !is_drawn(&on_its_way, *first, room) {
            faults.push(format!("“{words}” is about the hidden event {first}"));
        }
        let absent =
            session.inspector().scene(room).map(|scene| absent_names(&scene, trace, words));
        faults.extend(absent.into_iter().flatten());
    }
    for event in events.iter().filter(|it| events.len() > 1 && table.row(trace, **it) == row) {
        let has = |value: &String| words.to_lowercase().contains(&value.to_lowercase());
        let missing = named_values(trace, row, *event).into_iter().find(|it| !has(it));
        if let Some(value) = missing.filter(|_| is_shown(session, row, *event, room)) {
            faults.push(format!("“{words}” covers event {event}, which has “{value}”"));
        }
    }
    faults
}

fn faults(viewing: ViewOptions, link: &Link) -> Vec<String> {
    let room = viewing.room.unwrap();
    let mut all = Vec::new();
    for (clips, arrived) in parts(viewing, link) {
        let mut faults = skipped_key_events(&clips, room);
        for caption in captions(&clips) {
            faults.extend(subtitle_faults(&caption, &arrived, room));
        }
        all.extend(faults.into_iter().map(|fault| format!("{}: {fault}", arrived.link)));
    }
    all
}

#[test]
fn no_key_event_is_skipped_and_each_subtitle_is_true_of_what_the_picture_shows() {
    check_runs(faults);
}

#[test]
fn chapters_with_a_rule_off_keep_those_rules_too() {
    check_patterns(|lesson| {
        let links = crate::runs::fault_search::without_each_rule(lesson);
        effort::thin(2, links).iter().flat_map(|(_, link)| faults(LAPTOP, link)).collect()
    });
}

/// Returns the subtitles from the moment of `link` to the next part.
fn subtitles(link: &str) -> Vec<String> {
    let (clips, _) = watch(&at(link), Action::Play(Play::NextPart));
    captions(&clips).into_iter().filter_map(|caption| caption.words).collect()
}

#[test]
fn the_causes_that_the_chapters_are_about_are_told() {
    for (link, expected) in [
        ("raft?chapter=2&part=3", "Node C commits it"),
        ("quorum?chapter=3&part=5", "writes its result back"),
        ("quorum?chapter=3&part=6", "overwrites"),
        ("2pc?chapter=3&part=5", "from its log"),
        ("2pc?chapter=3&part=7", "takes over"),
        ("2pc?chapter=1&part=2", "crashes before sending CREDIT"),
        ("lease?chapter=2&part=8", "the lease expires"),
        ("lease?chapter=2&part=4", "from its own copy"),
        ("failure-detector?chapter=3&part=4", "suspects the silent member"),
        ("vector-clock?chapter=3&part=3", "counts twice"),
    ] {
        let all = subtitles(link);
        assert!(all.iter().any(|words| words.contains(expected)), "{link}: {all:?}");
    }
}

#[test]
fn a_crash_in_mid_step_and_a_fault_without_effect_are_told_in_any_pattern() {
    let embedded = |link: &str| {
        let (clips, _) = watch(&at(&format!("{link}&embed=1&at=0")), Action::Play(Play::Toggle));
        clips.iter().filter_map(words).collect::<Vec<_>>().join(" ")
    };
    let cut_short = embedded("quorum?skip=all&do=1ms.crash.B.0~5ms.write.A.latex");
    assert!(cut_short.contains("Clinic B crashes in the middle"), "{cut_short}");
    let no_effect = embedded("quorum?skip=all&do=1ms.restart.B~5ms.write.A.latex");
    assert!(no_effect.contains("Clinic B restarts. It has no effect"), "{no_effect}");
}
