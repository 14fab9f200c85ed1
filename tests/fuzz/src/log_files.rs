//! Fuzzes the log readers. The byte 0x1c separates up to three files. A log must be refused, or be
//! ordered causally and survive being saved.
#![no_main]

use logs::{Expressions, Log, LogReader, Source, export};

fn read<'b>(files: impl Iterator<Item = &'b [u8]>) -> Result<Log, String> {
    let names = ["run/n1.log", "run/n2.log", "old/n1.log.1"];
    let sources =
        names.iter().zip(files).map(|(name, it)| Source::new(name.to_string(), it.into()));
    LogReader::new(sources.collect(), Expressions::default(), None).finish()
}

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Ok(log) = read(bytes.split(|byte| *byte == 0x1c)) else { return };
    let execution = log.executions.first().expect("an execution");
    let trace = &execution.trace;
    assert_eq!(execution.told.len(), trace.records.len());
    assert!((0..=trace.last()).all(|at| trace.predecessors(at).all(|cause| cause < at)));
    let _ = (export::table(execution), export::shiviz(execution));
    let saved = export::json(execution).expect("a document");
    let again = read([saved.as_bytes()].into_iter()).expect("the saved document opens");
    let again = &again.executions[0].trace;
    assert_eq!((again.last(), again.messages.len()), (trace.last(), trace.messages.len()));
});
