//! Exports part of a run as a film (an animated GIF or a video), or one moment as a PNG for a
//! slide.

pub mod encoder;
mod encoder_client;
mod export;
mod frame;
mod gif_writer;
mod plan;
mod recording;
mod settings;
mod video;
mod wrap;

use crate::widgets::progress_bar::ProgressBar;
use crate::widgets::scroll;
use export::{Export, Progress, estimate_size, export_film, export_still, format_size};
use frame::Size;
use patternscope::session::Session;
use plan::DURATION_MAX_MS;
use settings::{Format, Settings};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The session as it was when the share dialog was opened.
    pub session: Rc<Session>,
}

pub enum Msg {
    /// Open or close the form.
    Toggle,
    /// The settings were changed.
    SetSettings(Settings),
    /// Start the export.
    Export,
    /// Cancel the export.
    Stop,
    /// Save a still image.
    Still,
    /// Progress of the export.
    Report(Progress),
}

/// The part of the share dialog that exports films and still images, including the form with the
/// film's settings.
pub struct Film {
    is_open: bool,
    /// Whether the form was just opened and may need scrolling into view.
    needs_scroll: bool,
    settings: Settings,
    /// The film's duration, in ms.
    ms: u32,
    /// The estimated file size, in bytes.
    estimate: Option<usize>,
    /// Whether the size is being estimated. Starting the export cancels the estimate.
    is_estimating: bool,
    /// The fraction of the export that is done.
    progress: Option<f64>,
    status: String,
    /// The running estimate or export.
    job: Option<Export>,
}

impl Component for Film {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Film>) -> Film {
        let session = ctx.props().session.clone();
        let (from, to) = plan::part_range(&session);
        let settings = Settings { session, from, to, size: Size::Chat, format: Format::Gif };
        let (is_open, needs_scroll, status) = (false, false, String::new());
        Film {
            is_open,
            needs_scroll,
            settings,
            ms: 0,
            estimate: None,
            is_estimating: false,
            progress: None,
            status,
            job: None,
        }
    }

    fn update(&mut self, ctx: &Context<Film>, msg: Msg) -> bool {
        match msg {
            Msg::Toggle => {
                self.is_open = !self.is_open;
                self.needs_scroll = self.is_open;
                self.refresh(ctx);
            }
            Msg::SetSettings(settings) => {
                self.settings = settings;
                self.refresh(ctx);
            }
            Msg::Export => {
                (self.progress, self.status, self.is_estimating) =
                    (Some(0.0), String::new(), false);
                self.job =
                    Some(export_film(self.settings.clone(), ctx.link().callback(Msg::Report)));
            }
            Msg::Stop => self.refresh(ctx),
            Msg::Still => {
                let notify = ctx.link().callback(|status| Msg::Report(Progress::Finished(status)));
                export_still(&ctx.props().session, notify);
            }
            Msg::Report(Progress::Estimate(size)) => self.estimate = Some(size),
            Msg::Report(Progress::Fraction(done)) => self.progress = Some(done),
            Msg::Report(Progress::Finished(status)) => {
                (self.progress, self.status) = (None, status)
            }
        }
        true
    }

    fn rendered(&mut self, _: &Context<Film>, _first: bool) {
        if std::mem::take(&mut self.needs_scroll) {
            scroll::scroll_into_view(".film", (16.0, 16.0));
        }
    }

    fn view(&self, ctx: &Context<Film>) -> Html {
        let link = ctx.link();
        html! {
            <>
                <div class="row">
                    <span class="name">{ "Moving" }</span>
                    <button class="button small" data-test="film"
                        aria-expanded={self.is_open.to_string()}
                        onclick={link.callback(|_: MouseEvent| Msg::Toggle)}>
                        { "GIF or video" }</button>
                </div>
                if self.is_open {
                    { self.form(ctx) }
                }
                <div class="row">
                    <span class="name">{ "Still" }</span>
                    <button class="button small" data-test="save-slide"
                        aria-label="Save what you see as a PNG for a slide"
                        onclick={link.callback(|_: MouseEvent| Msg::Still)}>
                        { "PNG for a slide" }</button>
                </div>
                <p role="status" data-test="film-status">{ &self.status }</p>
            </>
        }
    }
}

impl Film {
    /// Cancels any running work and estimates the film with the current settings.
    fn refresh(&mut self, ctx: &Context<Film>) {
        (self.job, self.progress, self.estimate) = (None, None, None);
        self.status.clear();
        self.ms = self.settings.plan().ms();
        self.is_estimating =
            self.is_open && self.problem().is_none() && self.settings.format == Format::Gif;
        if self.is_estimating {
            self.job = Some(estimate_size(self.settings.clone(), ctx.link().callback(Msg::Report)));
        }
    }

    fn form(&self, ctx: &Context<Film>) -> Html {
        let (settings, link) = (&self.settings, ctx.link());
        let (whole, part) =
            (plan::whole_range(&settings.session), plan::part_range(&settings.session));
        let follows = settings.session.follows();
        let chip = |text: &str, test: &'static str, next: Settings| {
            let pressed = (next == *settings).to_string();
            html! {
                <button class="chip" aria-pressed={pressed} data-test={test}
                    onclick={link.callback(move |_: MouseEvent| Msg::SetSettings(next.clone()))}>
                    { text }</button>
            }
        };
        let with_range = |(from, to)| Settings { from, to, ..settings.clone() };
        let with_size = |size| Settings { size, ..settings.clone() };
        let with_format = |format| Settings { format, ..settings.clone() };
        let event =
            |text: &'static str, test: &'static str, value: u32, set: fn(&mut Settings, u32)| {
                let next = settings.clone();
                let onchange = link.callback(move |event: Event| {
                    let mut next = next.clone();
                    let typed = event.target_unchecked_into::<HtmlInputElement>().value();
                    set(&mut next, typed.trim().parse().unwrap_or(value));
                    Msg::SetSettings(next)
                });
                let last = settings.session.trace.last().to_string();
                html! {
                    <label>{ text }<input class="text" type="number" min="0" max={last}
                        value={value.to_string()} data-test={test} {onchange} /></label>
                }
            };
        let whole_label = match settings.session.part() {
            Some(_) => "This chapter",
            None if follows => "Whole story",
            None => "Whole run",
        };
        html! {
            <div class="film" role="group" aria-label="A GIF or a video">
                <div class="row">
                    { event("From event", "film-from", settings.from, |it, at| it.from = at) }
                    { event("to event", "film-to", settings.to, |it, at| it.to = at) }
                </div>
                <div class="row">
                    if follows {
                        { chip("This part", "film-part", with_range(part)) }
                    }
                    { chip(whole_label, "film-whole", with_range(whole)) }
                </div>
                <div class="row">
                    { chip("Chat 640 × 640", "film-chat", with_size(Size::Chat)) }
                    { chip("Slide 1280 × 720", "film-slide", with_size(Size::Slide)) }
                </div>
                <div class="row">
                    { chip("GIF", "film-gif", with_format(Format::Gif)) }
                    { chip("Video", "film-video", with_format(Format::Video)) }
                </div>
                { self.summary(ctx) }
            </div>
        }
    }

    /// Returns the reason why this film cannot be made, if any.
    fn problem(&self) -> Option<String> {
        let (settings, last) = (&self.settings, self.settings.session.trace.last());
        if settings.from >= settings.to || settings.to > last {
            Some(format!("Choose a first event before the last one, and none after event {last}."))
        } else if self.ms > DURATION_MAX_MS {
            let (seconds, limit) = (self.ms.div_ceil(1_000), DURATION_MAX_MS / 1_000);
            Some(format!(
                "This film would play for {seconds}\u{a0}s, but {limit}\u{a0}s is the limit. \
                 Choose fewer events."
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
        let (settings, seconds) = (&self.settings, (self.ms + 500) / 1_000);
        let about = match (settings.format, self.estimate) {
            (Format::Gif, None) if !self.is_estimating => String::new(),
            (Format::Gif, None) => "Its size is being estimated…".to_string(),
            (Format::Gif, Some(size)) => {
                format!("It will have about {}.", format_size(size as f64))
            }
            (Format::Video, _) => {
                let limit = format_size(video::max_size(settings, self.ms) as f64);
                format!("It will have at most {limit}. Recording it takes as long as playing it.")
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
                    { format!("It plays for about {seconds}\u{a0}s. {about}") }</p>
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
