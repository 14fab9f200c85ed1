//! The form for exporting a film (a GIF or a video). Its buttons choose a loop or the whole, and a
//! fold has the other options. The form shows the film's duration and file size, or explains why
//! the film cannot be exported. The limit on the duration is in `plan.rs`.

use super::export::format_size;
use super::frame::Layout;
use super::plan::DURATION_MAX_MS;
use super::settings::{Format, Settings};
use super::{Film, Msg, video};
use crate::playback_controls::speed_list;
use crate::widgets::icon::icon;
use crate::widgets::progress_bar::ProgressBar;
use session::footage::FilmExtent;
use web_sys::HtmlInputElement;
use yew::prelude::*;

impl Film {
    pub(super) fn form(&self, ctx: &Context<Film>) -> Html {
        let session = &self.settings.session;
        let chip = |text: &str, test: &'static str, extent: FilmExtent| {
            let pressed = (extent == self.settings.extent).to_string();
            let onclick = self.setter(ctx, move |it, _: MouseEvent| it.extent = extent);
            html! {
                <button class="chip" aria-pressed={pressed} data-test={test} {onclick}>
                    { text }</button>
            }
        };
        let whole_label = match session.story().part() {
            Some(_) => "Whole chapter",
            None if session.follows_story() => "Whole story",
            None => "Whole run",
        };
        html! {
            <div class="film" role="group" aria-label="A GIF or a video">
                <div class="row">
                    { chip("Short loop", "film-loop", FilmExtent::Loop) }
                    { chip(whole_label, "film-whole", FilmExtent::Whole) }
                </div>
                { self.options(ctx) }
                { self.summary(ctx) }
            </div>
        }
    }

    /// The fold with the diagram, the speed and the range of events.
    fn options(&self, ctx: &Context<Film>) -> Html {
        let settings = &self.settings;
        let (from, to) = match settings.extent {
            FilmExtent::Events(from, to) => (from, to),
            _ => self.plan.events_of(&settings.session),
        };
        let event_field =
            |text: &'static str, test: &'static str, value: u32, set: Callback<u32>| {
                let onchange = set.reform(move |event: Event| {
                    let typed = event.target_unchecked_into::<HtmlInputElement>().value();
                    typed.trim().parse().unwrap_or(value)
                });
                let last = settings.session.trace.last().to_string();
                html! {
                    <label>{ text }<input class="text" type="number" min="0" max={last}
                        value={value.to_string()} data-test={test} {onchange} /></label>
                }
            };
        let set_from = self.setter(ctx, move |it, from| it.extent = FilmExtent::Events(from, to));
        let set_to = self.setter(ctx, move |it, to| it.extent = FilmExtent::Events(from, to));
        let set_speed = self.setter(ctx, |it, speed| it.speed = speed);
        let has_diagram = settings.layout == Layout::WithDiagram;
        let other_layout = if has_diagram { Layout::Scene } else { Layout::WithDiagram };
        let onchange = self.setter(ctx, move |it, _: Event| it.layout = other_layout);
        html! {
            <details>
                <summary class="share-row" data-test="film-options">
                    { "More options" }{ icon("down") }</summary>
                <div class="moment">
                    <label>
                        <input type="checkbox" data-test="film-diagram" checked={has_diagram}
                            {onchange} />
                        { "Add the diagram" }
                    </label>
                    { speed_list(settings.speed, "film-speed", set_speed) }
                </div>
                <div class="row">
                    { event_field("From event", "film-from", from, set_from) }
                    { event_field("to event", "film-to", to, set_to) }
                </div>
            </details>
        }
    }

    /// Returns a callback that applies `change` to the settings.
    fn setter<T>(
        &self,
        ctx: &Context<Film>,
        change: impl Fn(&mut Settings, T) + 'static,
    ) -> Callback<T> {
        let settings = self.settings.clone();
        ctx.link().callback(move |value| {
            let mut next = settings.clone();
            change(&mut next, value);
            Msg::SetSettings(next)
        })
    }

    /// Says what the film covers, and how long it plays.
    fn description(&self) -> String {
        let seconds = (self.plan.ms() + 500) / 1_000;
        let title = self.plan.footage.last().map_or("", |segment| &segment.title);
        let content = match self.settings.extent {
            FilmExtent::Loop if title.is_empty() => String::new(),
            FilmExtent::Loop => format!("The loop leads to “{title}”. "),
            _ => "The film leaves time to read each text. ".to_string(),
        };
        format!("{content}It plays for about {seconds}\u{a0}s.")
    }

    /// Returns the reason why this film cannot be made, if any.
    pub(super) fn problem(&self) -> Option<String> {
        let (settings, last) = (&self.settings, self.settings.session.trace.last());
        if matches!(settings.extent, FilmExtent::Events(from, to) if from >= to || to > last) {
            Some(format!("Choose a first event before the last one, and none after event {last}."))
        } else if self.plan.ms() > DURATION_MAX_MS {
            let (seconds, limit) = (self.plan.ms().div_ceil(1_000), DURATION_MAX_MS / 1_000);
            Some(format!(
                "This film would play for {seconds}\u{a0}s, but {limit}\u{a0}s is the limit. \
                 Choose fewer events or a higher speed under More options."
            ))
        } else if settings.format == Format::Video && video::mime_type().is_none() {
            Some("This browser cannot record a video. Choose GIF.".to_string())
        } else {
            None
        }
    }

    /// The film's duration, size and export button, or the reason why it cannot be made.
    fn summary(&self, ctx: &Context<Film>) -> Html {
        if let Some(problem) = self.problem() {
            return html! { <p class="hint" data-test="film-refused">{ problem }</p> };
        }
        let settings = &self.settings;
        let about = match (settings.format, self.estimate) {
            (Format::Gif, None) if !self.is_estimating => String::new(),
            (Format::Gif, None) => "Its size is being estimated…".to_string(),
            (Format::Gif, Some(size)) => {
                format!("It will have about {}.", format_size(size as f64))
            }
            (Format::Video, _) => {
                let limit = format_size(video::max_size(self.plan.ms()) as f64);
                format!(
                    "It will have at most {limit}. Recording it takes as long as playing it. Keep \
                     this tab in view."
                )
            }
        };
        let (is_running, link) = (self.progress.is_some(), ctx.link());
        let (text, test) = match settings.format {
            _ if is_running => ("Stop", "film-stop"),
            Format::Gif => ("Save as GIF", "film-make"),
            Format::Video => ("Save as video", "film-make"),
        };
        let onclick =
            link.callback(move |_: MouseEvent| if is_running { Msg::Stop } else { Msg::Export });
        html! {
            <>
                <p class="hint" data-test="film-about">
                    { format!("{} {about}", self.description()) }</p>
                // Use one button for both starting and stopping, because replacing the focused
                // button with another would lose the focus.
                <div class="row">
                    if let Some(done) = self.progress {
                        <ProgressBar label="Making the film" fraction={done} />
                    }
                    <button class={classes!("button", "small", (!is_running).then_some("primary"))}
                        data-test={test} {onclick}>{ text }</button>
                </div>
            </>
        }
    }
}
