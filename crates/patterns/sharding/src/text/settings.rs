//! The labels and help texts of the settings.

use lesson::{Phrase, phrase};

pub(crate) const SETTINGS: &[Phrase] = &[
    phrase("placement", "Placement", "How a cart's hash picks the node that owns the cart"),
    phrase("nodes", "Nodes", "How many nodes hold carts at first; one more is ready to join"),
    phrase("vnodes", "Virtual nodes", "How many points each node has on the ring"),
    phrase("carts", "Carts", "How many carts the store holds at first, each with a book"),
    phrase("hashes", "Hashes", "Whether the hashes are the story's small numbers or random"),
    phrase(
        "traffic",
        "Traffic",
        "How many views arrive each second, for 2 s, instead of the story",
    ),
];
