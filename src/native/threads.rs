//! An ordered parallel map, with which the command line runs seeds, sweeps and model checks on
//! several cores. Includes the default and the maximum of `--threads`.

use lesson::{AnyLesson, SortedMap};
use measure::survey::{SeedBatch, SeedBatchResults, Survey};
use std::io;
use std::num::{NonZero, NonZeroUsize};
use std::sync::{Mutex, mpsc};
use std::thread;

/// Batches per core. Several small batches keep cores from idling while the last one finishes. This
/// is also the number of results per core that the channel buffers.
const BATCHES_PER_CORE: usize = 8;
/// Maximum number of threads for `--check`.
const THREADS_MAX: usize = 64;

/// Applies `work` to every item, using one thread per core, and passes the results to `emit` in
/// input order. Stops at the first error from `emit`.
pub fn in_order<Item: Send, Done: Send>(
    items: impl Iterator<Item = Item> + Send,
    work: impl Fn(Item) -> Done + Sync,
    emit: impl FnMut(Done) -> io::Result<()>,
) -> io::Result<()> {
    in_given_order(items.enumerate(), cores(), work, emit)
}

/// Like `in_order`, but with the given number of threads. Each item comes with its position in the
/// output, so items can be started in a different order. The positions must count from 0, without
/// gaps.
pub fn in_given_order<Item: Send, Done: Send>(
    items: impl Iterator<Item = (usize, Item)> + Send,
    threads: usize,
    work: impl Fn(Item) -> Done + Sync,
    mut emit: impl FnMut(Done) -> io::Result<()>,
) -> io::Result<()> {
    let items = Mutex::new(items);
    let next = || items.lock().ok()?.next();
    thread::scope(|scope| {
        let (sender, receiver) = mpsc::sync_channel(BATCHES_PER_CORE * threads);
        for _ in 0..threads {
            let sender = sender.clone();
            let (next, work) = (&next, &work);
            scope.spawn(move || {
                while let Some((number, item)) = next() {
                    if sender.send((number, work(item))).is_err() {
                        return;
                    }
                }
            });
        }
        drop(sender);
        let mut out_of_order = SortedMap::new();
        let mut number = 0;
        for (at, result) in receiver {
            out_of_order.insert(at, result);
            while let Some(result) = out_of_order.remove(&number) {
                emit(result)?;
                number += 1;
            }
        }
        Ok(())
    })
}

/// Simulates the survey's remaining runs in parallel.
pub fn measure(lesson: &dyn AnyLesson, survey: &mut Survey) {
    let batches = survey.batches(BATCHES_PER_CORE * cores());
    let work =
        |(row, link, seeds): SeedBatch| (row, SeedBatchResults::of(lesson, &link, seeds, || true));
    let merge = |(row, tally): (usize, SeedBatchResults)| {
        survey.merge(row, tally);
        Ok(())
    };
    in_order(batches.into_iter(), work, merge).expect("merging a batch cannot fail");
}

/// Returns the number of cores that this process may use.
pub fn cores() -> usize {
    thread::available_parallelism().map_or(1, NonZero::get)
}

/// Returns the default number of threads: one per core.
pub fn default_threads() -> NonZeroUsize {
    NonZeroUsize::new(cores().min(THREADS_MAX)).unwrap_or(NonZeroUsize::MIN)
}

/// Parses the value of `--threads`.
pub fn parse_threads(text: &str) -> Result<NonZeroUsize, String> {
    let threads = text.parse().ok().filter(|it: &NonZeroUsize| it.get() <= THREADS_MAX);
    threads.ok_or_else(|| format!("--threads needs a number from 1 to {THREADS_MAX}"))
}

#[cfg(test)]
mod tests {
    use super::{in_order, measure};
    use crate::patterns::catalog;
    use lesson::link::Link;
    use measure::survey::Survey;
    use std::io;
    use std::thread::sleep;
    use std::time::Duration;

    #[test]
    fn results_are_emitted_in_input_order() {
        let mut emitted = Vec::new();
        let work = |number: u64| {
            sleep(Duration::from_micros(number % 7 * 100));
            number * number
        };
        let emit = |square| {
            emitted.push(square);
            Ok(())
        };
        in_order(0..50, work, emit).expect("all of them");
        assert_eq!(emitted, (0..50).map(|number| number * number).collect::<Vec<u64>>());
    }

    #[test]
    fn an_output_error_stops_the_work() {
        let mut emitted = 0;
        let closed = in_order(
            0..,
            |number: u64| number,
            |number| {
                emitted = number;
                if number < 9 { Ok(()) } else { Err(io::ErrorKind::BrokenPipe.into()) }
            },
        );
        assert_eq!(closed.expect_err("closed").kind(), io::ErrorKind::BrokenPipe);
        assert_eq!(emitted, 9);
    }

    #[test]
    fn a_parallel_survey_equals_a_sequential_one() {
        let (catalog, link) = (catalog(), Link::parse("quorum?workload=probe&latency=uniform"));
        let lesson = catalog.get("quorum").expect("a pattern");
        let mut one = Survey::new(lesson, &link, Some("w"), 20);
        let mut many = one.clone();
        while one.advance(lesson) {}
        measure(lesson, &mut many);
        assert!(one == many && many.progress() == 1.0);
    }
}
