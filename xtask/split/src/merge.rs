//! Merges wasm modules section by section. The modules must have been split off the same binary.
//! `main.rs` chooses which modules are merged.

use std::convert::Infallible;

use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{
    CodeSection, CustomSection, DataSection, ElementSection, FunctionSection, ImportSection,
    Module, TypeSection,
};
use wasmparser::{DataKind, Parser, Payload};

/// The sections of the merged module. Each input module defines functions and data. It imports
/// everything else that it needs, but never imports a function. All inputs have the same type
/// section as the original binary.
#[derive(Default)]
struct Merged {
    types: Option<TypeSection>,
    imports: ImportSection,
    imported: Vec<String>,
    functions: FunctionSection,
    elements: ElementSection,
    code: CodeSection,
    data: DataSection,
    /// The `target_features` section, which wasm-opt needs.
    features: Option<CustomSection<'static>>,
    /// The index in the merged module of the current input's first function.
    first: u32,
}

impl Reencode for Merged {
    type Error = Infallible;

    fn function_index(&mut self, function: u32) -> Result<u32, Error> {
        Ok(self.first + function)
    }
}

/// Merges `modules` into one equivalent module.
pub fn merge(modules: &[Vec<u8>]) -> Result<Vec<u8>, Error> {
    let mut merged = Merged::default();
    for module in modules {
        merged.add(module)?;
    }
    let mut module = Module::new();
    if let Some(types) = &merged.types {
        module.section(types);
    }
    module.section(&merged.imports).section(&merged.functions).section(&merged.elements);
    module.section(&merged.code).section(&merged.data);
    if let Some(features) = &merged.features {
        module.section(features);
    }
    Ok(module.finish())
}

impl Merged {
    fn add(&mut self, module: &[u8]) -> Result<(), Error> {
        self.first = self.functions.len();
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::TypeSection(section) if self.types.is_none() => {
                    let mut types = TypeSection::new();
                    utils::parse_type_section(self, &mut types, section)?;
                    self.types = Some(types);
                }
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        let import = import?;
                        // Add each import once, in the original order. The modules import a single
                        // wasm global. It must keep index 0, because references to globals are not
                        // renumbered.
                        if !self.imported.iter().any(|name| name == import.name) {
                            self.imported.push(import.name.to_owned());
                            let ty = self.entity_type(import.ty)?;
                            self.imports.import(import.module, import.name, ty);
                        }
                    }
                }
                Payload::FunctionSection(section) => {
                    for ty in section {
                        self.functions.function(ty?);
                    }
                }
                Payload::ElementSection(section) => {
                    let mut elements = std::mem::take(&mut self.elements);
                    utils::parse_element_section(self, &mut elements, section)?;
                    self.elements = elements;
                }
                Payload::CodeSectionEntry(body) => {
                    let mut code = std::mem::take(&mut self.code);
                    utils::parse_function_body(self, &mut code, body)?;
                    self.code = code;
                }
                Payload::DataSection(section) => {
                    for data in section {
                        let data = data?;
                        // Each module lists every data segment of the original binary, but most are
                        // empty.
                        if !matches!(data.kind, DataKind::Active { .. }) || !data.data.is_empty() {
                            let mut all = std::mem::take(&mut self.data);
                            utils::parse_data(self, &mut all, data)?;
                            self.data = all;
                        }
                    }
                }
                Payload::CustomSection(section) if section.name() == "target_features" => {
                    let (name, data) = (section.name().to_owned(), section.data().to_owned());
                    self.features = Some(CustomSection { name: name.into(), data: data.into() });
                }
                _ => {}
            }
        }
        Ok(())
    }
}
