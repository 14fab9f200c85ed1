//! `--grade LINK FILE`: grades a list of hand-ins and prints the results as CSV.

use crate::encoding::text_of;
use crate::exercise::hand_in::{LINES_MAX, Marker, csv};
use crate::lesson::Catalog;
use crate::link::Link;
use std::fs;
use std::io::{self, Read, Write};

/// Maximum size of the input file.
const BYTES_MAX: u64 = 64 * 1_024 * 1_024;

/// Grades the hand-ins in `file`, or on standard input if `file` is `-`.
pub fn grade(
    catalog: &Catalog,
    exercise: Option<&str>,
    file: Option<&str>,
    out: &mut impl Write,
) -> Result<(), String> {
    let (Some(exercise), Some(file)) = (exercise, file) else {
        return Err("--grade needs a link to an exercise and a file of hand-ins, such as \
                    --grade 'quorum?exercise=lost-write' hand-ins.txt"
            .to_string());
    };
    let mut marker = Marker::new(catalog, &Link::parse(exercise))?;
    let text = text_of(&read(file).map_err(|why| format!("{file}: {why}"))?);
    let hand_ins = marker.read(&text);
    if hand_ins.len() > LINES_MAX {
        return Err(format!("{file} has more than {LINES_MAX} hand-ins"));
    }
    let rows: Vec<_> = hand_ins.iter().map(|it| marker.mark_hand_in(catalog, it)).collect();
    out.write_all(csv(&rows).as_bytes()).map_err(|why| why.to_string())
}

fn read(file: &str) -> io::Result<Vec<u8>> {
    let source: Box<dyn Read> = match file {
        "-" => Box::new(io::stdin()),
        file => Box::new(fs::File::open(file)?),
    };
    let mut bytes = Vec::new();
    source.take(BYTES_MAX + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > BYTES_MAX {
        return Err(io::Error::other(format!("it is larger than {} MB", BYTES_MAX >> 20)));
    }
    Ok(bytes)
}
