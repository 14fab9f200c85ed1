//! Checks what films show and for how long, in every chapter and in samples of other runs.

use crate::plan::{
    DURATION_MAX_MS, Frame, GIF_FRAME_MS, Plan, VIDEO_FRAME_MS, diagram_window, explained_events,
};
use lesson::draw::Room;
use lesson::link::Link;
use lesson::run::trace::MessageOutcome;
use lesson::storyboard::Chapter;
use session::clip::{Kind, reading_ms};
use session::footage::{FilmExtent, Segment};
use session::{Action, Move, Pace, Read, Session};
use test_catalog::catalog;
use view::axis_fraction_of;

const ROOM: Option<Room> = Some(Room::Presenting);

fn open(link: &str) -> Session {
    Session::open(&catalog(), Link::parse(link)).expect("a known pattern")
}

/// Opens `link` as a button in its pattern does, so that it keeps its adaptive story.
fn by_button(link: &str) -> Session {
    let link = Link::parse(link);
    open(&link.pattern).update(&catalog(), Action::Open(link.into()))
}

fn film(session: &Session, extent: FilmExtent) -> Plan {
    Plan::new(
        session.playback().film_segments(&catalog(), extent, ROOM),
        session.playback().film_speed(),
        GIF_FRAME_MS,
    )
}

/// Returns each chapter with its pattern.
fn chapters() -> Vec<(&'static str, &'static Chapter)> {
    let mut all = Vec::new();
    for lesson in catalog().iter() {
        let chapters = lesson.storyboard().map_or(&[][..], |it| it.chapters);
        all.extend(chapters.iter().map(|chapter| (lesson.about().name, chapter)));
    }
    all
}

fn rests(film: &Plan) -> impl Iterator<Item = &Segment> {
    film.footage.iter().filter(|it| it.clip.kind == Kind::Reading)
}

fn words(segment: &Segment) -> &str {
    segment.clip.subtitle.as_deref().unwrap_or_default()
}

fn ms_of(film: &Plan, is_counted: impl Fn(&Frame) -> bool) -> u32 {
    film.frames.iter().filter(|frame| is_counted(frame)).map(|frame| frame.ms).sum()
}

fn has_key_moment(film: &Plan) -> bool {
    film.footage.iter().any(|it| matches!(it.clip.kind, Kind::KeyMoment(_)))
}

/// Returns the ways in which `film` is not fit for a slide.
fn loop_faults(film: &Plan) -> Vec<String> {
    let mut faults = Vec::new();
    if film.ms() > 25_000 {
        faults.push(format!("it lasts {} ms", film.ms()));
    }
    let picture = |frame: &Frame| film.scene(frame).map(|scene| scene.items_back_to_front());
    let first = picture(&film.frames[0]);
    let mut early = film.frames.iter().take_while(|frame| frame.at_ms <= 1_000);
    if first.is_some() && early.all(|frame| picture(frame) == first) {
        faults.push("it starts with a still picture".to_string());
    }
    let resting_ms = ms_of(film, |it| film.footage[it.segment].clip.kind == Kind::Reading);
    if resting_ms > 5_200 && 2 * resting_ms > film.ms() {
        faults.push(format!("it rests for {resting_ms} of {} ms", film.ms()));
    }
    let subtitle = |frame: &Frame| words(&film.footage[frame.segment]);
    for frames in film.frames.chunk_by(|a, b| subtitle(a) == subtitle(b)) {
        let (text, ms) = (subtitle(&frames[0]), frames.iter().map(|it| it.ms).sum::<u32>());
        if !text.is_empty() && f64::from(ms + 1) < reading_ms(text).min(5_000.0) {
            faults.push(format!("“{text}” stays for {ms} ms"));
        }
    }
    if film.footage.last().is_none_or(|last| words(last).is_empty()) {
        faults.push("it ends without words".to_string());
    }
    faults
}

#[test]
fn the_default_film_of_every_part_is_fit_for_a_slide() {
    let mut faults = Vec::new();
    for (pattern, chapter) in chapters() {
        for (index, part) in chapter.parts.iter().enumerate() {
            let session = open(&chapter.part_link(pattern, index).to_string());
            let film = film(&session, FilmExtent::Loop);
            let mut found = loop_faults(&film);
            // A part before any event can only be the picture from which a film sets out.
            let is_opening = part.event == chapter.parts[0].event && part.run_buttons.is_empty();
            let last = &film.footage[film.footage.len() - 1];
            if last.title != part.title && !is_opening {
                found.push(format!("it ends with “{}”", last.title));
            }
            let story = catalog().get(pattern).and_then(|lesson| lesson.story());
            let mut moments = story.into_iter().flat_map(|story| story.all_key_moments());
            let has_one = moments.any(|it| chapter.parts.iter().any(|part| part.id == it.part));
            if index == 0 && has_one && !has_key_moment(&film) {
                found.push("it lacks the key moment".to_string());
            }
            faults.extend(found.iter().map(|it| format!("{pattern}, {}: {it}", part.id)));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn the_default_film_of_any_other_run_is_fit_for_a_slide() {
    let mut sessions = Vec::new();
    for lesson in catalog().iter() {
        let name = lesson.about().name;
        let adaptive = open(&format!("{name}?seed=1"));
        let middle = adaptive.update(&catalog(), Move::To(adaptive.trace.last() / 2));
        sessions.extend([middle.update(&catalog(), Read::LeaveStory), middle, adaptive]);
        let experiment = lesson.tables().experiments.last().map(|it| it.opening_link(name));
        sessions.extend(experiment.map(|link| open(&link.to_string())));
    }
    let links = [
        "quorum?chapter=2&at=15",
        "quorum?chapter=2&at=end",
        "quorum?chapter=2&r=1&w=5&at=10",
        "quorum?chapter=2&note=5.Look&at=5",
        "two-phase-commit?exercise=blocked",
        "two-phase-commit?live=on&do=23ms.transfer.C.N1.N2.1000&skip=all&at=300ms",
    ];
    sessions.extend(links.map(open));
    let faults = sessions.iter().flat_map(|session| {
        let found = loop_faults(&film(session, FilmExtent::Loop));
        found.into_iter().map(|fault| format!("{}: {fault}", session.link))
    });
    let faults: Vec<String> = faults.collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// The film is the same from the chapter's first part as from its last, which may be another run.
#[test]
fn a_chapters_film_shows_each_text_at_its_own_event_of_its_own_run() {
    for (pattern, chapter) in chapters() {
        for start in [0, chapter.parts.len() - 1] {
            let session = open(&chapter.part_link(pattern, start).to_string());
            let film = film(&session, FilmExtent::Whole);
            assert!(film.ms() <= DURATION_MAX_MS, "{}: {} ms", session.link, film.ms());
            assert_eq!(rests(&film).count(), chapter.parts.len(), "{}", session.link);
            for (rest, part) in rests(&film).zip(chapter.parts) {
                let own = (chapter.link(pattern), part.event);
                let (link, event) = part.further_run(pattern).unwrap_or(own);
                let text: String = part.text_segments().map(|(piece, _)| piece).collect();
                assert!(rest.session.link.same_run_in_any_order(&link), "{pattern}: {}", part.id);
                assert_eq!((&*rest.title, words(rest), rest.clip.to), (part.title, &*text, event));
            }
        }
    }
}

#[test]
fn a_changed_chapters_film_keeps_the_change_and_plays_the_further_runs() {
    let session = open("quorum?chapter=2&r=4");
    let film = film(&session, FilmExtent::Whole);
    let parts = &session.chapter().expect("a chapter").1.parts;
    assert!(rests(&film).map(|rest| &*rest.title).eq(parts.iter().map(|part| part.title)));
    for (rest, part) in rests(&film).zip(parts) {
        let link = part.further_run("quorum").map_or(session.link.clone(), |(link, _)| link);
        assert!(rest.session.link.same_run_in_any_order(&link), "{}", part.id);
    }
}

#[test]
fn no_range_and_no_still_shows_a_text_about_another_run() {
    for (pattern, chapter) in chapters() {
        let is_further = |index: &usize| chapter.parts[*index].further_run(pattern).is_some();
        for index in (0..chapter.parts.len()).filter(is_further) {
            let part = &chapter.parts[index];
            let session = open(&chapter.part_link(pattern, index).to_string());
            let (link, event) = part.further_run(pattern).expect("a further run");
            let still = session.playback().still_segment(&catalog(), ROOM);
            assert!(still.session.link.same_run_in_any_order(&link), "{pattern}: {}", part.id);
            assert_eq!((&*still.title, still.clip.to), (part.title, event));
            if part.is_in_chapter_run() {
                let range = film(&session, FilmExtent::Events(part.event, part.event));
                assert!(rests(&range).all(|rest| rest.title != part.title), "{}", part.id);
            }
        }
    }
}

#[test]
fn a_film_goes_from_an_event_to_another() {
    for lesson in catalog().iter() {
        let session = open(lesson.about().name);
        let last = session.trace.last();
        let part = film(&session, FilmExtent::Loop).events_of(&session);
        for (from, to) in
            [(session.trace.opening_event, last), part, (3, 3), (5, 9), (9, 5), (2, 9_999)]
        {
            let film = film(&session, FilmExtent::Events(from, to));
            let (frames, context) = (&film.frames, format!("{}: {from} to {to}", session.link));
            let (first, end) = (frames[0], frames[frames.len() - 1]);
            assert_eq!((first.event, end.event), (from.min(to), to.min(last)), "{context}");
            for pair in frames.windows(2) {
                assert!(pair[0].time <= pair[1].time, "{context}: {pair:?}");
                assert!(pair[0].event <= pair[1].event, "{context}: {pair:?}");
                assert!(pair[0].segment <= pair[1].segment, "{context}: {pair:?}");
            }
            for frame in frames {
                // Programs differ in how they play a GIF's shorter delays.
                assert!((50..=500).contains(&frame.ms), "{context}: {frame:?}");
                let clip = &film.footage[frame.segment].clip;
                assert!(clip.from <= frame.event, "{context}: {frame:?}");
            }
        }
    }
}

#[test]
fn the_story_is_told_at_a_readable_pace() {
    let session = open("quorum");
    let footage = session.playback().film_segments(&catalog(), FilmExtent::Whole, ROOM);
    let film = Plan::new(footage, 100, VIDEO_FRAME_MS);
    for (index, rest) in
        film.footage.iter().enumerate().filter(|it| it.1.clip.kind == Kind::Reading)
    {
        // 240 words a minute.
        let needed_ms = 250 * words(rest).split(' ').count() as u32;
        assert!(ms_of(&film, |frame| frame.segment == index) >= needed_ms, "{}", rest.title);
    }
}

#[test]
fn the_readers_speed_sets_the_length() {
    let session = open("two-phase-commit?chapter=2");
    for extent in [FilmExtent::Loop, FilmExtent::Whole] {
        let ms = |speed| film(&session.update(&catalog(), Pace::Speed(speed)), extent).ms();
        let ratios = [50, 200].map(|speed| f64::from(ms(speed)) / f64::from(ms(100)));
        assert!((1.9..=2.0).contains(&ratios[0]) && (0.5..0.56).contains(&ratios[1]), "{ratios:?}");
    }
}

#[test]
fn the_film_of_a_long_run_is_over_the_limit() {
    let film = film(&open("state-machine-replication?seed=1&note=0.Look"), FilmExtent::Whole);
    assert!(film.ms() > DURATION_MAX_MS, "{}", film.ms());
}

/// Each message is slow enough to follow, without making the film mostly static.
#[test]
fn a_message_is_slow_enough_to_follow() {
    let session = by_button("quorum?seed=1");
    // The events from a doctor's request to its response.
    let (from, to) = (12, 20);
    let film = film(&session, FilmExtent::Events(from, to));
    let within = session.trace.messages.iter().filter_map(|message| match message.outcome {
        MessageOutcome::Arrived(end) if message.send_event >= from && end <= to => {
            Some((message.send_event, end))
        }
        _ => None,
    });
    let within: Vec<(u32, u32)> = within.collect();
    assert!(within.len() >= 6, "{within:?}");
    let clip = |frame: &Frame| &film.footage[frame.segment].clip;
    let moves = |frame: &Frame| clip(frame).kind != Kind::Reading;
    for (sent, end) in within {
        let ms = ms_of(&film, |it| moves(it) && clip(it).to >= sent && clip(it).from < end);
        // A message rests on its track during the events before its arrival.
        // A key event takes 2 s, and longer only while its subtitle is being read.
        let arrival = film.footage.iter().find(|it| it.clip.to >= end).expect("a clip");
        let subtitle_ms = reading_ms(words(arrival)).max(2_000.0) as u32 + GIF_FRAME_MS;
        let longest_ms = u32::max(2_000 * (end - sent), subtitle_ms);
        assert!((700..longest_ms).contains(&ms), "{sent} to {end}: {ms}");
    }
    let moving_ms = ms_of(&film, moves);
    assert!((6_000..17_000).contains(&moving_ms), "{moving_ms}");
    assert!((15_000..40_000).contains(&film.ms()), "{}", film.ms());
}

#[test]
fn a_film_has_the_key_moment_and_a_still_has_its_result() {
    let session = open("vector-clock?at=4");
    let is_dimmed = |film: &Plan, frame: &Frame| {
        film.scene(frame).unwrap().item("server-1").unwrap().opacity < 0.5
    };
    let film = film(&session, FilmExtent::Events(3, 4));
    let dimmed_ms = ms_of(&film, |frame| is_dimmed(&film, frame));
    assert!((2_000..2_900).contains(&dimmed_ms), "{dimmed_ms}");
    let still = Plan::still(session.playback().still_segment(&catalog(), ROOM));
    assert!(!is_dimmed(&still, &still.frames[0]));
}

/// A film shows the text of each story part, but not the question that the page asks there.
#[test]
fn a_film_asks_nothing() {
    let session = open("quorum");
    let film = film(&session, FilmExtent::Whole);
    let asking = session.trace.parts.iter().filter(|part| part.question.is_some());
    let asking: Vec<_> = asking.filter(|part| part.trigger_event.is_some()).collect();
    assert!(!asking.is_empty());
    for part in asking {
        let question = part.question.as_ref().map_or("", |asked| asked.question.as_str());
        assert!(film.footage.iter().all(|it| it.title != question && words(it) != question));
        assert_eq!(rests(&film).filter(|it| words(it) == part.text).count(), 1, "{}", part.title);
    }
}

/// A loop ends at the event where the story stops, and has the way from the stop before it.
#[test]
fn a_part_leads_to_its_stop() {
    for (link, (latest_start, end)) in [
        ("quorum?seed=1", (0, 1)),
        ("quorum?seed=1&at=1", (0, 1)),
        // The scene does not show event 3.
        ("quorum?seed=1&at=10", (3, 10)),
        ("quorum?seed=1&at=11", (10, 11)),
        ("quorum?seed=1&at=12", (11, 12)),
        ("quorum?seed=1&at=15", (12, 20)),
        ("quorum?seed=1&at=20", (12, 20)),
        ("quorum?seed=1&at=end", (24, 26)),
        // In a chapter, two parts may share an event.
        ("quorum?at=20", (19, 20)),
    ] {
        let session = by_button(link);
        let (from, to) = film(&session, FilmExtent::Loop).events_of(&session);
        assert!(from <= latest_start && to == end, "{link}: {from} to {to}");
    }
    let raft = by_button("state-machine-replication?seed=1");
    let elected = raft.trace.parts.iter().find(|part| part.name == "leads");
    let elected = elected.and_then(|part| part.trigger_event).expect("an election");
    let film = film(&raft.update(&catalog(), Move::To(elected)), FilmExtent::Loop);
    let (from, to) = film.events_of(&raft);
    assert!(from < elected && to == elected, "{from} to {to}");
    assert_eq!(film.footage[film.footage.len() - 1].title, "A leader is elected");
    assert_eq!(loop_faults(&film), [""; 0], "there is time to read what came of it");
}

/// In free play, texts describe events and have no story titles.
#[test]
fn without_a_story_captions_describe_events() {
    let free = open("quorum").update(&catalog(), Read::LeaveStory);
    let film = film(&free, FilmExtent::Whole);
    assert!(rests(&film).count() > 5 && rests(&film).all(|rest| rest.title.is_empty()));
    assert_eq!(film.events_of(&free), (free.trace.opening_event, free.trace.last()));
}

#[test]
fn a_film_shows_a_teachers_note() {
    let film = film(&open("quorum?note=5.Look"), FilmExtent::Whole);
    assert!(rests(&film).any(|rest| rest.clip.to == 5 && words(rest).ends_with("Look")));
}

#[test]
fn a_slides_diagram_has_the_way_to_its_part_and_the_latest_request() {
    for (pattern, chapter) in chapters() {
        for index in 0..chapter.parts.len() {
            let session = open(&chapter.part_link(pattern, index).to_string());
            let session = session.playback().still_segment(&catalog(), None).session;
            let (trace, cursor) = (&session.trace, session.cursor());
            let (axis, (from, to)) = diagram_window(trace, explained_events(&session), 730.0);
            let interventions =
                trace.interventions.iter().filter_map(|intervention| intervention.event);
            let recent = interventions.filter(|event| *event <= cursor && cursor < event + 40);
            for event in recent.filter(|event| *event > trace.opening_event).chain([cursor]) {
                let share = axis_fraction_of(trace, axis, event);
                assert!(from <= share && share <= to + 1e-9, "{}: event {event}", session.link);
            }
        }
    }
}
