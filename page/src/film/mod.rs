//! Exports a film (an animated GIF or a video), by default a short loop of the scene, or a still
//! PNG for a slide. The share dialog chooses the format.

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

use export::{Export, Progress, estimate_size, export_film};
use frame::Layout;
use plan::Plan;
use session::Session;
use session::footage::FilmExtent;
use settings::Settings;
use std::rc::Rc;
use yew::prelude::*;

pub use export::export_still;
pub use settings::Format;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The session as it was when the share dialog was opened.
    pub session: Rc<Session>,
    pub format: Format,
}

pub enum Msg {
    /// The settings were changed.
    SetSettings(Settings),
    /// Start the export.
    Export,
    /// Cancel the export.
    Stop,
    /// Progress of the export.
    Report(Progress),
}

/// The form that exports a film.
pub struct Film {
    settings: Settings,
    plan: Rc<Plan>,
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
        let Props { session, format } = ctx.props().clone();
        let speed = session.playback().film_speed();
        let settings =
            Settings { session, extent: FilmExtent::Loop, layout: Layout::Scene, speed, format };
        let mut film = Film {
            plan: Rc::new(settings.plan()),
            settings,
            estimate: None,
            is_estimating: false,
            progress: None,
            status: String::new(),
            job: None,
        };
        film.refresh(ctx);
        film
    }

    fn changed(&mut self, ctx: &Context<Film>, _: &Props) -> bool {
        let settings = Settings { format: ctx.props().format, ..self.settings.clone() };
        Component::update(self, ctx, Msg::SetSettings(settings))
    }

    fn update(&mut self, ctx: &Context<Film>, msg: Msg) -> bool {
        match msg {
            Msg::SetSettings(settings) => {
                self.plan = Rc::new(settings.plan());
                self.settings = settings;
                self.refresh(ctx);
            }
            Msg::Export => {
                (self.progress, self.status, self.is_estimating) =
                    (Some(0.0), String::new(), false);
                let notify = ctx.link().callback(Msg::Report);
                self.job = Some(export_film(self.settings.clone(), self.plan.clone(), notify));
            }
            Msg::Stop => self.refresh(ctx),
            Msg::Report(Progress::Estimate(size)) => self.estimate = Some(size),
            Msg::Report(Progress::Fraction(done)) => self.progress = Some(done),
            Msg::Report(Progress::Finished(status)) => {
                (self.progress, self.status) = (None, status)
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Film>) -> Html {
        html! {
            <>
                { self.form(ctx) }
                <p class="hint" role="status" data-test="film-status">{ &self.status }</p>
            </>
        }
    }
}

impl Film {
    /// Cancels any running work and estimates the film with the current settings.
    fn refresh(&mut self, ctx: &Context<Film>) {
        (self.job, self.progress, self.estimate) = (None, None, None);
        self.status.clear();
        self.is_estimating = self.problem().is_none() && self.settings.format == Format::Gif;
        if self.is_estimating {
            let notify = ctx.link().callback(Msg::Report);
            self.job = Some(estimate_size(self.settings.clone(), self.plan.clone(), notify));
        }
    }
}
