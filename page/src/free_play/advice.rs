//! The notice above the feed that explains a replay or a rewind.

use patternscope::session::Session;
use yew::prelude::*;

const REPLAYED: &str =
    "You changed a setting, so the lab replayed your actions with it from the start.";
const REWOUND: &str = "This is the past. Acting now discards the later actions, and Undo restores \
                       them.";

/// Returns the notice. The one about a replay lasts until the next action.
#[hook]
pub fn use_advice(session: &Session) -> Option<&'static str> {
    let link = &session.link;
    let at_last_action = use_memo(link.acts.len(), |_| link.params.clone());
    if session.live.is_some_and(|clock| clock.is_rewound()) {
        return Some(REWOUND);
    }
    (!link.acts.is_empty() && *at_last_action != link.params).then_some(REPLAYED)
}
