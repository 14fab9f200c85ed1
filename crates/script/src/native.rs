//! Runs the engine natively, in the interpreter wasmi. Each thread gets its own instance.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::OnceLock;

use wasmi::{Global, Instance, Memory, Module, Store, TypedFunc};

use crate::{Engine, Exit, Operation};

/// The engine's name. A built page adds a hash before the extension.
pub const FILE_NAME: &str = "code-engine.wasm";

/// The files and folders that the engine is built from, as in `xtask/src/engine.rs`.
const SOURCES: [&str; 5] = [
    "crates/script/guest",
    "xtask/meter",
    "xtask/quickjs",
    "xtask/src/engine",
    "xtask/src/engine.rs",
];

static MODULE: OnceLock<Module> = OnceLock::new();

/// Makes all threads use the engine in `file`, unless they already have one.
pub fn install_file(file: &Path) -> Result<(), String> {
    let invalid = |why: String| format!("cannot load the engine {}: {why}", file.display());
    let bytes = fs::read(file).map_err(|error| invalid(error.to_string()))?;
    let module = Module::new(&wasmi::Engine::default(), bytes);
    let module = module.map_err(|error| invalid(error.to_string()))?;
    Host::new(&module).ok_or_else(|| invalid("it has the wrong imports or exports".to_owned()))?;
    let _ = MODULE.set(module);
    Ok(())
}

/// Makes all threads use the engine of the checkout that this program was compiled in. Runs
/// `cargo xtask engine` if that engine is missing or older than its sources.
pub fn install_from_checkout() -> Result<(), String> {
    static OUTCOME: OnceLock<Result<(), String>> = OnceLock::new();
    let install = || {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let file = root.join("target/code").join(FILE_NAME);
        if !SOURCES.iter().all(|source| is_newer(&file, &root.join(source))) {
            build(&root)?;
        }
        install_file(&file)
    };
    OUTCOME.get_or_init(install).clone()
}

/// Returns whether `file` is at least as new as `source` and everything in it.
fn is_newer(file: &Path, source: &Path) -> bool {
    let modified = |path: &Path| fs::metadata(path).and_then(|metadata| metadata.modified()).ok();
    let mut entries = fs::read_dir(source).into_iter().flatten().flatten();
    modified(file).is_some_and(|built| modified(source) <= Some(built))
        && entries.all(|entry| is_newer(file, &entry.path()))
}

fn build(root: &Path) -> Result<(), String> {
    let mut command = Command::new("cargo");
    // Standard output may be a table that the user redirects.
    command.args(["xtask", "engine"]).current_dir(root).stdin(Stdio::null());
    match command.stdout(std::io::stderr()).status() {
        Ok(status) if status.success() => Ok(()),
        _ => Err("the JavaScript engine is missing, and `cargo xtask engine` failed".to_owned()),
    }
}

pub(crate) fn install_on_this_thread() {
    if let Some(host) = MODULE.get().and_then(Host::new) {
        crate::install(Box::new(host));
    }
}

struct Host {
    store: Store<()>,
    memory: Memory,
    fuel: Global,
    run: TypedFunc<(u32, u32, u32, u32), u32>,
    buffer: usize,
    is_used: bool,
}

impl Host {
    fn new(module: &Module) -> Option<Self> {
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

impl Engine for Host {
    fn reset(&mut self) {
        if self.is_used {
            *self = MODULE.get().and_then(Self::new).expect("the module had an instance before");
        }
    }

    fn run(&mut self, operation: Operation, node: u32, input: &str, fuel: u32) -> Exit {
        self.is_used = true;
        let output = self.output(operation, node, input, fuel);
        Exit { output, fuel: self.fuel.get(&self.store).i32().unwrap_or_default() }
    }
}
