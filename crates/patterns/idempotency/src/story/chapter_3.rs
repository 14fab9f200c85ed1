//! Chapter 3: a parcel is never shipped.

use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::{EXPIRY, OUTBOX, TRANSACTION, TWO_WRITES};

pub const LIMIT: Chapter = Chapter {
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
