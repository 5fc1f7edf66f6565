//! Rewrites wasm so that no function takes many more values than it gives back; without that the page dies now and then in
//! `WebKit` on Linux.
//!
//! When a call returns, the wasm interpreter of `WebKitGTK` 2.50 on x86-64 first moves the stack pointer above the arguments
//! and only then reads what it had saved below them: where it goes on, and where its variables are (`WebKit` bug 308691,
//! mended in February 2026). Its compiler threads interrupt the page by signals, each time that a function is ready, and
//! Linux lets a signal overwrite whatever lies more than 128 bytes below the stack pointer. What follows is `Out of bounds
//! memory access`, or anything else. An argument lifts the stack pointer by 16 bytes and a result lowers it again, so that a
//! function with [`MOST`] more arguments than results is safe. Wider ones get further results, which nobody reads.

use anyhow::{Context, Result, anyhow, ensure};
use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{BlockType, CodeSection, FuncType, Instruction, ValType};
use wasmparser::{ExternalKind, FunctionBody, Operator, Parser, Payload, TypeRef};

/// How many more values a function may take than it gives back: 24 + 6 × 16 bytes are within 128.
const MOST: usize = 6;

/// The same module with narrow functions only.
pub(crate) fn pad_results(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut narrowing = Narrowing::read(wasm)?;
    let mut module = wasm_encoder::Module::new();
    narrowing
        .parse_core_module(&mut module, Parser::new(0), wasm)
        .map_err(|error| anyhow!("could not write the wasm with narrow functions: {error}"))?;
    Ok(module.finish())
}

/// How many results a function of that type needs beyond its own.
fn further(kind: &wasmparser::FuncType) -> usize {
    kind.params().len().saturating_sub(kind.results().len() + MOST)
}

struct Narrowing {
    types: Vec<wasmparser::FuncType>,
    /// The type of each function, the imported ones first.
    functions: Vec<u32>,
    /// The function whose body is next.
    next: usize,
}

impl Narrowing {
    fn read(wasm: &[u8]) -> Result<Self> {
        let mut read = Self { types: Vec::new(), functions: Vec::new(), next: 0 };
        for payload in Parser::new(0).parse_all(wasm) {
            match payload.context("could not read the wasm")? {
                Payload::TypeSection(section) => {
                    read.types = section.into_iter_err_on_gc_types().collect::<Result<_, _>>()?;
                }
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        let import = import?;
                        if let TypeRef::Func(kind) = import.ty {
                            read.functions.push(kind);
                            read.ensure_narrow(read.next, import.name)?;
                            read.next += 1;
                        }
                    }
                }
                Payload::FunctionSection(section) => {
                    for kind in section {
                        read.functions.push(kind?);
                    }
                }
                Payload::ExportSection(section) => {
                    for export in section {
                        let export = export?;
                        if export.kind == ExternalKind::Func {
                            read.ensure_narrow(export.index as usize, export.name)?;
                        }
                    }
                }
                _ => {}
            }
        }
        Ok(read)
    }

    /// What scripts call, or what calls scripts, has to stay as it is.
    fn ensure_narrow(&self, function: usize, name: &str) -> Result<()> {
        ensure!(
            self.further_of(function) == 0,
            "{name} passes more than {MOST} values between wasm and scripts, which is not safe in WebKit on Linux \
             (xtask/src/page/webkit.rs says why): pass fewer at once"
        );
        Ok(())
    }

    fn further_of(&self, function: usize) -> usize {
        self.functions.get(function).map_or(0, |kind| self.further_in(*kind))
    }

    fn further_in(&self, kind: u32) -> usize {
        self.types.get(kind as usize).map_or(0, further)
    }

    /// What the whole body of a wide function is put into, so that a jump to its end meets the results that it knows.
    fn block(&mut self, function: usize) -> Result<BlockType, reencode::Error<anyhow::Error>> {
        let results = self.functions.get(function).and_then(|kind| self.types.get(*kind as usize));
        match results.map_or_else(Vec::new, |kind| kind.results().to_vec())[..] {
            [] => Ok(BlockType::Empty),
            [only] => Ok(BlockType::Result(self.val_type(only)?)),
            _ => Err(unexpected("a wide function with several results")),
        }
    }
}

fn unexpected(what: &str) -> reencode::Error<anyhow::Error> {
    reencode::Error::UserError(anyhow!("{what}, which the compiler did not write so far"))
}

impl Reencode for Narrowing {
    type Error = anyhow::Error;

    fn func_type(&mut self, kind: wasmparser::FuncType) -> Result<FuncType, reencode::Error<Self::Error>> {
        let further = std::iter::repeat_n(ValType::I32, further(&kind));
        let narrow = reencode::utils::func_type(self, kind)?;
        Ok(FuncType::new(narrow.params().to_vec(), narrow.results().iter().copied().chain(further)))
    }

    fn parse_function_body(
        &mut self,
        code: &mut CodeSection,
        body: FunctionBody<'_>,
    ) -> Result<(), reencode::Error<Self::Error>> {
        let further = self.further_of(self.next);
        let mut function = self.new_function_with_parsed_locals(&body)?;
        let unread = |function: &mut wasm_encoder::Function| {
            for _ in 0..further {
                function.instruction(&Instruction::I32Const(0));
            }
        };
        if further > 0 {
            function.instruction(&Instruction::Block(self.block(self.next)?));
        }
        let mut reader = body.get_operators_reader()?;
        while !reader.eof() {
            let operator = reader.read()?;
            let called = match &operator {
                Operator::Call { function_index } => self.further_of(*function_index as usize),
                Operator::CallIndirect { type_index, .. } => self.further_in(*type_index),
                Operator::Return => {
                    unread(&mut function);
                    0
                }
                Operator::ReturnCall { .. } | Operator::ReturnCallIndirect { .. } => {
                    return Err(unexpected("a tail call"));
                }
                _ => 0,
            };
            function.instruction(&self.instruction(operator)?);
            for _ in 0..called {
                function.instruction(&Instruction::Drop);
            }
        }
        if further > 0 {
            // The body's own end has closed the block.
            unread(&mut function);
            function.instruction(&Instruction::End);
        }
        code.function(&function);
        self.next += 1;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{
        CodeSection, ConstExpr, ElementSection, Elements, EntityType, ExportKind, ExportSection, Function,
        FunctionSection, ImportSection, Module, RefType, TableSection, TableType, TypeSection,
    };

    /// A module whose second function calls the first, directly and by the table; the first takes `arguments` values, gives
    /// back their first, and has every way out.
    fn module(arguments: usize) -> Vec<u8> {
        let mut types = TypeSection::new();
        types.ty().function(vec![ValType::I32; arguments], [ValType::I32]);
        types.ty().function([], [ValType::I32]);
        let mut functions = FunctionSection::new();
        functions.function(0).function(1);
        let mut tables = TableSection::new();
        let table = RefType::FUNCREF;
        tables.table(TableType { element_type: table, table64: false, minimum: 1, maximum: Some(1), shared: false });
        let mut exports = ExportSection::new();
        exports.export("run", ExportKind::Func, 1);
        let mut elements = ElementSection::new();
        elements.active(None, &ConstExpr::i32_const(0), Elements::Functions([0][..].into()));
        let mut wide = Function::new([]);
        wide.instructions()
            .local_get(0)
            .local_get(1)
            .br_if(0)
            .local_get(2)
            .if_(BlockType::Empty)
            .local_get(0)
            .return_()
            .end()
            .end();
        let mut caller = Function::new([]);
        let mut instructions = caller.instructions();
        for _ in 0..arguments {
            instructions.i32_const(7);
        }
        instructions.call(0);
        for _ in 1..arguments {
            instructions.i32_const(8);
        }
        instructions.i32_const(0).call_indirect(0, 0).end();
        let mut code = CodeSection::new();
        code.function(&wide).function(&caller);
        let mut module = Module::new();
        module.section(&types).section(&functions).section(&tables).section(&exports).section(&elements).section(&code);
        module.finish()
    }

    fn widest(wasm: &[u8]) -> usize {
        Narrowing::read(wasm).unwrap().types.iter().map(further).max().unwrap_or(0)
    }

    #[test]
    fn wide_functions_become_narrow_and_stay_valid() {
        for arguments in 3..20 {
            let wasm = module(arguments);
            wasmparser::validate(&wasm).unwrap();
            assert_eq!(widest(&wasm), arguments.saturating_sub(1 + MOST));
            let narrow = pad_results(&wasm).unwrap();
            wasmparser::validate(&narrow).unwrap();
            assert_eq!(widest(&narrow), 0, "{arguments} arguments");
        }
    }

    #[test]
    fn a_narrow_module_stays_as_it_is() {
        let wasm = module(1 + MOST);
        assert_eq!(pad_results(&wasm).unwrap(), wasm);
    }

    #[test]
    fn what_scripts_are_given_cannot_be_wide() {
        let mut types = TypeSection::new();
        types.ty().function(vec![ValType::F64; 1 + MOST], []);
        let mut imports = ImportSection::new();
        imports.import("./page.js", "setTransform", EntityType::Function(0));
        let mut module = Module::new();
        module.section(&types).section(&imports);
        let error = pad_results(&module.finish()).unwrap_err().to_string();
        assert!(error.starts_with("setTransform passes more than 6 values"), "{error}");
    }
}
