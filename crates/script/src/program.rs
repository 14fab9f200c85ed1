//! A source text, with the names of the nodes that run it.

use std::rc::Rc;
use std::sync::Arc;

use crate::{Diagnosis, Error, HandlerInput, HandlerOutput, Outline, limits, runtime};

/// Plain data that is cheap to clone. The engine and the cache belong to the thread, and hold the
/// program that ran last.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Program(Arc<Definition>);

#[derive(Debug, PartialEq, Eq, Hash)]
struct Definition {
    source: String,
    /// The nodes that run the program, followed by the others that it can send to.
    names: Vec<String>,
    node_count: usize,
}

impl Program {
    /// Creates a program without running it. `nodes` run it, and can also send to `others`, such as
    /// clients.
    ///
    /// # Panics
    ///
    /// Panics if there are more than [`limits::NODES_MAX`] nodes.
    pub fn new(source: &str, nodes: &[&str], others: &[&str]) -> Self {
        assert!(nodes.len() <= limits::NODES_MAX, "the engine has one memory image per node");
        let names = nodes.iter().chain(others).map(|&name| name.to_owned()).collect();
        Self(Arc::new(Definition { source: source.to_owned(), names, node_count: nodes.len() }))
    }

    pub fn source(&self) -> &str {
        &self.0.source
    }

    /// Returns the nodes that run the program, followed by the other names.
    pub fn node_names(&self) -> &[String] {
        &self.0.names
    }

    pub fn node_count(&self) -> usize {
        self.0.node_count
    }

    /// Runs the top level on the node with the index `node`. The result is cached.
    pub fn outline(&self, node: usize) -> Result<Rc<Outline>, Error> {
        runtime::with(self, |runtime| runtime.outline(node))
    }

    /// Runs a handler. `roll(n)` must return a number below `n`. It is called once for each
    /// `random(n)`, even if the result comes from the cache, and must not run a program itself.
    pub fn run_handler(
        &self,
        call: &HandlerInput,
        roll: &mut dyn FnMut(u32) -> u32,
    ) -> Result<Rc<HandlerOutput>, Error> {
        runtime::with(self, |runtime| runtime.step(call, roll))
    }

    /// Runs a handler again, with the numbers that its `random` calls got from
    /// [`Self::run_handler`].
    pub fn diagnose(&self, call: &HandlerInput, rolls: &[u32]) -> Diagnosis {
        runtime::with(self, |runtime| runtime.diagnose(call, rolls)).unwrap_or_default()
    }
}
