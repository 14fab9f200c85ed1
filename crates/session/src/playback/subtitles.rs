//! Chooses the passages of a way that get a subtitle, and slows their moves down until it can be
//! read. A short way has none. A longer one has its first and last, tells its requests and faults,
//! and is never silent for long. The other new kinds get theirs while there is time.

use super::clip::Clip;
use super::kinds::is_intervention;
use super::sentences::{first_sentence, reading_ms, with_count};
use crate::run::trace::Record;
use std::rc::Rc;

/// The longest time without words.
const SILENCE_MAX_MS: f64 = 3_000.0;

/// The clips of one passage.
pub(super) struct Take {
    pub clips: Vec<Clip>,
    /// The words that describe its moves, if there are any.
    words: Option<Rc<str>>,
    is_told: bool,
    /// Whether the reader has not seen its kind on this way.
    is_new: bool,
    /// Whether it is a request or a fault, which the picture alone would not explain.
    is_cause: bool,
}

impl Take {
    /// Creates a take without a subtitle so far. `steps` is its first step, and their number.
    pub fn of(clips: Vec<Clip>, steps: Option<(&Record, usize)>, is_new: bool) -> Take {
        let words = steps.map(|(first, count)| with_count(first_sentence(&first.text), count));
        let is_cause = steps.is_some_and(|(first, _)| is_intervention(first));
        Take { clips, words: words.map(Rc::from), is_told: false, is_new, is_cause }
    }

    /// Creates a take of clips that have their subtitle already.
    pub fn told(clips: Vec<Clip>) -> Take {
        let words = clips.first().and_then(|clip| clip.subtitle.clone());
        Take { clips, words, is_told: true, is_new: false, is_cause: false }
    }

    pub fn mute(&mut self) {
        self.words = None;
    }

    fn natural_ms(&self) -> f64 {
        self.clips.iter().map(Clip::ms).sum()
    }

    /// Returns the time that its subtitle adds to it.
    fn extra_ms(&self) -> f64 {
        self.words.as_deref().map_or(0.0, |words| (reading_ms(words) - self.natural_ms()).max(0.0))
    }

    fn ms(&self) -> f64 {
        self.natural_ms() + if self.is_told { self.extra_ms() } else { 0.0 }
    }

    fn tell(&mut self) {
        self.is_told = self.words.is_some();
    }

    /// Returns its clips with their subtitle. The moves share the time for reading it.
    pub fn into_clips(mut self) -> Vec<Clip> {
        if self.is_told {
            let moves_ms: f64 = self.clips.iter().map(|clip| clip.move_ms).sum();
            let stretch = 1.0 + self.extra_ms() / moves_ms;
            for clip in &mut self.clips {
                clip.move_ms *= stretch;
                clip.subtitle.clone_from(&self.words);
            }
        }
        self.clips
    }
}

pub(super) fn total_ms(takes: &[Take]) -> f64 {
    takes.iter().map(Take::ms).sum()
}

/// Whether a way is too long to go without words, and has none to tell.
pub(super) fn lacks_words(takes: &[Take]) -> bool {
    total_ms(takes) > SILENCE_MAX_MS && takes.iter().all(|take| take.words.is_none())
}

/// Tells the takes that a way cannot do without. `has_goal` adds the last one. Any other way adds
/// the last one that has words, because the next way may begin with a silence.
pub(super) fn add_needed(takes: &mut [Take], has_goal: bool) {
    if total_ms(takes) <= SILENCE_MAX_MS {
        return;
    }
    takes
        .iter_mut()
        .find(|take| take.is_new && take.words.is_some())
        .into_iter()
        .for_each(Take::tell);
    takes.iter_mut().filter(|take| take.is_new && take.is_cause).for_each(Take::tell);
    takes
        .iter_mut()
        .rfind(|take| has_goal || take.words.is_some())
        .into_iter()
        .for_each(Take::tell);
    let mut silence = 0..0;
    while silence.end < takes.len() {
        silence.end += 1;
        if takes[silence.end - 1].is_told {
            silence.start = silence.end;
        }
        while total_ms(&takes[silence.clone()]) > SILENCE_MAX_MS {
            let worded = silence.clone().filter(|index| takes[*index].words.is_some());
            let Some(index) = worded.max_by_key(|index| takes[*index].is_new) else { break };
            takes[index].tell();
            silence.start = index + 1;
        }
    }
}

/// Tells the other new takes of a way with subtitles, the latest first, while they fit.
pub(super) fn add_spare(takes: &mut [Take], budget_ms: f64) {
    if !takes.iter().any(|take| take.is_told) {
        return;
    }
    let mut spare_ms = budget_ms - total_ms(takes);
    for take in takes.iter_mut().rev().filter(|take| take.is_new && !take.is_told) {
        if take.extra_ms() <= spare_ms {
            spare_ms -= take.extra_ms();
            take.tell();
        }
    }
}
