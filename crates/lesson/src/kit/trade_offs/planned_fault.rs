//! A [`PlannedFault`] is the fault under which a picture is measured, such as crashed replicas or a
//! pause. It is an assumption of the picture, but no setting of the pattern.

use super::{Column, Picture};
use crate::lesson::{Param, Values};
use crate::run::trace::Trace;

/// A kind of fault whose size the learner chooses. A size is a count or a number of microseconds,
/// and 0 stands for no fault.
#[derive(Clone, Debug)]
pub struct PlannedFault {
    /// The name, label and range of the size. No setting of the pattern has this name.
    pub size: Param,
    /// Returns the size in the learner's run, which is assumed until they choose another. `None` if
    /// that run has a fault beyond any size, such as a pause that never ends.
    pub size_in_run: fn(&Trace) -> Option<u64>,
    /// Replaces [`Picture::columns`] for a size above 0.
    pub columns: fn(&Values, u64) -> Vec<Column>,
    /// Fits the picture's text and needs to the fault.
    pub advise: fn(Picture, &FaultPlan<'_>) -> Picture,
}

/// The inputs of [`PlannedFault::advise`].
#[derive(Copy, Clone, Debug)]
pub struct FaultPlan<'v> {
    /// The assumed size.
    pub size: u64,
    /// The result of [`PlannedFault::size_in_run`].
    pub size_in_run: Option<u64>,
    /// The learner's settings.
    pub own: &'v Values,
    /// The settings of the measured runs, with the other assumptions.
    pub assumed: &'v Values,
}
