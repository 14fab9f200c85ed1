//! The story's three chapters, with their text, questions and runs: a customer is charged twice,
//! the service recognizes a retry, and a parcel is never shipped. Also lists the settings shown
//! above the scene, the colors of the words marked `[[like this]]`, and the suggested experiments.

use super::scene::{
    ANA_COLOR, BACKOFF, CHOICES, EXPIRY, LOOKUP, ONCE, ONLY_CHARGES, OUTBOX, SAME_KEY, STORAGE,
    TRANSACTION, TWO_WRITES, UNKNOWNS,
};
use crate::draw::Color;
use crate::lesson::storyboard::{Chapter, Part, Quiz, Storyboard, Word};

pub(super) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[("keys", "Idempotency keys"), ("attempts", "Attempts"), ("backoff", "Backoff")],
    value_names: &[],
    words: &[
        Word::node("Ana", ANA_COLOR, "Ana"),
        Word::node("phone", ANA_COLOR, "Ana"),
        Word::node("payment service", Color::Ink, "S"),
        Word::node("warehouse", Color::Ink, "W"),
        Word::new("lost", Color::Bad),
        Word::new("$80", Color::Bad),
        Word::new("crashes", Color::Bad),
        Word::new("idempotency key", Color::Warn),
        Word::new("key", Color::Warn),
        Word::new("transaction", Color::Request),
        Word::new("outbox", Color::Request),
        Word::new("stored reply", Color::Answer),
    ],
    suggested: &["still-running", "two-writes", "storm"],
};

const PROBLEM: Chapter = Chapter {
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

const PATTERN: Chapter = Chapter {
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

const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: "off=outbox&skip=all&do=100ms.pay.Ana~200ms.crash.S.0~800ms.restart.S",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "two-systems",
            0,
            "One payment, two systems",
            "The [[payment service]] must save the charge and tell the [[warehouse]], but a \
             transaction covers only its own database. This time there is no [[outbox]], so \
             OrderPaid will wait in memory.",
        )
        .with_focus(&["service", "warehouse"])
        .with_cues(&[TWO_WRITES]),
        Part::new(
            "crash-between",
            4,
            "A crash in between",
            "[[Ana]] pays, and the charge and the [[key]] are saved. Then the [[payment service]] \
             [[crashes]] before it sends anything. OrderPaid was only in memory, so it is \
             [[lost]].",
        )
        .with_focus(&["service"])
        .with_quiz(Quiz {
            question: "The service will restart, and the phone will retry. Does Ana get her \
                       headphones?",
            options: &["No", "Yes, the retry runs everything again", "Yes, but she pays twice"],
            answer: 0,
            reason: "The service finds the key and only repeats “Paid”, so OrderPaid is never \
                     sent.",
        }),
        Part::new(
            "never-shipped",
            9,
            "After the retry",
            "The retry gets the [[stored reply]], so nothing runs again, and the [[warehouse]] is \
             never told. This is the dual-write problem: a crash can separate two writes to \
             different systems.",
        )
        .with_focus(&["warehouse"])
        .with_detail(
            "Swapping the two writes does not help. If the service told the warehouse first and \
             then crashed, a parcel would ship without a charge.",
        ),
        Part::new(
            "save-the-message",
            9,
            "Save the message with the charge",
            "An [[outbox]] saves OrderPaid in the charge’s [[transaction]]. The service resends \
             it until the [[warehouse]] acknowledges it (ACK). Each message has an ID, so the \
             warehouse can skip a repeat.",
        )
        .with_focus(&["service"])
        .with_cues(&[OUTBOX, TRANSACTION])
        .with_detail(
            "This pattern is called the transactional outbox, and the code that resends is the \
             relay. In the run with an outbox, the first ACK is lost, so OrderPaid arrives twice. \
             The warehouse must record the ID and the parcel in one transaction. It is then an \
             idempotent consumer: a repeated message ships nothing.",
        )
        .with_runs(&[(
            "See the same crash with an outbox",
            "skip=all&do=0.drop.W-S.1~100ms.pay.Ana~200ms.crash.S.0~800ms.restart.S&at=11",
        )]),
        Part::new(
            "keys-expire",
            9,
            "Keys do not last forever",
            "The service deletes old keys to save space. If a paused [[phone]] sends its retry \
             only after the [[key]] is gone, the card is charged again. So keys must outlast every \
             possible retry.",
        )
        .with_focus(&["inset"])
        .with_cues(&[EXPIRY])
        .with_runs(&[(
            "See a retry after its key has expired",
            "skip=all&do=0.drop.S-Ana.1~100ms.pay.Ana~700ms.pause.Ana~90s.resume.Ana&at=16",
        )]),
    ],
};
