//! The sections of the drawer's tabs Settings, State and Guarantees.

mod add_form;
mod fold;
pub mod guarantees;
mod inspector;
mod interventions;
mod kept_proofs;
mod message_card;
mod model_checks;
pub mod settings;
pub mod state;

fn add_styles() {
    crate::browser::adopt_styles(include_str!("style.css"));
}
