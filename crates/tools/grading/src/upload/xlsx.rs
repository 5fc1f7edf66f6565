//! Reads the sheets of an Excel workbook (ECMA-376, part 1, section 18), in one pass over each of its parts.
//!
//! A workbook is a ZIP archive of XML files, called parts, which refer to each other through relationships. The
//! `calamine` crate is not used, because it copies a hyperlink's target or a style for each use before a caller can
//! limit the memory. A file of a few kilobytes could then take gigabytes.

use super::archive::Archive;
use super::budget::{Budget, require};
use super::grid::{Area, Grid, Position, Target};
use super::number_format::{Epoch, Format};
use super::xml::{self, Node, Tag};
use crate::spreadsheet::SheetError;
use std::borrow::Cow;
use std::collections::{HashMap, HashSet};

/// The path at which Excel stores the main part.
pub(super) const USUAL_WORKBOOK: &str = "xl/workbook.xml";
/// The types of relationship through which a part is found.
const PART_TYPES: [&str; 3] = ["officeDocument", "sharedStrings", "styles"];
/// The elements for phonetic guides and extensions. Their text is not part of a cell's content.
const SKIPPED: [&str; 2] = ["rPh", "extLst"];

/// The parts of a workbook, which refer to each other by path.
struct Package<'a, 'b> {
    archive: &'a mut Archive<'b>,
    /// The indices of the entries that have been read. An entry may be read only once. Otherwise, many sheets could
    /// refer to one large part, which would be parsed again for each sheet.
    read: HashSet<usize>,
}

/// The targets that one part refers to.
#[derive(Default)]
struct Relationships {
    /// The folder of that part, with a final slash.
    folder: String,
    by_id: HashMap<String, String>,
    by_type: HashMap<&'static str, String>,
}

/// The shared strings and the styles, which the cells of all sheets refer to.
struct Tables {
    strings: Vec<String>,
    /// The id of each cell style's number format.
    styles: Vec<usize>,
    /// The formats that are not built in, by id.
    formats: HashMap<usize, Format>,
    epoch: Epoch,
}

/// The state of reading a sheet.
struct SheetReader<'a> {
    grid: &'a mut Grid,
    tables: &'a Tables,
    /// The targets of the sheet's hyperlinks, by id.
    urls: HashMap<String, String>,
    /// Several cells can share one formula, which then has an id. If such a formula makes a hyperlink, this map has the
    /// link under that id.
    shared_links: HashMap<usize, Target>,
    /// The position of the current cell. After a cell, it moves one column right, because a cell may omit its position.
    at: Position,
    is_row_hidden: bool,
    cell: Cell,
    /// The text of the current element.
    text: String,
}

#[derive(Default)]
struct Cell {
    /// The type of the value. See [`Tables::text_of`].
    kind: Option<String>,
    /// An index into [`Tables::styles`].
    style: usize,
    value: String,
    /// A string that is stored in the cell instead of the shared strings. It overrides `value`.
    inline: String,
    formula: String,
    /// The id of the formula, if the cell shares it with others.
    shared_formula: Option<usize>,
}

pub(super) fn read(archive: &mut Archive<'_>, budget: &mut Budget) -> Result<Vec<Grid>, SheetError> {
    let mut package = Package { archive, read: HashSet::new() };
    let mut sheets = Vec::new();
    let mut epoch = Epoch::Year1900;
    let mut is_workbook = false;
    let workbook = package.relationships("", budget)?.path_of("officeDocument", USUAL_WORKBOOK);
    package.walk(&workbook, |node| {
        match node {
            Node::Start("workbook", _) => is_workbook = true,
            Node::Start("sheet", tag) => {
                let is_hidden = tag.get("state").is_some_and(|state| state != "visible");
                sheets.push((Grid::new(&tag.get("name").unwrap_or_default(), is_hidden, budget)?, tag.get("id")));
            }
            Node::Start("workbookPr", tag) if is_set(tag, "date1904") => epoch = Epoch::Year1904,
            _ => {}
        }
        Ok(())
    })?;
    // A ZIP archive without a workbook is reported like any other binary file.
    require(is_workbook, SheetError::Binary)?;
    let mut relationships = package.relationships(&workbook, budget)?;
    let tables = Tables::read(&mut package, &relationships, epoch, budget)?;
    for (grid, id) in sheets.iter_mut().filter(|(grid, _)| !grid.is_hidden) {
        let target = id.as_ref().and_then(|id| relationships.by_id.remove(id)).ok_or(SheetError::Damaged)?;
        let path = relationships.resolve(&target);
        require(package.archive.find(&path).is_some(), SheetError::Damaged)?;
        let mut reader = SheetReader {
            grid,
            tables: &tables,
            urls: package.relationships(&path, budget)?.by_id,
            shared_links: HashMap::new(),
            at: Position::default(),
            is_row_hidden: false,
            cell: Cell::default(),
            text: String::new(),
        };
        package.walk(&path, |node| reader.visit(node, budget))?;
    }
    Ok(sheets.into_iter().map(|(grid, _)| grid).collect())
}

impl Package<'_, '_> {
    /// Visits the nodes of a part, if there is one with this path.
    fn walk(&mut self, path: &str, visit: impl FnMut(Node<'_>) -> Result<(), SheetError>) -> Result<(), SheetError> {
        let Some(index) = self.archive.find(path) else { return Ok(()) };
        require(self.read.insert(index), SheetError::Damaged)?;
        xml::walk(&self.archive.unpack(index)?, &SKIPPED, visit)
    }

    /// Returns the relationships of the part at `path`. An empty `path` gives the relationships of the package itself.
    fn relationships(&mut self, path: &str, budget: &mut Budget) -> Result<Relationships, SheetError> {
        let file_start = path.rfind('/').map_or(0, |slash| slash + 1);
        let (folder, file) = path.split_at(file_start);
        let mut relationships = Relationships { folder: folder.to_owned(), ..Relationships::default() };
        self.walk(&format!("{folder}_rels/{file}.rels"), |node| {
            if let Node::Start("Relationship", tag) = node
                && let Some(target) = tag.get("Target")
            {
                budget.add_items(1)?;
                // The strict and the transitional variant of the format use different URIs, which end in the same word.
                let uri = tag.get("Type").unwrap_or_default();
                if let Some(kind) = PART_TYPES.into_iter().find(|kind| uri.rsplit('/').next() == Some(kind)) {
                    relationships.by_type.insert(kind, target.clone());
                }
                if let Some(id) = tag.get("Id") {
                    relationships.by_id.insert(id, target);
                }
            }
            Ok(())
        })?;
        Ok(relationships)
    }
}

impl Relationships {
    /// Returns the path of the part of this type, or else `usual`, the path at which Excel stores it.
    fn path_of(&self, kind: &str, usual: &str) -> String {
        self.by_type.get(kind).map_or_else(|| usual.to_owned(), |target| self.resolve(target))
    }

    /// Returns the path within the archive of a relationship's target.
    fn resolve(&self, target: &str) -> String {
        // Some programs write an absolute path without its leading slash, such as `xl/styles.xml`.
        let is_absolute = target.starts_with('/') || target.starts_with(&self.folder);
        let mut components = Vec::new();
        let base = if is_absolute { "" } else { &self.folder };
        for component in base.split('/').chain(target.split('/')) {
            match component {
                "" | "." => {}
                ".." => {
                    components.pop();
                }
                _ => components.push(component),
            }
        }
        components.join("/")
    }
}

impl Tables {
    fn read(
        package: &mut Package<'_, '_>,
        relationships: &Relationships,
        epoch: Epoch,
        budget: &mut Budget,
    ) -> Result<Self, SheetError> {
        let mut tables = Self { strings: Vec::new(), styles: Vec::new(), formats: HashMap::new(), epoch };
        let mut string = String::new();
        let mut is_in_text = false;
        // Each `si` element is one string, whose text is in one or more `t` elements.
        package.walk(&relationships.path_of("sharedStrings", "xl/sharedStrings.xml"), |node| {
            match node {
                Node::Start("t", _) => is_in_text = true,
                Node::Text(text) if is_in_text => string.push_str(text),
                Node::End("t") => is_in_text = false,
                Node::End("si") => {
                    budget.add_items(1)?;
                    tables.strings.push(std::mem::take(&mut string));
                }
                _ => {}
            }
            Ok(())
        })?;
        // The section `numFmts` lists the number formats, and `cellXfs` the styles of cells. Other sections use the
        // same elements for other purposes, and are skipped.
        let mut section = "";
        package.walk(&relationships.path_of("styles", "xl/styles.xml"), |node| {
            match (section, node) {
                (_, Node::Start("numFmts", _)) => section = "numFmts",
                (_, Node::Start("cellXfs", _)) => section = "cellXfs",
                (_, Node::End("numFmts" | "cellXfs")) => section = "",
                ("numFmts", Node::Start("numFmt", tag)) => {
                    let code = tag.get("formatCode").unwrap_or_default();
                    // Charge the budget for the format itself, and for the most parts that parsing its code can give:
                    // one for each character.
                    budget.add_items(1 + code.len())?;
                    if let Some(id) = tag.number("numFmtId") {
                        tables.formats.insert(id, Format::parse(&code));
                    }
                }
                ("cellXfs", Node::Start("xf", tag)) => {
                    budget.add_items(1)?;
                    tables.styles.push(tag.number("numFmtId").unwrap_or(0));
                }
                _ => {}
            }
            Ok(())
        })?;
        Ok(tables)
    }

    /// Returns the text of a cell. Its kind is `s` for a shared string, `b` for a boolean, and `n` or none for a
    /// number. With any other kind, the value is the text itself.
    fn text_of<'a>(&'a self, cell: &'a Cell) -> Result<Cow<'a, str>, SheetError> {
        if !cell.inline.is_empty() {
            return Ok(unescaped(&cell.inline));
        }
        if cell.value.is_empty() {
            return Ok("".into());
        }
        Ok(match cell.kind.as_deref() {
            Some("s") => {
                let string = cell.value.trim().parse().ok().and_then(|index: usize| self.strings.get(index));
                unescaped(string.ok_or(SheetError::Damaged)?)
            }
            Some("b") if cell.value == "0" => "false".into(),
            Some("b") => "true".into(),
            Some("n") | None => {
                let id = self.styles.get(cell.style).copied().unwrap_or(0);
                let format = self.formats.get(&id).unwrap_or(Format::built_in(id));
                format.apply(&cell.value, self.epoch).into()
            }
            Some(_) => unescaped(&cell.value),
        })
    }
}

impl SheetReader<'_> {
    /// Handles one node of a sheet. The element `c` is a cell, with a value `v`, inline text `t` or a formula `f`. The
    /// attribute `r` is the position of a row or a cell. A cell's attribute `t` is its kind, and `s` its style.
    fn visit(&mut self, node: Node<'_>, budget: &mut Budget) -> Result<(), SheetError> {
        match node {
            Node::Start("col", tag) if is_set(tag, "hidden") => {
                let (first, last) = tag.number("min").zip(tag.number("max")).ok_or(SheetError::Damaged)?;
                // The file counts columns from 1, and includes the last.
                self.grid.hide_columns(first.saturating_sub(1)..last, budget)?;
            }
            Node::Start("row", tag) => {
                self.is_row_hidden = is_set(tag, "hidden");
                let row = tag.number("r").map_or(self.at.row, |number| number.saturating_sub(1));
                self.at = Position { row, column: 0 };
            }
            Node::End("row") => {
                if self.is_row_hidden {
                    self.grid.hide_row(self.at.row);
                }
                self.at.row = self.at.row.saturating_add(1);
            }
            Node::Start("c", tag) => {
                if let Some(reference) = tag.get("r") {
                    self.at = position(&reference).ok_or(SheetError::Damaged)?;
                }
                self.cell = Cell { kind: tag.get("t"), style: tag.number("s").unwrap_or(0), ..Cell::default() };
            }
            Node::Start("v" | "t", _) => self.text.clear(),
            Node::Start("f", tag) => {
                self.text.clear();
                self.cell.shared_formula = tag.number("si");
            }
            Node::Text(text) => self.text.push_str(text),
            Node::End("v") => self.cell.value = std::mem::take(&mut self.text),
            Node::End("t") => self.cell.inline.push_str(&std::mem::take(&mut self.text)),
            Node::End("f") => self.cell.formula = std::mem::take(&mut self.text),
            Node::End("c") => self.end_cell(budget)?,
            Node::Start("mergeCell", tag) => self.grid.merge(area(tag).ok_or(SheetError::Damaged)?, budget)?,
            Node::Start("hyperlink", tag) => {
                let url = tag.get("id").and_then(|id| self.urls.get(&id)).map(String::as_str);
                // Excel stores a URL's fragment separately, as the `location`. Either piece may be missing.
                let location = tag.get("location");
                let url = match (url, location) {
                    (Some(url), Some(location)) => format!("{url}#{location}"),
                    (Some(url), None) => url.to_owned(),
                    (None, location) => location.unwrap_or_default(),
                };
                self.grid.add_links(&area(tag).ok_or(SheetError::Damaged)?, &Target::Url(url), budget)?;
            }
            Node::Start(..) | Node::End(_) => {}
        }
        Ok(())
    }

    fn end_cell(&mut self, budget: &mut Budget) -> Result<(), SheetError> {
        let cell = std::mem::take(&mut self.cell);
        self.grid.add(self.at, &self.tables.text_of(&cell)?, budget)?;
        // If several cells share a formula, only the first cell contains it. Remember its link for the later cells.
        let own_target = Target::of_formula(&cell.formula);
        if let Some((id, target)) = cell.shared_formula.zip(own_target.as_ref()) {
            self.shared_links.insert(id, target.clone());
        }
        let shared_target = || cell.shared_formula.and_then(|id| self.shared_links.get(&id));
        if let Some(target) = own_target.as_ref().or_else(shared_target) {
            self.grid.add_link(self.at, target, budget)?;
        }
        self.at.column = self.at.column.saturating_add(1);
        Ok(())
    }
}

fn is_set(tag: Tag<'_>, name: &str) -> bool {
    matches!(tag.get(name).as_deref(), Some("1" | "true"))
}

/// Reads a reference such as `C2`.
fn position(reference: &str) -> Option<Position> {
    let reference = reference.replace('$', "");
    let (letters, digits) = reference.split_at(reference.find(|character: char| !character.is_ascii_alphabetic())?);
    // The letters are a number in base 26, in which `A` is 1.
    let column = letters.bytes().try_fold(0_usize, |column, letter| {
        column.checked_mul(26)?.checked_add(usize::from(letter.to_ascii_uppercase() - b'A') + 1)
    })?;
    Some(Position { row: digits.parse::<usize>().ok()?.checked_sub(1)?, column: column.checked_sub(1)? })
}

/// Reads an element's attribute `ref`, which is a cell such as `A2` or an area such as `A2:B3`.
fn area(tag: Tag<'_>) -> Option<Area> {
    let reference = tag.get("ref")?;
    let (from, to) = reference.split_once(':').unwrap_or((&reference, &reference));
    let (from, to) = position(from).zip(position(to))?;
    let between = |one: usize, other: usize| one.min(other)..one.max(other) + 1;
    Some(Area { rows: between(from.row, to.row), columns: between(from.column, to.column) })
}

/// Decodes Excel's hexadecimal escapes, such as `_x000D_` for a carriage return.
fn unescaped(text: &str) -> Cow<'_, str> {
    if !text.contains("_x") {
        return text.into();
    }
    let mut decoded = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("_x") {
        decoded.push_str(before);
        let escape = after.split_at_checked(4).and_then(|(hex_digits, tail)| {
            let code = u32::from_str_radix(hex_digits, 16).ok()?;
            let character = char::from_u32(code)?;
            Some((character, tail.strip_prefix('_')?))
        });
        if let Some((character, tail)) = escape {
            decoded.push(character);
            rest = tail;
        } else {
            decoded.push_str("_x");
            rest = after;
        }
    }
    (decoded + rest).into()
}
