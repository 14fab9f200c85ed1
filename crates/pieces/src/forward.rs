//! The `forward!` macro, which writes the methods of `Lesson` that only pass on a constant or a
//! call.

/// Writes methods of [`Lesson`](crate::lesson::Lesson), inside its `impl`. Any other method can be
/// written by hand beside it. Prefer that to a key that writes only one method.
///
/// ```text
/// impl Lesson for Caching {
///     forward! {
///         tables: TABLES,
///         notes: Note::describe,
///         messages: Message::describe,
///     }
/// }
/// ```
///
/// A key is the name of a method. Its value is the constant that the method returns, or a function
/// or closure that takes the method's arguments, including `self`.
///
/// - **Constants:** `about`, `bulk_commands`, `exercises`, `looks_at_seed`, `part_lines`,
///   `rests_on_time`, `retellings`, `sending_parts`, `settle`, `storyboard` (without `Some`),
///   `study`, `sweeps`, `topics`, `trade_offs` and `worksheet`.
/// - **Functions:** `algorithm`, `awaits`, `badge`, `card`, `command`, `commands`, `lasting`,
///   `linked`, `message_title`, `metrics`, `network`, `new`, `params`, `poster`, `scene` (without
///   `Some`), `script`, `tell`, `tell_note` and `theory`. `beats` and `narration` take no `self`.
///
/// Three keys write several methods:
///
/// | Key | Value | Methods |
/// |---|---|---|
/// | `notes` | The notes' [`describe`](crate::describe!) | `fact`, `flag`, `milestone` and others |
/// | `messages` | The messages' `describe` | `look`, `bytes`, `is_routine` |
/// | `tables` | [`Tables`](crate::Tables) | `phrases`, `statements`, `presets`, `checks` |
///
/// Inside `impl Protocol`, the key `guarantees` takes the [`Guarantees`](crate::Guarantees), and
/// writes `properties` and `excuse`.
#[macro_export]
macro_rules! forward {
    ($($key:ident: $value:expr),+ $(,)?) => {
        $($crate::forward_one!($key, $value);)+
    };
}

/// Writes the methods for one key of `forward!`.
#[doc(hidden)]
#[macro_export]
macro_rules! forward_one {
    (@constant $name:ident -> $Out:ty, $value:expr) => {
        fn $name() -> $Out {
            const { $value }
        }
    };
    (@call $name:ident($($arg:ident: $In:ty),*) -> $Out:ty, $value:expr) => {
        fn $name(&self, $($arg: $In),*) -> $Out {
            let function: fn(&Self, $($In),*) -> $Out = $value;
            function(self, $($arg),*)
        }
    };
    (@node $name:ident -> $Out:ty, $value:expr) => {
        $crate::forward_one!(
            @call $name(world: &$crate::base::sim::World<Self>, node: $crate::base::sim::NodeId)
                -> $Out,
            $value
        );
    };
    (about, $value:expr) => {
        $crate::forward_one!(@constant about -> $crate::base::lesson::About, $value);
    };
    (bulk_commands, $value:expr) => {
        $crate::forward_one!(@constant bulk_commands -> &'static [&'static str], $value);
    };
    (exercises, $value:expr) => {
        $crate::forward_one!(@constant exercises -> &'static str, $value);
    };
    (looks_at_seed, $value:expr) => {
        $crate::forward_one!(@constant looks_at_seed -> bool, $value);
    };
    (part_lines, $value:expr) => {
        $crate::forward_one!(
            @constant part_lines -> &'static [(&'static str, &'static str)],
            $value
        );
    };
    (rests_on_time, $value:expr) => {
        $crate::forward_one!(@constant rests_on_time -> bool, $value);
    };
    (retellings, $value:expr) => {
        $crate::forward_one!(
            @constant retellings -> $crate::base::lesson::retelling::Retellings,
            $value
        );
    };
    (sending_parts, $value:expr) => {
        $crate::forward_one!(@constant sending_parts -> &'static [&'static str], $value);
    };
    (study, $value:expr) => {
        $crate::forward_one!(@constant study -> $crate::base::lesson::Study, $value);
    };
    (sweeps, $value:expr) => {
        $crate::forward_one!(@constant sweeps -> &'static [$crate::base::lesson::Sweep], $value);
    };
    (topics, $value:expr) => {
        $crate::forward_one!(@constant topics -> &'static [$crate::base::lesson::Phrase], $value);
    };
    (trade_offs, $value:expr) => {
        $crate::forward_one!(
            @constant trade_offs -> $crate::base::kit::trade_offs::TradeOffs,
            $value
        );
    };
    (worksheet, $value:expr) => {
        $crate::forward_one!(@constant worksheet -> &'static str, $value);
    };
    (awaits, $value:expr) => {
        $crate::forward_one!(@node awaits -> Option<Self::Timer>, $value);
    };
    (badge, $value:expr) => {
        $crate::forward_one!(@node badge -> (String, $crate::base::lesson::Tone), $value);
    };
    (card, $value:expr) => {
        $crate::forward_one!(@node card -> $crate::base::lesson::Card, $value);
    };
    (lasting, $value:expr) => {
        $crate::forward_one!(@node lasting -> Vec<$crate::base::lesson::Lasting>, $value);
    };
    (algorithm, $value:expr) => {
        $crate::forward_one!(@call algorithm() -> $crate::base::lesson::Algorithm, $value);
    };
    (command, $value:expr) => {
        $crate::forward_one!(
            @call command(verb: &str, args: &[$crate::base::lesson::Arg])
                -> Result<Self::Command, String>,
            $value
        );
    };
    (commands, $value:expr) => {
        $crate::forward_one!(@call commands() -> Vec<$crate::base::lesson::CommandSpec>, $value);
    };
    (linked, $value:expr) => {
        $crate::forward_one!(
            @call linked(a: $crate::base::sim::NodeId, b: $crate::base::sim::NodeId) -> bool,
            $value
        );
    };
    (message_title, $value:expr) => {
        $crate::forward_one!(
            @call message_title(world: &$crate::base::sim::World<Self>, it: &Self::Message)
                -> Option<String>,
            $value
        );
    };
    (metrics, $value:expr) => {
        $crate::forward_one!(
            @call metrics(run: &$crate::base::lesson::Run<'_, Self>)
                -> Vec<$crate::base::lesson::Metric>,
            $value
        );
    };
    (network, $value:expr) => {
        $crate::forward_one!(@call network() -> $crate::base::sim::Network, $value);
    };
    (poster, $value:expr) => {
        $crate::forward_one!(
            @call poster(shot: &$crate::base::lesson::Shot<'_, Self>)
                -> Vec<$crate::base::draw::Item>,
            $value
        );
    };
    (script, $value:expr) => {
        $crate::forward_one!(@call script() -> Vec<$crate::base::lesson::Cue<Self>>, $value);
    };
    (tell, $value:expr) => {
        $crate::forward_one!(
            @call tell(now: &$crate::base::lesson::Moment<'_, Self>) -> Option<String>,
            $value
        );
    };
    (tell_note, $value:expr) => {
        $crate::forward_one!(
            @call tell_note(world: &$crate::base::sim::World<Self>, note: &Self::Note) -> String,
            $value
        );
    };
    (theory, $value:expr) => {
        $crate::forward_one!(@call theory() -> Vec<$crate::base::lesson::Theory>, $value);
    };
    (beats, $value:expr) => {
        fn beats(&self) -> Vec<$crate::base::lesson::Beat<Self>> {
            $value()
        }
    };
    (narration, $value:expr) => {
        fn narration(&self) -> $crate::base::lesson::narration::Narration<Self> {
            $value()
        }
    };
    (new, $value:expr) => {
        fn new(values: &$crate::base::lesson::Values) -> Self {
            $value(values)
        }
    };
    (params, $value:expr) => {
        fn params() -> $crate::base::lesson::Params {
            $value()
        }
    };
    (settle, $value:expr) => {
        fn settle(&self) -> $crate::base::sim::Span {
            $value
        }
    };
    (storyboard, $value:expr) => {
        fn storyboard() -> Option<&'static $crate::base::lesson::storyboard::Storyboard> {
            Some($value)
        }
    };
    (scene, $value:expr) => {
        fn scene(
            &self,
            shot: &$crate::base::lesson::Shot<'_, Self>,
            room: $crate::base::draw::Room,
        ) -> Option<$crate::base::draw::Scene> {
            Some($value(self, shot, room))
        }
    };
    (notes, $value:expr) => {
        fn fact(&self, note: &Self::Note) -> &'static str {
            $value(note).fact
        }

        fn flag(&self, note: &Self::Note) -> Option<String> {
            $value(note).flag.map(String::from)
        }

        fn flag_tone(&self, note: &Self::Note) -> $crate::base::lesson::Tone {
            $value(note).tone
        }

        fn milestone(&self, note: &Self::Note) -> Option<$crate::base::lesson::Milestone> {
            $value(note).milestone
        }

        fn sending_verbs(note: &Self::Note) -> &'static [&'static str] {
            $value(note).sending_verbs
        }
    };
    (messages, $value:expr) => {
        fn look(message: &Self::Message) -> $crate::base::lesson::MessageRole {
            $value(message).role
        }

        fn bytes(message: &Self::Message) -> u64 {
            $value(message).bytes
        }

        fn is_routine(message: &Self::Message) -> bool {
            $value(message).is_routine
        }
    };
    (tables, $value:expr) => {
        fn phrases() -> $crate::base::lesson::Phrases {
            const { $value.phrases }
        }

        fn statements() -> $crate::base::lesson::statement::Statements {
            const { $value.statements }
        }

        fn presets() -> &'static [$crate::base::lesson::Preset] {
            const { $value.presets }
        }

        fn checks() -> &'static [$crate::base::lesson::Check] {
            const { $value.checks }
        }
    };
    (guarantees, $value:expr) => {
        fn properties(&self) -> Vec<$crate::base::sim::Property<Self>> {
            $value.properties_for(self)
        }

        fn excuse(
            &self,
            world: &$crate::base::sim::World<Self>,
            guarantee: &'static str,
        ) -> Option<String> {
            $value.excuse(self, world, guarantee)
        }
    };
    ($key:ident, $value:expr) => {
        compile_error!(concat!("`forward!` has no key `", stringify!($key), "`"));
    };
}
