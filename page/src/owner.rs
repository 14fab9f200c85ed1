//! Connects the browser's storage to the rules of `saved_work::ownership`, which decide whose
//! work this tab shows and saves.

use crate::browser::window;
use crate::tab_only;
use saved_work::ownership::{Area, Storage, Tab, is_shared_host};
use wasm_bindgen::prelude::*;

thread_local! {
    static TAB: &'static Tab = Box::leak(Box::new(Tab::new(Box::new(WebStorage))));
}

/// Returns this tab.
pub fn tab() -> &'static Tab {
    TAB.with(|tab| *tab)
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_namespace = ["navigator", "storage"])]
    fn persist() -> Result<(), JsValue>;
}

struct WebStorage;

/// Returns `None` if the storage is blocked.
fn open(area: Area) -> Option<web_sys::Storage> {
    match area {
        Area::Browser => window().local_storage().ok()?,
        Area::Tab => window().session_storage().ok()?,
    }
}

impl Storage for WebStorage {
    fn get(&self, area: Area, key: &str) -> Option<String> {
        open(area)?.get_item(key).ok()?
    }

    fn set(&self, area: Area, key: &str, text: &str) -> bool {
        if area == Area::Tab {
            tab_only::follow_storage();
        }
        open(area).is_some_and(|storage| match text {
            "" => storage.remove_item(key).is_ok(),
            text => storage.set_item(key, text).is_ok(),
        })
    }

    fn keys(&self, area: Area) -> Vec<String> {
        let Some(storage) = open(area) else { return Vec::new() };
        (0..storage.length().unwrap_or(0)).filter_map(|at| storage.key(at).ok()?).collect()
    }

    fn new_token(&self) -> String {
        ((js_sys::Math::random() * 1e15) as u64).to_string()
    }

    fn persist(&self) {
        // Only a secure origin has this API.
        let _ = persist();
    }

    fn is_host_shared(&self) -> bool {
        let address = window().location();
        let [host, path] = [address.hostname(), address.pathname()].map(Result::unwrap_or_default);
        is_shared_host(&host, &path)
    }
}
