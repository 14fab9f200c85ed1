//! Shows the words of a chart's `Description`, which its saved file has too.

use session::charts::Description;
use yew::prelude::*;

fn paragraphs(texts: &[String], class: &'static str, test: &'static str) -> Html {
    let texts = texts.iter().filter(|text| !text.is_empty());
    texts.map(|text| html! { <p {class} data-test={test}>{ text }</p> }).collect()
}

pub fn warnings(texts: &[String]) -> Html {
    paragraphs(&[texts.join(" ")], "measure-rule", "rule-off")
}

pub fn notes(description: &Description) -> Html {
    paragraphs(&[description.notes.join(" ")], "measure-note", "figure-notes")
}

pub fn method(description: &Description) -> Html {
    paragraphs(&description.method, "measure-note", "method-note")
}
