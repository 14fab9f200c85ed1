//! The story: its chapters and their runs, the suggested experiments, the settings shown above the
//! scene, and the color of each word that a text marks as `[[word]]`.

use super::meaning::{NOUNS, meaning};
use super::outage::outage;
use super::outcomes::outcomes;
use super::{chapter_1, chapter_2, chapter_3, chapter_scripts, further_runs, swim_script};
use crate::FailureDetector;
use crate::scene::cue::{CLOSE_UP, CURVE, PAIR, SERVICE_2, TIMELINE, TRAFFIC};
use crate::scene::key_moments::KEY_MOMENTS;
use crate::text::STORY_SETTINGS;
use crate::text::rules_off::RULES_OFF;
use lesson::draw::Color;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::{Further, Plot, Story};

pub(crate) static STORY: Story<FailureDetector> =
    split_story!(FailureDetector, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF, outage)
        .nouns(NOUNS)
        .requests(|run| swim_script::conditional_faults(run.settings))
        .settings(STORY_SETTINGS)
        .value_names(&[
            ("phi", "Monitor"),
            ("swim", "SWIM"),
            ("normal", "φ accrual"),
            ("logistic", "φ, logistic"),
            ("exponential", "φ, exponential"),
            ("timeout", "Fixed timeout"),
            ("adaptive", "Adaptive timeout"),
            ("action=failover", "fail over"),
            ("action=alert", "only alert"),
            ("probe=round-robin", "each in turn"),
            ("probe=random", "one at random"),
            ("probe=everybody", "all, by heartbeat"),
            ("latency=pareto", "rare long delays (Pareto)"),
            ("workload=scenario", "the story"),
            ("workload=probe", "one crash"),
            ("workload=empty", "none"),
        ])
        .colored_words(&[
            ColoredWord::for_node("Service 2", Color::Id(1), "S2"),
            ColoredWord::for_node("Service 3", Color::Id(2), "S3"),
            ColoredWord::for_node("monitor", Color::Ink, "M"),
            ColoredWord::for_node("gateway", Color::Ink, "G"),
            ColoredWord::for_node("orchestrator", Color::Ink, "O"),
            ColoredWord::for_node("standby", Color::Answer, "B"),
            ColoredWord::new("heartbeat", Color::Request),
            ColoredWord::new("heartbeats", Color::Request),
            ColoredWord::new("on-call engineer", Color::Id(4)),
            ColoredWord::new("φ", Color::Answer),
            ColoredWord::new("φ = 3", Color::Warn),
            ColoredWord::new("8", Color::Bad),
            ColoredWord::new("dead", Color::Bad),
            ColoredWord::new("crashed", Color::Bad),
            ColoredWord::new("paused", Color::Warn),
        ])
        .fast_forwarding(&[
            ("learn-normal", 4..26, "the heartbeats keep coming"),
            ("real-crash", 43..73, "the heartbeats keep coming"),
            ("crash-and-pause", 0..30, "the heartbeats keep coming"),
            ("no-right-threshold", 37..43, "Service 2 counts as dead, as before"),
            ("plan-for-false-alarms", 20..33, "indirect pings fail too"),
            ("plan-for-false-alarms", 34..53, "the suspicion spreads, and Member 3 resumes"),
        ])
        .key_moments(KEY_MOMENTS)
        .suggested_experiments(&["calm-crash", "low-threshold", "slow-refutes"])
        .layout_cues(&[CLOSE_UP, CURVE, PAIR, SERVICE_2, TIMELINE, TRAFFIC]);

const PROBLEM: Plot<FailureDetector> = Plot::new(
    "The problem",
    "model=timeout&timeout=1.5s&latency=constant&workload=empty&do=2.1s.slow.S2",
    chapter_1::tell,
)
.cues(&[CLOSE_UP, SERVICE_2, TIMELINE])
.hiding_settings(&["detector", "model"])
.scripts_for_settings(&[chapter_scripts::slow_member]);

const PATTERN: Plot<FailureDetector> =
    Plot::new("The pattern", "", chapter_2::tell).cues(&[CLOSE_UP]);

const LIMIT: Plot<FailureDetector> = Plot::new(
    "Where it breaks",
    "latency=constant&workload=empty&do=3.7s.crash.S2~3.7s.gc.S3.2000",
    chapter_3::tell,
)
.cues(&[CLOSE_UP, PAIR, TIMELINE])
.scripts_for_settings(&[chapter_scripts::crash_and_long_pause])
.further(&[WITH_HIGHER_THRESHOLD, WITH_SWIM]);

const WITH_HIGHER_THRESHOLD: Further<FailureDetector> = Further::new(
    further_runs::HIGHER_THRESHOLD,
    55,
    "Play it with a threshold of 16",
    "phi=16&latency=constant&workload=empty&do=3.7s.crash.S2~3.7s.gc.S3.2000",
    further_runs::higher_threshold,
)
.opening_with("This is a new run, with a failover threshold of 16.")
.with_script_overrides(&[chapter_scripts::crash_and_short_pause]);

const WITH_SWIM: Further<FailureDetector> = Further::new(
    further_runs::TIME_TO_OBJECT,
    64,
    "See SWIM survive a pause",
    "detector=swim&members=5&skip=all&do=1s.pause.M3~3.5s.resume.M3",
    further_runs::time_to_object,
)
.opening_with("This is a new run, with SWIM.")
.starting_after(19)
.with_script_overrides(&[chapter_scripts::paused_service]);

pub(super) const MONITOR: &[&str] = &["monitor"];
pub(super) const SECOND: &[&str] = &["service-2"];
pub(super) const THIRD: &[&str] = &["service-3"];
pub(super) const BOTH: &[&str] = &["service-2", "service-3"];
pub(super) const INSET: &[&str] = &["inset"];
