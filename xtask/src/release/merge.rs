//! Merges several of the splitter's wasm modules into one.
//!
//! The modules import the same memory, table and stack pointer, export nothing, and call each other through the table.
//! It is therefore enough to concatenate their sections and renumber the indices.

use anyhow::{Context, Result, anyhow, bail, ensure};
use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{CodeSection, DataCountSection, DataSection, ElementSection, FunctionSection, ImportSection};
use wasm_encoder::{EntityType, Module, TypeSection};
use wasmparser::{Parser, Payload, TypeRef};

/// Merges the modules into one.
pub(crate) fn merge(modules: &[Vec<u8>]) -> Result<Vec<u8>> {
    let mut merged = Merged::default();
    for module in modules {
        merged.add(module)?;
    }
    Ok(merged.finish())
}

/// The bytes that a module adds to a merged one: its code and data, without the types that every module repeats.
pub(crate) fn payload_size(module: &[u8]) -> Result<usize> {
    let mut size = 0;
    for payload in Parser::new(0).parse_all(module) {
        size += match payload.context("could not parse a split module")? {
            Payload::CodeSectionStart { range, .. } => range.end - range.start,
            Payload::DataSection(section) => section.range().end - section.range().start,
            _ => 0,
        };
    }
    Ok(size)
}

#[derive(Default)]
struct Merged {
    /// The raw type section of the first module. All modules must have the same one.
    raw_types: Vec<u8>,
    types: TypeSection,
    imports: ImportSection,
    /// The imports in order: module and name, and whether the import is a global.
    imported: Vec<((String, String), bool)>,
    functions: FunctionSection,
    elements: ElementSection,
    code: CodeSection,
    data: DataSection,
    offsets: Offsets,
}

/// Maps the current module's indices to the merged module's: offsets for functions, elements and data, and a table for
/// globals.
#[derive(Default)]
struct Offsets {
    functions: u32,
    elements: u32,
    data: u32,
    globals: Vec<u32>,
}

impl Reencode for Offsets {
    type Error = std::convert::Infallible;

    fn function_index(&mut self, index: u32) -> Result<u32, reencode::Error<Self::Error>> {
        Ok(self.functions + index)
    }

    fn element_index(&mut self, index: u32) -> Result<u32, reencode::Error<Self::Error>> {
        Ok(self.elements + index)
    }

    fn data_index(&mut self, index: u32) -> Result<u32, reencode::Error<Self::Error>> {
        Ok(self.data + index)
    }

    fn global_index(&mut self, index: u32) -> Result<u32, reencode::Error<Self::Error>> {
        Ok(self.globals[index as usize])
    }
}

fn reencode_error(error: &reencode::Error) -> anyhow::Error {
    anyhow!("could not merge a split module: {error}")
}

impl Merged {
    fn add(&mut self, module: &[u8]) -> Result<()> {
        self.offsets.globals.clear();
        for payload in Parser::new(0).parse_all(module) {
            let Self { offsets, types, functions, elements, code, data, .. } = self;
            match payload.context("could not parse a split module")? {
                Payload::TypeSection(section) => {
                    let range = section.range();
                    let raw = &module[range.start..range.end];
                    if self.raw_types.is_empty() {
                        raw.clone_into(&mut self.raw_types);
                        offsets.parse_type_section(types, section).map_err(|error| reencode_error(&error))?;
                    }
                    ensure!(self.raw_types == raw, "the split modules have different type sections");
                }
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        self.import(import?)?;
                    }
                }
                Payload::FunctionSection(section) => {
                    offsets.parse_function_section(functions, section).map_err(|error| reencode_error(&error))?;
                }
                Payload::ElementSection(section) => {
                    offsets.parse_element_section(elements, section).map_err(|error| reencode_error(&error))?;
                }
                Payload::CodeSectionEntry(body) => {
                    offsets.parse_function_body(code, body).map_err(|error| reencode_error(&error))?;
                }
                Payload::DataSection(section) => {
                    offsets.parse_data_section(data, section).map_err(|error| reencode_error(&error))?;
                }
                Payload::ExportSection(section) => {
                    ensure!(section.count() == 0, "a split module has exports");
                }
                Payload::Version { .. }
                | Payload::DataCountSection { .. }
                | Payload::CodeSectionStart { .. }
                | Payload::CustomSection(_)
                | Payload::End(_) => {}
                other => bail!("unsupported section in a split module: {other:?}"),
            }
        }
        self.offsets.functions = self.functions.len();
        self.offsets.elements = self.elements.len();
        self.offsets.data = self.data.len();
        Ok(())
    }

    fn import(&mut self, import: wasmparser::Import<'_>) -> Result<()> {
        let name = (import.module.to_owned(), import.name.to_owned());
        let ty = EntityType::try_from(import.ty).map_err(|error| reencode_error(&error))?;
        let is_global = |ty: &EntityType| matches!(ty, EntityType::Global(_));
        ensure!(!matches!(import.ty, TypeRef::Func(_)), "a split module imports the function {}", import.name);
        let existing = self.imported.iter().position(|(other, _)| *other == name);
        let index = existing.unwrap_or(self.imported.len());
        if existing.is_none() {
            self.imports.import(import.module, import.name, ty);
            self.imported.push((name, is_global(&ty)));
        }
        if is_global(&ty) {
            let globals = self.imported[..index].iter().filter(|(_, is_global)| *is_global);
            self.offsets.globals.push(u32::try_from(globals.count())?);
        }
        Ok(())
    }

    fn finish(self) -> Vec<u8> {
        let mut module = Module::new();
        module.section(&self.types).section(&self.imports).section(&self.functions).section(&self.elements);
        let count = self.data.len();
        module.section(&DataCountSection { count }).section(&self.code).section(&self.data);
        module.finish()
    }
}

#[cfg(test)]
mod tests {
    use super::merge;
    use wasm_encoder::{
        CodeSection, ConstExpr, DataSection, ElementSection, Elements, EntityType, Function, FunctionSection,
        GlobalType, ImportSection, MemoryType, Module, RefType, TableType, TypeSection, ValType,
    };
    use wasmparser::{Operator, Parser, Payload};

    /// Builds a module like the splitter's. Its first function calls the second, which reads the last global. Both are
    /// placed in the table at `offset`.
    fn split_module(globals: &[&str], offset: i32) -> Vec<u8> {
        let mut types = TypeSection::new();
        types.ty().function([], [ValType::I32]);
        let mut imports = ImportSection::new();
        for name in globals {
            let kind = GlobalType { val_type: ValType::I32, mutable: true, shared: false };
            imports.import("__wasm_split", name, EntityType::Global(kind));
        }
        let table =
            TableType { element_type: RefType::FUNCREF, table64: false, minimum: 9, maximum: None, shared: false };
        let memory = MemoryType { minimum: 1, maximum: None, memory64: false, shared: false, page_size_log2: None };
        imports.import("__wasm_split", "table", table).import("__wasm_split", "memory", memory);
        let mut functions = FunctionSection::new();
        functions.function(0).function(0);
        let mut elements = ElementSection::new();
        elements.active(None, &ConstExpr::i32_const(offset), Elements::Functions([0, 1][..].into()));
        let (mut caller, mut reader) = (Function::new([]), Function::new([]));
        caller.instructions().call(1).end();
        reader.instructions().global_get(u32::try_from(globals.len()).unwrap() - 1).end();
        let mut code = CodeSection::new();
        code.function(&caller).function(&reader);
        let mut data = DataSection::new();
        data.active(0, &ConstExpr::i32_const(offset), *b"text");
        let mut module = Module::new();
        module.section(&types).section(&imports).section(&functions).section(&elements).section(&code).section(&data);
        module.finish()
    }

    #[test]
    fn renumbers_functions_and_globals() {
        let merged = merge(&[
            split_module(&["stack"], 1),
            split_module(&["other", "stack"], 3),
            split_module(&["stack", "third"], 5),
        ])
        .unwrap();
        wasmparser::validate(&merged).unwrap();
        let (mut calls, mut globals, mut table_entries, mut data_segments) = (Vec::new(), Vec::new(), Vec::new(), 0);
        for payload in Parser::new(0).parse_all(&merged) {
            match payload.unwrap() {
                Payload::CodeSectionEntry(body) => {
                    for operator in body.get_operators_reader().unwrap() {
                        match operator.unwrap() {
                            Operator::Call { function_index } => calls.push(function_index),
                            Operator::GlobalGet { global_index } => globals.push(global_index),
                            _ => {}
                        }
                    }
                }
                Payload::ElementSection(section) => {
                    for element in section {
                        let wasmparser::ElementItems::Functions(indices) = element.unwrap().items else {
                            panic!("expected function indices")
                        };
                        table_entries.extend(indices.into_iter().map(Result::unwrap));
                    }
                }
                Payload::DataSection(section) => data_segments = section.count(),
                _ => {}
            }
        }
        assert_eq!((calls, globals, data_segments), (vec![1, 3, 5], vec![0, 0, 2], 3));
        assert_eq!(table_entries, [0, 1, 2, 3, 4, 5]);
    }

    #[test]
    fn rejects_modules_with_different_types() {
        let mut module = Module::new();
        let mut types = TypeSection::new();
        types.ty().function([ValType::I64], []);
        module.section(&types);
        let error = merge(&[split_module(&["stack"], 1), module.finish()]).unwrap_err().to_string();
        assert_eq!(error, "the split modules have different type sections");
    }
}
