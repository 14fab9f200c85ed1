//! Browser tests, with one file per user activity. They form one binary, so that no core idles
//! while the last test of a file finishes.

mod access;
mod algorithm;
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
