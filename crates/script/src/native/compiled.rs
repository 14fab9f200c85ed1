//! An instance of the engine as machine code. wasmtime compiles the module once per process, on all
//! cores. Each instance reserves 4 GB of address space, which replaces bounds checks.

use std::panic::catch_unwind;
use std::sync::OnceLock;

use wasmtime::error::Context;
use wasmtime::{Config, Global, Instance, Memory, MemoryType, Module, Result, Store, TypedFunc};

use super::LOADED;
use crate::{Operation, OperationResult};

/// More than the deepest nesting that the engine allows, and half of a thread's stack.
const STACK_BYTES: usize = 1 << 20;

static MODULE: OnceLock<Result<Module, String>> = OnceLock::new();

pub(super) fn is_ready() -> bool {
    MODULE.get().is_some_and(Result::is_ok)
}

fn compile() -> Result<Module> {
    let mut config = Config::new();
    config.max_wasm_stack(STACK_BYTES).wasm_backtrace_max_frames(None);
    // Copy-on-write needs `memfd_create`, which a sandbox may forbid.
    config.memory_init_cow(false);
    let engine = wasmtime::Engine::new(&config)?;
    // Under a limit on the address space, this fails at once, whereas the compiler could abort.
    Memory::new(Store::new(&engine, ()), MemoryType::new(1, None)?)?;
    Module::new(&engine, &LOADED.get().context("no engine is loaded")?.bytes)
}

pub(super) struct Compiled {
    store: Store<()>,
    memory: Memory,
    fuel: Global,
    run: TypedFunc<(u32, u32, u32, u32), u32>,
    buffer: usize,
}

impl Compiled {
    /// Creates an instance. Waits for the module to be compiled, if it is not yet.
    pub(super) fn new() -> Result<Self, String> {
        let module = MODULE.get_or_init(|| {
            // The compiler panics if it cannot start its threads.
            let module = catch_unwind(compile).map_err(|_| "the compiler panicked")?;
            module.map_err(|error| format!("{error:#}"))
        });
        Self::of(module.as_ref()?).map_err(|error| format!("{error:#}"))
    }

    fn of(module: &Module) -> Result<Self> {
        let mut store = Store::new(module.engine(), ());
        let instance = Instance::new(&mut store, module, &[])?;
        let buffer = instance.get_typed_func::<(), u32>(&mut store, "buffer")?;
        Ok(Self {
            buffer: buffer.call(&mut store, ())? as usize,
            memory: instance.get_memory(&mut store, "memory").context("no memory")?,
            fuel: instance.get_global(&mut store, "fuel").context("no fuel")?,
            run: instance.get_typed_func(&mut store, "run")?,
            store,
        })
    }

    /// Replaces the memory with that of another instance. The engine's memory never grows.
    pub(super) fn set_memory(&mut self, bytes: &[u8]) {
        self.memory.data_mut(&mut self.store).copy_from_slice(bytes);
    }

    /// Like [`Engine::run`](crate::Engine::run).
    pub(super) fn run(
        &mut self,
        operation: Operation,
        node: u32,
        input: &str,
        fuel: u32,
    ) -> OperationResult {
        let output = self.output(operation, node, input, fuel);
        OperationResult {
            output,
            remaining_fuel: self.fuel.get(&mut self.store).i32().unwrap_or_default(),
        }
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
        let output = self.memory.data(&self.store)[self.buffer..].get(..length)?;
        Some(String::from_utf8_lossy(output).into_owned())
    }
}
