//! Widgets that every region uses: drawings, gestures, icons and small forms.

pub mod forms;
pub mod gesture;
pub mod cells;
pub mod field;
pub mod player;
pub mod undo;
pub mod icon;
pub mod scroll;
pub mod size;
pub mod svg;
pub mod progress_bar;
pub mod wheel;
