//! Renders the story column of the static page that is shown while the engine loads. The column has
//! the list of chapters, the chapter's first part, that part's question, and the Next button. The
//! markup mirrors that of `page/src/story`.

use super::icon;
use crate::guide::terms::{Piece, Punctuated, punctuated};
use lesson::draw::Color;
use lesson::link::Link;
use lesson::storyboard::ColoredWord;
use lesson::telling::ToldPart;
use lesson::text::split_bracketed_spans;
use maud::{Html, html};
use session::Session;

/// Renders the chapters, the text of `part`, and the Back and Next buttons.
pub(super) fn column(session: &Session, part: &ToldPart) -> Html {
    html! {
        div.column {
            div.notices {}
            (progress(session))
            section.telling aria-label="The story so far" {
                h2 { (part.title) }
                (paragraph(session, part))
                (extras(session, part))
                (question(session))
            }
        }
        div.steps {
            @if session.story().previous_chapter_link().is_some() {
                button.button data-live=".steps > :first-child" { "Back" }
            } @else {
                button.button aria-disabled="true" { "Back" }
            }
            (next_button(session))
        }
    }
}

fn next_button(session: &Session) -> Html {
    let has_question = session.story().question().is_some();
    html! {
        button.button.next.primary[!has_question] data-live=".steps .next" {
            @if has_question { "Skip question" } @else { "Next part" (icon("right")) }
        }
    }
}

fn progress(session: &Session) -> Html {
    let chapters = session.storyboard().map_or(&[][..], |storyboard| storyboard.chapters);
    let (current, shown) =
        (session.chapter().map(|(index, _)| index), session.story().panel_content().stop_number);
    html! {
        div.progress {
            nav.chapters aria-label="Chapters" {
                @for (index, chapter) in chapters.iter().enumerate() {
                    @let is_current = current == Some(index);
                    div {
                        a href={ "#" (chapter.link(&session.link.pattern).to_url_safe()) }
                            aria-current=[is_current.then_some("step")]
                            data-live=".chapters a" {
                            (index + 1) " " (chapter.title)
                        }
                        div.bars.elsewhere[!is_current] aria-hidden="true" {
                            @for number in 1..=chapter.parts.len() {
                                i.bar.done[is_current && number < shown]
                                    .now[is_current && number == shown]
                                    data-live=[is_current.then_some(".bars:not(.elsewhere) i")] {}
                            }
                        }
                    }
                }
            }
            p.part-count {
                span.number { "Part " (shown) " of " (session.story().panel_content().total_stops) }
                @if let Some(link) = session.story().first_chapter_link() {
                    a.to-problem href={ "#" (link.to_url_safe()) }
                        data-live=".to-problem" { "Start with the problem" }
                } @else if session.story().has_just_switched_run() {
                    span.new-run { "a new run starts here" }
                }
            }
        }
    }
}

fn paragraph(session: &Session, part: &ToldPart) -> Html {
    let word = |text| session.storyboard().and_then(|storyboard| storyboard.colored_word(text));
    html! {
        p {
            @for (text, is_marked) in part.text_segments() {
                @if let Some(word) = word(text).filter(|_| is_marked) {
                    (colored(word))
                } @else {
                    @for Punctuated { before, piece, after } in punctuated(text) {
                        @match piece {
                            Piece::Words(words) => { (prose(words)) }
                            Piece::Term(words, _) => {
                                span.unbroken {
                                    (before)
                                    span.term role="button" tabindex="0"
                                        data-live=".column .term" { (words) }
                                    (after)
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn colored(word: &ColoredWord) -> Html {
    let tint = if word.color == Color::Ink { Color::METAL } else { word.color.tint() };
    let style =
        format!("color:var({});background:var({})", word.color.css_variable(), tint.css_variable());
    html! { span.word style=(style) { (word.text) } }
}

/// Renders text so that no vector, such as `[1, 0]`, breaks across lines.
pub(super) fn prose(text: &str) -> Html {
    html! {
        @for (piece, is_vector) in split_bracketed_spans(text) {
            @if is_vector { span.unbroken { (piece) } } @else { (piece) }
        }
    }
}

fn extras(session: &Session, part: &ToldPart) -> Html {
    html! {
        @if !part.detail.is_empty() {
            details.more-detail {
                summary data-live=".more-detail > summary" { "More detail" }
                p { (part.detail) }
            }
        }
        @if !part.run_buttons.is_empty() {
            div.offered {
                @for (label, query) in &part.run_buttons {
                    @let link = Link::parse(&format!("{}?{query}", session.link.pattern));
                    a.button href={ "#" (link.to_url_safe()) }
                        data-live=".offered a" {
                        (label)
                    }
                }
            }
        }
    }
}

fn question(session: &Session) -> Html {
    let Some((_, question)) = session.story().question() else { return html! {} };
    html! {
        section.predict aria-label="Prediction" {
            h3 { (question.question) }
            div.options.four[question.options.len() > 3] {
                @for (index, option) in
                    session.story().option_order(question).into_iter().enumerate() {
                    button.option data-live=".options .option" {
                        kbd aria-hidden="true" { (index + 1) }
                        span { (question.options[option]) }
                    }
                }
            }
        }
    }
}
