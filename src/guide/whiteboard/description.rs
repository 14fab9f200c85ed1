//! Describes the whiteboard to screen readers, with one list item for each box and arrow. Those of
//! the current sentence come first.

use super::{Arrow, Flow, Node, Whiteboard, Zone};
use maud::{Html, html};

pub(super) fn markup(board: &Whiteboard) -> Html {
    let nodes = board.nodes.iter().map(|it| (it.is_marked, node(it)));
    let arrows = board.arrows.iter().map(|it| (it.is_marked, arrow(board, it)));
    let zones = board.zones.iter().map(|it| (false, zone(board, it)));
    let (marked, others): (Vec<_>, Vec<_>) = nodes.chain(arrows).chain(zones).partition(|it| it.0);
    let rest = if marked.is_empty() { "The design has:" } else { "The design so far also has:" };
    html! {
        @for (heading, lines) in [("This point is about:", marked), (rest, others)] {
            @if !lines.is_empty() {
                p { (heading) }
                ul { @for (_, line) in lines { li { (line) } } }
            }
        }
    }
}

fn sentence(subject: &str, detail: &str) -> String {
    if detail.is_empty() { format!("{subject}.") } else { format!("{subject}: {detail}.") }
}

fn node(node: &Node) -> String {
    let text = sentence(&format!("{} ({})", node.name, node.kind.name()), node.note);
    match node.problem {
        Some(problem) => format!("{text} Problem: {problem}."),
        None => text,
    }
}

fn arrow(board: &Whiteboard, arrow: &Arrow) -> String {
    let [from, to] = board.ends(arrow).map(|node| node.name);
    let route = match arrow.flow {
        Flow::OneWay => format!("Arrow from {from} to {to}"),
        Flow::BothWays => format!("Two-way arrow between {from} and {to}"),
        Flow::Fails => format!("Crossed-out arrow from {from} to {to}"),
    };
    sentence(&route, &arrow.label.join(" "))
}

fn zone(board: &Whiteboard, Zone { name, first, last }: &Zone) -> String {
    let is_inside = |node: &&Node| {
        (first.column..=last.column).contains(&node.cell.column)
            && (first.row..=last.row).contains(&node.cell.row)
    };
    let names: Vec<&str> = board.nodes.iter().filter(is_inside).map(|node| node.name).collect();
    format!("{name} contains {}.", names.join(", "))
}
