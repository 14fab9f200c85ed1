//! Tests that a write keeps its hint until it has been delivered.

use super::{CONVERGED, run};
use lesson::run::Trace;
use lesson::run::digest::{DigestMatch, compare};
use testing::assert_holds;

#[test]
fn a_write_is_handed_off_however_many_reads_follow_it() {
    let reads: String = (1..=10).map(|n| format!("~{}ms.read.A", 20 + 30 * n)).collect();
    let trace = run(&format!(
        "n=3&r=2&w=2&handoff=hints&timeout=2s&latency=constant&read_repair=off&skip=all&\
         do=0.crash.C~1ms.write.A.latex{reads}~600ms.restart.C"
    ));
    assert_holds(&trace, CONVERGED);
    let released = "f70-RNriOmEInyJBlVMhctNWDndBfdc9h5sQi2JO_gmXPwcHTfmjXfIoVmKf5TcXDm6LhxMr";
    assert_eq!(compare(released, &trace), DigestMatch::FromEarlierRelease(70));
}

fn two_siblings_for_one_clinic(faults: &str) -> Trace {
    run(&format!(
        "n=3&r=1&w=1&handoff=sloppy&conflict=siblings&latency=constant&skip=all&\
         do=0.crash.C~1ms.write.B.latex~2ms.write.A.nuts{faults}~40ms.restart.C"
    ))
}

#[test]
fn a_hint_is_kept_if_it_gains_an_older_sibling_during_its_delivery() {
    let trace = two_siblings_for_one_clinic("~0.delay.A-D.1.33ms");
    assert_holds(&trace, CONVERGED);
    assert_eq!(
        compare("f25-GGgWobyLQGDHz-QiX7K-Ek-FwlXhF", &trace),
        DigestMatch::FromEarlierRelease(25)
    );
}

#[test]
fn siblings_that_are_delivered_together_need_one_acknowledgment() {
    let trace = two_siblings_for_one_clinic("");
    assert_holds(&trace, CONVERGED);
    assert_eq!(compare("f24-RrZGobQSlcfVmlG7VFYb1iVofot4", &trace), DigestMatch::Same);
}
