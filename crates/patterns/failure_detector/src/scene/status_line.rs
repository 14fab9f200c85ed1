//! Writes two texts for the scene that shows the services and their monitor. One is the status line
//! above the scene, which says how long a service may be silent before the monitor acts. The other
//! is a summary for screen readers.
//!
//! The status line for SWIM is in `group/status_line.rs`.

use super::fleet::Fleet;
use super::labels::seconds;
use super::monitor;
use super::row::{Row, monitor_status};
use crate::engine::message::{MONITOR, Site, name};
use lesson::draw::Color;

impl Fleet<'_> {
    pub(super) fn verdict(&self, subject: &Row<'_>) -> (String, Color) {
        let Some(view) = &subject.view else {
            if self.rows.iter().any(|row| row.view.is_some()) {
                return (format!("{} is not being watched", name(subject.id)), Color::Bad);
            }
            return ("No service is being watched".to_string(), Color::Bad);
        };
        let level = self.detector.acting_threshold();
        let limit = seconds(self.detector.crossing(&view.watch.gaps, level));
        let text = format!("{}: {} after {limit}", name(subject.id), self.action());
        (text, view.alarm().unwrap_or(Color::MutedText))
    }

    pub(super) fn summary(&self, subject: &Row<'_>) -> String {
        let mut sentences = Vec::new();
        // The trace does not count a garbage collection as a pause.
        if monitor_status(self.shot) != self.shot.status(MONITOR) {
            sentences.push("The monitor is paused.".to_string());
        }
        for row in &self.rows {
            let is_unusual = row.outage.is_some() || row.alarm().is_some();
            if row.id != subject.id && !is_unusual && row.site == Site::Own {
                continue;
            }
            let state = row.outage.map_or("running", |it| it.0);
            let view = row.view.as_ref().map(|view| {
                let reading = monitor::reading(self.detector, view);
                format!(", silent for {} (monitor: {reading})", seconds(view.silence))
            });
            let clients = match (row.current_downtime, row.site) {
                (Some(_), _) => "get no answers",
                (None, Site::Own) => "get answers",
                (None, Site::Standby) => "get answers from the standby",
            };
            let (name, view) = (name(row.id), view.unwrap_or_default());
            sentences.push(format!("{name}: {state}{view}. Its clients {clients}."));
        }
        sentences.join(" ")
    }
}
