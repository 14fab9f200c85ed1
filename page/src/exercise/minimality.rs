//! The "Can it be done with N?" button of a solved exercise, and the text of its results. N is one
//! less than the number of interventions that the learner used. The button starts a search, which
//! tries to prove that N interventions are not enough. That search is in
//! `crates/course/src/exercise/proof.rs`.

use crate::workers::{self, Job};
use course::exercise::proof::{self, Method};
use lesson::link::Link;
use lesson::{CheckProgress, CheckResult, format_number};
use session::jobs::{Report, Request};
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The exercise.
    pub link: Link,
    /// The number of interventions to check: one less than the learner used.
    pub count: u32,
}

pub enum Msg {
    Start,
    /// Progress of the search.
    Progress(Report),
}

/// The button that starts the check, and its result.
pub struct MinimalityCheck {
    /// Whether the search tries every setting or every order of events. `None` if neither works for
    /// this exercise.
    method: Option<Method>,
    job: Option<Job>,
    checked: Option<CheckProgress>,
}

impl Component for MinimalityCheck {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> MinimalityCheck {
        MinimalityCheck { method: method(&ctx.props().link), job: None, checked: None }
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        if ctx.props() != before {
            *self = <MinimalityCheck as Component>::create(ctx);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Start => {
                let Props { link, count } = ctx.props().clone();
                let notify = ctx.link().callback(|(report, _)| Msg::Progress(report));
                self.job = Some(workers::start(Request::Fewer(link, count), notify));
            }
            Msg::Progress(Report::Checked(checked)) => self.checked = Some(checked),
            Msg::Progress(_) => self.method = None,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let count = ctx.props().count;
        let (case, cases, unit) = match self.method {
            Some(Method::EnumerateSettings) => ("setting", "settings", "runs"),
            _ => ("order of events", "orders of events", "states"),
        };
        let text = self.checked.as_ref().map(|checked| {
            let tried = format_number(Some(f64::from(checked.states)));
            match checked.found {
                None => format!("{tried} {unit} so far …"),
                Some(CheckResult::Holds) => format!(
                    "It cannot be done with {count}: the engine has tried every {case}, {tried} \
                     {unit} in all."
                ),
                Some(CheckResult::TooMany) => {
                    format!("Not known: there are more {cases} than the engine looks at.")
                }
                Some(CheckResult::Broken(_)) if self.method == Some(Method::EnumerateSettings) => {
                    format!("The engine has found settings that solve it with only {count}.")
                }
                Some(CheckResult::Broken(_)) => {
                    "Not known: some order of events breaks it with fewer, \
                     but perhaps none that you may cause."
                        .to_string()
                }
            }
        });
        html! {
            <div class="fewer" role="status" data-test="fewer">
                if let Some(text) = text {
                    <p class="soft">{ text }</p>
                } else if self.job.is_some() {
                    <p class="soft">{ format!("Trying every {case} …") }</p>
                } else if self.method.is_some() {
                    <button class="button small" data-test="try-fewer"
                        onclick={ctx.link().callback(|_: MouseEvent| Msg::Start)}>
                        { format!("Can it be done with {count}? Try every {case}") }</button>
                }
            </div>
        }
    }
}

fn method(link: &Link) -> Option<Method> {
    let catalog = patternscope::patterns::catalog();
    let link = catalog.normalize(link.clone());
    proof::method(catalog.get(&link.pattern)?, &catalog.exercise(&link)?)
}
