//! Provides the building blocks of a scene, which is a pattern's picture of one moment of a run.
//!
//! There are four kinds of building block: shapes, ready-made objects (such as servers), capsules
//! and tracks. A capsule represents a message, and a track is the path that the capsule follows.
//!
//! A [`Scene`] is plain data. A pattern builds the scene in
//! [`Lesson::scene`](crate::lesson::Lesson::scene). Patterns contain no animation code. Instead,
//! `view::stage` interpolates between two scenes. It matches the [`Item`]s
//! (groups of shapes) of the two scenes by key.
//!
//! ```
//! # use ::lesson as patternscope;
//! use patternscope::draw::{Color, Point, Rect, Room, Scene, things};
//! use patternscope::sim::Status;
//!
//! let mut scene = Scene::new(Room::Wide);
//! let frame = Rect::new(40.0, 20.0, 240.0, 100.0);
//! let server = things::server("leader", frame, "Node A", Color::Id(0), Status::Up);
//! let role = things::chip("role", Point::new(160.0, 86.0), "leader", Color::Answer, None);
//! scene.add(server.child(role));
//! assert!(scene.layout_problems().is_empty());
//! ```

mod capsule;
mod layout_check;
mod color;
pub mod cross;
mod geometry;
mod item;
mod scene;
mod setting_line;
mod shape;
mod sign;
pub mod text;
pub mod things;
mod track;

pub use capsule::{Capsule, CapsuleContent, CapsuleDetail, DeliveryProgress, SceneMessage};
pub use color::Color;
pub use geometry::{Anchor, Point, Rect};
pub use item::{Item, Subject};
pub use layout_check::layout_problems;
pub use scene::{POSTER, Room, Scene};
pub use setting_line::DraggableSettingLine;
pub use shape::{Dash, Geometry, Shape, Text};
pub use sign::Sign;
pub use track::Track;
