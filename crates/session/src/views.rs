//! The borrowed views through which a session is read. Each has the queries of the folder that it
//! is named after, and dereferences to its session.

use crate::Session;
use std::ops::Deref;

macro_rules! views {
    ($($(#[$doc:meta])* $view:ident,)*) => {$(
        $(#[$doc])*
        #[derive(Copy, Clone)]
        pub struct $view<'s> {
            pub(crate) session: &'s Session,
        }

        // The target is the reference, so that a result may outlive the view.
        impl<'s> Deref for $view<'s> {
            type Target = &'s Session;

            fn deref(&self) -> &&'s Session {
                &self.session
            }
        }
    )*};
}

views! {
    /// The story of a run: its parts, questions and notes, and the links that lead on and back.
    StoryView,
    /// The picture in motion: its clips, steps, subtitles and films.
    PlaybackView,
    /// The learner's commands and faults, in a recorded run and in free play.
    ActingView,
    /// The settings, and their latest change.
    SettingsView,
    /// The gain and the price of that change.
    TradeOffsView,
    /// The exercise or the worksheet item that a run belongs to.
    TeachingView,
    /// The current event: its scene, the nodes' state, the pseudocode and the guarantees.
    InspectorView,
}
