//! Searches for a solution to an exercise in the background.

use crate::widgets::progress_bar::ProgressBar;
use crate::workers::{self, Job};
use patternscope::link::Link;
use patternscope::session::jobs::{News, Order, Sought};
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The exercise. Changing it restarts the search.
    pub link: Link,
    /// Receives the result.
    pub notify: Callback<Sought>,
}

/// A progress bar that runs the search. Unmounting it cancels the search.
pub struct Solver {
    share: f64,
    _job: Job,
}

impl Component for Solver {
    type Message = News;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Solver {
        let order = Order::Solve(ctx.props().link.clone());
        Solver { share: 0.0, _job: workers::begin(order, ctx.link().callback(|(news, _)| news)) }
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        if ctx.props().link != before.link {
            *self = <Solver as Component>::create(ctx);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, news: News) -> bool {
        match news {
            News::Underway(share) => self.share = share,
            News::Sought(sought) => ctx.props().notify.emit(sought),
            _ => ctx.props().notify.emit(Sought::Nothing),
        }
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        html! { <ProgressBar label="Looking for a solution" share={self.share} /> }
    }
}
