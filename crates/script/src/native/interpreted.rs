//! An instance of the engine in the interpreter wasmi.

use wasmi::{Config, Global, Instance, Memory, Module, Store, TypedFunc};

use super::LOADED;
use crate::{Engine, Operation, OperationResult};

// The engine counts only the calls that can recurse. These limits leave room for all the others,
// so that the engine's own limit always comes first, as it does in a browser.
const FRAMES_MAX: usize = 20_000;
const STACK_BYTES: usize = 16 << 20;

/// Validates the engine. Each function is translated when it is first called.
pub(super) fn load(bytes: &[u8]) -> Result<Module, String> {
    let mut config = Config::default();
    config.set_max_recursion_depth(FRAMES_MAX).set_max_stack_height(STACK_BYTES);
    let module = Module::new(&wasmi::Engine::new(&config), bytes);
    let module = module.map_err(|error| error.to_string())?;
    Interpreted::of(&module).ok_or("it has the wrong imports or exports")?;
    Ok(module)
}

pub(super) struct Interpreted {
    store: Store<()>,
    memory: Memory,
    fuel: Global,
    run: TypedFunc<(u32, u32, u32, u32), u32>,
    buffer: usize,
    is_used: bool,
}

impl Interpreted {
    /// Returns `None` if no engine is loaded.
    pub(super) fn new() -> Option<Self> {
        Self::of(&LOADED.get()?.module)
    }

    fn of(module: &Module) -> Option<Self> {
        let mut store = Store::new(module.engine(), ());
        let instance = Instance::new(&mut store, module, &[]).ok()?;
        let buffer = instance.get_typed_func::<(), u32>(&store, "buffer").ok()?;
        Some(Self {
            buffer: buffer.call(&mut store, ()).ok()? as usize,
            memory: instance.get_memory(&store, "memory")?,
            fuel: instance.get_global(&store, "fuel")?,
            run: instance.get_typed_func(&store, "run").ok()?,
            store,
            is_used: false,
        })
    }

    pub(super) fn memory(&self) -> &[u8] {
        self.memory.data(&self.store)
    }

    fn output(
        &mut self,
        operation: Operation,
        node: u32,
        input: &str,
        fuel: u32,
    ) -> Option<String> {
        self.memory.write(&mut self.store, self.buffer, input.as_bytes()).ok()?;
        let arguments = (operation as u32, node, input.len() as u32, fuel);
        let length = self.run.call(&mut self.store, arguments).ok()? as usize;
        let output = self.memory()[self.buffer..].get(..length)?;
        Some(String::from_utf8_lossy(output).into_owned())
    }
}

impl Engine for Interpreted {
    fn reset(&mut self) {
        if self.is_used {
            *self = Self::new().expect("the module had an instance before");
        }
    }

    fn run(&mut self, operation: Operation, node: u32, input: &str, fuel: u32) -> OperationResult {
        self.is_used = true;
        let output = self.output(operation, node, input, fuel);
        OperationResult {
            output,
            remaining_fuel: self.fuel.get(&self.store).i32().unwrap_or_default(),
        }
    }
}
