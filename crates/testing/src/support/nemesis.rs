//! Draws random settings, and runs them under the nemesis of **Break it** (`crates/fault_search`),
//! for random tests of any pattern.

use super::{Rules, pick, random_link, seeded_rng, stories};
use fault_search::Nemesis;
use lesson::link::Link;
use lesson::{AnyLesson, Kind};
use rand_pcg::Pcg32;
use sim::random::uniform_below;

/// Returns the link of nemesis run `number`. Faults target only the first `events` events.
pub fn schedule(lesson: &dyn AnyLesson, rules: Rules, number: u64, events: u32) -> Link {
    let mut rng = seeded_rng(0x4e3e, number);
    let base = settings(lesson, rules, &mut rng);
    with_faults(lesson, &base, events, &mut rng)
}

/// Returns random parameters, or the default story or an experiment under a random seed. With
/// [`Rules::MaybeOff`], two links in three have several rules off.
pub fn settings(lesson: &dyn AnyLesson, rules: Rules, rng: &mut Pcg32) -> Link {
    let seed = uniform_below(rng, 1_000_000).to_string();
    let link = match uniform_below(rng, 3) {
        0 => random_link(lesson, rules, rng),
        1 => Link::of(lesson.about().name),
        _ => pick(rng, &stories(lesson)).clone(),
    };
    let link = link.with_param("seed", Some(&seed));
    match rules {
        Rules::AllOn => link.with_param("off", None).with_param("mistake", None),
        Rules::MaybeOff if uniform_below(rng, 3) == 0 => link,
        Rules::MaybeOff => with_rules_off(lesson, link, rng),
    }
}

/// Switches off up to four random rules of the algorithm that `link` runs.
pub fn with_rules_off(lesson: &dyn AnyLesson, link: Link, rng: &mut Pcg32) -> Link {
    let params = lesson.params();
    let values = params.resolve(&link.params).0;
    let off = params.get("off").filter(|param| param.applies(&values));
    let Some(Kind::Subset(rules)) = off.map(|param| param.kind) else { return link };
    let mut names: Vec<&str> = (0..2 + uniform_below(rng, 3)).map(|_| pick(rng, rules).0).collect();
    names.sort_unstable();
    names.dedup();
    link.with_param("off", Some(&names.join("~")))
}

/// Adds the requests and faults of one random run to `base`. Half of the runs keep its script.
pub fn with_faults(lesson: &dyn AnyLesson, base: &Link, events: u32, rng: &mut Pcg32) -> Link {
    let mut link = base.clone();
    if uniform_below(rng, 2) == 0 {
        link.skipped_lines.push("all".to_string());
    }
    let number = uniform_below(rng, 1_000_000);
    lesson.with_trial(base, events, &mut |trial| {
        link = Nemesis::new(lesson, base, trial).run(trial, &link, number).link();
    });
    link
}
