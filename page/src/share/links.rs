//! The link that the share dialog offers, and the read-only fields from which a text is copied.

use crate::browser::window;
use crate::clipboard;
use lesson::link::Link;
use session::{Session, SharedView};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The page as it was when the dialog opened.
#[derive(Clone, PartialEq)]
pub(super) struct Shared {
    pub session: Rc<Session>,
    pub view: SharedView,
    /// Whether the link opens at this moment, and not at the start.
    pub is_at_moment: bool,
}

impl Shared {
    pub fn link(&self) -> Link {
        let link = self.session.share();
        if self.is_at_moment {
            link
        } else {
            Link { cursor_event: None, select: None, with: None, ..link }
        }
    }

    /// Returns the full URL. A link to this moment also has the open tab and the latest change.
    pub fn address(&self) -> String {
        let link = self.link();
        url(&if self.is_at_moment { self.view.address(&link) } else { link.to_url_safe() })
    }
}

/// Returns the page's URL with this fragment.
pub fn url(fragment: &str) -> String {
    let href = window().location().href().unwrap_or_default();
    let page = href.split('#').next().unwrap_or_default();
    format!("{page}#{fragment}")
}

/// A field whose text can be copied.
#[derive(Copy, Clone, PartialEq)]
pub(super) enum Field {
    Link,
    Embed,
}

/// The browser's answer to a copy.
#[derive(Copy, Clone, PartialEq)]
pub(super) struct Copied {
    pub field: Field,
    pub is_refused: bool,
}

impl Field {
    pub fn name(self) -> &'static str {
        match self {
            Field::Link => "Link",
            Field::Embed => "Embed code",
        }
    }

    fn id(self) -> &'static str {
        match self {
            Field::Link => "shared-link",
            Field::Embed => "embed-code",
        }
    }

    /// The field, which selects its text on focus, for copying by hand.
    pub fn view(self, value: String) -> Html {
        let onfocus = |event: FocusEvent| select_all(&event.target_unchecked_into());
        html! {
            <input id={self.id()} data-test={self.id()} class="text mono" aria-label={self.name()}
                readonly=true autofocus={self == Field::Link} {onfocus} {value} />
        }
    }

    /// Copies `text`. If the browser refuses, selects it in the field.
    pub fn copy(self, text: &str, notify: &Callback<Copied>) {
        let shown = text.to_string();
        let on_answer = notify.reform(move |is_copied: bool| {
            if !is_copied {
                self.select(&shown);
            }
            Copied { field: self, is_refused: !is_copied }
        });
        clipboard::copy(text, on_answer);
    }

    /// Sets the value as well, because the next render may not have happened yet.
    fn select(self, text: &str) -> Option<()> {
        let field = window().document()?.get_element_by_id(self.id())?;
        let field: HtmlInputElement = field.unchecked_into();
        field.set_value(text);
        field.focus().ok()?;
        select_all(&field);
        Some(())
    }
}

/// Selects the text of `field` from its end, so that its start stays in view.
fn select_all(field: &HtmlInputElement) {
    let _ = field.set_selection_range_with_direction(0, u32::MAX, "backward");
    field.set_scroll_left(0);
}
