//! The requests and faults of the default run.

use crate::Sharding;
use crate::engine::message::{Change, Command, Message};
use crate::engine::placement::{APP, COORDINATOR};
use lesson::Cue;
use lesson::kit::story::command_at;
use sim::{MessageFault, Span};

/// Returns the default script. The shopper Ana views her cart, and then adds tea while the cart is
/// moving to a node that has joined. The script is empty if the `traffic` setting generates the
/// requests.
pub(crate) fn script(store: &Sharding) -> Vec<Cue<Sharding>> {
    let Some(spare) = store.grown_map().joined().filter(|_| store.settings.traffic == 0) else {
        return Vec::new();
    };
    let key = store.hashing.ana_cart;
    let carries_cart = move |message: &Message| match message {
        Message::Handoff { carts, .. } => carts.contains_key(&key),
        _ => false,
    };
    vec![
        command_at(Span::ms(100), APP, Command::View(key)),
        command_at(Span::ms(200), COORDINATOR, Command::Change(Change::Join(spare))),
        Cue::sent(
            |from, to, _| (from, to) == (COORDINATOR, APP),
            MessageFault::Drop,
            "the new map for the app server is lost".to_string(),
        ),
        Cue::sent(
            move |_, _, message| carries_cart(message),
            MessageFault::Delay(Span::ms(350)),
            "the handoff of Ana's cart is slow".to_string(),
        ),
        command_at(Span::ms(420), APP, Command::Add(key, "tea".to_string())),
        command_at(Span::ms(650), APP, Command::View(key)),
    ]
}
