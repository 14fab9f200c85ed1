//! The explanation of a run that **Break it** found, and the settings under which that run is safe.
//! Such a link names the broken guarantee in a note, as in `note=breaks.fresh`. Outside free play,
//! the run is told as a short story, by `crates/session/src/story/found/mod.rs`.

use crate::StoryView;
use crate::story::place::StoryPlace;
use crate::teaching::notes::is_reserved;
use fault_search::{FINDING_NOTE_PREFIX, Scenario, keeps_every_rule, promised_guarantees};
use lesson::kit::words::english_list;
use lesson::link::Link;
use lesson::live::{ActionStyle, FaultName, FeedItem, LIVE_MODE_PARAM, is_live, shown_time};
use lesson::run::Trace;
use lesson::run::trace::{InterventionSource, Verdict, VerdictStatus};
use lesson::text::capitalize;
use lesson::{AnyLesson, Group, Param};
use sim::time::Time;

/// The explanation of a found run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FoundRun {
    /// The heading, such as "One fault breaks it".
    pub title: String,
    /// The faults and their consequence.
    pub text: String,
}

/// Returns the name of the guarantee that `link` says it breaks.
fn finding(link: &Link) -> Option<&str> {
    link.notes.iter().find_map(|note| note.strip_prefix(FINDING_NOTE_PREFIX))
}

/// Like [`finding`], if the link's story is about that guarantee.
pub(crate) fn told_finding(link: &Link) -> Option<&str> {
    let is_exercise = link.exercise.is_some() || link.goal.is_some();
    let has_story = !is_live(link) && !is_exercise && !link.notes.iter().any(|it| is_reserved(it));
    finding(link).filter(|_| has_story && link.pattern != challenges::PATTERN_NAME)
}

/// Returns the link that tells the run of `link`, which shows a found violation, from its start.
/// Returns `None` if that run needs free play, as after the learner has switched Traffic on.
pub fn story_link(lesson: &dyn AnyLesson, link: &Link) -> Option<Link> {
    let story = Link { cursor_event: None, run: None, select: None, with: None, ..link.clone() };
    if !is_live(link) {
        return Some(story);
    }
    let (name, time) = finding(link).zip(shown_time(link))?;
    let story = story.with_param(LIVE_MODE_PARAM.0, None);
    // Unlike free play, a recorded run ends soon after its last intervention.
    let mut prolonged = story.clone();
    prolonged.interventions.push(format!("{}.heal", Time(time.0 + 1).exact()));
    [story, prolonged].into_iter().find(|link| {
        let trace = lesson.run(link);
        // A live link cannot name the time 0.
        let own_time = violation_time(&trace, name).map(|it| it.max(Time(1)));
        trace.complaints.is_empty() && own_time == Some(time)
    })
}

/// Returns the time at which `trace` first breaks the guarantee `name`.
pub(crate) fn violation_time(trace: &Trace, name: &str) -> Option<Time> {
    match trace.verdicts.iter().find(|verdict| verdict.name == name)?.status {
        VerdictStatus::Broken(event, _) => Some(trace.record(event).time),
        _ => None,
    }
}

impl<'s> StoryView<'s> {
    /// Returns the verdict of the guarantee that the link says it breaks.
    pub fn found_verdict(self) -> Option<&'s Verdict> {
        let name = finding(self.link())?;
        self.trace().verdicts.iter().find(|verdict| verdict.name == name)
    }

    /// Returns the time at which the run breaks that guarantee.
    pub fn found_time(self) -> Option<Time> {
        violation_time(self.trace(), finding(self.link())?)
    }

    /// Whether free play shows the moment of that violation, at which a found link opens.
    pub fn is_at_found_violation(self) -> bool {
        let both = self.live().zip(self.found_time());
        both.is_some_and(|(clock, time)| clock.now == time.max(Time(1)))
    }

    /// Whether the reader follows the short story of a found run.
    pub fn follows_found_run_story(self) -> bool {
        matches!(*self.place(), StoryPlace::Found) && self.follows_story()
    }

    /// Takes the actions before the violation off the learner: a user made the requests, and the
    /// lab made the faults.
    pub(crate) fn credit_others(self, mut items: Vec<FeedItem>) -> Vec<FeedItem> {
        let Some(end) = self.found_time() else { return items };
        for item in items.iter_mut().filter(|it| it.time <= end) {
            let is_request = matches!(item.style, ActionStyle::Request | ActionStyle::Read);
            let author = if is_request { "A user" } else { "The lab" };
            item.attribute_to(author);
        }
        items
    }

    /// Explains the run, if it is one that the search found.
    pub fn found_run(self, lesson: &dyn AnyLesson) -> Option<FoundRun> {
        let (verdict, statements) = (self.found_verdict()?, self.trace().plain_statements());
        let Some(time) = self.found_time() else {
            let kept = statements.absent_text(verdict.name).unwrap_or("the guarantee holds");
            let text = format!("In this run, {kept}.");
            return Some(FoundRun { title: "Now it holds".to_string(), text });
        };
        let mut run = Scenario::parse(lesson, self.link(), &self.trace().cast);
        run.interventions.retain(|(at, _)| *at <= time);
        let (faults, interventions) = (run.fault_kinds(lesson), run.interventions);
        let broken = statements.violation_text(verdict.name, verdict.title);
        let is_scripted = self.trace().interventions.iter().any(|it| {
            let has_happened =
                it.event.is_some_and(|event| self.trace().record(event).time <= time);
            matches!(it.source, InterventionSource::Script(_)) && has_happened
        });
        let (mut title, cause) = match faults.len() {
            _ if is_scripted && interventions.is_empty() => {
                ("The story breaks it".to_string(), "the events of the story are".to_string())
            }
            _ if is_scripted => {
                let cause = "the events of the story and the added interventions are";
                ("This run breaks it".to_string(), cause.to_string())
            }
            0 => {
                // A missing rule may fail however the messages are timed, and so may one request.
                let may_race = keeps_every_rule(lesson, self.link()) && interventions.len() > 1;
                let cause = if may_race { "bad timing is" } else { "requests alone are" };
                ("It breaks without a fault".to_string(), cause.to_string())
            }
            1 => ("One fault breaks it".to_string(), format!("{} is", counted(&faults))),
            count => {
                let title = format!("{} faults break it", capitalize(&number_word(count)));
                (title, format!("{} are", counted(&faults)))
            }
        };
        let cause = if interventions.is_empty() && !is_scripted { "waiting is" } else { &cause };
        let mut text = format!("With your settings, {cause} enough: {broken}.");
        if let Err(excuse) = &verdict.promised
            && promised_guarantees(lesson, self.link()).contains(&verdict.name)
        {
            let excuse = excuse.trim_end_matches('.');
            text += &format!(" The guarantee does not cover this case: {excuse}.");
        }
        if verdict.promised.is_err() && keeps_every_rule(lesson, self.link()) {
            text.insert_str(0, "Every node follows the rules. ");
            // The title of a scripted run says that the search did not make it up.
            if !is_scripted {
                title = "A known limit, not a bug".to_string();
            }
        }
        Some(FoundRun { title, text })
    }

    /// Returns the same run with the fewest settings reset that make it keep its guarantee, and
    /// those settings as text: "W = 3".
    pub fn fix_by_resetting(self, lesson: &dyn AnyLesson) -> Option<(String, Link)> {
        let (name, time) = (self.found_verdict()?.name, self.found_time()?);
        let usual =
            Link::parse(&format!("{}?{}", self.link().pattern, lesson.play_setup().opening_query));
        let is_own = |it: &&Param| {
            self.link().param(it.name).is_some_and(|text| Some(text) != usual.param(it.name))
        };
        let own: Vec<&Param> = self.declared().params.iter().filter(is_own).collect();
        let pairs = (0..own.len()).flat_map(|second| (0..second).map(move |first| (first, second)));
        let singles = own.iter().map(|param| vec![*param]);
        let at = self.live().map(|_| time.max(Time(1)).exact().to_string());
        let attempt = |reset: Vec<&Param>| {
            let start = Link { cursor_event: at.clone(), run: None, ..self.link().clone() };
            let link = reset.iter().fold(start, |link, it| link.with_param(it.name, None));
            let is_rule = reset.iter().any(|it| it.group == Group::Mistake);
            let gains_promise = self.found_verdict()?.promised.is_err()
                && promised_guarantees(lesson, &link).contains(&name);
            let trace = (is_rule || gains_promise).then(|| lesson.run(&link))?;
            let verdict = trace.verdicts.iter().find(|verdict| verdict.name == name)?;
            let holds = !matches!(verdict.status, VerdictStatus::Broken(..));
            // A run that still has the excuse holds only by chance.
            let is_safe = holds && (is_rule || verdict.promised.is_ok());
            (is_safe && trace.complaints.is_empty())
                .then(|| (self.settings_text(&reset, &link), link))
        };
        singles.chain(pairs.map(|(first, second)| vec![own[first], own[second]])).find_map(attempt)
    }

    fn settings_text(self, params: &[&Param], link: &Link) -> String {
        let values = self.declared().params.resolve(&link.params).0;
        let setting = |param: &&Param| {
            if param.group == Group::Mistake {
                return "every rule on".to_string();
            }
            let value = self.declared().value_name(param, values.get(param.name));
            format!("{} = {value}", self.declared().setting_label(param))
        };
        english_list(&params.iter().map(setting).collect::<Vec<_>>())
    }
}

/// Lists faults by kind: "one crash and two lost messages".
fn counted(faults: &[FaultName]) -> String {
    let mut kinds: Vec<(FaultName, usize)> = Vec::new();
    for fault in faults {
        match kinds.iter_mut().find(|(kind, _)| kind == fault) {
            Some((_, count)) => *count += 1,
            None => kinds.push((*fault, 1)),
        }
    }
    let text = |((one, many), count): &(FaultName, usize)| {
        format!("{} {}", number_word(*count), if *count == 1 { one } else { many })
    };
    english_list(&kinds.iter().map(text).collect::<Vec<_>>())
}

fn number_word(count: usize) -> String {
    let words = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    words.get(count).map_or_else(|| count.to_string(), |word| word.to_string())
}
