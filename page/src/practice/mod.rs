//! The page "Practice for an interview", and the "Back to your question" link that returns to it.
//! The reader answers a question from one topic or from all, compares with the guide's answer, and
//! rates the attempt. `crates/session/src/progress.rs` decides when a question comes up again. The
//! reader can also skip a question, or pick one from the list.

mod list;
pub mod open_answers;

use crate::browser::adopt_styles;
use crate::context::AppContext;
use crate::owner::tab;
use crate::text::raw;
use list::question_list;
use open_answers::use_open_answers;
use patternscope::guide::home::entries;
use patternscope::guide::read::Section;
use patternscope::guide::write::{UrlContext, question, sentences};
use patternscope::guide::{closing, designs};
use patternscope::lesson::{Catalog, CatalogEntry};
use std::cell::RefCell;
use web_sys::{HtmlElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The state of the page, which is restored when the reader comes back from a run.
#[derive(Clone)]
struct Visit {
    /// The topic and the question in the address that the page was opened with.
    address: [String; 2],
    /// The topic that the filter is set to.
    topic: String,
    /// The id of the current question.
    question: String,
    /// Whether its answer is shown.
    is_open: bool,
}

thread_local! {
    /// The state of the latest visit to the practice page. It is cleared when the reader opens the
    /// home page.
    static VISIT: RefCell<Option<Visit>> = const { RefCell::new(None) };
    /// The reader's answers by question id, kept until the page is reloaded.
    static ANSWERS: RefCell<Vec<(String, String)>> = const { RefCell::new(Vec::new()) };
    /// The ids of the questions that the reader has skipped, kept until the page is reloaded.
    static SKIPPED: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

/// Ends the practice visit.
pub fn end_visit() {
    VISIT.take();
}

/// A link back to the practice page, shown beside a run. Empty unless a practice visit is in
/// progress.
pub fn back_link() -> Html {
    let is_visiting = VISIT.with_borrow(Option::is_some);
    html! {
        if is_visiting {
            <p class="way-back">
                <a class="button small" data-test="to-question" href="#/interview">
                    { "Back to your question" }</a>
            </p>
        }
    }
}

fn saved_answer(id: &str) -> String {
    let own = |all: &Vec<(String, String)>| {
        all.iter().find(|(known, _)| known == id).map(|(_, text)| text.clone())
    };
    ANSWERS.with_borrow(own).unwrap_or_default()
}

fn save_answer(id: &str, text: String) {
    ANSWERS.with_borrow_mut(|all| {
        all.retain(|(known, _)| known != id);
        all.push((id.to_string(), text));
    });
}

/// Returns the index of the question to ask next. Skipped questions wait until all others have been
/// answered.
fn next_question(ids: &[String]) -> usize {
    let progress = tab().progress();
    let mut open = ids.to_vec();
    SKIPPED.with_borrow(|skipped| open.retain(|id| !skipped.contains(id)));
    if open.iter().all(|id| progress.answers.iter().any(|answer| answer.question == *id)) {
        open = ids.to_vec();
    }
    let next = progress.next(&open).map(|index| &open[index]);
    ids.iter().position(|id| Some(id) == next).unwrap_or(0)
}

/// A question and its topic.
struct Question {
    /// The name of a pattern, or [`designs::TOPIC`].
    topic: &'static str,
    section: Section<'static>,
}

impl Question {
    /// Returns the question's key in the saved progress.
    fn id(&self) -> String {
        format!("{}.{}", self.topic, self.section.id)
    }
}

/// Returns the questions of the topic `chosen`. If there is no such topic, as for the empty string,
/// returns the questions of all topics, interleaved, starting with one about a whole system. A
/// question for seniors is among them only if its id is `wanted`.
fn questions(chosen: &str, wanted: &str) -> Vec<Question> {
    let questions_of = |topic: &'static str| {
        let all = if topic == designs::TOPIC { designs::questions() } else { closing(topic) };
        let all = all.into_iter().map(move |section| Question { topic, section });
        all.filter(|it| it.section.kind == "ask" || it.id() == wanted).collect::<Vec<_>>()
    };
    let topics = [designs::TOPIC].into_iter().chain(entries().into_iter().map(|it| it.pattern));
    let mut topics: Vec<_> = topics.map(questions_of).collect();
    let own = |all: &Vec<Question>| all.first().is_some_and(|first| first.topic == chosen);
    if let Some(at) = topics.iter().position(own) {
        return topics.swap_remove(at);
    }
    let mut topics: Vec<_> = topics.into_iter().map(Vec::into_iter).collect();
    let mut mixed = Vec::new();
    loop {
        let before = mixed.len();
        mixed.extend(topics.iter_mut().filter_map(Iterator::next));
        if mixed.len() == before {
            return mixed;
        }
    }
}

/// Returns the heading of a topic.
fn title(catalog: &Catalog, topic: &str) -> &'static str {
    let listed = catalog.listed().iter().find(|it| it.about.name == topic);
    listed.map_or(designs::TITLE, |listed| listed.about.title)
}

/// Renders links to the patterns that the answer to a system design question combines.
fn patterns_used(catalog: &Catalog, answer: &Section<'static>) -> Html {
    let link = |(at, name): (usize, &str)| {
        html! { <>
            { if at == 0 { "" } else { " · " } }
            <a href={UrlContext::Lab.pattern(name)}>{ title(catalog, name) }</a>
        </> }
    };
    html! {
        <p class="hint" data-test="patterns-used">{ "Patterns in this answer: " }
            { for designs::patterns(answer).into_iter().enumerate().map(link) }</p>
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub context: AppContext,
    /// The topic to practice, or empty for all.
    pub topic: String,
    /// The id of the question to start with, or empty.
    pub question: String,
}

/// The practice page, which shows one question at a time.
#[component]
pub fn Practice(props: &Props) -> Html {
    adopt_styles(include_str!("style.css"));
    let catalog = &props.context.catalog;
    let address = [props.topic.clone(), props.question.clone()];
    // Resume the earlier visit, unless the address asks for a different topic or question.
    let earlier = VISIT.with_borrow(Clone::clone);
    let earlier = earlier.filter(|visit| address.concat().is_empty() || visit.address == address);
    let earlier = earlier.as_ref();
    let topic = use_state(|| earlier.map_or(&props.topic, |visit| &visit.topic).clone());
    let [_, opened] = earlier.map_or(&address, |visit| &visit.address);
    let all = use_memo((*topic).clone(), |topic| questions(topic, opened));
    let ids: Vec<String> = all.iter().map(Question::id).collect();
    let index = use_state(|| {
        let wanted = earlier.map_or(&props.question, |visit| &visit.question);
        ids.iter().position(|id| id == wanted).unwrap_or_else(|| next_question(&ids))
    });
    let is_open = use_state(|| earlier.is_some_and(|visit| visit.is_open));
    let root = use_node_ref();
    let onclick = use_open_answers(&root);
    // A button that leads to another question is removed or far away, so the focus follows.
    let heading = use_node_ref();
    let moves = use_state(|| 0_u32);
    use_effect_with((*moves, heading.clone()), |(moves, heading)| {
        if let Some(heading) = heading.cast::<HtmlElement>().filter(|_| *moves > 0) {
            let _ = heading.focus();
        }
    });
    let pick = {
        let (index, is_open) = (index.setter(), is_open.setter());
        Callback::from(move |next: usize| {
            index.set(next);
            is_open.set(false);
            moves.set(*moves + 1);
        })
    };
    let Some(current) = all.get(*index).or(all.first()) else { return html! {} };
    VISIT.replace(Some(Visit {
        address: earlier.map_or(&address, |visit| &visit.address).clone(),
        topic: (*topic).clone(),
        question: current.id(),
        is_open: *is_open,
    }));
    let rate = |well: bool| {
        let (id, ids) = (current.id(), ids.clone());
        pick.reform(move |_: MouseEvent| {
            tab().change_progress(|progress| progress.answered(&id, well));
            SKIPPED.with_borrow_mut(|skipped| skipped.retain(|other| *other != id));
            next_question(&ids)
        })
    };
    let skip = {
        let (id, following) = (current.id(), (*index + 1) % ids.len());
        pick.reform(move |_: MouseEvent| {
            SKIPPED.with_borrow_mut(|skipped| skipped.push(id.clone()));
            following
        })
    };
    let open = {
        let is_open = is_open.clone();
        move |_: MouseEvent| is_open.set(true)
    };
    let choose = {
        let (topic, index, is_open) = (topic.clone(), index.clone(), is_open.clone());
        let opened = opened.clone();
        move |event: Event| {
            let chosen = event.target_unchecked_into::<HtmlSelectElement>().value();
            let ids: Vec<String> = questions(&chosen, &opened).iter().map(Question::id).collect();
            index.set(next_question(&ids));
            is_open.set(false);
            topic.set(chosen);
        }
    };
    let id = current.id();
    let typed = {
        let id = id.clone();
        move |event: InputEvent| {
            save_answer(&id, event.target_unchecked_into::<HtmlTextAreaElement>().value());
        }
    };
    let option = |listed: &CatalogEntry| {
        let name = listed.about.name;
        html! { <option value={name} selected={*topic == name}>{ listed.about.title }</option> }
    };
    let answers = tab().progress().answers;
    let well = ids.iter().filter(|id| answers.iter().any(|it| it.question == **id && it.well));
    let senior = closing(current.topic).into_iter().find(|section| section.kind == "senior");
    let senior = senior.filter(|senior| *senior != current.section);
    html! {
        <main ref={root} {onclick}>
            <article class="guide practice" data-test="practice">
                <h1>{ "Practice for an interview" }</h1>
                <p class="soft">
                    { format!("{} of {} questions went well", well.count(), all.len()) }</p>
                <label class="topic">{ "Questions about " }
                    <select data-test="topic" onchange={choose}>
                        <option value="" selected={*topic != current.topic}>
                            { "all patterns" }</option>
                        <option value={designs::TOPIC} selected={*topic == designs::TOPIC}>
                            { designs::TITLE }</option>
                        { for catalog.listed().iter().map(option) }
                    </select></label>
                <section class="card asked" key={current.id()}>
                    <p class="eyebrow">{ title(catalog, current.topic) }</p>
                    <h2 ref={heading} tabindex="-1" data-test="asked">
                        { format!("“{}”", current.section.title) }</h2>
                    <label class="own">
                        { "Say your answer aloud, or write it down. It stays on this page." }
                        <textarea rows="4" data-test="own-answer" value={saved_answer(&id)}
                            oninput={typed} />
                    </label>
                    if *is_open {
                        <div class="answer" data-test="one-minute">
                            <h3>{ "A one-minute answer" }</h3>
                            { raw(sentences(UrlContext::Lab, &current.section).into_string()) }
                            <p class="hint">{ "▷ shows a run in which this happens." }</p>
                            if current.topic == designs::TOPIC {
                                { patterns_used(catalog, &current.section) }
                            }
                            if let Some(senior) = senior {
                                <h3>{ "A senior is also asked" }</h3>
                                { raw(question(UrlContext::Lab, &senior).into_string()) }
                            }
                            <h3>{ "How did your answer go?" }</h3>
                            <div class="verdicts">
                                <button class="button primary" data-test="went-well"
                                    onclick={rate(true)}>{ "I had the main points" }</button>
                                <button class="button" data-test="went-badly"
                                    onclick={rate(false)}>{ "Ask me again later" }</button>
                            </div>
                        </div>
                    } else {
                        <div class="verdicts">
                            <button class="button primary" data-test="compare" onclick={open}>
                                { "Compare with an answer" }</button>
                            <button class="button" data-test="skip-question" onclick={skip}>
                                { "Skip this question" }</button>
                        </div>
                    }
                </section>
                { question_list(catalog, &all, *index, &answers, &pick) }
            </article>
        </main>
    }
}
