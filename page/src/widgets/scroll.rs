//! Scrolls an element into view within its scroll container, or the page to its top.

use crate::browser::{find, window};

/// Scrolls the page to its top. In a tiny window, a new view would keep the last one's position.
pub fn scroll_to_top() {
    window().scroll_to_with_x_and_y(0.0, 0.0);
}

/// Scrolls the first element that matches `selector` into view, with margins in pixels above and
/// below.
///
/// This avoids `scrollIntoView`. In Chromium 148 and later, that method also moves the starting
/// point of Tab navigation, so Tab would skip everything before the element.
pub fn scroll_into_view(selector: &str, margins: (f64, f64)) {
    if let Some(element) = find(selector) {
        scroll_to_element(&element, margins);
    }
}

/// Like [`scroll_into_view`], for an element at hand.
pub fn scroll_to_element(element: &web_sys::Element, (above, below): (f64, f64)) {
    let mut container = element.parent_element();
    while let Some(one) = container.take_if(|one| one.scroll_height() <= one.client_height()) {
        container = one.parent_element();
    }
    let Some(container) = container else { return };
    let (inner, outer) = (element.get_bounding_client_rect(), container.get_bounding_client_rect());
    if container.parent_element().is_none() {
        // The whole page scrolls, as at 400% zoom. Scrolling down would take the scene out of view.
        if inner.top() < 0.0 {
            container.set_scroll_top(container.scroll_top() + (inner.top() - above) as i32);
        }
        return;
    }
    let room_above = inner.top() - above - outer.top();
    let hidden_below = inner.bottom() + below - outer.bottom();
    // When scrolling down, stop before the element's top would leave the view.
    let by = if room_above < 0.0 { room_above } else { hidden_below.clamp(0.0, room_above) };
    container.set_scroll_top(container.scroll_top() + by.round() as i32);
}
