//! Tests that convergence is judged only if there are servers to compare.

use super::run;
use crate::checks::guarantees::CONVERGED;
use testing::{assert_holds, assert_not_judged};

#[test]
fn different_servers_that_are_all_alone_have_not_converged() {
    let like = |faults: &str| run(&format!("servers=3&skip=all&do=100ms.like.S1.Ana~{faults}"));
    assert_not_judged(&like("0.split.S1.S2.S3"), CONVERGED);
    assert_not_judged(&like("0.crash.S2~0.crash.S3"), CONVERGED);
    assert_holds(&like("0.crash.S3"), CONVERGED);
    assert_holds(&like("5s.split.S1.S2.S3"), CONVERGED);
}
