//! The protocol. The **server** numbers each `Update` and sends it to every screen. A **screen**
//! shows an update only if its number is higher than the last one, so it never goes back.
//!
//! Read `message.rs` first, then `protocol.rs`. `algorithm.rs` has the rule that can be switched
//! off, and `commands.rs` has the server's command.

pub(crate) mod algorithm;
pub(crate) mod commands;
pub(crate) mod message;
pub(crate) mod protocol;
