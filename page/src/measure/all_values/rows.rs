//! The picture of a choice: a row for each option, with a figure and a bar in each column.

use super::figures::{Figures, Shared, bar, on_keys};
use session::charts::values::option_name;
use yew::prelude::*;

/// `label` is the name of the setting.
pub fn rows(figures: &Shared<Figures>, label: &str) -> Html {
    let (sheet, onkeydown) = (&figures.sheet, on_keys(figures, 1, -1));
    let row = |cell: usize| {
        let (own, mark) = (&sheet.cells[cell], figures.mark(cell));
        let name = option_name(own);
        let figure = |column: usize| {
            html! {
                <td class={classes!(format!("hue-{column}"), figures.rough(cell, column))}>
                    <span>{ figures.text(cell, column) }</span>
                    { bar(figures.share(cell, column)) }
                    if sheet.columns.iter().any(|it| it.failure_demo.is_some()) {
                        <div>{ for figures.show_one(cell, column, "") }</div>
                    }
                </td>
            }
        };
        let (is_now, set) = (sheet.current_cell == Some(cell), figures.clone());
        html! {
            <tr class={mark.map(|it| it.0)} onclick={move |_: MouseEvent| set.set(cell)}>
                <th scope="row">
                    <button data-cell={cell.to_string()} data-test="value" onkeydown={&onkeydown}
                        tabindex={if cell == figures.asked() { "0" } else { "-1" }}
                        aria-pressed={is_now.to_string()}
                        aria-label={figures.describe(cell, &name)}>{ name }</button>
                    <small aria-hidden="true">
                        { figures.badges(cell) }{ for mark.map(|it| it.1) }</small>
                </th>
                { for (0..sheet.columns.len()).map(figure) }
            </tr>
        }
    };
    let heading = |column: usize| {
        let label = sheet.columns[column].label;
        html! { <th scope="col" class={format!("hue-{column}")}>{ label }</th> }
    };
    html! {
        <table class="values-rows" style={format!("--rows:{}", sheet.cells.len())}>
            <thead>
                <tr><th scope="col">{ label }</th>{ for (0..sheet.columns.len()).map(heading) }</tr>
            </thead>
            <tbody>{ for (0..sheet.cells.len()).map(row) }</tbody>
        </table>
    }
}
