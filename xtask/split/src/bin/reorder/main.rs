//! `reorder <module.wasm>...`: renumbers each module's functions in place, so that similar ones are
//! neighbors and the file compresses better. It also drops the element segments that only put nulls
//! into the table, of which the splitter leaves thousands. The modules must have no name section.

mod similarity;

use std::convert::Infallible;
use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{CodeSection, ElementSection, FunctionSection, Module};
use wasmparser::{
    CodeSectionReader, Element, ElementItems, ElementKind, FunctionSectionReader, Operator, Parser,
    Payload, TypeRef,
};

fn main() -> ExitCode {
    for file in env::args_os().skip(1).map(PathBuf::from) {
        if let Err(error) = reorder_file(&file) {
            eprintln!("reorder: {}: {error}", file.display());
            return ExitCode::FAILURE;
        }
    }
    ExitCode::SUCCESS
}

fn reorder_file(file: &Path) -> Result<(), Box<dyn std::error::Error>> {
    Ok(fs::write(file, reorder(&fs::read(file)?, similarity::order)?)?)
}

/// Returns an equivalent module. `choose` gets the bodies, and lists their positions in a new order.
fn reorder(module: &[u8], choose: fn(&[&[u8]]) -> Vec<usize>) -> Result<Vec<u8>, Error> {
    let (mut imported, mut bodies) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    imported += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => bodies.push(body.as_bytes()),
            _ => {}
        }
    }
    let order = choose(&bodies);
    let mut new_indices: Vec<u32> = (0..imported + order.len() as u32).collect();
    for (new, old) in (imported..).zip(&order) {
        new_indices[imported as usize + old] = new;
    }
    let mut reordered = Module::new();
    Renumbering { order, new_indices }.parse_core_module(&mut reordered, Parser::new(0), module)?;
    Ok(reordered.finish())
}

struct Renumbering {
    /// The old position of each defined function, in the new order.
    order: Vec<usize>,
    /// The new index for each old one. Imported functions come first, and keep theirs.
    new_indices: Vec<u32>,
}

impl Reencode for Renumbering {
    type Error = Infallible;

    fn function_index(&mut self, function: u32) -> Result<u32, Error> {
        Ok(self.new_indices[function as usize])
    }

    fn parse_element(
        &mut self,
        all: &mut ElementSection,
        element: Element<'_>,
    ) -> Result<(), Error> {
        if sets_nothing(&element)? { Ok(()) } else { utils::parse_element(self, all, element) }
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        section: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        let types: Vec<u32> = section.into_iter().collect::<Result<_, _>>()?;
        for old in &self.order {
            functions.function(types[*old]);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        section: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        let bodies: Vec<_> = section.into_iter().collect::<Result<_, _>>()?;
        let mut order = self.order.clone().into_iter();
        order.try_for_each(|old| self.parse_function_body(code, bodies[old].clone()))
    }
}

/// Whether `element` leaves the table as it starts, full of nulls. Rust's code never refers to a
/// segment by its index, so such a one can go.
fn sets_nothing(element: &Element<'_>) -> Result<bool, Error> {
    if !matches!(element.kind, ElementKind::Active { .. }) {
        return Ok(false);
    }
    match &element.items {
        ElementItems::Functions(functions) => Ok(functions.count() == 0),
        ElementItems::Expressions(_, items) => {
            for item in items.clone() {
                if !matches!(item?.get_operators_reader().read()?, Operator::RefNull { .. }) {
                    return Ok(false);
                }
            }
            Ok(true)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::reorder;
    use wasm_encoder::*;

    /// Imports function 0, and defines a caller and its callee with these indices.
    fn module(caller: u32, callee: u32) -> Vec<u8> {
        let (mut types, mut imports) = (TypeSection::new(), ImportSection::new());
        types.ty().function([], []);
        types.ty().function([ValType::I32], []);
        imports.import("host", "log", EntityType::Function(0));
        let (mut functions, mut code) = (FunctionSection::new(), CodeSection::new());
        for index in 1..=2 {
            let mut body = Function::new([]);
            if index == caller {
                body.instructions().i32_const(7).call(callee).end();
            } else {
                body.instructions().call(0).end();
            }
            functions.function(u32::from(index == callee));
            code.function(&body);
        }
        let mut exports = ExportSection::new();
        exports.export("run", ExportKind::Func, caller);
        let mut module = Module::new();
        module.section(&types).section(&imports).section(&functions);
        module.section(&exports).section(&code);
        module.finish()
    }

    #[test]
    fn calls_exports_and_types_follow_their_functions() {
        assert_eq!(reorder(&module(1, 2), |_| vec![1, 0]).unwrap(), module(2, 1));
    }

    #[test]
    fn only_segments_without_a_function_are_dropped() {
        let module = |segments: &[&Elements]| {
            let (mut imports, mut elements) = (ImportSection::new(), ElementSection::new());
            imports.import("host", "log", EntityType::Function(0));
            for segment in segments {
                elements.active(None, &ConstExpr::i32_const(1), (*segment).clone());
            }
            let mut module = Module::new();
            module.section(&imports).section(&elements);
            module.finish()
        };
        let expressions = |items: Vec<_>| Elements::Expressions(RefType::FUNCREF, items.into());
        let null = || ConstExpr::ref_null(HeapType::FUNC);
        let nulls = expressions(vec![null(), null()]);
        let mixed = expressions(vec![null(), ConstExpr::ref_func(0)]);
        let [empty, one] = [vec![], vec![0]].map(|it| Elements::Functions(it.into()));
        let all = module(&[&nulls, &one, &empty, &mixed]);
        assert_eq!(reorder(&all, |_| Vec::new()).unwrap(), module(&[&one, &mixed]));
    }
}
