//! Shows a node's log, vector clock or other list as a row of cells in the tab State. Changed
//! cells are highlighted and scrolled into view. Also has the table that compares two vectors.
//!
//! Markers between the cells show positions in the list, such as a commit index.

use crate::text::prose;
use crate::widgets::size::use_size;
use lesson::inspect::{CellDiff, diff_cells, has_groups, mark_names};
use lesson::{CellMarker, Durability, Row, Tone};
use session::Column;
use sim::NodeId;
use view::group_class;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// A row with at least this many cells may need scrolling, so it can take the keyboard focus.
const SCROLLING_CELLS: usize = 24;

#[derive(Properties)]
pub struct Props {
    /// The node that owns the row.
    pub node: NodeId,
    /// The row's accessible name, including its value.
    pub label: String,
    pub row: Row,
    /// The row before this step, if it existed.
    pub old: Option<Row>,
    /// Receives the label of a clicked cell, to look up where its value came from.
    pub on_click: Callback<String>,
}

/// Compares all properties except the callback, which is new on every render.
impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        let own = |props: &Props| (props.node, props.label.clone());
        own(self) == own(other) && self.row == other.row && self.old == other.old
    }
}

/// A row of cells.
#[component]
pub fn Cells(props: &Props) -> Html {
    let list = use_node_ref();
    let row = &props.row;
    // At the start of the run, or if the row is new, there is no old row. Compare the row with
    // itself, so that nothing is marked as changed.
    let old = props.old.as_ref().unwrap_or(row);
    let all = diff_cells(&old.cells, &row.cells);
    let first = all.iter().position(CellDiff::changed);
    // Scroll again when the row becomes visible, because it has no size in a hidden tab.
    let is_visible = use_size(&list).0 > 0.0;
    {
        let (list, is_log) = (list.clone(), has_groups(&row.cells));
        use_effect_with((first, all.len(), is_visible), move |_| show_changed(&list, is_log));
    }
    let tab = (all.len() >= SCROLLING_CELLS).then_some("0");
    let mut items = Vec::with_capacity(all.len());
    for (at, diff) in (1..).zip(&all) {
        if at == 1 {
            items.extend(markers(&row.marks, &old.marks, 0));
        }
        items.push(cell(diff, &props.on_click));
        if at <= row.cells.len() as u32 {
            items.extend(markers(&row.marks, &old.marks, at));
        }
        // A marker may point one past the last cell, as Raft's next index does.
        if at == row.cells.len() as u32 {
            items.extend(markers(&row.marks, &old.marks, at + 1));
        }
    }
    html! {
        <ul ref={list} class="cells" aria-label={props.label.clone()} tabindex={tab}
            data-test="cells">
            { for items }
        </ul>
    }
}

/// The position markers at cell `at` (1-based), or `None` if there are none. Markers with the same
/// name are merged: "match B C" stands for the match indexes of nodes B and C.
fn markers(marks: &[CellMarker], old: &[CellMarker], at: u32) -> Option<Html> {
    let here: Vec<&CellMarker> = marks.iter().filter(|mark| mark.at == at).collect();
    let names = mark_names(here.iter().copied());
    let label = |name: &&str| {
        let named: Vec<&CellMarker> =
            here.iter().filter(|mark| mark.name == *name).copied().collect();
        let whose: Vec<&str> = named.iter().map(|mark| mark.whose.as_str()).collect();
        html! { <span>{ name.to_string() }{ " " }<b>{ whose.join(" ") }</b></span> }
    };
    let moved = here.iter().any(|mark| mark.moved(old));
    let titles: Vec<String> =
        here.iter().map(|mark| format!("{} {}", mark.title(), mark.value)).collect();
    (!here.is_empty()).then(|| {
        html! {
            <li class={classes!("post", moved.then_some("changed"))} title={titles.join(", ")}
                data-test="post">
                { for names.iter().map(label) }
                if moved {
                    <span class="hidden">{ " (moved in this step)" }</span>
                }
            </li>
        }
    })
}

/// Scrolls a long row to its first changed cell. If no cell has changed and the row is a log,
/// scrolls to its end.
fn show_changed(list: &NodeRef, is_log: bool) {
    let Some(list) = list.cast::<HtmlElement>() else { return };
    if list.scroll_height() <= list.client_height() {
        return;
    }
    let found = list.query_selector(".box.changed").ok().flatten();
    if let Some(found) = found.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
        list.set_scroll_top(found.offset_top() - list.client_height() / 2);
    } else if is_log {
        list.set_scroll_top(list.scroll_height());
    }
}

fn cell(diff: &CellDiff<'_>, on_click: &Callback<String>) -> Html {
    let Some(shown) = diff.after.or(diff.before) else { return html! {} };
    let keep = match shown.keep {
        Durability::Durable => "durable",
        Durability::Volatile => "volatile",
    };
    let changed = diff.changed().then_some("changed");
    let gone = diff.after.is_none().then_some("gone");
    let old = diff.before.filter(|was| diff.after.is_none_or(|is| is.value != was.value));
    let change = match (diff.changed(), diff.after) {
        (false, _) => "",
        (true, Some(_)) => " (changed in this step)",
        (true, None) => " (gone in this step)",
    };
    let onclick = {
        let label = shown.label.clone();
        on_click.reform(move |_: MouseEvent| label.clone())
    };
    let title = if shown.about.is_empty() {
        "Where does it come from?".to_string()
    } else {
        shown.about.clone()
    };
    html! {
        <li>
            <button class={classes!("box", keep, tone(shown.tone), changed, gone)} {title} {onclick}
                data-test={changed.map_or("cell", |_| "changed-cell")}
                    disabled={diff.after.is_none()}>
                <span class="of">{ &shown.label }</span>
                if let Some(group) = shown.group {
                    <span class={classes!("group", group_class(shown.group))}>{ group }</span>
                }
                <span class="says">
                    if let Some(old) = old.filter(|_| diff.changed()) {
                        <del>{ prose(&old.value) }</del>{ " " }
                    }
                    { prose(diff.after.map_or("", |is| &is.value)) }
                </span>
                if !change.is_empty() || !shown.about.is_empty() {
                    <span class="hidden">{ format!("{change} {}", shown.about) }</span>
                }
            </button>
        </li>
    }
}

/// Returns the CSS class of a tone.
pub fn tone(tone: Tone) -> Option<&'static str> {
    match tone {
        Tone::Plain => None,
        Tone::Active => Some("tone-active"),
        Tone::Good => Some("tone-good"),
        Tone::Warn => Some("tone-warn"),
        Tone::Bad => Some("tone-bad"),
    }
}

/// A table that compares two vectors entry by entry. `first` and `second` are their labels.
pub fn columns(all: &[Column], first: &str, second: &str) -> Html {
    let line = |name: &str, value: fn(&Column) -> String| {
        html! {
            <tr>
                <th scope="row">{ name.to_string() }</th>
                { for all.iter().map(|column| html! { <td>{ value(column) }</td> }) }
            </tr>
        }
    };
    html! {
        <div class="aligned" tabindex={(all.len() > 5).then_some("0")} role="group"
            aria-label={format!("{first} and {second}, entry by entry")}>
            <table data-test="columns">
                <thead><tr>
                    <td></td>
                    { for all.iter().map(|column| html! {
                        <th scope="col">{ &column.label }</th>
                    }) }
                </tr></thead>
                <tbody>
                    { line(first, |column| column.first.to_string()) }
                    <tr class="signs">
                        <th scope="row"><span class="hidden">{ "to one another" }</span></th>
                        { for all.iter().map(|column| html! {
                            <td class={(column.first != column.second).then_some("apart")}>
                                { column.sign() }
                            </td>
                        }) }
                    </tr>
                    { line(second, |column| column.second.to_string()) }
                </tbody>
            </table>
        </div>
    }
}
