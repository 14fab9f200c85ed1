//! Work on every core, told in order.

use crate::lesson::{AnyLesson, SortedMap};
use crate::session::survey::{Parcel, Survey, Tally};
use std::io;
use std::num::NonZero;
use std::sync::{Mutex, mpsc};
use std::thread;

/// How many parcels there are for each core, so that the last one to finish is not waited for long;
/// and how many results may wait to be told.
const PARCELS: usize = 8;

/// Works on every item, as many at a time as there are cores, and tells of each in order. Stops
/// when nobody listens any more.
pub fn in_order<Item: Send, Done: Send>(
    items: impl Iterator<Item = Item> + Send,
    work: impl Fn(Item) -> Done + Sync,
    tell: impl FnMut(Done) -> io::Result<()>,
) -> io::Result<()> {
    by_number(items.enumerate(), work, tell)
}

/// The same for items that come in another order than they are told in: that of their numbers,
/// which are 0, 1 and so on.
pub fn by_number<Item: Send, Done: Send>(
    items: impl Iterator<Item = (usize, Item)> + Send,
    work: impl Fn(Item) -> Done + Sync,
    mut tell: impl FnMut(Done) -> io::Result<()>,
) -> io::Result<()> {
    let items = Mutex::new(items);
    let next = || items.lock().ok()?.next();
    thread::scope(|scope| {
        let (done, all) = mpsc::sync_channel(PARCELS * cores());
        for _ in 0..cores() {
            let done = done.clone();
            let (next, work) = (&next, &work);
            scope.spawn(move || {
                while let Some((number, item)) = next() {
                    if done.send((number, work(item))).is_err() {
                        return;
                    }
                }
            });
        }
        drop(done);
        let mut early = SortedMap::new();
        let mut number = 0;
        for (at, one) in all {
            early.insert(at, one);
            while let Some(one) = early.remove(&number) {
                tell(one)?;
                number += 1;
            }
        }
        Ok(())
    })
}

/// Makes the runs that a survey lacks.
pub fn measure(lesson: &dyn AnyLesson, survey: &mut Survey) {
    let parcels = survey.parcels(PARCELS * cores());
    let work = |(row, link, seeds): Parcel| (row, Tally::of(lesson, &link, seeds, || true));
    let told = |(row, tally): (usize, Tally)| {
        survey.take(row, tally);
        Ok(())
    };
    in_order(parcels.into_iter(), work, told).expect("a survey takes everything");
}

fn cores() -> usize {
    thread::available_parallelism().map_or(1, NonZero::get)
}

#[cfg(test)]
mod tests {
    use super::{in_order, measure};
    use crate::link::Link;
    use crate::patterns::catalog;
    use crate::session::survey::Survey;
    use std::io;
    use std::thread::sleep;
    use std::time::Duration;

    #[test]
    fn what_is_done_early_waits_for_its_turn() {
        let mut told = Vec::new();
        let work = |number: u64| {
            sleep(Duration::from_micros(number % 7 * 100));
            number * number
        };
        let tell = |square| {
            told.push(square);
            Ok(())
        };
        in_order(0..50, work, tell).expect("all of them");
        assert_eq!(told, (0..50).map(|number| number * number).collect::<Vec<u64>>());
    }

    #[test]
    fn nothing_goes_on_when_nobody_listens() {
        let mut told = 0;
        let closed = in_order(
            0..,
            |number: u64| number,
            |number| {
                told = number;
                if number < 9 { Ok(()) } else { Err(io::ErrorKind::BrokenPipe.into()) }
            },
        );
        assert_eq!(closed.expect_err("closed").kind(), io::ErrorKind::BrokenPipe);
        assert_eq!(told, 9);
    }

    #[test]
    fn a_survey_is_the_same_on_every_core() {
        let (catalog, link) = (catalog(), Link::parse("quorum?workload=probe&latency=uniform"));
        let lesson = catalog.get("quorum").expect("a pattern");
        let mut one = Survey::new(lesson, &link, Some("w"), 20);
        let mut many = one.clone();
        while one.advance(lesson) {}
        measure(lesson, &mut many);
        assert!(one == many && many.progress() == 1.0);
    }
}
