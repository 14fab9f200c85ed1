//! The pattern's title and the text of **About**.

use crate::guide::PROFILE;
use lesson::About;

pub const ABOUT: About = About {
    name: PROFILE.name,
    title: "Sequence numbers",
    scenario: "Departure screens",
    idea: "The server numbers its updates, so a screen can recognize an old one.",
    omitted: "A lost update is not sent again.",
    trade_offs: &[],
    sources: &[],
};
