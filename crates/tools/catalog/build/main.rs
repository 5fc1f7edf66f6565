//! Compiles the protocols' documents, the glossary, the questions, the tools, the searchable parameters and the thumbnails into static data.

mod articles;
mod cards;
mod folders;
mod glossary;
mod overview;
mod parameters;
mod questions;

use std::error::Error;
use std::path::PathBuf;

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// What separates the items of a list that is compiled to one string, which needs no pointer per item.
const SEPARATOR: &str = "|";

fn main() -> Result<()> {
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    let protocols = folders::protocols()?;
    let glossary = glossary::read()?;
    for language in ["en", "zh"] {
        std::fs::write(out.join(format!("articles.{language}.rs")), articles::compile(&protocols, language)?)?;
        std::fs::write(out.join(format!("glossary.{language}.rs")), glossary::compile(&glossary, language)?)?;
    }
    let [questions, question_pages] = questions::compile()?;
    std::fs::write(out.join("questions.rs"), questions)?;
    std::fs::write(out.join("question-pages.rs"), question_pages)?;
    std::fs::write(out.join("tools.rs"), cards::compile("tools.yml")?)?;
    std::fs::write(out.join("keywords.rs"), glossary::compile_keywords(&glossary))?;
    std::fs::write(out.join("parameters.rs"), parameters::compile(&protocols)?)?;
    std::fs::write(out.join("systems.rs"), overview::systems(&protocols)?)?;
    std::fs::write(out.join("thumbnails.rs"), overview::thumbnails()?)?;
    Ok(())
}
