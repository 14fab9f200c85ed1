//! Reusable widgets that all parts of the page share: drawings, gestures, icons and small forms.

pub mod cells;
pub mod dom;
pub mod elapsed;
pub mod experiment;
pub mod field;
pub mod node_picker;
pub mod gesture;
pub mod icon;
pub mod live_region;
mod markup;
pub mod patch;
pub mod player;
pub mod progress_bar;
pub mod scroll;
pub mod size;
pub mod stop_slider;
pub mod svg;
pub mod typed_setting;
pub mod undo;
pub mod wheel;
