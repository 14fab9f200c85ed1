//! Tests whether a quorum is left, by reading and writing at every clinic.

use sim::Span;
use testing::stories::{Forecast, Sequel};
use testing::times_of;

pub const ALL: &[Forecast] = &[Forecast { key: "charts", check }];

fn check(sequel: &Sequel) -> Result<(), String> {
    let mut requests = Vec::new();
    for clinic in &sequel.trace.cast {
        requests.extend([format!("read.{}", clinic.code), format!("write.{}.latex", clinic.code)]);
    }
    let requests: Vec<&str> = requests.iter().map(String::as_str).collect();
    let later = sequel.with(&requests, Span::ms(200));
    let succeeds = |fact| times_of(&later, fact).len() > times_of(sequel.trace, fact).len();
    let has_quorums = succeeds("answered") && succeeds("confirmed");
    if has_quorums == sequel.row.cell_text.contains("no quorum") {
        return Err(format!("a read and a write succeed: {has_quorums}"));
    }
    Ok(())
}
