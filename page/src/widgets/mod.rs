//! Parts that every region uses: drawings, hands on them, icons, small forms.

pub mod forms;
pub mod gesture;
pub mod hand;
pub mod icon;
pub mod scroll;
pub mod size;
pub mod svg;
pub mod underway;
pub mod wheel;
