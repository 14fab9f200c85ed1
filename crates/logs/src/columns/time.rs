//! Finds the column that holds the time of each event in a log, or two columns with the date and
//! the time of day. A column is skipped if its name suggests a deadline or a duration.

use super::date_parts::JOINED;
use super::infer::Sample;
use super::{Columns, Meaning};
use crate::entry::excerpt;
use crate::notes::Notes;
use crate::time_slices::yield_now;
use crate::times::TimeFormat;
use crate::words::{is_in, words};

impl Columns {
    /// Chooses the column or columns that hold the time. Prefers a column with a name such as
    /// `time` that holds full timestamps. If that column holds only the time of day, looks for the
    /// date in the unassigned columns. If no column has such a name, searches the unassigned
    /// columns for both the date and the time.
    pub(super) async fn find_time(&mut self, sample: &Sample<'_>, notes: &mut Notes) {
        if let Some(joined) = self.names.iter().position(|name| name == JOINED) {
            return self.assign_meaning(Meaning::Time, Some(joined));
        }
        let named = self.indexes_of(Meaning::Time);
        let formats: Vec<TimeFormat> = named.iter().map(|at| sample.time_format(*at)).collect();
        if let Some(whole) =
            formats.iter().position(|it| [TimeFormat::DateAndTime, TimeFormat::Epoch].contains(it))
        {
            return self.assign_meaning(Meaning::Time, Some(named[whole]));
        }
        let mut wanted = match formats[..] {
            [] => vec![TimeFormat::DateAndTime, TimeFormat::Epoch, TimeFormat::TimeOfDay],
            [TimeFormat::Date] => {
                vec![TimeFormat::DateAndTime, TimeFormat::Epoch, TimeFormat::TimeOfDay]
            }
            [TimeFormat::TimeOfDay] => vec![TimeFormat::Date],
            // The column that is named like a time holds something else, perhaps a duration. Look
            // for a full timestamp in another column.
            [TimeFormat::Other] => vec![TimeFormat::DateAndTime],
            _ => return,
        };
        let mut candidates = Vec::new();
        for at in self.indexes_of(Meaning::Other) {
            yield_now().await;
            let has = |list: &str| words(&self.names[at]).any(|word| is_in(word, list));
            let has_time_name =
                has("time timestamp ts at date epoch created millis nanos micros unix");
            match sample.time_format(at) {
                _ if has("expires expiry deadline due until birth duration elapsed latency") => {}
                TimeFormat::Epoch if !has_time_name => {}
                format => candidates.push((format, at)),
            }
        }
        let find = |format: &TimeFormat| candidates.iter().find(|it| it.0 == *format).copied();
        let mut is_found = false;
        while let Some((format, at)) = wanted.iter().find_map(find) {
            if matches!(format, TimeFormat::DateAndTime | TimeFormat::Epoch) {
                self.assign_meaning(Meaning::Time, None);
            }
            self.meanings[at] = Meaning::Time;
            is_found = true;
            let lacks_date = format == TimeFormat::TimeOfDay && formats.is_empty();
            wanted = if lacks_date { vec![TimeFormat::Date] } else { Vec::new() };
        }
        let name = |at: &usize| excerpt(&self.names[*at]);
        match &self.indexes_of(Meaning::Time).iter().map(name).collect::<Vec<String>>()[..] {
            _ if !is_found => {}
            [name] => notes.add_general(format!(
                "The column “{name}” holds times, so events are ordered by it."
            )),
            names => notes.add_general(format!(
                "The columns “{}” together give the time, so events are ordered by them.",
                names.join("” and “")
            )),
        }
    }
}
