//! Withholds chunks from a native test, as the page does until it has loaded them.

use lesson::split::set_is_loaded_hook;
use std::cell::RefCell;

thread_local! {
    /// The chunks of this thread, or `None` if it has all.
    static LOADED: RefCell<Option<Vec<String>>> = const { RefCell::new(None) };
}

fn is_loaded(chunk: &str) -> bool {
    // A chunk has the name of its crate, and only the example's differs from its pattern's.
    let chunk = &chunk.replace("tutorial", "sequence-number");
    let brings = |loaded: &String| {
        loaded == chunk
            || chunk == "narration" && (loaded == "later" || loaded.ends_with("-adaptive"))
    };
    LOADED.with_borrow(|all| all.as_ref().is_none_or(|all| all.iter().any(brings)))
}

/// Restores the earlier chunks, also after a panic.
struct Restore(Option<Vec<String>>);

impl Drop for Restore {
    fn drop(&mut self) {
        LOADED.set(self.0.take());
    }
}

/// Runs `work`, which panics if it calls any chunk other than `chunks`.
pub fn with_only<T>(chunks: Vec<String>, work: impl FnOnce() -> T) -> T {
    set_is_loaded_hook(is_loaded);
    let _restore = Restore(LOADED.replace(Some(chunks)));
    work()
}
