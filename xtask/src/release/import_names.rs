//! Shortens the names by which the page's main wasm module imports functions from wasm-bindgen's script.
//!
//! wasm-bindgen ends each name with a hash, which does not compress and is downloaded twice: in the module and in the
//! script. A minifier cannot change the names, because it sees only the script.

use anyhow::{Result, anyhow, ensure};
use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{ImportSection, Module};
use wasmparser::{ImportSectionReader, Parser};

/// The start of every name that has a hash.
const PREFIX: &str = "__wbg_";

/// Returns the script and the module with the hashed names replaced by numbered ones.
pub(super) fn shorten(script: &str, wasm: &[u8]) -> Result<(String, Vec<u8>)> {
    let mut renamer = Renamer { script: script.to_owned() };
    let mut module = Module::new();
    renamer
        .parse_core_module(&mut module, Parser::new(0), wasm)
        .map_err(|error| anyhow!("could not shorten the names of the imports: {error}"))?;
    Ok((renamer.script, module.finish()))
}

struct Renamer {
    script: String,
}

impl Renamer {
    /// Renames an import in the script, and returns its new name.
    fn rename(&mut self, name: &str, index: u32) -> Result<String> {
        if !name.starts_with(PREFIX) {
            return Ok(name.to_owned());
        }
        ensure!(
            self.script.matches(name).count() == 1,
            "the script does not name {name} exactly once; update xtask/src/release/import_names.rs"
        );
        let short = format!("i{index}");
        self.script = self.script.replace(name, &short);
        Ok(short)
    }
}

impl Reencode for Renamer {
    type Error = anyhow::Error;

    fn parse_import_section(
        &mut self,
        imports: &mut ImportSection,
        section: ImportSectionReader<'_>,
    ) -> Result<(), reencode::Error<Self::Error>> {
        for import in section.into_imports() {
            let import = import?;
            // This import's index is the number of imports that have been written so far.
            let index = imports.len();
            let name = self.rename(import.name, index).map_err(reencode::Error::UserError)?;
            imports.import(import.module, &name, self.entity_type(import.ty)?);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{EntityType, TypeSection};

    fn module(names: &[&str]) -> Vec<u8> {
        let mut types = TypeSection::new();
        types.ty().function([], []);
        let mut imports = ImportSection::new();
        for name in names {
            imports.import("./page.js", name, EntityType::Function(0));
        }
        let mut module = Module::new();
        module.section(&types).section(&imports);
        module.finish()
    }

    #[test]
    fn hashed_names_change_alike_in_the_script_and_the_module() {
        let wasm = module(&["__wbg_now_01ab", "__wasm_split_load_tools", "__wbg_now_23cd"]);
        let (script, wasm) = shorten("function __wbg_init() { __wbg_now_23cd: b, __wbg_now_01ab: a }", &wasm).unwrap();
        assert_eq!(script, "function __wbg_init() { i2: b, i0: a }");
        assert_eq!(wasm, module(&["i0", "__wasm_split_load_tools", "i2"]));
    }

    #[test]
    fn a_name_that_is_missing_or_repeated_in_the_script_is_an_error() {
        for script in ["", "__wbg_now_01ab __wbg_now_01abc"] {
            let error = shorten(script, &module(&["__wbg_now_01ab"])).unwrap_err().to_string();
            assert!(error.contains("does not name __wbg_now_01ab exactly once"), "{error}");
        }
    }
}
