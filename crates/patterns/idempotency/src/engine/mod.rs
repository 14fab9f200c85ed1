//! The protocol: retries with idempotency keys, and a transactional outbox.
//!
//! - A customer's **phone** sends `Charge` with a key to the payment service. It retries until a
//!   `Reply` confirms the charge, or its attempts are used up.
//! - The **payment service** saves the charge, its key and an order in the outbox in one
//!   transaction. A repeated key gets the stored reply. The service sends `OrderPaid` with the
//!   charge's id to the warehouse, and resends it until the warehouse replies with `Ack`.
//! - The **warehouse** ships once for each id, and acknowledges every order.
//!
//! `checks/guarantees.rs` says what must hold, and `checks/excuses.rs` has the faults that excuse a
//! violation:
//!
//! - No purchase is charged twice, if keys are on and outlast the retries.
//! - With retries, every purchase is charged in the end, and the customer is told.
//! - Every charge gets a parcel in the end, and none gets two.
//!
//! Read `message.rs` first, then `phone.rs`, `service.rs` and `warehouse.rs`. `algorithm.rs` has
//! the rules that can be switched off. `protocol.rs`, `commands.rs` and `fingerprint.rs` connect
//! the roles to the simulator.

pub(crate) mod algorithm;
pub(crate) mod commands;
mod fingerprint;
pub(crate) mod message;
pub(crate) mod phone;
pub(crate) mod protocol;
pub(crate) mod service;
pub(crate) mod warehouse;
