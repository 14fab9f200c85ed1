//! Tests imports into Moodle: on downloads from a real one, and against a model of its importer.

mod downloads;
mod generated;
mod importer;
