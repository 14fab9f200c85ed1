//! Flags hand-ins that look copied or forged.

pub(crate) mod copied_code;
pub(crate) mod copied_solutions;
pub(crate) mod copied_texts;
pub(crate) mod flags;
pub(crate) mod other_variants;
pub(crate) mod padded_ids;
