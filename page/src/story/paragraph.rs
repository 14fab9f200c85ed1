//! Shows a paragraph of the story. Clicking a glossary term shows the term's definition and a link
//! to an example. A word that names an item in the scene gets that item's color. Hovering over a
//! node's name highlights the node.

use crate::lazy::{Lazy, LazyView};
use crate::panel::{Highlight, Panel};
use lesson::draw::Color;
use patternscope::guide::terms::{Piece, Punctuated, Term, punctuated};
use session::Passage;
use view::Target;
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub text: String,
    /// The run whose scene gives the colors.
    #[prop_or_default]
    pub panel: Option<Panel>,
    /// The test id.
    #[prop_or("beat-text")]
    pub test: &'static str,
}

/// The paragraph, followed by the definition of the term that was clicked last.
#[component]
pub fn Paragraph(Props { text, panel, test }: &Props) -> Html {
    let open = use_state(|| None::<&'static Term>);
    {
        let open = open.setter();
        use_effect_with(text.clone(), move |_| open.set(None));
    }
    let piece = |Punctuated { before, piece, after }: Punctuated| match piece {
        Piece::Words(words) => crate::text::prose(words),
        Piece::Term(words, term) => {
            let is_open = open.is_some_and(|open| open.name == term.name);
            let setter = open.setter();
            let onclick = move |_: MouseEvent| setter.set((!is_open).then_some(term));
            html! {
                <span class="unbroken">
                    { before }
                    <span class="term" role="button" tabindex="0" data-test="term"
                        aria-expanded={is_open.to_string()} {onclick}>{ words }</span>
                    { after }
                </span>
            }
        }
    };
    let plain = |text: &str| html! { <>{ for punctuated(text).into_iter().map(&piece) }</> };
    let passage = |panel: &Panel, passage: Passage| match passage.color {
        Some(color) => colored(panel, passage, color),
        None => plain(passage.text),
    };
    let body: Html = match panel {
        Some(it) => {
            it.session.story().passages(text).into_iter().map(|one| passage(it, one)).collect()
        }
        None => plain(text),
    };
    html! {
        <>
            // A new text gets a new element, without anything that a translator has left there.
            <p key={text.as_str()} data-test={*test}>{ body }</p>
            // A live region is silent about the text that it is created with.
            <div class="definition" aria-live="polite" aria-atomic="true">
                if let Some(term) = *open {
                    <Lazy view={LazyView::Definition(term.name)} />
                }
            </div>
        </>
    }
}

/// A word in the color of the object it names. Hovering over a node's name highlights the node, and
/// vice versa.
pub fn colored(panel: &Panel, word: Passage, color: Color) -> Html {
    let target = word.node.map(Target::Node);
    let Highlight { enter, leave, class } = panel.highlight(target);
    let tint = if color == Color::Ink { Color::METAL } else { color.tint() };
    let (ink, tint) = (color.css_variable(), tint.css_variable());
    html! {
        <span class={classes!("word", class)} onpointerenter={enter} onpointerleave={leave}
            style={format!("color:var({ink});background:var({tint})")}>
            { word.text.to_string() }</span>
    }
}
