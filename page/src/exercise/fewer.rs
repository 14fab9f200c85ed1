//! The "Can it be done with N?" button of a solved exercise. It runs the model checker to try to
//! prove that the exercise cannot be solved with one intervention fewer than the learner used.

use crate::workers::{self, Job};
use patternscope::exercise::proof;
use patternscope::lesson::{Checked, Found, figure};
use patternscope::link::Link;
use patternscope::session::jobs::{News, Order};
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The exercise.
    pub link: Link,
    /// The smaller number of interventions to check.
    pub count: u32,
}

pub enum Msg {
    Begin,
    /// Progress of the search.
    Progress(News),
}

/// The button that starts the check, and its result.
pub struct Fewer {
    /// Whether the model checker can handle this exercise.
    is_asked: bool,
    job: Option<Job>,
    checked: Option<Checked>,
}

impl Component for Fewer {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Fewer {
        Fewer { is_asked: is_asked(ctx.props()), job: None, checked: None }
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        if ctx.props() != before {
            *self = <Fewer as Component>::create(ctx);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Begin => {
                let Props { link, count } = ctx.props().clone();
                let notify = ctx.link().callback(|(news, _)| Msg::Progress(news));
                self.job = Some(workers::begin(Order::Fewer(link, count), notify));
            }
            Msg::Progress(News::Checked(checked)) => self.checked = Some(checked),
            Msg::Progress(_) => self.is_asked = false,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let count = ctx.props().count;
        let states = |checked: &Checked| figure(Some(f64::from(checked.states)));
        let text = self.checked.as_ref().map(|checked| match checked.found {
            None => format!("{} states so far …", states(checked)),
            Some(Found::Holds) => format!(
                "It cannot be done with {count}: the engine has tried every order of events, {} \
                 states in all.",
                states(checked)
            ),
            Some(Found::TooMany) => {
                "Not known: there are more orders of events than the engine looks at.".to_string()
            }
            Some(Found::Broken(_)) => "Not known: some order of events breaks it with fewer, but \
                 perhaps none that you may cause."
                .to_string(),
        });
        html! {
            <div class="fewer" role="status" data-test="fewer">
                if let Some(text) = text {
                    <p class="soft">{ text }</p>
                } else if self.job.is_some() {
                    <p class="soft">{ "Trying every order …" }</p>
                } else if self.is_asked {
                    <button class="button small" data-test="try-fewer"
                        onclick={ctx.link().callback(|_: MouseEvent| Msg::Begin)}>
                        { format!("Can it be done with {count}? Try every order") }</button>
                }
            </div>
        }
    }
}

fn is_asked(Props { link, count }: &Props) -> bool {
    let catalog = patternscope::patterns::catalog();
    let link = catalog.meant(link.clone());
    let both = catalog.get(&link.pattern).zip(catalog.exercise(&link));
    both.is_some_and(|(lesson, exercise)| proof::check(lesson, &exercise, *count).is_some())
}
