//! Tests the text of captions, and their comparison.

use super::{Caption, Comparison, NodeSwap};
use sim::NodeId;

fn node(id: u16) -> Caption {
    Caption::node(NodeId(id), ["Ana", "the cache", "Clinic C"][usize::from(id)])
}

#[test]
fn the_text_has_each_value_at_its_placeholder() {
    let (price, effect) = (40, caption!(", and waits {}\u{a0}ms", 5));
    let stores = caption!("{} stores ${price} for {}{effect}", node(1), node(0)).sentence();
    assert_eq!(stores.text(), "The cache stores $40 for Ana, and waits 5\u{a0}ms.");
    assert_eq!(stores.spaces(), 8);
    assert_eq!((Caption::EMPTY + "élan").capitalized().text(), "Élan");
}

#[test]
fn braces_in_a_value_are_text() {
    let typed = "{} {node}".to_string();
    assert_eq!(caption!("{typed} is sent to {}.", node(0)).text(), "{} {node} is sent to Ana.");
}

#[test]
fn only_a_template_ends_the_first_sentence() {
    let street = "Elm St. 4".to_string();
    let saves = caption!("{} saves {street} as {}.{}{}", node(0), 2, 1, ". It fails").sentence();
    assert_eq!(saves.first_sentence(), "Ana saves Elm St. 4 as 2.1.");
    let both = caption!("{} {}", caption!("it restarts").sentence(), caption!("It is empty."));
    assert_eq!(both.first_sentence(), "It restarts.");
}

#[test]
fn a_sentence_can_be_continued_and_a_node_renamed() {
    let asks = caption!("{} asks {}.", node(0), node(2));
    let asks = asks.with_name(NodeId(2), &caption!("the leader")).continued(" again");
    assert_eq!(asks.text(), "Ana asks the leader again.");
    assert_eq!([0, 1, 2].map(|id| asks.names_node(NodeId(id))), [true, false, false]);
}

#[test]
fn captions_may_differ_in_one_node_however_it_is_named() {
    let ack = |from, to, count: u32| caption!("{} → {}: {count}", node(from), node(to));
    let swap = NodeSwap { own: NodeId(0), other: NodeId(1), other_name: "the cache" };
    assert_eq!(ack(0, 2, 1).compare(&ack(0, 2, 1)), Comparison::Same);
    assert_eq!(ack(0, 2, 1).compare(&ack(1, 2, 1)), Comparison::OtherNode(swap));
    assert_eq!(ack(0, 0, 1).compare(&ack(1, 1, 1)), Comparison::OtherNode(swap));
    for other in [ack(0, 2, 2), ack(1, 2, 2), ack(1, 1, 1), ack(2, 0, 1)] {
        assert_eq!(ack(0, 2, 1).compare(&other), Comparison::Different, "{}", other.text());
    }
}

#[test]
fn a_value_that_reads_like_a_node_is_no_node() {
    let [one, other] = [1, 2].map(|number| caption!("It ends Transfer {number}."));
    assert_eq!(one.compare(&other), Comparison::Different);
    let [one, other] = ["Node 1", "Node 2"].map(|typed| caption!("“{}”", typed.to_string()));
    assert_eq!(one.compare(&other), Comparison::Different);
}

#[test]
fn captions_with_other_ids_differ() {
    let (stores, keeps) = (caption!("{} stores it", node(0)), caption!("{} keeps it", node(0)));
    assert_eq!(stores.compare(&keeps), Comparison::Different);
}
