//! The gains, prices and pictures of this pattern.
