//! The type with which a pattern declares its defaults for **Compare settings** and **Many runs**.
//!
//! The defaults say which parameter to compare, and which workload to measure over many runs.

/// A pattern's defaults for **Compare settings** and **Many runs**. The learner can change them.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub struct StudyDefaults {
    /// The parameter whose values are most worth comparing side by side, with the same seed.
    pub compared_setting: Option<&'static str>,
    /// A link query for **Many runs**, such as `workload=probe`. It replaces the story's script
    /// with a workload that is better suited to measuring the pattern. Empty if the script is the
    /// best workload.
    pub many_runs_query: &'static str,
}
