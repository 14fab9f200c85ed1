//! The script that chapter 2 needs to show the harm of a single attempt.

use crate::Idempotency;

/// Adds a second purchase whose request is lost, which only a retry could make up for.
pub(super) fn lost_request(settings: &Idempotency) -> Option<String> {
    (settings.attempts == 1).then(|| "do=2s.pay.Ana~2s.drop.Ana-S.2".to_string())
}
