//! Chapter 2: the service recognizes a retry.

use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::{BACKOFF, LOOKUP, ONCE, SAME_KEY, STORAGE, TRANSACTION};

pub const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "same-purchase",
            0,
            "The same purchase again",
            "This time, the [[payment service]] will recognize a retry by an ID, called a \
             [[key]]. It stores keys in its database, because a crash erases everything in \
             memory.",
        )
        .with_focus(&["service"])
        .with_cues(&[STORAGE]),
        Part::new(
            "gets-key",
            1,
            "The purchase gets a key",
            "Before it sends anything, the [[phone]] creates a unique [[idempotency key]], here \
             7f3a, and saves it. Every attempt at this purchase will carry that key. A new \
             purchase gets a new one.",
        )
        .with_focus(&["phone"])
        .with_cues(&[SAME_KEY])
        .with_detail(
            "Real keys are long random values, such as UUIDs. Keys are stored for each customer \
             separately. A real service should reject a known key with a different amount.",
        ),
        Part::new(
            "claims-key",
            2,
            "The service sees a new key",
            "The [[key]] is new, so the [[payment service]] starts the charge and notes that it \
             is running. If the same key arrives meanwhile, the service answers “Still running” \
             and starts nothing.",
        )
        .with_focus(&["service"])
        .with_cues(&[LOOKUP])
        .with_detail(
            "Checking a key and marking it as running must be one step, or two requests could \
             both start. Several servers do this by inserting the key into a shared table that \
             rejects duplicates. Over HTTP, “Still running” is usually status 409.",
        ),
        Part::new(
            "one-transaction",
            3,
            "One transaction",
            "A [[transaction]] saves all of its rows or none, even in a crash. This one saves the \
             charge, the [[key]] with its reply, and OrderPaid. OrderPaid waits in the [[outbox]] \
             until it is delivered.",
        )
        .with_focus(&["service"])
        .with_cues(&[TRANSACTION])
        .with_detail(
            "If the key were saved separately, a crash could leave a charge without a key, and \
             the retry would charge again. A transaction covers only this database, so a request \
             to a bank needs its own key. OrderPaid leaves the outbox when the warehouse \
             acknowledges it (ACK).",
        ),
        Part::new(
            "lost-again",
            7,
            "The reply is lost again",
            "The [[phone]] waits before retrying: up to 1\u{a0}s, then 2\u{a0}s, then 4\u{a0}s \
             (exponential backoff). Each wait is random (jitter). Otherwise, phones that failed \
             together would retry together and overload the service.",
        )
        .with_focus(&["phone"])
        .with_cues(&[BACKOFF])
        .with_quiz(Quiz {
            question: "The card is already charged. What should the service answer to the retry?",
            options: &["An error that says “duplicate”", "The same “Paid” as before", "Nothing"],
            answer: 1,
            reason: "The phone still does not know the result. An error might make Ana buy again.",
        }),
        Part::new(
            "same-answer",
            9,
            "The retry arrives",
            "The retry carries the same [[key]]. The [[payment service]] finds it in the database \
             and sends the [[stored reply]]. The card is not charged again.",
        )
        .with_focus(&["service"])
        .with_detail(
            "After 5 attempts, the phone gives up and shows “Result unknown”. A real app should \
             then look up the result instead of paying again. Retry in only one place: if an app \
             and its network library each try 5 times, that makes 25 requests.",
        ),
        Part::new(
            "one-charge",
            10,
            "Two requests, one charge",
            "An operation that is safe to repeat is called idempotent. The request arrived twice, \
             but it took effect once. That is what “exactly once” means in practice.",
        )
        .with_focus(&["inset"])
        .with_cues(&[ONCE]),
    ],
};
