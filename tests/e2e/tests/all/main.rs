//! The page in use, one file for each thing that readers do with it. It is one program, so that no
//! core waits for the last test of a file.

mod access;
mod algorithm;
mod assignments;
mod charts;
mod choices;
mod chunks;
mod clocks;
mod commit;
mod devices;
mod everywhere;
mod exercises;
mod film;
mod guide;
mod harness;
mod hosts;
mod instrument;
mod logs;
mod looks;
mod membership;
mod network;
mod offline;
mod opening;
mod page;
mod panels;
mod pasted;
mod scenes;
mod share;
mod story;
mod sweeps;
mod time;
mod workers;

/// JavaScript condition that holds while a run is playing.
const PLAYING: &str = "document.querySelector('[data-test=play]').title == 'Pause'";
