//! The "Moving" and "Still" rows of the share dialog. "Moving" exports a film (an animated GIF or a
//! video), by default a chat-sized GIF of the current story part. "Still" exports a PNG for a
//! slide.

pub mod encoder;
mod encoder_client;
mod export;
mod form;
mod frame;
mod gif_writer;
mod plan;
mod recording;
mod settings;
mod video;
mod wrap;

use crate::widgets::scroll;
use export::{Export, Progress, estimate_size, export_film, export_still};
use frame::Size;
use patternscope::session::Session;
use settings::{Format, Settings};
use std::rc::Rc;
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
}
