//! The borrowed views through which a session is read. Each has the queries of the folder that it
//! is named after, and can read only what is listed here: fields, short queries and other views.
//!
//! A view hides one reference to the session. A reference for each field would say the same, but
//! would have to be copied in each of the page's hundreds of calls.

/// Declares a view. Only the declaring module and its children can reach its session.
macro_rules! view {
    ($(#[$doc:meta])* $view:ident reads $($item:ident),*) => {
        $(#[$doc])*
        #[derive(Copy, Clone)]
        pub struct $view<'s> {
            session: &'s $crate::Session,
        }

        impl<'s> $view<'s> {
            pub(crate) fn of(session: &'s $crate::Session) -> Self {
                $view { session }
            }

            $(reader!($item);)*
        }
    };
}

/// Declares the method with which a view reads an item of its session.
macro_rules! reader {
    ($name:ident: $type:ty = |$it:ident| $value:expr) => {
        pub(crate) fn $name(self) -> $type {
            let $it = self.session;
            $value
        }
    };
    ($name:ident: $type:ty) => { reader!($name: $type = |it| it.$name()); };
    (link) => { reader!(link: &'s $crate::Link = |it| &it.link); };
    (declared) => { reader!(declared: &'s $crate::Rc<$crate::Declarations> = |it| &it.declared); };
    (trace) => { reader!(trace: &'s $crate::Rc<$crate::Trace> = |it| &it.trace); };
    (report) => { reader!(report: &'s $crate::LinkReport = |it| &it.report); };
    (playhead) => { reader!(playhead: &'s $crate::Playhead = |it| &it.playhead); };
    (transport) => { reader!(transport: &'s $crate::Transport = |it| &it.transport); };
    (free_play) => { reader!(free_play: &'s $crate::FreePlay = |it| &it.free_play); };
    (selection) => { reader!(selection: &'s $crate::Selection = |it| &it.selection); };
    (changes) => { reader!(changes: &'s $crate::Changes = |it| &it.changes); };
    (reading) => { reader!(reading: &'s $crate::Reading = |it| &it.reading); };
    (solving) => { reader!(solving: &'s $crate::Solving = |it| &it.solving); };
    (left) => { reader!(left: &'s $crate::Left = |it| &it.left); };
    (cursor) => { reader!(cursor: u32); };
    (is_playing) => { reader!(is_playing: bool); };
    (clip) => { reader!(clip: Option<&'s $crate::Rc<$crate::clip::Clip>>); };
    (live) => { reader!(live: Option<$crate::LiveClock>); };
    (selected) => { reader!(selected: Option<view::Target>); };
    (exercise) => { reader!(exercise: Option<&'s $crate::Rc<$crate::Exercise>>); };
    (lesson) => { reader!(lesson: Option<&'static dyn lesson::AnyLesson>); };
    (storyboard) => { reader!(storyboard: Option<&'static $crate::Storyboard>); };
    (place) => { reader!(place: &'s $crate::StoryPlace); };
    (chapter) => { reader!(chapter: Option<(usize, &'s $crate::Telling)>); };
    (intervention_time) => { reader!(intervention_time: sim::Time); };
    (embed) => { reader!(embed: Option<$crate::Embed>); };
    (embedded) => { reader!(embedded: bool); };
    (follows_story) => { reader!(follows_story: bool); };
    (address) => { reader!(address: $crate::Link); };
    (is_in_last_move) => { reader!(is_in_last_move: bool = |it| it.transport.is_in_last_move()); };
    (is_presented) => { reader!(is_presented: bool = |it| it.transport.is_presented()); };
    (story) => { reader!(story: $crate::StoryView<'s>); };
    (playback) => { reader!(playback: $crate::PlaybackView<'s>); };
    (acting) => { reader!(acting: $crate::ActingView<'s>); };
    (settings) => { reader!(settings: $crate::SettingsView<'s>); };
    (teaching) => { reader!(teaching: $crate::TeachingView<'s>); };
    (inspector) => { reader!(inspector: $crate::InspectorView<'s>); };
    (parse_intervention) => {
        pub(crate) fn parse_intervention(
            self,
            text: &str,
        ) -> Option<(sim::Time, $crate::AnyIntervention)> {
            self.session.parse_intervention(text)
        }
    };
}

view! {
    /// The story of a run: its parts, questions and notes, and the links that lead on and back.
    StoryView reads link, declared, trace, playhead, reading, left, cursor, is_playing,
        is_in_last_move, is_presented, live, exercise, lesson, storyboard, place, chapter,
        intervention_time, embed, embedded, follows_story, settings, teaching, inspector
}

view! {
    /// The learner's commands and faults, in a recorded run and in free play.
    ActingView reads link, declared, trace, playhead, transport, free_play, selection, left, cursor,
        is_playing, live, selected, exercise, lesson, storyboard, intervention_time, embedded,
        follows_story, story, playback, inspector, parse_intervention
}

view! {
    /// The settings, and their latest change.
    SettingsView reads link, declared, trace, report, free_play, changes, cursor, live, exercise,
        lesson, storyboard, place, chapter, intervention_time, story, acting, teaching
}

view! {
    /// The gain and the price of that change.
    TradeOffsView reads link, declared, trace, free_play, cursor, live, lesson, place,
        intervention_time, acting, settings, parse_intervention
}

view! {
    /// The exercise or the worksheet item that a run belongs to.
    TeachingView reads link, declared, trace, reading, solving, cursor, live, exercise, lesson,
        place, intervention_time, follows_story, address, story, acting, inspector,
        parse_intervention
}

view! {
    /// The current event: its scene, the nodes' state, the pseudocode and the guarantees.
    InspectorView reads link, declared, trace, transport, free_play, selection, cursor, is_playing,
        clip, live, selected, exercise, story, playback
}
