//! The timeline of a film, which is an exported GIF or video. Sets the frame rate, maximum
//! length, captions and reading times. Also picks the events for "This part" and "This chapter".
//!
//! At an event with a caption, the film pauses long enough for the viewer to read the caption. Then
//! a series of short frames, called motion frames, plays on at the pace of the page.

use patternscope::draw::{Room, Scene};
use patternscope::run::Trace;
use patternscope::run::trace::RecordKind;
use patternscope::session::clip::Kind;
use patternscope::session::{Session, Time};

/// Maximum duration of a film. In a chat, nobody watches a longer one.
pub const DURATION_MAX_MS: u32 = 120_000;
/// Frame interval while something moves.
const FRAME_MS: u32 = 100;
/// Limit on the total time of motion. Above it, all clips shrink in proportion.
const MOTION_MAX_MS: f64 = 60_000.0;
/// Minimum and maximum time for which the film pauses at a caption.
const READING_MS: (u32, u32) = (1_200, 8_000);
/// Reading time per word, at 240 words per minute.
const WORD_MS: u32 = 250;
/// If a film is longer than `TARGET_MS`, its reading pauses shrink. Each pause keeps at least the
/// fraction `PAUSE_SCALE_MIN` of its length. The film loops, so a viewer can read a caption again.
const TARGET_MS: u32 = 75_000;
const PAUSE_SCALE_MIN: f64 = 0.65;
/// Duration of the last frame, in addition to its reading time.
const END_MS: u32 = 1_000;

/// The text shown from one event until the next caption.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    /// The event at which the caption appears.
    pub at: u32,
    /// The id of the story's part, or `""`.
    pub part: &'static str,
    /// The title of a part of the story.
    pub title: String,
    /// The body text.
    pub text: String,
    /// A description of the current event. Only still images show it.
    pub below: String,
}

/// One frame.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Frame {
    /// The current event.
    pub event: u32,
    /// The simulated time.
    pub time: Time,
    /// Index into `Plan::footage`.
    pub take: usize,
    /// Progress of that clip, in percent. It is 0 during a pause.
    pub percent: u32,
    /// Index into `Plan::captions`.
    pub caption: usize,
    /// The frame's duration, in ms.
    pub ms: u32,
}

impl Frame {
    /// Whether this frame is shorter than the shortest pause for reading. Every motion frame is.
    pub fn is_brief(&self) -> bool {
        self.ms < READING_MS.0
    }
}

/// The timeline of a film.
pub struct Plan {
    /// The session during each clip and each pause.
    pub footage: Vec<Session>,
    /// All captions up to the film's end, including those before its start.
    pub captions: Vec<Caption>,
    /// The frames.
    pub frames: Vec<Frame>,
    /// Whether the film shows a chapter. A chapter's texts each describe one moment, so they are
    /// hidden during motion.
    is_chapter: bool,
}

impl Plan {
    /// Creates the plan of a still picture of `session`, with one frame.
    pub fn still(session: &Session, caption: Caption) -> Plan {
        let mut resting = session.clone().at_rest();
        // A picture has none of the controls of free play.
        resting.live = None;
        let footage = vec![resting];
        let frames = vec![pause(session, 0, 0, 0)];
        Plan { footage, captions: vec![caption], frames, is_chapter: false }
    }

    /// Returns the scene of a frame.
    pub fn scene(&self, frame: &Frame, room: Room) -> Option<Scene> {
        self.picture(frame.take, f64::from(frame.percent) / 100.0, room)
    }

    fn picture(&self, take: usize, share: f64, room: Room) -> Option<Scene> {
        let session = &self.footage[take];
        let target = session.scene(room)?;
        if session.clip().is_none_or(|clip| share >= 1.0 && clip.kind != Kind::Wait) {
            return Some(target);
        }
        let start = self.picture(take - 1, 1.0, room)?;
        Some(session.clip_frame(&start, &target, share))
    }

    /// Returns the caption of a frame. Between two parts of a chapter, the earlier text no longer
    /// describes the picture, so the caption is only the next part's title.
    pub fn caption(&self, frame: &Frame) -> Caption {
        let current = &self.captions[frame.caption];
        match self.captions.get(frame.caption + 1) {
            Some(next) if self.is_chapter && frame.percent > 0 => {
                Caption { title: next.title.clone(), text: String::new(), ..current.clone() }
            }
            _ => current.clone(),
        }
    }

    /// Returns the film's duration, in ms.
    pub fn ms(&self) -> u32 {
        self.frames.iter().map(|frame| frame.ms).sum()
    }
}

/// Returns the first and last event of the current story part, or of the whole run if no story is
/// followed.
///
/// The range normally leads from the story's previous stop to the current one, as "Next part" plays
/// it. If no message arrives or is lost there, it has little to show. The range up to the next stop
/// is then preferred.
pub fn part_range(session: &Session) -> (u32, u32) {
    let (first, last) = whole_range(session);
    if !session.follows() {
        return (first, last);
    }
    let mut stops = vec![first];
    stops.extend(session.stops().iter().map(|stop| stop.at).filter(|at| *at > first));
    stops.dedup();
    let current_stop = stops.iter().rposition(|at| *at <= session.cursor).unwrap_or(0);
    let range_to = |to: usize| Some((stops[to.checked_sub(1)?], *stops.get(to)?));
    let both = || [range_to(current_stop), range_to(current_stop + 1)].into_iter().flatten();
    let has_message = |(from, to): &(u32, u32)| {
        (from + 1..=*to).any(|at| session.trace.record(at).message.is_some())
    };
    both().find(has_message).or(both().next()).unwrap_or((first, last))
}

/// Returns the first and last event for a film of the whole run. The film starts at the event at
/// which the page opens. In a chapter, it ends at the event of the last part. Elsewhere, it ends at
/// the run's last event.
pub fn whole_range(session: &Session) -> (u32, u32) {
    if let Some(last) = session.part().and(session.stops().last().map(|stop| stop.at)) {
        return (session.trace.opening, last);
    }
    (session.trace.opening, session.trace.last())
}

/// Plans the film for the events `from` to `to`. `room` is that of the scene, if there is one.
pub fn plan(session: &Session, from: u32, to: u32, room: Option<Room>) -> Plan {
    let to = to.min(session.trace.last());
    let from = from.min(to);
    let captions = captions(session, to);
    let is_chapter = session.part().is_some();
    let pauses: Vec<u32> = captions.iter().map(|caption| caption.at).collect();
    let footage = session.footage((from, to), &pauses, room);
    let motion_ms: f64 = footage.iter().filter_map(Session::clip).map(|clip| clip.ms()).sum();
    let scale = MOTION_MAX_MS / motion_ms.max(MOTION_MAX_MS);
    let mut unread = first_caption(&captions, from, session.trace.opening);
    let mut frames = Vec::new();
    for (take, now) in footage.iter().enumerate() {
        if now.clip().is_some() {
            frames.extend(motion(now, pause(now, take, unread - 1, 0), scale));
            continue;
        }
        let due = captions[unread..].iter().take_while(|it| it.at <= now.cursor).count();
        // Each part of a chapter has a picture of its own.
        let due = if now.has_another_part_here() { due.min(1) } else { due };
        let following = footage[take + 1..].iter().map_while(Session::clip);
        let following_ms = (scale * following.map(|clip| clip.ms()).sum::<f64>()) as u32 / 10 * 10;
        for left in (0..due).rev() {
            // The viewer can keep reading the last caption during the motion that follows, except
            // in a chapter, which hides it.
            let saved_ms = if left == 0 && !is_chapter { following_ms } else { 0 };
            let ms = reading_ms(&captions[unread]).saturating_sub(saved_ms).max(READING_MS.0);
            frames.push(pause(now, take, unread, ms));
            unread += 1;
        }
    }
    let last = footage.len() - 1;
    frames.push(pause(&footage[last], last, unread - 1, END_MS));
    shorten_pauses(&mut frames);
    Plan { footage, captions, frames, is_chapter }
}

/// Returns the index of the caption with which a film begins at the event `from`. After the run's
/// `opening`, that is only the latest, because the others describe events before the film.
fn first_caption(captions: &[Caption], from: u32, opening: u32) -> usize {
    let first = captions.iter().position(|one| one.at == from).filter(|_| from <= opening);
    first.or(captions.iter().rposition(|one| one.at <= from)).unwrap_or_default()
}

fn pause(session: &Session, take: usize, caption: usize, ms: u32) -> Frame {
    let event = session.cursor;
    Frame { event, time: session.trace.record(event).time, take, percent: 0, caption, ms }
}

/// Returns the frames of the clip of `session`, which are like `model`. `scale` shortens it.
fn motion(session: &Session, model: Frame, scale: f64) -> Vec<Frame> {
    let Some(clip) = session.clip() else { return Vec::new() };
    let clip_ms = (clip.ms() * scale) as u32;
    let count = (clip_ms / FRAME_MS).max(1);
    // Round down to 10 ms, the unit of GIF delays. Use at least 50 ms, because programs differ in
    // how they play shorter delays.
    let ms = (clip_ms / count / 10 * 10).max(FRAME_MS / 2);
    let frame = |number: u32| {
        let time = clip.time(&session.trace, f64::from(number) / f64::from(count));
        let event = session.trace.event_at(time).clamp(clip.from, clip.to);
        Frame { event, time, percent: 100 * number / count, ms, ..model }
    };
    (1..=count).map(frame).collect()
}

/// Shortens the reading times of a long film.
fn shorten_pauses(frames: &mut [Frame]) {
    let is_pause = |frame: &&mut Frame| !frame.is_brief();
    let total: u32 = frames.iter().map(|frame| frame.ms).sum();
    let reading: u32 = frames.iter_mut().filter(is_pause).map(|frame| frame.ms).sum();
    let left = TARGET_MS.saturating_sub(total - reading);
    let scale = (f64::from(left) / f64::from(reading.max(1))).clamp(PAUSE_SCALE_MIN, 1.0);
    for frame in frames.iter_mut().filter(is_pause) {
        frame.ms = ((f64::from(frame.ms) * scale) as u32 / 10 * 10).max(READING_MS.0);
    }
}

/// Returns a caption's reading time, clamped to `READING_MS`.
fn reading_ms(caption: &Caption) -> u32 {
    let words = caption.title.split_whitespace().chain(caption.text.split_whitespace());
    // Symbols such as "=" take no reading time.
    let words = words.filter(|word| word.contains(char::is_alphanumeric)).count() as u32;
    (words.min(100) * WORD_MS).clamp(READING_MS.0, READING_MS.1)
}

/// Returns all captions up to event `to`: the story's parts, the link's notes, interventions and
/// broken guarantees. If no story is followed, events at which a node announces something also get
/// a caption. The story's questions are omitted, because a viewer cannot answer them.
pub fn captions(session: &Session, to: u32) -> Vec<Caption> {
    let trace = &session.trace;
    let stops = if session.follows() { session.stops() } else { Vec::new() };
    let mut all = Vec::new();
    for at in 0..=to {
        let record = trace.record(at);
        let stops_here = stops.iter().filter(|stop| stop.at == at);
        let parts: Vec<_> = stops_here.flat_map(|stop| &stop.parts).collect();
        let announced = !session.follows() && !record.notes.is_empty();
        let is_intervention = matches!(record.kind, RecordKind::Command | RecordKind::Fault);
        let is_notable = at == 0 || announced || is_intervention || !record.breaks.is_empty();
        // Describe a notable event that no story part covers. In a chapter, do so only for event 0,
        // because the chapter's parts cover every event that matters.
        if parts.is_empty() && is_notable && (session.part().is_none() || at == 0) {
            all.push(new_caption(at, "", &describe_event(trace, at)));
        }
        for part in parts {
            all.push(Caption { part: part.name, ..new_caption(at, part.title, &part.text) });
        }
        let notes = session.notes().iter().filter(|note| note.at == at);
        all.extend(notes.map(|note| new_caption(at, "Note", &note.text)));
    }
    all
}

fn new_caption(at: u32, title: &str, text: &str) -> Caption {
    Caption { at, title: title.to_string(), text: text.to_string(), ..Caption::default() }
}

/// Describes an event and the guarantee that it broke, if any.
pub fn describe_event(trace: &Trace, at: u32) -> String {
    let record = trace.record(at);
    let mut text = record.text.clone();
    for note in &record.notes {
        text.push(' ');
        text.push_str(&note.text);
    }
    let broken = record.breaks.iter().map(|at| &trace.verdicts[*at as usize]);
    if let Some(verdict) = trace.statements().most_important(broken) {
        text.push_str(&format!(" {}.", trace.statements().headline(verdict)));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use patternscope::link::Link;
    use patternscope::run::trace::{Ending, NarratedPart};
    use patternscope::session::Action;
    use test_catalog::catalog;

    fn open(link: &str) -> Session {
        Session::open(&catalog(), Link::parse(link)).expect("a known pattern")
    }

    fn plan(session: &Session, from: u32, to: u32) -> Plan {
        super::plan(session, from, to, Some(Room::Presenting))
    }

    #[test]
    fn a_film_goes_from_an_event_to_another() {
        for lesson in catalog().iter() {
            let session = open(lesson.about().name);
            let ranges =
                [whole_range(&session), part_range(&session), (3, 3), (5, 9), (9, 5), (2, 9_999)];
            for (from, to) in ranges {
                let Plan { captions, frames, .. } = plan(&session, from, to);
                let context = format!("{}: {from} to {to}", session.link);
                let last = session.trace.last();
                let (first, end) = (frames[0], frames[frames.len() - 1]);
                assert_eq!((first.event, end.event), (from.min(to), to.min(last)), "{context}");
                for pair in frames.windows(2) {
                    assert!(pair[0].time <= pair[1].time, "{context}: {pair:?}");
                    assert!(pair[0].event <= pair[1].event, "{context}: {pair:?}");
                    assert!(pair[0].caption <= pair[1].caption, "{context}: {pair:?}");
                }
                for frame in frames {
                    assert!(frame.ms >= 50 && frame.ms <= READING_MS.1, "{context}: {frame:?}");
                    assert!(captions[frame.caption].at <= frame.event, "{context}: {frame:?}");
                }
            }
        }
    }

    #[test]
    fn the_story_is_told_at_a_readable_pace() {
        let session = open("quorum");
        let film = plan(&session, 0, session.trace.last());
        assert!(film.ms() <= DURATION_MAX_MS, "{}", film.ms());
        for (number, caption) in film.captions.iter().enumerate() {
            let showing = film.frames.iter().filter(|frame| frame.caption == number);
            let ms: u32 = showing.map(|frame| frame.ms).sum();
            assert!(
                f64::from(ms) >= f64::from(reading_ms(caption)) * PAUSE_SCALE_MIN,
                "{ms}: {caption:?}"
            );
        }
    }

    #[test]
    fn chapter_captions_show_only_at_their_own_event() {
        for lesson in catalog().iter() {
            for chapter in lesson.storyboard().map_or(&[][..], |it| it.chapters) {
                let session = open(&chapter.link(lesson.about().name).to_string());
                let (from, to) = whole_range(&session);
                let film = plan(&session, from, to);
                assert!(film.ms() <= DURATION_MAX_MS, "{}: {} ms", session.link, film.ms());
                let mut shown = Vec::new();
                for (frame, caption) in film.frames.iter().map(|frame| (frame, film.caption(frame)))
                {
                    if !caption.text.is_empty() {
                        assert_eq!(
                            (frame.event, frame.percent),
                            (caption.at, 0),
                            "{}",
                            caption.part
                        );
                        shown.push(caption.part);
                    }
                }
                shown.dedup();
                let placed = chapter.parts.iter().filter(|part| part.has_place());
                assert!(shown.into_iter().eq(placed.map(|part| part.id)));
            }
        }
    }

    /// Each message is slow enough to follow, without making the film mostly static.
    #[test]
    fn a_message_is_slow_enough_to_follow() {
        let session = open("quorum?seed=1");
        // The events from a doctor's request to its response.
        let (from, to) = (12, 20);
        let film = plan(&session, from, to);
        let within = session.trace.letters.iter().filter_map(|message| match message.ending {
            Ending::Arrived(end) if message.sent_by >= from && end <= to => {
                Some((message.sent_by, end))
            }
            _ => None,
        });
        let within: Vec<(u32, u32)> = within.collect();
        assert!(within.len() >= 6, "{within:?}");
        for (sent, end) in within {
            let is_in_flight = |frame: &&Frame| {
                film.footage[frame.take].clip().is_some_and(|it| it.to >= sent && it.from < end)
            };
            let ms: u32 = film.frames.iter().filter(is_in_flight).map(|frame| frame.ms).sum();
            // A message rests on its track during the events before its arrival.
            let longest_ms = 2_000 * (end - sent);
            assert!((700..longest_ms).contains(&ms), "{sent} to {end}: {ms}");
        }
        assert!((15_000..28_000).contains(&film.ms()), "{}", film.ms());
    }

    #[test]
    fn a_film_has_the_key_moment_and_a_still_has_its_result() {
        let session = open("vector-clock?at=4");
        let is_dimmed = |film: &Plan, frame: &Frame| {
            film.scene(frame, Room::Presenting).unwrap().item("server-1").unwrap().opacity < 0.5
        };
        let film = plan(&session, 3, 4);
        let dimmed = film.frames.iter().filter(|frame| is_dimmed(&film, frame));
        let dimmed_ms: u32 = dimmed.map(|frame| frame.ms).sum();
        assert!((2_000..2_900).contains(&dimmed_ms), "{dimmed_ms}");
        let still = Plan::still(&session, Caption::default());
        assert!(!is_dimmed(&still, &still.frames[0]));
    }

    /// A film shows the text of each story part, but not the question that the page asks there.
    #[test]
    fn a_film_asks_nothing() {
        let session = open("quorum");
        let shown = captions(&session, session.trace.last());
        let asking = session.trace.beats.iter().filter(|part| part.predict.is_some());
        let asking: Vec<_> = asking.filter(|part| part.at.is_some()).collect();
        assert!(!asking.is_empty());
        for part in asking {
            let question = part.predict.as_ref().map_or("", |predict| predict.question);
            assert!(shown.iter().all(|caption| caption.title != question), "{question}");
            let texts = shown.iter().filter(|caption| caption.text == part.text);
            assert_eq!(texts.count(), 1, "{}", part.title);
        }
    }

    /// The range of a story part ends at the event where the story stops to show that part.
    #[test]
    fn a_part_leads_to_its_stop() {
        for (link, range) in [
            ("quorum?seed=1", (0, 1)),
            ("quorum?seed=1&at=1", (0, 1)),
            ("quorum?seed=1&at=10", (2, 10)),
            ("quorum?seed=1&at=11", (10, 11)),
            // Event 12 is a doctor's request, so the range extends forward to the responses.
            ("quorum?seed=1&at=12", (12, 20)),
            ("quorum?seed=1&at=20", (12, 20)),
            ("quorum?seed=1&at=end", (24, 26)),
            // In a chapter, two parts may share an event.
            ("quorum?at=20", (19, 20)),
        ] {
            assert_eq!(part_range(&open(link)), range, "{link}");
        }
        let raft = open("state-machine-replication?seed=1");
        let is_elected = |part: &&NarratedPart| part.name == "leads";
        let elected = raft.trace.beats.iter().find(is_elected).and_then(|part| part.at);
        let elected = elected.expect("an election");
        let session = raft.update(&catalog(), Action::Go(elected));
        let (from, to) = part_range(&session);
        assert!(from < elected && to == elected, "{from} to {to}");
        let Plan { captions, frames, .. } = plan(&session, from, to);
        let last = &captions[frames[frames.len() - 1].caption];
        assert_eq!(last.title, "A leader is elected");
        let read: u32 =
            frames.iter().filter(|frame| frame.event == elected).map(|frame| frame.ms).sum();
        assert!(read >= reading_ms(last), "{read}: there is time to read what came of it");
    }

    /// In free play, captions describe events and have no story titles.
    #[test]
    fn without_a_story_captions_describe_events() {
        let free = open("quorum").update(&catalog(), Action::Explore);
        let captions = captions(&free, free.trace.last());
        assert!(captions.len() > 5 && captions.iter().all(|caption| caption.title.is_empty()));
        assert_eq!(part_range(&free), whole_range(&free));
    }
}
