//! `meter INPUT OUTPUT STACK_TOP`: adds counters for steps and call depth to the engine's
//! WebAssembly module.
//!
//! Each turn of a loop and each call that can recurse costs one unit of fuel, and bulk copies cost
//! by size. The module traps when the fuel runs out or such calls nest too deeply. The limits
//! therefore hold inside built-in functions too, and stop a program at the same step in every host.

use std::error::Error;
use std::process::ExitCode;
use std::{env, fs};

use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, ExportKind, ExportSection, GlobalSection, GlobalType,
    InstructionSink, Module, RawSection, ValType,
};
use wasmparser::{ExternalKind, FunctionBody, Operator, Parser, Payload};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// Low enough for the native stack of a browser's worker.
const DEPTH_MAX: i32 = 500;
/// A bulk copy costs one unit per 2^6 bytes.
const BULK_SHIFT: i32 = 6;

/// The linker's only global, and the three that follow it.
const STACK_POINTER: u32 = 0;
const FUEL: u32 = 1;
const DEPTH: u32 = 2;
const SCRATCH: u32 = 3;

/// The index of the fuel among the parameters of the export `run`.
const FUEL_PARAMETER: u32 = 3;

fn main() -> ExitCode {
    let args: Vec<_> = env::args().skip(1).collect();
    let [input, output, stack_top] = args.as_slice() else {
        eprintln!("usage: meter INPUT OUTPUT STACK_TOP");
        return ExitCode::FAILURE;
    };
    let run = || -> Result<()> {
        Ok(fs::write(output, add_counters(&fs::read(input)?, stack_top.parse()?)?)?)
    };
    if let Err(why) = run() {
        eprintln!("error: Cannot add the counters to {input}: {why}.");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

/// Returns `module` with the counters and the exported global `fuel`. Its export `run` then starts
/// by resetting the stack pointer to `stack_top`, so that the instance can be used after a trap.
fn add_counters(module: &[u8], stack_top: i32) -> Result<Vec<u8>> {
    let mut output = Module::new();
    let (mut entry, mut function_count, mut functions) = (None, 0, Vec::new());
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::CustomSection(_) => {}
            Payload::ImportSection(_) => return Err("the engine must have no imports".into()),
            Payload::GlobalSection(globals) if globals.count() == 1 => {
                let mut section = GlobalSection::new();
                let counter = GlobalType { val_type: ValType::I32, mutable: true, shared: false };
                for initial in [stack_top, 0, 0, 0] {
                    section.global(counter, &ConstExpr::i32_const(initial));
                }
                output.section(&section);
            }
            Payload::GlobalSection(_) => return Err("the engine must have one global".into()),
            Payload::ExportSection(exports) => {
                let mut section = ExportSection::new();
                for export in exports {
                    let wasmparser::Export { name, kind, index } = export?;
                    entry = entry.or((name == "run").then_some(index as usize));
                    match kind {
                        ExternalKind::Func => section.export(name, ExportKind::Func, index),
                        ExternalKind::Memory => section.export(name, ExportKind::Memory, index),
                        _ => return Err(format!("the export {name} has an unknown kind").into()),
                    };
                }
                output.section(section.export("fuel", ExportKind::Global, FUEL));
            }
            Payload::CodeSectionStart { count, .. } => function_count = count as usize,
            Payload::CodeSectionEntry(body) => {
                functions.push(scan(&body)?);
                if functions.len() == function_count {
                    let entry = entry.ok_or("the engine must export `run`")?;
                    output.section(&meter_code(&functions, entry, stack_top));
                }
            }
            other => {
                if let Some((id, range)) = other.as_section() {
                    let data = &module[range.start as usize..range.end as usize];
                    output.section(&RawSection { id, data });
                }
            }
        }
    }
    Ok(output.finish())
}

/// A place in a function's body that may get a counter.
enum Site {
    /// The first instruction.
    Start,
    /// The first instruction in a loop.
    Loop,
    Bulk,
    /// `callee` is `None` for an indirect call. `end` is the offset of the next instruction.
    Call {
        callee: Option<usize>,
        end: usize,
    },
}

struct Function<'a> {
    body: &'a [u8],
    /// The sites with their offsets, in order.
    sites: Vec<(usize, Site)>,
}

/// Finds the sites in a function's body.
fn scan<'a>(body: &FunctionBody<'a>) -> Result<Function<'a>> {
    let mut code = body.get_operators_reader()?;
    let offset = |position| (position - body.range().start) as usize;
    let mut sites = vec![(offset(code.original_position()), Site::Start)];
    while !code.eof() {
        let (operator, at) = code.read_with_offset()?;
        let (at, end) = (offset(at), offset(code.original_position()));
        sites.push(match operator {
            Operator::Loop { .. } => (end, Site::Loop),
            Operator::Call { function_index } => {
                (at, Site::Call { callee: Some(function_index as usize), end })
            }
            Operator::CallIndirect { .. } => (at, Site::Call { callee: None, end }),
            Operator::MemoryCopy { .. } | Operator::MemoryFill { .. } => (at, Site::Bulk),
            Operator::ReturnCall { .. }
            | Operator::ReturnCallIndirect { .. }
            | Operator::ReturnCallRef { .. }
            | Operator::CallRef { .. }
            | Operator::Throw { .. }
            | Operator::MemoryInit { .. } => {
                return Err(format!("{operator:?} would escape the counters").into());
            }
            _ => continue,
        });
    }
    Ok(Function { body: body.as_bytes(), sites })
}

fn meter_code(functions: &[Function], entry: usize, stack_top: i32) -> CodeSection {
    let ranks = postorder_ranks(functions);
    let mut section = CodeSection::new();
    for (index, function) in functions.iter().enumerate() {
        let (mut body, mut copied) = (Vec::new(), 0);
        let mut insert = |at: usize, write: &dyn Fn(&mut InstructionSink)| {
            body.extend_from_slice(&function.body[copied..at]);
            write(&mut InstructionSink::new(&mut body));
            copied = at;
        };
        for &(at, ref site) in &function.sites {
            match *site {
                Site::Start if index == entry => insert(at, &|code| reset(code, stack_top)),
                Site::Loop => insert(at, &burn),
                Site::Bulk => insert(at, &charge_bulk),
                Site::Call { callee, end } if callee.is_none_or(|it| ranks[it] >= ranks[index]) => {
                    insert(at, &enter);
                    insert(end, &|code| decrement(code, DEPTH));
                }
                Site::Start | Site::Call { .. } => {}
            }
        }
        insert(function.body.len(), &|_| {});
        section.raw(&body);
    }
    section
}

fn reset(code: &mut InstructionSink, stack_top: i32) {
    code.i32_const(stack_top).global_set(STACK_POINTER).i32_const(0).global_set(DEPTH);
    code.local_get(FUEL_PARAMETER).global_set(FUEL);
}

fn burn(code: &mut InstructionSink) {
    decrement(code, FUEL);
    trap_if(code.global_get(FUEL).i32_const(0).i32_lt_s());
}

fn enter(code: &mut InstructionSink) {
    burn(code);
    code.global_get(DEPTH).i32_const(1).i32_add().global_set(DEPTH);
    trap_if(code.global_get(DEPTH).i32_const(DEPTH_MAX).i32_gt_s());
}

/// The length is on top of the operand stack. The next loop or call traps if it was too costly.
fn charge_bulk(code: &mut InstructionSink) {
    code.global_set(SCRATCH).global_get(FUEL).global_get(SCRATCH).i32_const(BULK_SHIFT).i32_shr_u();
    code.i32_sub().global_set(FUEL).global_get(SCRATCH);
}

fn decrement(code: &mut InstructionSink, global: u32) {
    code.global_get(global).i32_const(1).i32_sub().global_set(global);
}

fn trap_if(code: &mut InstructionSink) {
    code.if_(BlockType::Empty).unreachable().end();
}

/// Ranks the functions in the postorder of a depth-first search. Every cycle of direct calls then
/// has a call whose callee does not rank below its caller, so only those calls need a counter.
fn postorder_ranks(functions: &[Function]) -> Vec<usize> {
    fn visit(index: usize, all: &[Function], ranks: &mut [Option<usize>], next: &mut usize) {
        if ranks[index].is_some() {
            return;
        }
        // Marks the function as visited.
        ranks[index] = Some(0);
        for (_, site) in &all[index].sites {
            if let Site::Call { callee: Some(callee), .. } = site {
                visit(*callee, all, ranks, next);
            }
        }
        ranks[index] = Some(*next);
        *next += 1;
    }
    let (mut ranks, mut next) = (vec![None; functions.len()], 0);
    (0..functions.len()).for_each(|index| visit(index, functions, &mut ranks, &mut next));
    ranks.into_iter().flatten().collect()
}

#[cfg(test)]
mod tests {
    use wasmparser::{BinaryReader, FunctionBody};

    use super::{Function, Result, add_counters, meter_code, postorder_ranks, scan};

    const CALL: u8 = 0x10;
    const RETURN_CALL: u8 = 0x12;
    const END: u8 = 0x0b;

    fn function(bytes: &[u8]) -> Result<Function<'_>> {
        scan(&FunctionBody::new(BinaryReader::new(bytes, 0)))
    }

    #[test]
    fn a_module_with_imports_is_refused() {
        let module = b"\0asm\x01\0\0\0\x02\x07\x01\x01a\x01b\0\0";
        assert!(add_counters(module, 0).unwrap_err().to_string().contains("imports"));
    }

    #[test]
    fn a_tail_call_is_refused_because_it_would_escape_the_counters() {
        assert!(function(&[0, RETURN_CALL, 0, END]).is_err());
    }

    #[test]
    fn only_one_call_of_a_cycle_is_counted() {
        let callees = [1, 2, 1];
        let bodies = callees.map(|callee| [0, CALL, callee, END]);
        let ranks = postorder_ranks(&bodies.each_ref().map(|bytes| function(bytes).unwrap()));
        let counted = [0, 1, 2].map(|caller| ranks[usize::from(callees[caller])] >= ranks[caller]);
        assert_eq!(counted, [false, false, true]);
    }

    #[test]
    fn a_loop_gets_a_counter_and_a_block_does_not() {
        let growth = |opcode: u8| {
            let body = [0, opcode, 0x40, END, END];
            meter_code(&[function(&body).unwrap()], 1, 0).byte_len() - 1 - body.len()
        };
        let (block, looped) = (growth(0x02), growth(0x03));
        assert!(block == 0 && looped > 0, "{block} {looped}");
    }
}
