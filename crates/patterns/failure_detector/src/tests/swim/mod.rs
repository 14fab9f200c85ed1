//! Tests of SWIM: its claims, its handlers, and its behavior under faults and with rules switched
//! off.

mod claims;
mod confirmations;
mod faults;
mod handlers;
mod pause_detection;
