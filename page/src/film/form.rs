//! The form for exporting a film (a GIF or a video). Its buttons choose the range of events and
//! the size. The form shows the film's duration and file size, or explains why the film cannot be
//! exported. The limit on the duration is in `plan.rs`.

use super::export::format_size;
use super::frame::Size;
use super::plan::{self, DURATION_MAX_MS};
use super::settings::{Format, Settings};
use super::{Film, Msg, video};
use crate::widgets::progress_bar::ProgressBar;
use web_sys::HtmlInputElement;
use yew::prelude::*;

impl Film {
    pub(super) fn form(&self, ctx: &Context<Film>) -> Html {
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
        let event_field =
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
                    { event_field("From event", "film-from", settings.from, |it, at| it.from = at) }
                    { event_field("to event", "film-to", settings.to, |it, at| it.to = at) }
                </div>
                <div class="row">
                    if follows {
                        { chip("This part", "film-part", with_range(part)) }
                    }
                    { chip(whole_label, "film-whole", with_range(whole)) }
                </div>
                <div class="row">
                    { chip(&Size::Chat.label(), "film-chat", with_size(Size::Chat)) }
                    { chip(&Size::Slide.label(), "film-slide", with_size(Size::Slide)) }
                </div>
                { self.summary(ctx) }
            </div>
        }
    }

    /// Returns the reason why this film cannot be made, if any.
    pub(super) fn problem(&self) -> Option<String> {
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
