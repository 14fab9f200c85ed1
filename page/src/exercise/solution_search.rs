//! Shows the progress bar "Looking for a solution" while a worker tries to solve an exercise. The
//! search itself is in `crates/course/src/exercise/solver.rs`.

use crate::widgets::progress_bar::ProgressBar;
use crate::workers::{self, Job};
use lesson::link::Link;
use session::jobs::{Report, Request, SolutionSearchOutcome};
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The exercise. Changing it restarts the search.
    pub link: Link,
    /// Receives the result.
    pub notify: Callback<SolutionSearchOutcome>,
}

/// A progress bar that runs the search. Unmounting it cancels the search.
pub struct Solver {
    progress: f64,
    _job: Job,
}

impl Component for Solver {
    type Message = Report;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Solver {
        let request = Request::Solve(ctx.props().link.clone());
        Solver {
            progress: 0.0,
            _job: workers::start(request, ctx.link().callback(|(report, _)| report)),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        if ctx.props().link != before.link {
            *self = <Solver as Component>::create(ctx);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, report: Report) -> bool {
        match report {
            Report::Underway(fraction) => self.progress = fraction,
            Report::Sought(result) => ctx.props().notify.emit(result),
            _ => ctx.props().notify.emit(SolutionSearchOutcome::Nothing),
        }
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        html! { <ProgressBar label="Looking for a solution" fraction={self.progress} /> }
    }
}
