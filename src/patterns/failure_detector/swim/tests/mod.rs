//! Tests of SWIM: its claims, its broken rules and its fault tolerance.

mod accusers;
mod claims;
mod deadlines;
mod faults;
mod single;
