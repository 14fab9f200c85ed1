//! The worksheet builder's "Hand it out" panel: "Copy students’ link", "Preview" and "Save your
//! file". It lists the first few problems that block the link, and warns about a long link, a
//! question with no right option, and changes made since the link was copied.

use crate::owner::tab;
use crate::save::{blob, download, status_message};
use crate::worksheet::controls::{file_name, sentence, url};
use crate::worksheet::copy_link::CopyLink;
use course::worksheet::{Problem, Worksheet};
use patternscope::guide::Page;
use saved_work::ownership::{StorageKey, Work};
use yew::prelude::*;

/// Maximum number of problems that are listed. Each item also shows its own.
const PROBLEMS_SHOWN: usize = 4;
/// The length in characters above which mail and chat software tends to truncate a link.
const LONG_LINK: usize = 8_000;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub sheet: Worksheet,
    pub problems: Vec<Problem>,
    /// Whether to list the problems. `false` for a new worksheet, until the lecturer asks for its
    /// link.
    pub is_checked: bool,
    /// The fingerprint that the worksheet had when it was last handed out. If the worksheet has
    /// changed since, the panel shows a warning.
    pub handed_out: Option<String>,
    /// Called when the lecturer asks for the link, even if problems prevent making one.
    pub notify: Callback<()>,
    /// Called when the lecturer asks to delete the draft.
    pub delete: Callback<()>,
}

/// The panel that hands the worksheet out.
#[component]
pub fn HandOut(props: &Props) -> Html {
    let Props { sheet, problems, is_checked, handed_out, notify, delete } = props;
    let saved = use_state(String::new);
    let link = problems.is_empty().then(|| sheet.to_link());
    let save = {
        let (saved, sheet) = (saved.setter(), sheet.clone());
        move |_: MouseEvent| saved.set(save_file(&sheet))
    };
    let listed = problems.iter().take(PROBLEMS_SHOWN).filter(|_| *is_checked);
    html! {
        <section class="card" aria-labelledby="hand-out">
            <h2 id="hand-out">{ "Hand it out" }</h2>
            <div class="status" role="alert" data-test="problems">
                { for listed.map(|it| html! {
                    <p class="error">{ sentence(&it.to_string()) }</p>
                }) }
                if *is_checked { { missing_keys(sheet) } }
            </div>
            if handed_out.as_ref().is_some_and(|it| *it != sheet.fingerprint()) {
                <p class="notice warn" data-test="changed">{ "The title or the items differ from \
                    the link that you copied. Hand-ins for that link need the earlier file." }</p>
            }
            <CopyLink label="Copy students’ link" url={link.as_deref().map(url)}
                copied="Copied. For grading, you also need your saved file."
                onclick={notify.clone()}>
                if let Some(link) = &link {
                    <a class="button" href={format!("#{link}")} data-test="preview">
                        { "Preview" }</a>
                } else {
                    <button class="button" onclick={notify.reform(|_: MouseEvent| ())}>
                        { "Preview" }</button>
                }
            </CopyLink>
            <p class="hint">{ "The link holds no right options and no model answers." }
                if let Some(length) = link.map(|it| it.len()).filter(|it| *it > LONG_LINK) {
                    { format!(" It has {length} characters, so check that your platform keeps it \
                        whole.") }
                }
            </p>
            <p class="actions">
                <button class="button" data-test="save-file" onclick={save}>{ "Save your file" }
                </button>
                <a href={format!("#/{}", Page::Mark.name())}>{ Page::Mark.title() }</a>
            </p>
            <p class="status" role="status" data-test="saved">{ &*saved }</p>
            <p class="hint">{ "The file holds the answers, and grading needs it." }</p>
            <p class="actions">
                <button class="button small" data-test="delete-draft"
                    onclick={delete.reform(|_: MouseEvent| ())}>{ "Delete the draft" }</button>
            </p>
        </section>
    }
}

/// Downloads the worksheet with its answers, and returns a status message.
fn save_file(sheet: &Worksheet) -> String {
    let name = file_name(&format!("worksheet {}", sheet.title));
    let result = blob("text/plain", &sheet.to_file()).and_then(|it| download(&name, &it));
    // The file lacks the previous draft.
    if result.is_ok() && tab().get(StorageKey::BuilderDraftBackup).is_none() {
        tab().report_exported(&Work::Builder);
    }
    status_message(&name, result.is_ok())
}

/// The button for the notice that the browser does not keep the draft.
pub fn save_offer(sheet: &Worksheet) -> Html {
    let sheet = sheet.clone();
    let onclick = move |_: MouseEvent| drop(save_file(&sheet));
    html! { <button class="button small" {onclick}>{ "Save your file" }</button> }
}

/// A warning about the questions in which no option is marked as right. They do not block the link,
/// because the lecturer can still mark the options after sending it out.
fn missing_keys(sheet: &Worksheet) -> Html {
    let numbered = (1..).zip(&sheet.items).filter(|(_, item)| item.lacks_answer_key());
    let numbers: Vec<String> = numbered.map(|(number, _): (usize, _)| number.to_string()).collect();
    let noun = if numbers.len() == 1 { "item" } else { "items" };
    html! {
        if !numbers.is_empty() {
            <p class="notice warn" data-test="no-keys">
                { format!("No option is marked as right in {noun} {}. The link works, but mark \
                    one before you save your file for grading.", numbers.join(", ")) }</p>
        }
    }
}
