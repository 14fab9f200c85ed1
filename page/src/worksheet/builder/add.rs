//! The worksheet builder's "Add an item" panel, for a chapter, a built-in exercise, a challenge, a
//! pasted link or a new question. If a built-in exercise has variants, each student gets their own
//! variant by default. A practice-only exercise is worth no points by default.

use crate::browser::href;
use crate::chunks::{self, LoadState, Place, Urgency, Wait};
use crate::context::AppContext;
use crate::owner::tab;
use crate::widgets::icon::icon;
use crate::worksheet::controls::{sentence, text_field};
use challenges::PATTERN_NAME as CHALLENGES;
use challenges::texts::{CARDS, Card};
use course::catalog::{Catalog, CatalogEntry};
use course::exercise::assignment::{is_practice_only, variant_count};
use course::exercise::{Exercise, parse_all};
use course::worksheet::limits::ITEMS_MAX;
use course::worksheet::{Item, Kind};
use lesson::link::Link;
use lesson::storyboard::Chapter;
use patternscope::guide::challenges::link as challenge_link;
use patternscope::guide::home::entries;
use patternscope::guide::text_lessons::worksheet::item_from_link;
use patternscope::guide::text_lessons::{self, TextLesson};
use patternscope::patterns::catalog_with_exercises;
use saved_work::ownership::StorageKey;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub context: AppContext,
    pub add: Callback<Item>,
    /// Whether the worksheet has reached the maximum number of items.
    pub is_full: bool,
}

pub enum Msg {
    /// List the chapters and exercises of the pattern with this name.
    Choose(String),
    /// A download has changed its state.
    Download,
    Type(String),
    /// Add an item for the link in the text field.
    Submit,
}

/// The panel that adds items.
pub struct AddPanel {
    catalog: Catalog,
    pattern: String,
    /// The download of the pattern's engine, which has its chapters.
    engine: Option<Wait>,
    /// The submitted link, while the code for its run is loading.
    submitted: Option<(Link, Wait)>,
    typed: String,
    error: String,
}

impl Component for AddPanel {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> AddPanel {
        let (pattern, error) = Default::default();
        // The editor of notes and exercises may have left a link for the builder to add. Treat that
        // link as if it were pasted, so that it gets the same checks.
        let typed = tab().get(StorageKey::PendingLink).unwrap_or_default();
        tab().set(StorageKey::PendingLink, "");
        if !typed.is_empty() && !ctx.props().is_full {
            ctx.link().send_message(Msg::Submit);
        }
        let catalog = catalog_with_exercises();
        AddPanel { catalog, pattern, engine: None, submitted: None, typed, error }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let on_change = ctx.link().callback(|_| Msg::Download);
        let load = |chunks| Wait::watched(chunks, Place::InView, Urgency::Now, on_change);
        match msg {
            Msg::Choose(pattern) => {
                let has_engine = self.catalog.listed().iter().any(|it| it.about.name == pattern);
                self.engine = has_engine.then(|| load(vec![pattern.clone()]));
                self.pattern = pattern;
            }
            Msg::Type(text) => {
                (self.typed, self.error) = (text, String::new());
                self.submitted = None;
            }
            Msg::Submit => {
                let link = ctx.props().context.catalog.resolve_alias(Link::parse(&self.typed));
                let wait = load(chunks::of_run(&link));
                self.submitted = Some((link, wait));
            }
            Msg::Download => self.add_submitted(ctx),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let onsubmit = link.callback(|event: SubmitEvent| {
            event.prevent_default();
            Msg::Submit
        });
        let question = |label, name, kind| button(ctx, label, name, Item::new("", kind));
        let options = vec![String::new(); 2];
        let chosen = self.catalog.listed().iter().find(|it| it.about.name == self.pattern);
        let example = chosen.or(self.catalog.listed().first());
        let run = Link::of(example.map_or("", |it| it.about.name));
        html! {
            <section class="card" aria-labelledby="add">
                <h2 id="add">{ "Add an item" }</h2>
                if ctx.props().is_full {
                    <p class="notice warn">
                        { format!("A worksheet can have {ITEMS_MAX} items.") }</p>
                }
                <fieldset class="stack" disabled={ctx.props().is_full}>
                    { self.pattern_select(ctx) }
                    if let Some(listed) = chosen { { self.lists(ctx, listed) } }
                    if let Some(lesson) = text_lessons::named(&self.pattern) {
                        { chapter_list(ctx, lesson) }
                    }
                    if self.pattern == CHALLENGES { { challenge_list(ctx) } }
                    <form class="with-button" {onsubmit}>
                        { text_field("A run or your own exercise: paste its link",
                            "item-link", &self.typed, &link.callback(Msg::Type)) }
                        <button class="button" data-test="add-link">{ "Add link" }</button>
                    </form>
                    if let Some((_, wait)) = &self.submitted { { download_status(wait) } }
                    <p class="status error" role="alert" data-test="add-error">{ &self.error }</p>
                    <p class="hint">{ "To write notes or an exercise, " }
                        <a href={href(&run)} data-test="open-run">{ "open a story" }</a>
                        { ", choose Share, and then “Prepare this run for others”. From there, \
                            “Add to my worksheet” brings you back to this draft. For a run \
                            from Free play, paste its link above." }</p>
                    <p class="actions">
                        { question("Multiple-choice question", "add-choice",
                            Kind::Choice { options, key: None }) }
                        { question("Free-text question", "add-text",
                            Kind::Text { key: String::new() }) }
                    </p>
                </fieldset>
            </section>
        }
    }
}

fn download_status(wait: &Wait) -> Html {
    match wait.state() {
        LoadState::Loading => html! { <p class="soft" role="status">{ "Loading…" }</p> },
        LoadState::Failed => chunks::notice("later"),
        LoadState::Loaded => Html::default(),
    }
}

fn button(ctx: &Context<AddPanel>, label: &str, name: &'static str, item: Item) -> Html {
    html! {
        <button class="button" data-test={name}
            onclick={ctx.props().add.reform(move |_: MouseEvent| item.clone())}>
            { icon("plus") }{ label }</button>
    }
}

fn chapter_list(ctx: &Context<AddPanel>, lesson: &TextLesson) -> Html {
    let chapter = |item: Item| button(ctx, &item.title, "add-chapter", item.clone());
    html! {
        <p class="actions" role="group" aria-label="Chapters">
            { for lesson.items().map(chapter) }</p>
    }
}

fn challenge_list(ctx: &Context<AddPanel>) -> Html {
    let challenge = |card: &Card| {
        let kind = Kind::Exercise(Link::parse(&challenge_link(card)));
        button(ctx, card.title, "add-challenge", Item::new(card.title, kind))
    };
    html! {
        <p class="actions" role="group" aria-label="Challenges">
            { for CARDS.iter().map(challenge) }</p>
    }
}

impl AddPanel {
    /// Adds the item for the submitted link, if its code has loaded.
    fn add_submitted(&mut self, ctx: &Context<Self>) {
        let loaded = self.submitted.take_if(|(_, wait)| wait.state() == LoadState::Loaded);
        let Some((link, _)) = loaded else { return };
        match item_from_link(&ctx.props().context.catalog, link) {
            Ok(item) => {
                (self.typed, self.error) = Default::default();
                ctx.props().add.emit(item);
            }
            Err(why) => self.error = sentence(&why),
        }
    }

    /// Returns the chapters of the chosen pattern, once its engine has loaded.
    fn chapters(&self) -> Option<&'static [Chapter]> {
        self.engine.as_ref().filter(|wait| wait.state() == LoadState::Loaded)?;
        Some(self.catalog.get(&self.pattern)?.storyboard()?.chapters)
    }

    fn pattern_select(&self, ctx: &Context<Self>) -> Html {
        let onchange = ctx.link().callback(|event: Event| {
            Msg::Choose(event.target_unchecked_into::<HtmlSelectElement>().value())
        });
        let option = |name: &'static str, title: &str| {
            html! { <option value={name} selected={name == self.pattern}>{ title }</option> }
        };
        let pattern = |name: &str| {
            let about = self.catalog.listed().iter().find(|it| it.about.name == name)?.about;
            Some(option(about.name, about.title))
        };
        html! {
            <label class="labeled">{ "A chapter, a built-in exercise or a challenge" }
                <select data-test="pattern" {onchange}>
                    { option("", "Choose a pattern") }
                    { for entries().iter().filter_map(|entry| pattern(entry.pattern)) }
                    { for text_lessons::all().iter().map(|it| option(it.name, it.title)) }
                    { option(CHALLENGES, "Write it yourself") }
                </select>
            </label>
        }
    }

    fn lists(&self, ctx: &Context<Self>, listed: &CatalogEntry) -> Html {
        let pattern = listed.about.name;
        let chapter = |it: &Chapter| {
            button(
                ctx,
                it.title,
                "add-chapter",
                Item::new(it.title, Kind::Chapter(it.link(pattern))),
            )
        };
        let exercise = |it: Exercise| {
            let link = Link { exercise: Some(it.id.clone()), ..Link::of(pattern) };
            let mut item = Item::new(&it.title, Kind::Exercise(link));
            if variant_count(listed.exercises_txt, &it.id) > 0 {
                item.assign_per_student();
            }
            if is_practice_only(listed.exercises_txt, &it.id) {
                item.points = 0;
                return button(ctx, &format!("{} (practice)", it.title), "add-exercise", item);
            }
            button(ctx, &it.title, "add-exercise", item)
        };
        html! {
            <div class="offers">
                <div role="group" aria-labelledby="chapters">
                    <h3 id="chapters">{ "Chapters" }</h3>
                    { for self.chapters().unwrap_or_default().iter().map(chapter) }
                    if let Some(wait) = &self.engine { { download_status(wait) } }
                </div>
                <div role="group" aria-labelledby="exercises">
                    <h3 id="exercises">{ "Exercises" }</h3>
                    { for parse_all(pattern, listed.exercises_txt).into_iter().map(exercise) }
                </div>
            </div>
        }
    }
}
