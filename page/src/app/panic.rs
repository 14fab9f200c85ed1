//! Shows the error dialog "Something in patternscope broke" after a panic. The dialog contains a
//! link that reproduces the panic. The page behind the dialog stays as it was.

use crate::browser::{hash, window};
use wasm_bindgen::JsCast;

const TITLE: &str = "Something in patternscope broke";

/// Installs the panic hook.
pub fn install_hook() {
    yew::set_custom_panic_hook(Box::new(|panic| {
        // A failure to report must not hide the original panic.
        let _ = show(&panic.to_string());
    }));
}

/// Shows the panic message. The app's state may be corrupt, so this uses only plain DOM calls, and
/// buttons that work without calling back into Rust. `static/boot.js` handles `data-reload`.
fn show(message: &str) -> Option<()> {
    let document = window().document()?;
    if document.query_selector("dialog.breakdown").ok()?.is_some() {
        return None;
    }
    let element = |name: &str, text: &str| {
        let element = document.create_element(name).ok()?;
        element.set_text_content(Some(text));
        Some(element)
    };
    let dialog = element("dialog", "")?;
    dialog.set_class_name("breakdown");
    dialog.set_attribute("aria-label", TITLE).ok()?;
    dialog.set_attribute("data-test", "breakdown").ok()?;
    let title = element("h2", TITLE)?;
    dialog.append_child(&title).ok()?;
    let advice = "This is our mistake, not yours. Reload the page to go on, or go to the home \
                  page if this link breaks it again. If you report it, please send these lines: \
                  the link shows us what you saw.";
    let advice = element("p", advice)?;
    dialog.append_child(&advice).ok()?;
    let lines = element("textarea", &format!("{}\n\n{message}", hash()))?;
    lines.set_attribute("readonly", "").ok()?;
    lines.set_attribute("rows", "6").ok()?;
    lines.set_attribute("aria-label", "What to report").ok()?;
    dialog.append_child(&lines).ok()?;
    let form = element("form", "")?;
    form.set_attribute("method", "dialog").ok()?;
    form.set_class_name("row");
    for (label, class, address) in
        [("Reload", "button primary", ""), ("Go to the home page", "button", "#/")]
    {
        let button = element("button", label)?;
        button.set_class_name(class);
        button.set_attribute("type", "button").ok()?;
        button.set_attribute("data-reload", address).ok()?;
        form.append_child(&button).ok()?;
    }
    let close = element("button", "Close")?;
    close.set_class_name("button");
    form.append_child(&close).ok()?;
    dialog.append_child(&form).ok()?;
    let body: web_sys::HtmlElement = document.query_selector("body").ok()??.unchecked_into();
    body.append_child(&dialog).ok()?;
    // Any other open dialog would make a plain one inert.
    dialog.unchecked_ref::<web_sys::HtmlDialogElement>().show_modal().ok()
}
