//! The story's question, its answers, and the reasons for the right one.

pub(crate) const REPEATED_REQUEST: &str =
    "Her card has been charged once. What will the service do in the end with a retry?";

pub(crate) const ANSWERS: [&str; 3] =
    ["Charge the card again", "Repeat its first reply", "Cancel the purchase"];

pub(crate) const NOT_RECOGNIZED: &str =
    "A retry is safe only if the service answers it with the reply that it stored under its key.";

pub(crate) const RECOGNIZED: &str =
    "The key ties the retry to the first request, and the phone needs the reply that it missed.";
