//! Chunks: the parts of the WebAssembly binary that a release page loads on demand.
//!
//! `chunk!` declares a [`Chunk`], whose functions are available only once it has loaded. Code
//! behind an infallible signature, such as `Catalog::get`, cannot report a missing chunk. It uses
//! [`Chunk::require`] or `split_point!`, which panic instead. They do so in every build, so the
//! development page and native tests notice a call that comes too early.

use std::cell::Cell;

thread_local! {
    static IS_LOADED: Cell<fn(&str) -> bool> = const { Cell::new(|_| true) };
}

/// Sets the function that says whether this thread has loaded a chunk, such as `quorum-live`.
/// Without one, every chunk counts as loaded.
pub fn set_is_loaded_hook(is_loaded: fn(&str) -> bool) {
    IS_LOADED.set(is_loaded);
}

/// Returns the name of a split point's chunk: `free-play` for `free_play` or `free_play__label`.
fn chunk_of(point: &str) -> String {
    point.split_once("__").map_or(point, |(chunk, _label)| chunk).replace('_', "-")
}

fn is_loaded(point: &str) -> bool {
    IS_LOADED.get()(&chunk_of(point))
}

/// Panics unless the chunk of this split point has loaded.
pub fn assert_loaded(point: &str) {
    assert!(is_loaded(point), "the chunk {} was called before it had loaded", chunk_of(point));
}

/// Code that loads on demand. `T` is a function, or a table of functions.
pub struct Chunk<T> {
    point: &'static str,
    enter: fn() -> T,
}

impl<T> Chunk<T> {
    /// Wraps a split point. Only `chunk!` calls this.
    pub const fn new(point: &'static str, enter: fn() -> T) -> Chunk<T> {
        Chunk { point, enter }
    }

    /// Returns the name under which the page loads the chunk.
    pub fn name(&self) -> String {
        chunk_of(self.point)
    }

    /// Returns the chunk's functions, or `None` until it has loaded.
    pub fn get(&self) -> Option<T> {
        is_loaded(self.point).then(self.enter)
    }

    /// Returns the chunk's functions, and panics if it has not loaded.
    pub fn require(&self) -> T {
        (self.enter)()
    }
}

/// Returns the [`Chunk`] called `$name`, which provides `$functions` of the type `$T`. Calling one
/// of those functions directly would copy its code into the caller's chunk.
#[doc(hidden)]
#[macro_export]
macro_rules! chunk {
    ($name:expr, $T:ty, $functions:expr) => {{
        fn provide() -> $T {
            $functions
        }
        $crate::split_point!($name, fn enter() -> $T = provide);
        $crate::split::Chunk::new($name, enter)
    }};
}

/// Defines the function `$enter` as the entry point of the chunk `$name`. It calls `$to`.
///
/// A chunk holds the code that is reachable only through its split point, so nothing else may call
/// `$to`. `xtask/split` recognizes a split point by the import and the export that this macro
/// declares, whose names start with `__wasm_split_`.
#[cfg(feature = "chunks")]
#[doc(hidden)]
#[macro_export]
macro_rules! split_point {
    ($name:expr, $vis:vis fn $enter:ident($($arg:ident: $In:ty),*) -> $Out:ty = $to:path) => {
        $vis fn $enter($($arg: $In),*) -> $Out {
            macro_rules! symbol {
                ($side:literal) => {
                    concat!(
                        "__wasm_split_00",
                        $name,
                        "00_",
                        $side,
                        "_00000000000000000000000000000000"
                    )
                };
            }

            #[link(wasm_import_module = "__wasm_split_placeholder__")]
            #[expect(improper_ctypes, reason = "both sides are this program")]
            unsafe extern "C" {
                #[link_name = symbol!("import")]
                safe fn imported($($arg: $In),*) -> Box<$Out>;
            }

            #[unsafe(export_name = symbol!("export"))]
            extern "C" fn exported($($arg: $In),*) -> Box<$Out> {
                Box::new($to($($arg),*))
            }

            $crate::split::assert_loaded($name);
            *imported($($arg),*)
        }
    };
}

/// Defines `$enter` as a direct call to `$to`, with the same check as in a split build.
#[cfg(not(feature = "chunks"))]
#[doc(hidden)]
#[macro_export]
macro_rules! split_point {
    ($name:expr, $vis:vis fn $enter:ident($($arg:ident: $In:ty),*) -> $Out:ty = $to:path) => {
        $vis fn $enter($($arg: $In),*) -> $Out {
            $crate::split::assert_loaded($name);
            $to($($arg),*)
        }
    };
}
