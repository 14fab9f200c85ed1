//! Prefetches the adaptive story of the open pattern, because a changed chapter may wait for it.
//! `static/boot.js` does so only for the pattern with which a visit begins.

use super::{Place, Urgency, use_chunks};
use crate::panel::anchored;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub pattern: &'static str,
}

/// An invisible component. A failed download is not reported, because nobody has asked for it.
#[component]
pub fn AdaptiveStory(Props { pattern }: &Props) -> Html {
    use_chunks(vec![session::chunks::adaptive(pattern)], Place::InView, Urgency::InTurn);
    anchored(Html::default())
}
