//! The parts of an address that only the page reads: the open tab, and the settings before the
//! latest change. A `Link` has no field for them, so they are added to its text and taken off
//! again.

use crate::Session;
use lesson::link::{Link, PREVIOUS_SETTINGS_PARAM, TAB_PARAM, decode, encode, pasted};

/// The state of the page around a shared run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SharedView {
    /// The drawer's open tab and its section, as typed.
    pub tab: Option<String>,
    /// The earlier values of the changed settings, as typed (`Session::with_earlier_settings`).
    pub earlier_settings: Option<String>,
}

impl SharedView {
    /// The value of `tab` that opens presentation mode, which has no drawer.
    pub const PRESENT: &str = "present";

    /// Returns the view of `session` with this open tab.
    pub fn of(session: &Session, tab: Option<String>) -> SharedView {
        // The link of a demonstration has its own settings.
        let earlier_settings = session
            .settings()
            .earlier_settings()
            .filter(|_| session.settings().demonstration_spec().is_none());
        SharedView { tab, earlier_settings }
    }

    /// Splits `address` into the text of its link, and its view.
    pub fn split(address: &str) -> (String, SharedView) {
        let (text, mut view) = (pasted::extract_link(address), SharedView::default());
        let (pattern, query) = text.split_once('?').unwrap_or_default();
        let mut others = Vec::new();
        for part in query.split('&') {
            match part.split_once('=') {
                Some((TAB_PARAM, value)) => view.tab = Some(decode(value)),
                Some((PREVIOUS_SETTINGS_PARAM, value)) => {
                    view.earlier_settings = Some(decode(value))
                }
                _ => others.push(part),
            }
        }
        if view == SharedView::default() {
            return (address.to_string(), view);
        }
        (format!("#/{pattern}?{}", others.join("&")), view)
    }

    /// Returns the address of `link` with this view.
    pub fn address(&self, link: &Link) -> String {
        let mut text = link.to_url_safe();
        for (name, value) in
            [(PREVIOUS_SETTINGS_PARAM, &self.earlier_settings), (TAB_PARAM, &self.tab)]
        {
            let Some(value) = value else { continue };
            let separator = if text.contains('?') { '&' } else { '?' };
            text += &format!("{separator}{name}={}", encode(value, "-_.,:~"));
        }
        text
    }
}
