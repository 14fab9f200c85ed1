//! Checks that a single request can be followed in free play. It draws the frames as the page does.

use lesson::AnyLesson;
use lesson::draw::{Capsule, CapsuleDetail, Item, Rect, Room, Scene};
use lesson::link::Link;
use lesson::run::trace::{Message, MessageOutcome};
use session::{Action, Edit, Live, LivePicture, Pace, Play, Session};
use sim::Time;
use test_catalog::catalog;
use testing::page::{LAPTOP, send};

const FRAME_MS: f64 = 20.0;

/// A frame, and the scene that it is on its way to.
struct Frame {
    event: u32,
    drawn: Scene,
    target: Scene,
}

/// Free play on a screen.
struct Screen {
    session: Session,
    picture: LivePicture,
    now_us: f64,
    frames: Vec<Frame>,
}

impl Screen {
    fn open(link: Link) -> Screen {
        let session = Session::open(&catalog(), link).expect("a pattern");
        let now_us = session.intervention_time().0 as f64;
        let mut screen =
            Screen { session, picture: LivePicture::default(), now_us, frames: vec![] };
        screen.send(Play::Toggle);
        screen
    }

    fn send(&mut self, action: impl Into<Action>) {
        self.session = send(&catalog(), &self.session, action);
        self.picture.transition_to(&self.session, LAPTOP);
        self.draw();
    }

    fn draw(&mut self) {
        let (event, now) = (self.session.cursor(), Time(self.now_us as u64));
        let target = self.session.trace.live_scene(event, now, Room::Wide).expect("a scene");
        let drawn = self.picture.frame(&self.session, &target).clone();
        self.frames.push(Frame { event, drawn, target });
    }

    fn play(&mut self, seconds: f64) {
        for _ in 0..(seconds * 1_000.0 / FRAME_MS) as usize {
            self.picture.advance_transition(FRAME_MS);
            self.now_us = self.picture.advance(&self.session, self.now_us, FRAME_MS);
            let now = Time(self.now_us as u64);
            if self.session.trace.event_at(now) > self.session.cursor() {
                self.send(Live::Advance(now));
            } else {
                self.draw();
            }
        }
    }

    /// Returns the screen after the first button of a new free play has been pressed and watched.
    fn after_first_request(lesson: &dyn AnyLesson) -> Screen {
        let mut screen = Screen::open(lesson.free_play());
        let (trace, cursor) = (&screen.session.trace, screen.session.cursor());
        let intervention = trace.live_buttons(cursor).into_iter().find_map(|it| it.action);
        let text = intervention.expect("a button").text(&trace.cast);
        screen.send(Edit::Add(text));
        screen.play(9.0);
        screen
    }

    /// Returns the labeled messages that have left and arrived on the screen, without routine ones.
    fn messages(&self) -> impl Iterator<Item = (u32, &Message, u32)> {
        let (first, last) = (self.frames[0].event, self.session.cursor());
        (0..).zip(&self.session.trace.messages).filter_map(move |(id, message)| {
            let MessageOutcome::Arrived(arrival) = message.outcome else { return None };
            let frame = self.frames.iter().find(|frame| frame.event >= message.send_event)?;
            let is_labeled =
                capsule(&frame.target, id).is_some_and(|it| !it.content.label.is_empty());
            let is_watched = message.send_event > first && arrival <= last && !message.is_routine;
            (is_watched && is_labeled).then_some((id, message, arrival))
        })
    }

    /// Returns the frames that show the message `id`.
    fn flight(&self, id: u32) -> Vec<(&Frame, &Capsule)> {
        self.frames.iter().filter_map(|frame| Some((frame, capsule(&frame.drawn, id)?))).collect()
    }
}

fn capsule(scene: &Scene, id: u32) -> Option<&Capsule> {
    scene.visible_capsules().find(|capsule| capsule.message.id == id)
}

fn texts(items: &[Item]) -> Vec<String> {
    items.iter().flat_map(Item::texts).map(|text| text.content.clone()).collect()
}

/// Asserts that each message flies forward for half a second, with one label, and that messages of
/// one kind have labels of one form.
fn check_flights(screen: &Screen) {
    let mut forms: Vec<(Option<&str>, CapsuleDetail)> = Vec::new();
    for (id, message, _) in screen.messages() {
        let context = format!("{} in {}", message.label, screen.session.link);
        let flight: Vec<&Capsule> = screen.flight(id).into_iter().map(|(_, it)| it).collect();
        assert!(flight.len() as f64 * FRAME_MS >= 500.0, "{} frames: {context}", flight.len());
        assert!(flight.is_sorted_by(|a, b| a.track_fraction <= b.track_fraction), "{context}");
        assert!(
            flight[0].track_fraction < 0.1 && flight[flight.len() - 1].track_fraction > 0.9,
            "{context}"
        );
        let label = texts(&[flight[0].to_item()]);
        assert!(flight.iter().all(|it| texts(&[it.to_item()]) == label), "{label:?}: {context}");
        assert_ne!(flight[0].detail, CapsuleDetail::Dot, "{context}");
        let kind = message.label.split(|letter: char| !letter.is_alphabetic()).next();
        assert!(
            forms.iter().all(|it| *it == (kind, flight[0].detail) || it.0 != kind),
            "{context}"
        );
        forms.push((kind, flight[0].detail));
    }
}

/// Asserts that the texts which an event changes are drawn before its messages leave.
fn check_order(screen: &Screen) {
    for (id, message, _) in screen.messages() {
        let sending = screen.frames.partition_point(|frame| frame.event < message.send_event);
        let [old, new] = [sending - 1, sending].map(|at| texts(&screen.frames[at].target.items));
        let (leaving, _) = screen.flight(id)[0];
        let (wanted, drawn) = (texts(&leaving.target.items), texts(&leaving.drawn.items));
        for text in new.iter().filter(|it| !old.contains(it) && wanted.contains(it)) {
            assert!(
                drawn.contains(text),
                "{text} after {}: {}",
                message.label,
                screen.session.link
            );
        }
    }
}

/// Asserts that a halo is at the receiver of each message, or on an item that the message changes.
fn check_halos(screen: &Screen) {
    for (id, message, arrival) in screen.messages() {
        let landing = screen.frames.partition_point(|frame| frame.event < arrival);
        let Some(later) = screen.frames.get(landing + 15) else { continue };
        let [before, after] = [landing - 1, landing].map(|at| &screen.frames[at].target);
        let end = screen.flight(id)[0].1.track.at(1.0);
        let is_involved = |item: &&Item| {
            let is_receiver = after.node(message.name.to).is_some_and(|it| it.key == item.key);
            let is_reached = item.bounds.grown(8.0).overlaps(Rect::around(end, 1.0, 1.0));
            is_receiver || is_reached || before.item(&item.key) != Some(item)
        };
        let has_halo = |item: &Item| later.drawn.item(&format!("focus-{}", item.key)).is_some();
        let mut involved = after.items.iter().filter(is_involved);
        assert!(involved.any(has_halo), "{} in {}", message.label, screen.session.link);
    }
}

#[test]
fn the_first_request_of_every_pattern_can_be_followed() {
    // A failure detector takes no requests.
    for lesson in catalog().iter().filter(|it| it.about().name != "failure-detector") {
        let screen = Screen::after_first_request(lesson);
        assert!(screen.messages().count() >= 2, "{}", screen.session.link);
        check_flights(&screen);
        check_order(&screen);
        check_halos(&screen);
    }
}

#[test]
fn an_election_and_very_short_flights_can_be_followed() {
    let raft = catalog().get("state-machine-replication").expect("a pattern").free_play();
    let quorum = Link::parse("quorum?live=on&skip=all&delay=100us&latency=exponential");
    for (link, intervention) in [(raft, "crash.@leader"), (quorum, "write.A.latex")] {
        let mut screen = Screen::open(link);
        screen.send(Edit::Add(intervention.to_string()));
        screen.play(12.0);
        assert!(screen.messages().count() >= 6, "{}", screen.session.link);
        check_flights(&screen);
        check_order(&screen);
        check_halos(&screen);
    }
}

#[test]
fn heartbeats_get_no_halo_and_do_not_slow_the_clock() {
    for pattern in ["failure-detector", "state-machine-replication"] {
        let lesson = catalog().get(pattern).expect("a pattern");
        let mut screen = Screen::open(lesson.free_play());
        screen.play(6.0);
        let mut items = screen.frames.iter().flat_map(|frame| &frame.drawn.items);
        assert!(!items.any(|item| item.key.starts_with("focus-")), "{pattern}");
        let setup = lesson.play_setup();
        let elapsed_us = screen.now_us - setup.opens_at.0 as f64;
        assert!(
            (elapsed_us - 6.0 * setup.span_of_screen_ms(1_000).0 as f64).abs() < 1.0,
            "{pattern}"
        );
    }
}

#[test]
fn under_traffic_and_at_higher_speeds_the_clock_keeps_its_pace() {
    let quorum = catalog().get("quorum").expect("a pattern");
    for (action, times) in
        [(Action::Edit(Edit::Add("traffic.on".into())), 1), (Action::Pace(Pace::Speed(200)), 2)]
    {
        let mut screen = Screen::open(quorum.free_play());
        screen.send(action);
        screen.send(Edit::Add("write.A.latex".into()));
        screen.play(4.0);
        assert_eq!(screen.now_us, quorum.play_setup().span_of_screen_ms(4_000 * times).0 as f64);
    }
}
