//! The types for a pattern's name, summary, trade-offs and sources. The texts are in each pattern's
//! own `about.rs`.

/// A pattern's metadata.
#[derive(Copy, Clone, Debug)]
pub struct About {
    /// The name in links, such as `two-phase-commit`.
    pub name: &'static str,
    /// The displayed title, such as "Quorum reads & writes".
    pub title: &'static str,
    /// The scenario in two words, such as "Healthcare records".
    pub scenario: &'static str,
    /// The idea in two or three sentences.
    pub idea: &'static str,
    /// The simplifications that the model makes.
    pub omitted: &'static str,
    /// Advantages and limitations.
    pub trade_offs: &'static [TradeOff],
    /// The pattern's literature.
    pub sources: &'static [Citation],
}

/// An advantage or a limitation of a pattern.
#[derive(Copy, Clone, Debug)]
pub struct TradeOff {
    /// A one-sentence description.
    pub text: &'static str,
    /// Whether this is an advantage.
    pub is_advantage: bool,
    /// The number of the claim that demonstrates this trade-off. A claim is a numbered statement
    /// about the pattern, which its experiments and tests show.
    pub claim_number: u8,
}

/// A reference to a publication.
#[derive(Copy, Clone, Debug)]
pub struct Citation {
    /// The authors.
    pub authors: &'static str,
    /// The title.
    pub title: &'static str,
    /// The year of publication.
    pub year: u16,
}
