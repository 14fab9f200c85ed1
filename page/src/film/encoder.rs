//! Defines the commands and replies of the GIF encoder as byte arrays, so that they can be sent to
//! and from a web worker. The palette and the compression are in `gif_writer.rs`.
//!
//! First send `Count` for each sample frame, to build the palette. Then send `Begin` to start a
//! file, `Add` for each frame, and `End` to finish it. Another `Begin` starts a new file with the
//! same palette.

use super::gif_writer::{GifWriter, Histogram, Palette};

/// A command for an [`Encoder`]. Frames are RGBA pixels.
#[derive(Copy, Clone, Debug)]
pub enum Command<'p> {
    /// Count this frame's colors for the palette.
    Count(&'p [u8]),
    /// Begin a file of this width and height.
    Begin(u16, u16),
    /// Add a frame with this delay in ms. Decode the reply with [`file_size`].
    Add(&'p [u8], u32),
    /// Finish the file and reply with its bytes.
    End,
}

impl Command<'_> {
    /// Serializes the command as a tag byte, a `u32` and the pixels.
    pub fn to_bytes(self) -> Vec<u8> {
        let (tag, number, pixels): (u8, u32, &[u8]) = match self {
            Command::Count(pixels) => (b'C', 0, pixels),
            Command::Begin(width, height) => {
                (b'B', u32::from(width) << 16 | u32::from(height), &[])
            }
            Command::Add(pixels, ms) => (b'A', ms, pixels),
            Command::End => (b'E', 0, &[]),
        };
        [&[tag][..], &number.to_le_bytes(), pixels].concat()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Command<'_>> {
        let (tag, rest) = bytes.split_first()?;
        let (number, pixels) = rest.split_first_chunk()?;
        let number = u32::from_le_bytes(*number);
        match tag {
            b'C' => Some(Command::Count(pixels)),
            b'B' => Some(Command::Begin((number >> 16) as u16, number as u16)),
            b'A' => Some(Command::Add(pixels, number)),
            b'E' => Some(Command::End),
            _ => None,
        }
    }
}

/// Decodes the file size so far from the reply to [`Command::Add`].
pub fn file_size(reply: &[u8]) -> usize {
    reply.try_into().map_or(0, usize::from_le_bytes)
}

/// The encoder's state between commands.
#[derive(Default)]
pub struct Encoder {
    colors: Option<Histogram>,
    palette: Option<Palette>,
    writer: Option<GifWriter>,
}

impl Encoder {
    /// Executes a serialized command and returns its reply. Returns `None` if the command fails or
    /// comes in the wrong order, such as `Add` before `Begin`.
    pub fn execute(&mut self, command: &[u8]) -> Option<Vec<u8>> {
        match Command::from_bytes(command)? {
            Command::Count(pixels) => {
                self.colors.get_or_insert_default().add(pixels);
                Some(Vec::new())
            }
            Command::Begin(width, height) => {
                if let Some(colors) = self.colors.take() {
                    self.palette = Some(colors.palette());
                }
                self.writer = Some(GifWriter::new(self.palette.clone()?, (width, height)).ok()?);
                Some(Vec::new())
            }
            Command::Add(pixels, ms) => {
                let writer = self.writer.as_mut()?;
                writer.add(pixels, ms).ok()?;
                Some(writer.bytes().to_le_bytes().into())
            }
            Command::End => self.writer.take()?.finish().ok(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Command, Encoder, GifWriter, Histogram, file_size};

    #[test]
    fn commands_make_the_same_file_as_a_writer_after_a_restart() {
        let picture: Vec<u8> = (0..3 * 2 * 4).map(|at| at * 10).collect();
        let mut colors = Histogram::default();
        colors.add(&picture);
        let mut writer = GifWriter::new(colors.palette(), (3, 2)).expect("a palette");
        writer.add(&picture, 700).expect("a picture");

        let mut encoder = Encoder::default();
        let mut run =
            |command: Command<'_>| encoder.execute(&command.to_bytes()).expect("an answer");
        run(Command::Count(&picture));
        run(Command::Begin(3, 2));
        run(Command::Add(&[255; 24], 0));
        run(Command::Begin(3, 2));
        assert_eq!(file_size(&run(Command::Add(&picture, 700))), writer.bytes());
        assert_eq!(run(Command::End), writer.finish().expect("a file"));
    }

    #[test]
    fn a_command_out_of_order_has_no_reply() {
        for command in [Command::Begin(1, 1), Command::Add(&[0; 4], 10), Command::End] {
            assert_eq!(Encoder::default().execute(&command.to_bytes()), None, "{command:?}");
        }
    }
}
