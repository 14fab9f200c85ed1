//! Chapter 1: a customer is charged twice.

use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::{CHOICES, ONLY_CHARGES, UNKNOWNS};

pub const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "keys=off",
    cues: &[ONLY_CHARGES],
    hidden_settings: &["keys", "attempts", "backoff"],
    hides_mechanism: true,
    parts: &[
        Part::new(
            "headphones",
            0,
            "Ana buys headphones",
            "[[Ana]] wants headphones for $40. Her [[phone]] will send a request to the \
             [[payment service]], which charges her card. The [[warehouse]] ships one parcel for \
             each charge.",
        )
        .with_focus(&["phone"]),
        Part::new(
            "pays-forty",
            3,
            "Ana pays $40",
            "The request has arrived, and the [[payment service]] saves the charge in its \
             database. It replies “Paid”, and tells the [[warehouse]] with a message called \
             OrderPaid.",
        )
        .with_focus(&["service", "card"]),
        Part::new(
            "reply-lost",
            7,
            "The reply is lost",
            "The parcel ships, but the reply is [[lost]] in the network. The [[phone]] hears \
             nothing for a second and stops waiting. This is called a timeout.",
        )
        .with_focus(&["phone"])
        .with_quiz(Quiz {
            question: "The phone has timed out. What does it know about the charge?",
            options: &["That it failed", "That it succeeded", "Nothing"],
            answer: 2,
            reason: "A timeout says only that no reply has arrived.",
        }),
        Part::new(
            "tries-again",
            8,
            "The phone tries again",
            "A lost request, a lost reply, and a slow service all look the same to the \
             [[phone]]. [[Ana]] may not have paid, so it sends the request again. This is a retry.",
        )
        .with_focus(&["inset"])
        .with_cues(&[UNKNOWNS]),
        Part::new(
            "charged-twice",
            12,
            "The service handles the retry",
            "To the [[payment service]], the retry looks like a new purchase. It charges the card \
             again, and a second parcel ships. [[Ana]] pays [[$80]] instead of $40.",
        )
        .with_focus(&["card"]),
        Part::new(
            "two-bad-choices",
            13,
            "Two bad choices",
            "Without retries, [[Ana]] is charged at most once, but perhaps never. With unlimited \
             retries, she is charged at least once, but perhaps several times. She needs exactly \
             one charge.",
        )
        .with_focus(&["inset"])
        .with_cues(&[CHOICES])
        .with_detail(
            "At least once holds only if the phone retries until it gets an answer, and a request \
             gets through in the end. This phone gives up after 5 attempts, so if all of them are \
             lost, Ana is never charged.",
        ),
    ],
};
