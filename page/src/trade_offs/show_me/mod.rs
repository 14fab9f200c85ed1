//! ShowMe.

use crate::panel::Panel;
use yew::prelude::*;

#[component]
pub fn ShowMe(panel: &Panel) -> Html {
    html! { super::declared(&panel.session).settings.len() }
}
