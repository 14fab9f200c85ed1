//! Sequence numbers: a server numbers its updates, so that a screen can ignore a late one.

mod activities;
mod checks;
mod engine;
pub mod guide;
mod scene;
mod settings;
mod story;
#[cfg(test)]
mod tests;
mod text;

use engine::message::{Ignores, Update};
use lesson::draw::{Item, Room, Scene};
use lesson::kit::trade_offs::TradeOffs;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Card, CommandSpec, Cue, Lesson, Metric, NarrationTable, Params, Run,
    Shot, Tone, Values,
};
use pieces::Tables;
use settings::SequenceNumber;
use sim::{Delay, Network, NodeId, Span, World};

const TABLES: Tables =
    Tables::new(checks::guarantees::GUARANTEES).experiments(activities::experiments::EXPERIMENTS);

impl Lesson for SequenceNumber {
    pieces::forward! { tables: TABLES, notes: Ignores::describe, messages: Update::describe }

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        settings::params()
    }

    fn new(values: &Values) -> Self {
        settings::read(values)
    }

    fn network(&self) -> Network {
        Network::calm(Delay::Constant(Span::ms(10)))
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs()
    }

    fn command(&self, _verb: &str, _args: &[Arg]) -> Result<Self::Command, String> {
        Ok(engine::commands::PUBLISH)
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::algorithm(self)
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script()
    }

    fn narration_table() -> NarrationTable<Self> {
        NarrationTable::new(|| include_str!("text/narration.txt"))
    }

    fn story() -> Option<&'static Story<Self>> {
        Some(&story::chapters::STORY)
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        Some(scene::draw(self, shot, room))
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(shot)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(run)
    }

    fn trade_offs() -> TradeOffs {
        activities::trade_offs::TRADE_OFFS
    }
}
