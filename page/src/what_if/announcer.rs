//! Tells a screen reader each row and remark of the card, when it is shown or has changed.

use super::table::FAILS;
use crate::widgets::live_region::LiveRegion;
use gloo_timers::callback::Timeout;
use session::Session;
use session::what_if::{Row, WhatIfCard};
use yew::prelude::*;

/// Delay in ms, which lets the story's text come first. A live region is also silent about the
/// text that it is created with.
const DELAY_MS: u32 = 300;

/// Returns one text for each thing that the open card shows.
pub fn open_sentences(session: &Session, card: &WhatIfCard) -> Vec<String> {
    let [without, with] = card.column_labels();
    let spoken = |row @ Row { subject, usual_result, now, cause, .. }: &Row| {
        let trend = row.trend.label();
        let cause = if row.is_told_in_part { "" } else { cause };
        let usual_mark = if row.usually_fails { format!(" ({FAILS})") } else { String::new() };
        let now_mark = if row.fails { format!("{trend}, {FAILS}") } else { trend.to_string() };
        format!(
            "{subject}. {without}: {usual_result}{usual_mark}. {with}: {now} ({now_mark}). {cause}"
        )
    };
    let (rows, broken) = (card.shown_rows(session).into_iter(), card.broken_guarantee.as_ref());
    let mut all =
        Vec::from_iter(card.is_fault_late.then(|| WhatIfCard::LATE_FAULT_REMARK.to_string()));
    all.extend(rows.map(spoken));
    all.extend(broken.map(|broken| format!("Now broken: {}.", broken.title)));
    all.extend(broken.and_then(|broken| broken.remark.clone()));
    all.extend(card.harmless_rule_remark.as_ref().map(|luck| luck.text.to_string()));
    let remarks = card.untold_remarks(session).into_iter();
    all.extend(remarks.map(|remark| format!("{} {}", remark.prefix, remark.text)));
    all
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub sentences: Vec<String>,
}

#[component]
pub fn Announcer(Props { sentences }: &Props) -> Html {
    let heard = use_mut_ref(Vec::new);
    let news = use_state_eq(String::new);
    let tell = news.setter();
    use_effect_with(sentences.clone(), move |sentences| {
        let mut sentences = sentences.clone();
        let delay = Timeout::new(DELAY_MS, move || {
            let earlier = heard.replace(sentences.clone());
            sentences.retain(|sentence| !earlier.contains(sentence));
            tell.set(sentences.join(" "));
        });
        move || drop(delay)
    });
    html! { <LiveRegion text={(*news).clone()} test="what-if-news" /> }
}
