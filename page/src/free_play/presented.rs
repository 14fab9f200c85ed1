//! Free play on a projector. The feed's newest entry is the title, and the diagram can take the
//! place of the scoreboard or of the scene.

use super::{State, feed, scoreboard, timeline};
use crate::break_it::change_card;
use crate::lazy::{Lazy, LazyView};
use crate::measure::place::values_cover;
use crate::panel::{Memo, Panel};
use crate::presenter::{Clicker, Presenter};
use crate::stage::{Props as Run, lanes_style};
use crate::widgets::node_picker::node_lists;
use session::Read;
use yew::prelude::*;

/// Lays out `scene`, which is the stage with its settings and its action bar.
pub fn presented(run: &Run, presenter: &Presenter, scene: Html, state: Option<State>) -> Html {
    let (session, panel) = (&run.session, run.panel());
    crate::present::add_styles();
    html! {
        <div class="lab free presenting" data-test="free" data-view={presenter.view().0}
            style={lanes_style(session)}>
            { top_bar(&panel, &presenter.leave) }
            <Clicker run={run.clone()} presenter={presenter.clone()} />
            <main class="live-run">
                { scene }
                if *presenter.shows_diagram {
                    <Lazy view={LazyView::Diagram(run.clone())} />
                } else {
                    { scoreboard::scoreboard(session, "scoreboard") }
                }
                { timeline::compact(&panel, state, view_button(presenter)) }
                { values_cover(&panel) }
            </main>
            <aside class="live-card" aria-label="Free play">{ change_card(&panel) }</aside>
            <Memo panel={panel.clone()} view={node_lists as fn(&Panel) -> Html} />
        </div>
    }
}

fn view_button(presenter: &Presenter) -> Html {
    let (label, presenter) = (presenter.view().1, presenter.clone());
    html! {
        <button class="button small" data-test="diagram-shown" title="D"
            onclick={move |_: MouseEvent| presenter.switch_view()}>{ label }</button>
    }
}

fn top_bar(panel: &Panel, leave: &Callback<()>) -> Html {
    html! {
        <header class="top">
            <button class="button primary" data-test="presenter-back"
                onclick={panel.on(Read::BackToStory)}>{ "Back to the story" }</button>
            { feed::headline(&panel.session) }
            <span class="space"></span>
            <button class="button" data-test="leave" onclick={leave.reform(|_: MouseEvent| ())}>
                { "Leave" }</button>
        </header>
    }
}
