//! Draws the button that switches the color theme. The switching itself is done by
//! `static/theme.js`, which also remembers the choice. The button therefore works even before the
//! lab's WebAssembly code has loaded.

use crate::browser::window;
use crate::widgets::icon::icon;
use yew::prelude::*;

/// A button that cycles through the themes.
#[component]
pub fn ThemeButton() -> Html {
    let root = window().document().and_then(|document| document.document_element());
    let theme = root.and_then(|root| root.get_attribute("data-theme"));
    let label = format!("Colors: {}", theme.as_deref().unwrap_or("system"));
    // The style sheet shows the icon of the current theme.
    html! {
        <button class="button square bare theme" data-test="theme" aria-label={label.clone()}
            title={label}>{ icon("system") }{ icon("sun") }{ icon("moon") }</button>
    }
}
