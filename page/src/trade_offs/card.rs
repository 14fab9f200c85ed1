//! Card.

use crate::panel::Panel;
use yew::prelude::*;

#[component]
pub fn Card(panel: &Panel) -> Html {
    html! { super::declared(&panel.session).settings.len() }
}
