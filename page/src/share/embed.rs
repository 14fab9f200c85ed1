//! The fold "Embed in a page": the iframe code, and the choice of the view beside the scene.
//! `embedded.rs` lays out the embedded page.

use super::links::{Copied, Field, Shared, url};
use lesson::link::Link;
use session::Embed;
use view::svg::Escaped;
use yew::prelude::*;

/// The frame's size in pixels, at which a scene's smallest labels are about 12 pixels high.
const WIDTH: u32 = 800;
const HEIGHT: u32 = 640;
/// The height with a chart or an exercise's task, which leave less of it to the scene.
const TALL_HEIGHT: u32 = 740;

/// Returns the iframe code for embedding the run. The link omits the digest, because an embed does
/// not report whether the run was reproduced exactly.
fn iframe(shared: &Shared, part: Embed) -> String {
    let link = Link { run: None, embed: Some(part.link_keyword().to_string()), ..shared.link() };
    let address = url(&link.to_url_safe());
    let (address, title) = (Escaped(&address), Escaped(shared.session.declared.about.title));
    let is_tall = part == Embed::Chart || shared.session.exercise().is_some();
    let height = if is_tall { TALL_HEIGHT } else { HEIGHT };
    format!(
        "<iframe src=\"{address}\" width=\"{WIDTH}\" height=\"{height}\" style=\"max-width:100%\" \
         allow=\"clipboard-write\" title=\"{title}, played by patternscope\"></iframe>"
    )
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub shared: Shared,
    pub on_copied: Callback<Copied>,
}

#[component]
pub(super) fn EmbedCode(Props { shared, on_copied }: &Props) -> Html {
    let trace = &shared.session.trace;
    let has_story = shared.session.live().is_none();
    let chosen = use_state(|| if has_story { Embed::Story } else { Embed::Run });
    let offered = [
        (Embed::Story, "Story", has_story),
        (Embed::Run, "Diagram", true),
        (Embed::Code, "Algorithm", !trace.algorithm.rows.is_empty()),
        (Embed::Chart, "Chart", !trace.charts.is_empty()),
    ];
    let chip = |(part, word, _): (Embed, &'static str, bool)| {
        let choose = chosen.setter();
        html! {
            <button class="chip" aria-pressed={(*chosen == part).to_string()}
                data-test={format!("embed-{}", part.link_keyword())}
                onclick={move |_: MouseEvent| choose.set(part)}>{ word }</button>
        }
    };
    let code = iframe(shared, *chosen);
    let onclick = {
        let (code, on_copied) = (code.clone(), on_copied.clone());
        move |_: MouseEvent| Field::Embed.copy(&code, &on_copied)
    };
    html! {
        <>
            <div class="row" role="group" aria-label="Shown with the scene">
                <span class="hint">{ "With" }</span>
                { for offered.into_iter().filter(|(.., is_available)| *is_available).map(chip) }
            </div>
            { Field::Embed.view(code) }
            <div class="row">
                <button class="button" data-test="copy-embed" {onclick}>
                    { "Copy embed code" }</button>
            </div>
        </>
    }
}
