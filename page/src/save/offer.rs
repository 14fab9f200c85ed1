//! Lets the chart or the comparison on the screen offer itself to **Save as a file**. The two are
//! in different chunks, and the content is put together only when it is saved.

use session::Session;
use std::cell::RefCell;
use std::rc::Rc;
use view::handout::Handout;
use yew::prelude::*;

/// The kind of view that is offered.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Subject {
    Chart,
    Table,
    /// The runs of **Show me**, which hide the session's own.
    Demonstration,
}

#[derive(Properties, Clone, PartialEq)]
pub struct Offer {
    pub subject: Subject,
    /// The part of the file name between the pattern and the extension.
    pub name: AttrValue,
    pub content: Callback<Rc<Session>, Handout>,
}

thread_local! {
    static OFFERED: RefCell<Option<Offer>> = const { RefCell::new(None) };
    /// Redraws the list of formats.
    static REDRAW: RefCell<Callback<()>> = RefCell::default();
}

/// Returns the offer of the view that is on the screen.
pub fn offered() -> Option<Offer> {
    OFFERED.with_borrow(Clone::clone)
}

/// Returns the subject on offer. A chart may get its first figures while the dialog is open.
#[hook]
pub fn use_offered_subject() -> Option<Subject> {
    let update = use_force_update();
    use_effect_with((), |()| {
        REDRAW.set(Callback::from(move |()| update.force_update()));
        || REDRAW.set(Callback::noop())
    });
    offered().map(|offer| offer.subject)
}

/// Draws nothing, and makes its offer for as long as it is mounted.
#[component]
pub fn Savable(offer: &Offer) -> Html {
    use_effect_with(offer.clone(), |offer| {
        let own = offer.clone();
        OFFERED.set(Some(own.clone()));
        // The next view may have made its offer already.
        move || _ = OFFERED.with_borrow_mut(|offered| offered.take_if(|it| *it == own))
    });
    use_effect_with((), |()| REDRAW.with_borrow(Clone::clone).emit(()));
    Html::default()
}
