//! Routes clicks, right-clicks and keys on a scene, in free play and in a story alike. An item with
//! an effect of its own, such as a doctor, acts. A node or a message opens its menu.

use super::scene_patch::Handle;
use crate::widgets::gesture::{Handlers, Pick, read_target};
use std::cell::Cell;
use std::rc::Rc;
use view::{Point, Target};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The items of a scene that have an effect of their own.
#[derive(Clone, PartialEq)]
pub struct Acting {
    /// The handles of these items, and those of all nodes and messages.
    pub handles: Rc<[Handle]>,
    /// Applies the effect of the item with this key or part name. Returns false if it has none.
    pub intervene: Callback<String, bool>,
}

/// The listeners of a scene's root element.
pub struct Listeners {
    pub click: Callback<MouseEvent>,
    pub key: Callback<KeyboardEvent>,
    pub context_menu: Callback<MouseEvent>,
    pub down: Callback<PointerEvent>,
}

/// Returns the listeners that try `intervene` first, and otherwise pass an event on to `handlers`.
#[hook]
pub fn use_listeners(
    handlers: &Handlers,
    pick: &Callback<Pick>,
    intervene: &Callback<String, bool>,
) -> Listeners {
    let was_message = use_memo((), |()| Cell::new(false));
    let select =
        pick.reform(|target| Pick { target: Some(target), at: Point::default(), extends: false });
    let intervene = {
        let intervene = intervene.clone();
        move |event: &Event| {
            let has_acted = item_key(event).is_some_and(|key| intervene.emit(key));
            if has_acted {
                event.prevent_default();
            }
            has_acted
        }
    };
    let click = {
        let (intervene, otherwise, was_message) =
            (intervene.clone(), handlers.click(), was_message.clone());
        move |event: MouseEvent| {
            // The press has already selected a message, wherever the click ends. A Shift-click
            // compares two nodes.
            if !was_message.replace(false) && (event.shift_key() || !intervene(&event)) {
                otherwise.emit(event);
            }
        }
    };
    let key = {
        let (intervene, otherwise) = (intervene.clone(), handlers.key());
        move |event: KeyboardEvent| {
            if !matches!(event.key().as_str(), " " | "Enter") || !intervene(&event) {
                otherwise.emit(event);
            }
        }
    };
    let context_menu = {
        let (select, was_message) = (select.clone(), was_message.clone());
        move |event: MouseEvent| match read_target(&event) {
            _ if was_message.replace(false) => event.prevent_default(),
            Some(target) => {
                event.prevent_default();
                select.emit(target);
            }
            None => _ = intervene(&event),
        }
    };
    // A message would move on before the click ends, so a press already selects it.
    let otherwise = handlers.down();
    let down = move |event: PointerEvent| {
        let message = read_target(&event).filter(|it| matches!(it, Target::Message(_)));
        was_message.set(message.is_some());
        match message {
            Some(message) => select.emit(message),
            None => otherwise.emit(event),
        }
    };
    let context_menu = context_menu.into();
    Listeners { click: click.into(), key: key.into(), context_menu, down: down.into() }
}

/// Returns the name of the child `key` of the top-level item `parent`. It starts and ends with a
/// slash, so that a pattern cannot mistake it for a top-level key.
pub fn part_name(parent: &str, key: &str) -> String {
    format!("/{parent}/{key}/")
}

/// Returns the key of the top-level item on which `event` occurred, or the name of its acting part.
pub fn item_key(event: &Event) -> Option<String> {
    let element = event.target()?.dyn_into::<Element>().ok()?;
    let parent = |item: &Element| item.parent_element().filter(|it| it.has_attribute("data-key"));
    let mut nested: Vec<Element> =
        std::iter::successors(element.closest("[data-key]").ok()?, parent).collect();
    let item = nested.pop()?.get_attribute("data-key")?;
    let part = nested.pop().filter(|part| part.matches(".acts").unwrap_or_default());
    Some(match part.and_then(|part| part.get_attribute("data-key")) {
        Some(part) => part_name(&item, &part),
        None => item,
    })
}
