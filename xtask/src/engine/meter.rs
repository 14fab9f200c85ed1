//! Adds counters for steps and call depth to the engine's WebAssembly module.
//!
//! Each turn of a loop and each call that can recurse costs one unit of fuel, and bulk copies cost
//! by size. The module traps when the fuel runs out or such calls nest too deeply. The limits
//! therefore hold inside built-in functions too, and stop a program at the same step in every host.
//!
//! This reads just enough of the binary format for what clang emits, and rejects anything else. A
//! parser library would take longer to compile than the engine.

use crate::shell::Result;

/// Low enough for the native stack of a browser's worker.
const DEPTH_MAX: u32 = 500;
/// A bulk copy costs one unit per 2^6 bytes.
const BULK_SHIFT: u8 = 6;

const HEADER_BYTES: usize = 8;
const CUSTOM_SECTION: u8 = 0;
const IMPORT_SECTION: u8 = 2;
const GLOBAL_SECTION: u8 = 6;
const EXPORT_SECTION: u8 = 7;
const CODE_SECTION: u8 = 10;

const UNREACHABLE: u8 = 0x00;
const LOOP: u8 = 0x03;
const IF: u8 = 0x04;
const END: u8 = 0x0b;
const BR_TABLE: u8 = 0x0e;
const CALL: u8 = 0x10;
const CALL_INDIRECT: u8 = 0x11;
const LOCAL_GET: u8 = 0x20;
const GLOBAL_GET: u8 = 0x23;
const GLOBAL_SET: u8 = 0x24;
const I32_CONST: u8 = 0x41;
const I32_LT_S: u8 = 0x48;
const I32_GT_S: u8 = 0x4a;
const I32_ADD: u8 = 0x6a;
const I32_SUB: u8 = 0x6b;
const I32_SHR_U: u8 = 0x76;
const PREFIX: u8 = 0xfc;
const MEMORY_COPY: usize = 10;
const MEMORY_FILL: usize = 11;

const TRAP_IF: [u8; 4] = [IF, 0x40, UNREACHABLE, END];
/// A mutable `i32` that starts at 0.
const NEW_GLOBAL: [u8; 5] = [0x7f, 1, I32_CONST, 0, END];
const GLOBAL_EXPORT: u8 = 3;

/// The linker's only global, and the three that follow it.
const STACK_POINTER: u8 = 0;
const FUEL: u8 = 1;
const DEPTH: u8 = 2;
const SCRATCH: u8 = 3;

/// The index of the fuel among the parameters of the export `run`.
const FUEL_PARAMETER: u8 = 3;

/// Returns `module` with the counters and the exported global `fuel`. Its export `run` then starts
/// by resetting the stack pointer to `stack_top`, so that the instance can be used after a trap.
pub(super) fn add_counters(module: &[u8], stack_top: u32) -> Result<Vec<u8>> {
    let mut reader = Reader { bytes: module, at: HEADER_BYTES };
    let mut output = module[..HEADER_BYTES].to_vec();
    let mut entry = None;
    while !reader.is_done() {
        let id = reader.byte();
        let mut section = reader.sized();
        let body = match id {
            CUSTOM_SECTION => continue,
            IMPORT_SECTION => return Err("The engine must have no imports.".to_owned()),
            GLOBAL_SECTION if section.number() == 1 => {
                [&[4], section.rest(), &NEW_GLOBAL.repeat(3)].concat()
            }
            GLOBAL_SECTION => return Err("The engine must have only one global.".to_owned()),
            EXPORT_SECTION => {
                let count = section.number();
                entry = find_export(section.clone(), b"run");
                let fuel = [&[4][..], b"fuel", &[GLOBAL_EXPORT, FUEL]].concat();
                [&leb128(count + 1), section.rest(), &fuel].concat()
            }
            CODE_SECTION => {
                meter_code(section, entry.ok_or("The engine must export `run`.")?, stack_top)?
            }
            _ => section.rest().to_vec(),
        };
        output.push(id);
        output.extend(leb128(body.len()));
        output.extend(body);
    }
    Ok(output)
}

fn find_export(mut exports: Reader, wanted: &[u8]) -> Option<usize> {
    while !exports.is_done() {
        let (name, _kind, index) = (exports.sized(), exports.byte(), exports.number());
        if name.bytes == wanted {
            return Some(index);
        }
    }
    None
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

fn meter_code(mut section: Reader, entry: usize, stack_top: u32) -> Result<Vec<u8>> {
    let count = section.number();
    let functions = (0..count).map(|_| scan(section.sized())).collect::<Result<Vec<_>>>()?;
    let ranks = postorder_ranks(&functions);
    let burn = [&add(FUEL, I32_SUB)[..], &[GLOBAL_GET, FUEL, I32_CONST, 0, I32_LT_S], &TRAP_IF];
    let burn = burn.concat();
    let is_too_deep = [&[GLOBAL_GET, DEPTH][..], &constant(DEPTH_MAX), &[I32_GT_S]].concat();
    let enter = [&burn[..], &add(DEPTH, I32_ADD), &is_too_deep, &TRAP_IF].concat();
    // The length is on top of the operand stack. The next loop or call traps if it was too costly.
    let cost = [GLOBAL_GET, SCRATCH, I32_CONST, BULK_SHIFT, I32_SHR_U];
    let charge = [I32_SUB, GLOBAL_SET, FUEL, GLOBAL_GET, SCRATCH];
    let bulk = [&[GLOBAL_SET, SCRATCH, GLOBAL_GET, FUEL][..], &cost, &charge].concat();
    let counters = [I32_CONST, 0, GLOBAL_SET, DEPTH, LOCAL_GET, FUEL_PARAMETER, GLOBAL_SET, FUEL];
    let reset = [&constant(stack_top)[..], &[GLOBAL_SET, STACK_POINTER], &counters].concat();

    let mut output = leb128(count);
    for (index, function) in functions.iter().enumerate() {
        let (mut body, mut copied) = (Vec::new(), 0);
        let mut insert = |at: usize, code: &[u8]| {
            body.extend_from_slice(&function.body[copied..at]);
            body.extend_from_slice(code);
            copied = at;
        };
        for &(at, ref site) in &function.sites {
            match *site {
                Site::Start if index == entry => insert(at, &reset),
                Site::Loop => insert(at, &burn),
                Site::Bulk => insert(at, &bulk),
                Site::Call { callee, end } if callee.is_none_or(|it| ranks[it] >= ranks[index]) => {
                    insert(at, &enter);
                    insert(end, &add(DEPTH, I32_SUB));
                }
                Site::Start | Site::Call { .. } => {}
            }
        }
        insert(function.body.len(), &[]);
        output.extend(leb128(body.len()));
        output.extend(body);
    }
    Ok(output)
}

/// Finds the sites in a function's body.
fn scan(mut code: Reader<'_>) -> Result<Function<'_>> {
    for _ in 0..code.number() {
        code.skip_numbers(2);
    }
    let mut sites = vec![(code.at, Site::Start)];
    while !code.is_done() {
        let at = code.at;
        match code.byte() {
            LOOP => {
                code.skip_numbers(1);
                sites.push((code.at, Site::Loop));
            }
            CALL => sites.push((at, Site::Call { callee: Some(code.number()), end: code.at })),
            CALL_INDIRECT => {
                code.skip_numbers(2);
                sites.push((at, Site::Call { callee: None, end: code.at }));
            }
            BR_TABLE => {
                let targets = code.number();
                code.skip_numbers(targets + 1);
            }
            PREFIX => match code.number() {
                operation @ (MEMORY_COPY | MEMORY_FILL) => {
                    code.skip_numbers(if operation == MEMORY_COPY { 2 } else { 1 });
                    sites.push((at, Site::Bulk));
                }
                // Saturating conversions.
                0..=7 => {}
                other => return Err(format!("The engine has the unknown instruction fc {other}.")),
            },
            // Blocks, branches, variables, the memory's size, and integer constants.
            0x02 | IF | 0x0c | 0x0d | 0x20..=0x24 | 0x3f..=0x42 => code.skip_numbers(1),
            // Loads and stores.
            0x28..=0x3e => code.skip_numbers(2),
            // Float constants.
            0x43 => code.at += 4,
            0x44 => code.at += 8,
            // Instructions without immediates.
            0x00 | 0x01 | 0x05 | END | 0x0f | 0x1a | 0x1b | 0x45..=0xc4 => {}
            other => return Err(format!("The engine has the unknown instruction {other:x}.")),
        }
    }
    Ok(Function { body: code.bytes, sites })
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

/// Returns the instructions that add 1 to `global`, or subtract it.
fn add(global: u8, operation: u8) -> [u8; 7] {
    [GLOBAL_GET, global, I32_CONST, 1, operation, GLOBAL_SET, global]
}

fn constant(value: u32) -> Vec<u8> {
    [vec![I32_CONST], leb128(value as usize)].concat()
}

/// Encodes `value` so that it reads the same as a signed and as an unsigned number.
fn leb128(mut value: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    while value >= 0x40 {
        bytes.push(value as u8 | 0x80);
        value >>= 7;
    }
    bytes.push(value as u8);
    bytes
}

/// Reads the linker's output, which is well formed.
#[derive(Clone)]
struct Reader<'a> {
    bytes: &'a [u8],
    at: usize,
}

impl<'a> Reader<'a> {
    fn is_done(&self) -> bool {
        self.at == self.bytes.len()
    }

    fn rest(&self) -> &'a [u8] {
        &self.bytes[self.at..]
    }

    fn byte(&mut self) -> u8 {
        self.at += 1;
        self.bytes[self.at - 1]
    }

    /// Reads an unsigned LEB128 number.
    fn number(&mut self) -> usize {
        let start = self.at;
        self.skip_numbers(1);
        let digits = self.bytes[start..self.at].iter().rev();
        digits.fold(0, |number, byte| number << 7 | usize::from(byte & 0x7f))
    }

    fn skip_numbers(&mut self, count: usize) {
        for _ in 0..count {
            while self.byte() & 0x80 != 0 {}
        }
    }

    /// Reads a length, and returns a reader for that many bytes.
    fn sized(&mut self) -> Self {
        let length = self.number();
        self.at += length;
        Self { bytes: &self.bytes[self.at - length..self.at], at: 0 }
    }
}

#[cfg(test)]
mod tests {
    use super::{CALL, END, Reader, add_counters, leb128, postorder_ranks, scan};

    #[test]
    fn a_module_with_imports_is_refused() {
        let module = b"\0asm\x01\0\0\0\x02\x07\x01\x01a\x01b\0\0";
        assert!(add_counters(module, 0).unwrap_err().contains("imports"));
    }

    #[test]
    fn a_tail_call_is_refused_because_it_would_escape_the_counters() {
        assert!(scan(Reader { bytes: &[0, 0x12, 0, END], at: 0 }).is_err());
    }

    #[test]
    fn only_one_call_of_a_cycle_is_counted() {
        let callees = [1, 2, 1];
        let bodies = callees.map(|callee| [0, CALL, callee, END]);
        let functions = bodies.each_ref().map(|bytes| scan(Reader { bytes, at: 0 }).unwrap());
        let ranks = postorder_ranks(&functions);
        let counted = [0, 1, 2].map(|caller| ranks[usize::from(callees[caller])] >= ranks[caller]);
        assert_eq!(counted, [false, false, true]);
    }

    #[test]
    fn numbers_have_no_sign_bit() {
        for value in [0, 63, 64, 500, 1 << 20] {
            let bytes = leb128(value);
            assert_eq!(Reader { bytes: &bytes, at: 0 }.number(), value);
            assert!(bytes[bytes.len() - 1] < 0x40);
        }
    }
}
