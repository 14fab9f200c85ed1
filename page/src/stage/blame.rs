//! Finds the switched-off rule that is to blame for a broken guarantee, by repeating the run in the
//! background with rules switched on again. Few runs need this, so it is loaded on demand.

use crate::algorithm::disabled_lines;
use crate::workers;
use lesson::link::Link;
use patternscope::patterns::catalog;
use session::Session;
use session::blame::BlameTrials;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
    /// Receives a run's link and the findings so far, after each background run.
    pub notify: Callback<(Link, BlameTrials)>,
}

/// An invisible component that starts the background runs for each run of the session.
#[component]
pub fn BlameSearch(Props { session, notify }: &Props) -> Html {
    let (session, notify) = (session.clone(), notify.clone());
    use_effect_with(session.link.run_inputs(), move |link| {
        let lesson = catalog().get(session.trace.pattern);
        let planned =
            lesson.map(|lesson| BlameTrials::new(lesson, &session, &disabled_lines(&session)));
        let blame = RefCell::new(planned.unwrap_or_default());
        let runs = blame.borrow().pending_runs();
        let link = link.clone();
        let on_outcome = Callback::from(move |(at, outcome)| {
            blame.borrow_mut().set_outcome(at, outcome);
            notify.emit((link.clone(), blame.borrow().clone()));
        });
        let jobs = workers::outcomes(runs, &on_outcome);
        move || drop(jobs)
    });
    html! {}
}
