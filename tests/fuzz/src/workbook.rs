//! Fuzzes the readers of workbooks and archives.
//!
//! An input is a list of files, separated by zero bytes. Each file is a line with its path, followed by its content.
//! [`check`] packs the files into an archive, because mutating an archive directly would only break its checksum.

use consistory_grading::spreadsheet::Options;
use consistory_grading::{english, upload};
use std::io::{Cursor, Write};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

/// Reads an input as an upload to the grader. Returns whether it was accepted.
pub(crate) fn check(input: &[u8]) -> bool {
    let Some(archive) = pack(input) else { return false };
    let file_name = "list";
    match upload::read(file_name, &archive, Options::default()) {
        Ok(upload) => {
            assert!(!upload.submissions.is_empty());
            assert!(upload.notes.iter().all(|note| !english(&note.text).is_empty()));
            true
        }
        Err(error) => {
            assert!(!english(&error.text()).is_empty());
            false
        }
    }
}

fn pack(input: &[u8]) -> Option<Vec<u8>> {
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    for file in input.split(|byte| *byte == 0) {
        let newline = file.iter().position(|byte| *byte == b'\n')?;
        let path = &file[..newline];
        let content = &file[newline + 1..];
        writer.start_file(str::from_utf8(path).ok()?, options).ok()?;
        writer.write_all(content).ok()?;
    }
    Some(writer.finish().ok()?.into_inner())
}

/// Returns the inputs that the fuzzer starts from: a minimal `.xlsx` workbook, a minimal `.ods` workbook, and an
/// archive of students' files.
pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let excel = [
        "_rels/.rels\n<Relationships><Relationship Id='a' Type='x/officeDocument' Target='/xl/workbook.xml'/></Relationships>",
        "xl/workbook.xml\n<workbook><workbookPr date1904='1'/><sheet name='A' state='visible' r:id='s'/></workbook>",
        "xl/_rels/workbook.xml.rels\n<Relationships><Relationship Id='s' Target='../xl/s.xml'/></Relationships>",
        "xl/_rels/s.xml.rels\n<Relationships><Relationship Id='u' Target='https://example.org/'/></Relationships>",
        "xl/sharedStrings.xml\n<sst><si><t>Student ID</t></si><si><r><t>li</t></r><t>nk_x000D_</t></si></sst>",
        "xl/styles.xml\n<styleSheet><numFmts><numFmt numFmtId='164' formatCode='000-00;[h]:mm \"a\"'/></numFmts>\
         <cellXfs><xf numFmtId='22'/><xf numFmtId='164'/></cellXfs></styleSheet>",
        "xl/s.xml\n<worksheet><col min='3' max='4' hidden='1'/><row r='1'><c r='A1' t='s'><v>0</v></c><c t='s'><v>1</v></c></row>\
         <row hidden='1'><c s='1'><v>7001</v></c><c t='inlineStr'><is><t>run</t></is></c><c><v>46000.5</v></c></row>\
         <row><c/><c t='str'><f si='0'>HYPERLINK(\"#/p/\"&amp;\"abd\")</f><v>a</v></c></row>\
         <mergeCell ref='A2:A3'/><hyperlink ref='B2' r:id='u' location='/p/raft'/></worksheet>",
    ];
    let open_document = [
        "mimetype\n",
        "content.xml\n<style name='h'><table-properties display='false'/></style><table name='A' style-name='v'>\
         <table-column visibility='collapse' number-columns-repeated='1'/>\
         <table-row><table-cell><p>Name</p></table-cell><table-cell number-columns-repeated='2'><p>link</p></table-cell></table-row>\
         <table-row number-rows-repeated='2'><table-cell number-rows-spanned='2' value-type='float' value='7'><p>A<s c='2'/>B</p></table-cell>\
         <table-cell formula='of:=HYPERLINK(\"#/p/abd\")'><a href='https://example.org/#/p/raft'>run</a></table-cell>\
         <covered-table-cell/></table-row></table>",
    ];
    let student_files =
        ["s01/link.txt\n#/p/raft", "s02/a.md\n#/p/abd", "Ann_12_assignsubmission_file/run.scn\nprotocol raft"];
    let join_files = |files: &[&str]| files.join("\0").into_bytes();
    vec![join_files(&excel), join_files(&open_document), join_files(&student_files)]
}
