//! The banner that explains a run that **Break it** found. In free play, it also replays that run
//! when its link opens.

use crate::browser::href;
use crate::drawer::{Change, use_drawer};
use crate::panel::Panel;
use crate::text::prose;
use crate::widgets::experiment::use_experiment;
use crate::widgets::icon::icon;
use crate::widgets::player::reduced_motion;
use patternscope::link::Link;
use patternscope::patterns::catalog;
use patternscope::session::Action;
use yew::prelude::*;

/// The banner.
#[component]
pub fn Found(panel: &Panel) -> Html {
    super::add_styles();
    let session = &panel.session;
    let experiment = use_experiment(&session.link);
    let texts = use_memo((experiment.clone(), session.found_time()), |_| {
        let lesson = catalog().get(&session.link.pattern)?;
        Some((session.found_run(lesson)?, session.remedy(lesson)))
    });
    let replay = {
        let Panel { session, send } = panel.clone();
        Callback::from(move |()| {
            let (start, speed) = session.replay().unzip();
            send.emit(start.map_or(Action::Home, Action::Seek));
            send.emit(Action::Speed(speed.unwrap_or(session.speed)));
            send.emit(Action::TogglePlay);
        })
    };
    let (starts, at_opening) = (session.is_at_finding() && !reduced_motion(), replay.clone());
    let drawer = use_drawer();
    use_effect_with(experiment, move |_| {
        // The search may have started in a drawer that covers this banner.
        drawer.iter().for_each(|drawer| drawer.dispatch(Change::MoveOn));
        if starts {
            at_opening.emit(());
        }
    });
    let Some((run, remedy)) = &*texts else { return html! {} };
    let plain = Link { notes: Vec::new(), ..session.link.clone() };
    html! {
        <section class="found" aria-label="Result of Break it" data-test="found">
            <div role="status"><h2>{ &run.title }</h2><p>{ prose(&run.text) }</p></div>
            <button class="button square small bare" aria-label="Dismiss"
                onclick={panel.on(Action::Open(Box::new(plain)))}>{ icon("cross") }</button>
            <p class="found-actions">
                <button class="button small" data-test="play-again"
                    onclick={replay.reform(|_: MouseEvent| ())}>{ "Play it again" }</button>
                if let Some((settings, link)) = remedy {
                    <a class="button small" data-test="remedy" href={href(link)}>
                        { format!("Replay it with {settings}") }</a>
                }
            </p>
        </section>
    }
}
