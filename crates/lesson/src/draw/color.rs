//! The palette of a scene. Most colors are named after their meaning, such as `Warn`. Five numbered
//! colors tell nodes apart. Each color maps to a CSS variable and a pale tint. The values for the
//! light and dark themes are in `static/drawing.css` and `static/style.css`.

/// A color of the palette.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Color {
    /// Text and outlines.
    Ink,
    /// Secondary text.
    MutedText,
    /// Thin lines and idle tracks. Too pale for text.
    ThinLine,
    /// The background of a box or other object.
    Panel,
    /// Text on a filled shape.
    TextOnFill,
    /// Requests, and highlighted items.
    Request,
    /// Replies, and good outcomes.
    Answer,
    /// Things that are waiting or uncertain.
    Warn,
    /// Crashes, losses and wrong results.
    Bad,
    /// The color that identifies a node or a role. The numbers 0 to 4 have their own colors, and
    /// higher numbers use [`Color::Ink`].
    Id(u16),
    /// A material, by the name of its CSS variable: `--wall`, `--roof`, `--metal`, `--skin`,
    /// `--gold`, `--banknote` or `--wood`. `tint` also uses this variant for its backgrounds.
    Material(&'static str),
}

const IDS: [(&str, &str); 5] = [
    ("--id0", "--id0-bg"),
    ("--id1", "--id1-bg"),
    ("--id2", "--id2-bg"),
    ("--id3", "--id3-bg"),
    ("--id4", "--id4-bg"),
];

impl Color {
    /// Walls of buildings, and log records.
    pub const WALL: Color = Color::Material("--wall");
    /// Roofs.
    pub const ROOF: Color = Color::Material("--roof");
    /// Metal objects and neutral surfaces, such as servers, phones and the tracks of progress bars.
    pub const METAL: Color = Color::Material("--metal");
    /// Faces.
    pub const SKIN: Color = Color::Material("--skin");
    /// Eyes and mouths, which are dark in both themes.
    pub const FACE_FEATURES: Color = Color::Material("--on-skin");
    /// Gold or yellow objects, such as keys, padlocks, crowns and helmets.
    pub const GOLD: Color = Color::Material("--gold");
    /// Banknotes and hills.
    pub const BANKNOTE: Color = Color::Material("--banknote");
    /// Doors and crates.
    pub const WOOD: Color = Color::Material("--wood");

    /// Returns the name of its CSS variable.
    pub fn css_variable(self) -> &'static str {
        match self {
            Color::Ink => "--ink",
            Color::MutedText => "--soft",
            Color::ThinLine => "--edge",
            Color::Panel => "--panel",
            Color::TextOnFill => "--on",
            Color::Request => "--request",
            Color::Answer => "--answer",
            Color::Warn => "--warn",
            Color::Bad => "--bad",
            Color::Id(id) => IDS.get(usize::from(id)).map_or("--ink", |id| id.0),
            Color::Material(name) => name,
        }
    }

    /// Returns the background color that goes with this color. It is light or dark, depending on
    /// the theme. Colors without a tint of their own get the panel color.
    pub fn tint(self) -> Color {
        Color::Material(match self {
            Color::Request => "--accent-bg",
            Color::Answer => "--good-bg",
            Color::Warn => "--warn-bg",
            Color::Bad => "--bad-bg",
            Color::Id(id) => IDS.get(usize::from(id)).map_or("--panel", |id| id.1),
            _ => "--panel",
        })
    }
}
