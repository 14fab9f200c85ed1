//! Draws the connection between two nodes: its track, its cut, and its messages in both directions.

use lesson::Shot;
use lesson::draw::{CapsuleContent, DeliveryProgress, Point, Scene, Track};
use sim::{NodeId, Protocol};

/// A track that two nodes share for both directions.
#[derive(Clone, Debug)]
pub struct Connection {
    ends: [NodeId; 2],
    track: Track,
}

impl Connection {
    /// Connects two nodes by a track that leads from the first to the second.
    pub fn new(ends: [NodeId; 2], track: Track) -> Connection {
        Connection { ends, track }
    }

    /// Connects two nodes by a straight line.
    pub fn straight(ends: [NodeId; 2], from: Point, to: Point) -> Connection {
        Connection::new(ends, Track::from(from).line_to(to))
    }

    /// Adds the track or its cut, and the messages. Equal messages that travel, arrive or are lost
    /// together share a capsule, as in "Get ×8".
    pub fn draw<P: Protocol>(
        &self,
        scene: &mut Scene,
        shot: &Shot<'_, P>,
        capsule: impl Fn(&P::Message) -> CapsuleContent,
    ) {
        let [a, b] = self.ends;
        let key = format!("track-{}-{}", a.0, b.0);
        if shot.is_cut(a, b) {
            scene.add_cut_link(&key, &self.track);
        } else {
            scene.add(self.track.dotted_item(key));
        }
        let flights = shot.visible_messages();
        for (ends, track) in [([a, b], self.track.clone()), ([b, a], self.track.clone().reversed())]
        {
            let here = flights.iter().filter(|(_, sent)| [sent.from, sent.to] == ends);
            let here = here.map(|(flight, sent)| (*flight, capsule(sent.message)));
            let groups =
                merge(here, |one, other| one.0.progress == other.0.progress && one.1 == other.1);
            // An arrival gives way to an oncoming capsule, whose line would run through it.
            let mut oncoming = flights.iter().filter(|(_, sent)| [sent.to, sent.from] == ends);
            let hides_arrival = oncoming
                .any(|(it, sent)| it.is_in_transit() && !capsule(sent.message).label.is_empty());
            for ((flight, content), mut count) in groups {
                if flight.progress == DeliveryProgress::Arrived {
                    count = arrivals_now(shot, ends).filter(|it| capsule(it) == content).count();
                }
                let content = with_count(content, count);
                if hides_arrival || content.label.is_empty() {
                    scene.add_absorbed_message(flight, track.clone(), content);
                } else {
                    scene.send(flight, track.clone(), content);
                }
            }
        }
    }
}

/// Returns the messages between `ends` that have arrived at the time of the current event. Each
/// arrival is an event of its own.
fn arrivals_now<'s, P: Protocol>(
    shot: &Shot<'s, P>,
    ends: [NodeId; 2],
) -> impl Iterator<Item = &'s P::Message> {
    let time = |event: u32| shot.trace.record(event).time;
    let latest = shot.deliveries().rev().take_while(move |(at, _)| time(*at) == time(shot.event));
    latest.filter(move |(_, sent)| [sent.from, sent.to] == ends).map(|(_, sent)| sent.message)
}

fn with_count(content: CapsuleContent, count: usize) -> CapsuleContent {
    if count < 2 || content.label.is_empty() {
        return content;
    }
    let label = format!("{} ×{count}", content.label);
    let short_label = format!("{} ×{count}", content.short_label);
    CapsuleContent { label, short_label, ..content }
}

/// Groups the entries that are alike. Returns the first entry and the size of each group.
pub fn merge<T>(
    all: impl IntoIterator<Item = T>,
    is_alike: impl Fn(&T, &T) -> bool,
) -> Vec<(T, usize)> {
    let mut groups: Vec<(T, usize)> = Vec::new();
    for entry in all {
        match groups.iter_mut().find(|(first, _)| is_alike(first, &entry)) {
            Some((_, count)) => *count += 1,
            None => groups.push((entry, 1)),
        }
    }
    groups
}
