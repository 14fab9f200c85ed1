//! AllValues.

use crate::panel::Panel;
use yew::prelude::*;

#[component]
pub fn AllValues(panel: &Panel) -> Html {
    html! { super::declared(&panel.session).settings.len() }
}
