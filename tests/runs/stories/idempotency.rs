//! The story oracle of this pattern, and tests of particular stories.

use super::oracle::Oracle;

pub const ORACLE: Oracle =
    Oracle { is_true: |_, _| true, failures: |_| Vec::new(), harms: &[], turns: |_| Vec::new() };
