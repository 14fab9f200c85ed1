//! What vector clocks say: who happened before whom, which message carried that, and where the log
//! contradicts itself.
//!
//! ```text
//! alice {"alice":2}            the second event of alice…
//! bob   {"alice":2, "bob":1}   …is known to bob: something came from there, an arrow
//! carol {"alice":2, "bob":1, "carol":1}      from bob, who told of alice: one arrow, not two
//! ```
//!
//! The arrows are those of ShiViz (its `ModelGraph`). Where ShiViz refuses a log, the rest is
//! shown: events that are missing, clocks that begin at 0 or in the middle, clocks that forget.

use super::HOSTS_MAX;
use super::entry::{Entry, short};
use super::notes::Notes;
use crate::lesson::many;
use crate::sim::sorted::{SortedSet, sort_by, sort_by_key};

/// So many entries of clocks are compared with others; then an arrow may repeat another.
const WORK_MAX: usize = 200_000_000;

/// The hosts of a log, in order of appearance.
pub(super) struct Hosts {
    /// An entry of each, in order of names.
    named: Vec<u32>,
    /// The number of each, in order of names.
    numbers: Vec<u32>,
    /// Of every entry its host.
    pub(super) of: Vec<u32>,
    /// How many there are.
    pub(super) count: usize,
}

impl Hosts {
    pub(super) fn of(entries: &[Entry]) -> Result<Hosts, String> {
        let host = |at: u32| entries[at as usize].host.as_str();
        let mut places: Vec<u32> = (0..entries.len() as u32).collect();
        // Equal names stay in order of appearance.
        sort_by(&mut places, |a, b| host(*a).cmp(host(*b)));
        let mut named: Vec<u32> = Vec::new();
        for at in &places {
            if named.last().is_none_or(|last| host(*last) != host(*at)) {
                named.push(*at);
            }
        }
        let count = named.len();
        if count > HOSTS_MAX {
            return Err(format!("This log has {count} hosts; {HOSTS_MAX} can be drawn."));
        }
        let mut order: Vec<u32> = (0..count as u32).collect();
        sort_by_key(&mut order, |name| named[*name as usize]);
        let mut numbers = vec![0; count];
        for (number, name) in (0..).zip(order) {
            numbers[name as usize] = number;
        }
        let mut hosts = Hosts { named, numbers, of: Vec::new(), count };
        hosts.of = entries.iter().map(|it| hosts.find(entries, &it.host).unwrap_or(0)).collect();
        Ok(hosts)
    }

    /// The number of a host.
    fn find(&self, entries: &[Entry], name: &str) -> Option<u32> {
        let host = |at: &u32| entries[*at as usize].host.as_str();
        let at = self.named.binary_search_by(|at| host(at).cmp(name)).ok()?;
        Some(self.numbers[at])
    }

    /// The name of every host, in order of their numbers.
    pub(super) fn names<'e>(&self, entries: &'e [Entry]) -> Vec<&'e str> {
        let mut names = vec![""; self.count];
        for (at, number) in self.named.iter().zip(&self.numbers) {
            names[*number as usize] = &entries[*at as usize].host;
        }
        names
    }
}

/// That an entry follows from an earlier one at another host.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) struct Edge {
    pub(super) from: u32,
    pub(super) to: u32,
    /// Whether a message went from the one to the other, as far as one can tell.
    pub(super) is_arrow: bool,
}

/// What the clocks of a log say.
pub(super) struct Told {
    /// Every clock by numbers of hosts, in their order; entries of 0 are left out.
    pub(super) clocks: Vec<Vec<(u32, u64)>>,
    /// Of every host its entries, in order.
    pub(super) lanes: Vec<Vec<u32>>,
    /// What follows from what at other hosts.
    pub(super) edges: Vec<Edge>,
}

/// Where clocks leave out the hosts that they have not heard of, a 0 of a host that counts from 0
/// is its first event. Such hosts then count from 1.
pub(super) fn count_from_one(entries: &mut [Entry], hosts: &Hosts, notes: &mut Notes) {
    if entries.iter().flat_map(|entry| &entry.clock).all(|clock| clock.len() >= hosts.count) {
        return;
    }
    let mut from_zero: SortedSet<String> = SortedSet::new();
    for entry in entries.iter().filter(|entry| entry.own() == Some(0)) {
        if from_zero.insert(entry.host.clone()) {
            let host = short(&entry.host);
            notes.remark(entry.line, || {
                format!("{host} counts its events from 0, so its counts are shown one higher.")
            });
        }
    }
    for (host, count) in entries.iter_mut().flat_map(|entry| &mut entry.clock).flatten() {
        *count = count.saturating_add(from_zero.contains(host.as_str()).into());
    }
}

/// Reads the clocks of `entries`.
pub(super) fn read(entries: &[Entry], hosts: &Hosts, notes: &mut Notes) -> Told {
    let mut reader = Reader {
        entries,
        hosts,
        clocks: numbered(entries, hosts, notes),
        lanes: vec![Vec::new(); hosts.count],
        counts: vec![Vec::new(); hosts.count],
        edges: Vec::new(),
        work: 0,
    };
    reader.lay(notes);
    (0..hosts.count).for_each(|host| reader.lower_slips(host, notes));
    let (mut known, mut asked) = (vec![0; hosts.count], vec![0; hosts.count]);
    for host in 0..hosts.count {
        reader.follow(host, (&mut known, &mut asked), notes);
        known.fill(0);
    }
    Told { clocks: reader.clocks, lanes: reader.lanes, edges: reader.edges }
}

/// Every clock by numbers; who has no events in this log is told once.
fn numbered(entries: &[Entry], hosts: &Hosts, notes: &mut Notes) -> Vec<Vec<(u32, u64)>> {
    let mut strangers: Vec<&str> = Vec::new();
    let mut all = Vec::with_capacity(entries.len());
    for entry in entries {
        let mut clock = Vec::new();
        for (name, count) in entry.clock.iter().flatten().filter(|(_, count)| *count > 0) {
            match hosts.find(entries, name) {
                Some(host) => clock.push((host, *count)),
                None if strangers.len() >= 20 || strangers.contains(&name.as_str()) => {}
                None => {
                    strangers.push(name);
                    notes.remark(entry.line, || {
                        format!(
                            "its clock counts events of {}, but this log has none.",
                            short(name)
                        )
                    });
                }
            }
        }
        sort_by_key(&mut clock, |(host, _)| *host);
        all.push(clock);
    }
    all
}

/// How many events of `host` a clock knows.
fn count_of(clock: &[(u32, u64)], host: u32) -> u64 {
    clock.binary_search_by_key(&host, |(host, _)| *host).map_or(0, |at| clock[at].1)
}

struct Reader<'e> {
    entries: &'e [Entry],
    hosts: &'e Hosts,
    clocks: Vec<Vec<(u32, u64)>>,
    lanes: Vec<Vec<u32>>,
    /// How far each entry of a lane counts.
    counts: Vec<Vec<u64>>,
    edges: Vec<Edge>,
    work: usize,
}

impl Reader<'_> {
    fn line(&self, at: u32) -> u32 {
        self.entries[at as usize].line
    }

    fn name(&self, host: usize) -> &str {
        let names = self.hosts.numbers.iter().position(|number| *number as usize == host);
        names.map_or("", |at| &self.entries[self.hosts.named[at] as usize].host)
    }

    /// Puts every entry on the lane of its host, in the order in which that host counts.
    fn lay(&mut self, notes: &mut Notes) {
        for (at, host) in (0..).zip(&self.hosts.of) {
            self.lanes[*host as usize].push(at);
        }
        for host in 0..self.hosts.count {
            let mut lane: Vec<(u64, u32)> = Vec::with_capacity(self.lanes[host].len());
            for at in &self.lanes[host] {
                let entry = &self.entries[*at as usize];
                let before = lane.last().map_or(0, |(count, _)| *count);
                if entry.clock.is_some() && entry.own().is_none() {
                    notes.wrong(entry.line, || {
                        format!("the clock of {} does not count {0} itself.", short(&entry.host))
                    });
                }
                lane.push((entry.own().unwrap_or(before), *at));
            }
            sort_by_key(&mut lane, |(count, _)| *count);
            self.gaps(&lane, notes);
            self.lanes[host] = lane.iter().map(|(_, at)| *at).collect();
            self.counts[host] = lane.iter().map(|(count, _)| *count).collect();
        }
    }

    /// Says where events of a host are missing, or there twice.
    fn gaps(&self, lane: &[(u64, u32)], notes: &mut Notes) {
        let counts = |at: u32| self.entries[at as usize].own().is_some();
        let Some((first, at)) = lane.first().filter(|(_, at)| counts(*at)) else { return };
        let host = short(&self.entries[*at as usize].host);
        match first {
            1 => {}
            0 => notes.remark(self.line(*at), || {
                format!(
                    "{host} counts its events from 0, but in other clocks 0 means none, so a \
                     message from its first event has no arrow."
                )
            }),
            _ => notes.remark(self.line(*at), || {
                format!("the log of {host} begins with its event {first}.")
            }),
        }
        for pair in lane.windows(2) {
            let ((before, earlier), (count, at)) = (pair[0], pair[1]);
            if !counts(at) || count - before == 1 {
                continue;
            }
            let (line, other) = (self.line(at), self.line(earlier));
            match count - before {
                0 => notes.wrong(line, || {
                    format!("this is event {count} of {host}, and so is line {other}.")
                }),
                _ => notes.remark(line, || {
                    let missing = count - before - 1;
                    let events = if missing == 1 { "event is" } else { "events are" };
                    format!("before this one {missing} {events} missing that {host} counts.")
                }),
            }
        }
    }

    /// Lowers a count that the next clock of its host takes back, if it cannot be true anyway.
    /// Believed, one wrong digit would hide the messages that come after it.
    fn lower_slips(&mut self, host: usize, notes: &mut Notes) {
        let mut lane = self.lanes[host].clone();
        lane.retain(|at| self.entries[*at as usize].own().is_some());
        for pair in lane.windows(2).rev() {
            let [at, next] = [pair[0], pair[1]];
            for place in 0..self.clocks[at as usize].len() {
                let (other, count) = self.clocks[at as usize][place];
                let lower = count_of(&self.clocks[next as usize], other);
                if lower < count && self.is_slip(at, (other, count), lower) {
                    notes.wrong(self.line(at), || {
                        format!(
                            "{} cannot know {} of {} yet, and in line {} it knows {lower}. The \
                             diagram takes {lower} here, too.",
                            short(self.name(host)),
                            many(count, "event"),
                            short(self.name(other as usize)),
                            self.line(next),
                        )
                    });
                    self.clocks[at as usize][place].1 = lower;
                }
            }
            self.clocks[at as usize].retain(|(_, count)| *count > 0);
        }
    }

    /// Whether entry `at` cannot know that event of `other`, of which the next knows only `lower`.
    fn is_slip(&mut self, at: u32, (other, count): (u32, u64), lower: u64) -> bool {
        // A clock that leaves a host out may have forgotten it; one that names it is a witness.
        let is_denied = lower > 0;
        let Ok(place) = self.counts[other as usize].binary_search(&count) else { return is_denied };
        let theirs = &self.clocks[self.lanes[other as usize][place] as usize];
        let (host, ours) = (self.hosts.of[at as usize], &self.clocks[at as usize]);
        let comes_later = count_of(theirs, host) >= count_of(ours, host).max(1);
        if comes_later || !is_denied || self.work > WORK_MAX {
            return comes_later;
        }
        self.work += theirs.len();
        theirs.iter().any(|(third, count)| *count > count_of(ours, *third))
    }

    /// Finds what the entries of a host follow from. `known` and `asked` have a 0 for every host.
    fn follow(&mut self, host: usize, scratch: (&mut [u64], &mut [u32]), notes: &mut Notes) {
        let (known, asked) = scratch;
        let (mut heard, mut before) = (0, None);
        for place in 0..self.lanes[host].len() {
            let at = self.lanes[host][place];
            if self.entries[at as usize].clock.is_none() {
                continue;
            }
            // What is news here: the host, how far it counts, and its entry if the log has it.
            let mut news: Vec<(u32, u64, u32)> = Vec::new();
            let (mut told, mut forgot) = (0, None);
            let clock = std::mem::take(&mut self.clocks[at as usize]);
            for (other, count) in &clock {
                let was = known[*other as usize];
                if *other as usize == host {
                    continue;
                }
                told += 1;
                if *count < was {
                    forgot = forgot.or(Some((*other, *count, was)));
                } else if *count > was {
                    heard += usize::from(was == 0);
                    known[*other as usize] = *count;
                    news.extend(self.latest(at, *other as usize, *count, notes));
                }
            }
            if told < heard && forgot.is_none() && self.work < WORK_MAX {
                self.work += known.len();
                let lost = (0..).zip(known.iter()).find(|(other, was)| {
                    **was > 0 && clock.binary_search_by_key(other, |(host, _)| *host).is_err()
                });
                forgot = lost.map(|(other, was)| (other, 0, *was));
            }
            self.clocks[at as usize] = clock;
            if let (Some((other, count, was)), Some(before)) = (forgot, before) {
                notes.wrong(self.line(at), || {
                    format!(
                        "{} knows {} of {} here, but knew {was} in line {}.",
                        short(&self.entries[at as usize].host),
                        many(count, "event"),
                        short(self.name(other as usize)),
                        self.line(before),
                    )
                });
            }
            self.connect(at, host, &news, (&*known, &mut *asked), notes);
            before = Some(at);
        }
    }

    /// The last entry of `other` that counts no further than `count`: if it is that very event, a
    /// message may have come from there.
    fn latest(
        &mut self,
        at: u32,
        other: usize,
        count: u64,
        notes: &mut Notes,
    ) -> Option<(u32, u64, u32)> {
        let counts = &self.counts[other];
        let until = counts.partition_point(|known| *known <= count);
        if counts.last().is_some_and(|last| count > *last) {
            let last = counts.last().copied().unwrap_or(0);
            notes.remark(self.line(at), || {
                format!(
                    "it knows of event {count} of {}, whose log ends with event {last}.",
                    short(self.name(other))
                )
            });
        }
        let from = self.lanes[other][until.checked_sub(1)?];
        if self.counts[other][until - 1] == count {
            return Some((other as u32, count, from));
        }
        // The message came from an event that is not in the log.
        self.edges.push(Edge { from, to: at, is_arrow: false });
        None
    }

    /// Draws an arrow from everybody who told something that nobody else here has told.
    fn connect(
        &mut self,
        at: u32,
        host: usize,
        news: &[(u32, u64, u32)],
        (known, asked): (&[u64], &mut [u32]),
        notes: &mut Notes,
    ) {
        let mut told = vec![false; news.len()];
        for (place, (other, ..)) in (1..).zip(news) {
            asked[*other as usize] = place;
        }
        let mut less = None;
        for (other, _, from) in news {
            if self.work > WORK_MAX {
                break;
            }
            let clock = &self.clocks[*from as usize];
            self.work += clock.len();
            for (third, count) in clock.iter().filter(|(third, _)| third != other) {
                if *third as usize == host {
                    continue;
                }
                let place = asked[*third as usize] as usize;
                if *count > known[*third as usize] {
                    less = less.or(Some((*from, *third, *count)));
                } else if place > 0 && news[place - 1].1 == *count {
                    told[place - 1] = true;
                }
            }
        }
        news.iter().for_each(|(other, ..)| asked[*other as usize] = 0);
        if let Some((from, third, count)) = less {
            notes.wrong(self.line(at), || {
                format!(
                    "it follows from line {}, which knows {} of {}, but its own clock has only {}.",
                    self.line(from),
                    many(count, "event"),
                    short(self.name(third as usize)),
                    known[third as usize],
                )
            });
        }
        let arrows = news.iter().zip(&told).filter(|(_, told)| !**told);
        let arrow = |((_, _, from), _): (&(u32, u64, u32), &bool)| Edge {
            from: *from,
            to: at,
            is_arrow: true,
        };
        self.edges.extend(arrows.map(arrow));
    }
}
