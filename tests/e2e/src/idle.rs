//! Waits for the page to catch up with its input, so that tests do not depend on machine speed.

use serde_json::{Value, json};

use crate::driver::error_summary;
use crate::page::{Page, unwrap_or_fail};

const IDLE: &str = include_str!("idle.js");

/// Frames until a change of size is drawn: one to observe it, and one to lay out the result.
pub(crate) const FRAMES: u32 = 2;

/// Whether the lab has started, has reported a failure, or stays on the static home page. Pages
/// other than the lab are always loaded.
const LOADED: &str = r"(() => {
    const find = (css) => document.querySelector(css);
    if (!window.patternscope || find('.arrival.failed, .breakdown')) return true;
    if (find('.first-paint')) return false;
    if (!find('.arrival')) return /[?&]embed=/.test(location.hash) || patternscope.has('drawer');
    return find('#home')?.checkVisibility() && !localStorage.getItem('patternscope-progress');
})()";

impl Page {
    /// Waits until the page has rendered all input so far and has loaded the chunks that it shows.
    /// Does not wait for workers or playback.
    #[track_caller]
    pub(crate) fn wait_idle(&self) {
        self.wait_quiet(0, None);
    }

    /// Waits until the page is idle and has adapted to its size.
    #[track_caller]
    pub(crate) fn wait_drawn(&self) {
        self.wait_quiet(FRAMES, None);
    }

    /// Waits until the element exists and has stopped moving, so that a pointer can hit it.
    #[track_caller]
    pub fn wait_still(&self, css: &str) {
        self.wait_quiet(FRAMES, Some(css));
    }

    /// Waits until a newly opened document accepts input.
    #[track_caller]
    pub fn wait_loaded(&self) {
        self.wait_until("the page loaded", LOADED);
        self.wait_drawn();
    }

    /// Runs `action` and waits until a JavaScript expression about the document has been truthy at
    /// least once. Unlike polling, this cannot miss a short-lived state.
    #[track_caller]
    pub fn wait_during(&self, goal: &str, expression: &str, action: impl FnOnce()) {
        self.exec(&format!(
            "window.e2eSeen = false;
             const observer = new MutationObserver(() => {{
                 if ({expression}) {{ window.e2eSeen = true; observer.disconnect(); }}
             }});
             observer.observe(document,
                 {{ subtree: true, childList: true, attributes: true, characterData: true }})"
        ));
        action();
        self.wait_until(goal, "window.e2eSeen");
    }

    #[track_caller]
    fn wait_quiet(&self, frames: u32, css: Option<&str>) {
        let goal = css.map_or("see the page idle".to_owned(), |css| format!("see `{css}` at rest"));
        self.exec_quiet(&goal, frames, css, "");
    }

    /// Runs `script` once the page has been idle for `frames` frames, during which the element
    /// `css` has not moved. Both take one call to the driver, because calls are what tests spend
    /// much of their time on. A script that throws fails at once.
    #[track_caller]
    pub(crate) fn exec_quiet(
        &self,
        goal: &str,
        frames: u32,
        css: Option<&str>,
        script: &str,
    ) -> Value {
        let script = format!(
            "return (function () {{ {IDLE} }})(...arguments, function () {{\n{script}\n}})"
        );
        let result = self.eventually(goal, async |client| {
            let args = vec![json!(frames), json!(css)];
            let mut answer = client.execute(&script, args).await.map_err(error_summary)?;
            match (answer["work"].as_str(), answer["error"].as_str()) {
                (Some(work), _) => Err(work.to_owned()),
                (None, Some(error)) => Ok(Err(error.to_owned())),
                (None, None) if answer.is_object() => Ok(Ok(answer["value"].take())),
                (None, None) => Err("the document was replaced".to_owned()),
            }
        });
        unwrap_or_fail(goal, result)
    }
}
