//! Widgets that every region uses: drawings, gestures, icons and small forms.

pub mod forms;
pub mod gesture;
pub mod hand;
pub mod icon;
pub mod scroll;
pub mod size;
pub mod svg;
pub mod underway;
pub mod wheel;
