//! Tests the claims about SWIM, and tests that SWIM tolerates faults. Also tests what happens when
//! SWIM's rules are switched off.

mod confirmations;
mod claims;
mod pause_detection;
mod faults;
mod handlers;
