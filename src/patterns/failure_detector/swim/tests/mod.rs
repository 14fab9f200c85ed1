//! Tests SWIM's claims, its fault tolerance, and the effects of switching off its rules.

mod confirmations;
mod claims;
mod pause_detection;
mod faults;
mod handlers;
