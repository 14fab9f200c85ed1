//! The runs that **Show me** and **Show one** play, with their outcomes.

use super::claim::judge;
use super::{
    ChangedAssumptions, Claim, Outcome, Played, Role, SettingsChange, TradeOffs, named_value,
};
use crate::TradeOffsView;
use crate::settings::showing::{DemonstrationSpec, Subject};
use lesson::AnyLesson;
use lesson::kit::words::english_list;
use lesson::link::Link;
use lesson::run::Trace;
use sim::time::Time;
use std::rc::Rc;

/// Two runs, before and now, or a single counted run.
#[derive(Clone)]
pub struct Demonstration {
    /// The sentence above the scenes.
    pub title: String,
    pub runs: Vec<DemonstrationRun>,
    /// The time at which the difference shows.
    pub stop_time: Time,
    /// Whether both sides get the same requests and faults at the same times.
    pub is_same_script: bool,
    /// Whether the card quotes the figures of the learner's run, and not those of these two.
    pub card_quotes_own_run: bool,
}

/// One run of a demonstration.
#[derive(Clone)]
pub struct DemonstrationRun {
    /// Its settings: "W = 3".
    pub label: String,
    pub lesson: &'static dyn AnyLesson,
    pub link: Link,
    pub trace: Rc<Trace>,
    /// The time before which nothing is played.
    pub start: Time,
    pub outcome: Outcome,
    /// Whether this side ends worse than the other.
    pub is_worse: bool,
}

impl DemonstrationRun {
    /// Returns the time of the outcome.
    pub fn time(&self) -> Time {
        self.trace.record(self.outcome.event).time
    }
}

impl SettingsChange {
    /// Records the two runs of `claim`, if it has any.
    pub fn demonstration(&self, claim: &Claim) -> Option<Demonstration> {
        let effect = &claim.demonstrated_effect.as_ref()?.1;
        let links = self.links_of(effect);
        let traces = links.each_ref().map(|link| Rc::new(self.lesson.run(link)));
        let role = judge(&effect.figure, traces.each_ref().map(|it| effect.figure.read(it)))?;
        let sides = [0, 1].map(|side| {
            let (link, trace) = (links[side].clone(), traces[side].clone());
            let values = &self.params.resolve(&link.params).0;
            let outcome = (effect.tell)(&Played { trace: &trace, values, figure: &effect.figure });
            let is_worse = (side == 1) == (role == Role::Price);
            DemonstrationRun {
                label: self.label(side),
                lesson: self.lesson,
                link,
                trace,
                start: Time(0),
                outcome,
                is_worse,
            }
        });
        let [before, now] = sides.each_ref().map(DemonstrationRun::time);
        Some(Demonstration {
            title: effect.title.clone(),
            stop_time: if effect.stops_at_first_outcome {
                before.min(now)
            } else {
                before.max(now)
            },
            is_same_script: has_same_script(&traces),
            card_quotes_own_run: effect.on_screen.is_some(),
            runs: sides.into(),
        })
    }
}

/// Whether the same interventions happen at the same times in both runs.
pub(super) fn has_same_script([before, now]: &[Rc<Trace>; 2]) -> bool {
    let given = |trace: &Trace| -> Vec<(String, Time)> {
        let interventions = trace.interventions.iter().filter(|intervention| !intervention.skipped);
        interventions
            .filter_map(|intervention| Some((intervention.text.clone(), intervention.time?)))
            .collect()
    };
    given(before) == given(now)
}

impl TradeOffsView<'_> {
    /// Records what the link shows. Returns `None` if there is nothing
    /// to show with the present settings.
    pub fn demonstration(self, declared: TradeOffs) -> Option<Demonstration> {
        let showing = self.settings().demonstration_spec()?;
        let role = match &showing.subject {
            Subject::Gain => Role::Gain,
            Subject::Price => Role::Price,
            Subject::Effect => Role::Effect,
            Subject::OwnRun => return self.own_demonstration(declared),
            Subject::CountedRun(column, seed) => {
                return self.counted_run(declared, &showing, column, *seed);
            }
        };
        let pair = self.latest_settings_change(declared)?;
        pair.demonstration(pair.claims().iter().find(|claim| claim.role == role)?)
    }

    fn counted_run(
        self,
        declared: TradeOffs,
        showing: &DemonstrationSpec,
        column: &str,
        seed: u32,
    ) -> Option<Demonstration> {
        let (lesson, params) = (self.lesson()?, &self.declared().params);
        let assumed: &ChangedAssumptions = &showing.secondary_settings;
        let sheet = self.setting_chart(None, declared, &showing.settings.first()?.0, assumed)?;
        let cell = sheet.cells.iter().position(|cell| cell.settings == showing.settings)?;
        let column = sheet.column(cell, column)?;
        let (failure, figure) = (column.failure_demo.as_ref()?, &column.figure);
        let failing = |link: Link| {
            let trace = Rc::new(lesson.run(&link));
            figure.read(&trace).is_some_and(failure.is_failure).then_some((link, trace))
        };
        let (link, trace) = sheet.cells[cell].links(column, seed).into_iter().find_map(failing)?;
        let values = &params.resolve(&link.params).0;
        let outcome = (failure.outcome_fn)(&Played { trace: &trace, values, figure });
        let label = |(name, _): &(String, String)| named_value(lesson, params, name, values);
        let label = english_list(&showing.settings.iter().filter_map(label).collect::<Vec<_>>());
        let side = DemonstrationRun {
            label,
            lesson,
            link,
            trace,
            start: Time(0),
            outcome,
            is_worse: true,
        };
        let title = failure.title.clone();
        let (stop_time, runs) = (side.time(), vec![side]);
        Some(Demonstration {
            title,
            runs,
            stop_time,
            is_same_script: false,
            card_quotes_own_run: false,
        })
    }
}
