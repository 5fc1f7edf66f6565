//! Workbooks and the archives of learning platforms, from their bytes to the files of grades.

use super::{FILES_MAX, UNPACKED_MAX, read, select};
use crate::gradebook::{Platform, export};
use crate::report::Row;
use crate::spreadsheet::{Options, SheetError};
use crate::{Criteria, Grader, english};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use std::io::{Cursor, Write};

/// Two runs that have a leader at their end, and one that has none.
const PASS: &str = "https://c.example/#/p/raft/start?nodes=3";
const OTHER: &str = "https://c.example/#/p/raft/start?nodes=4";
const FAIL: &str = "https://c.example/#/p/raft/start?latency=const:9s";

fn zip(files: &[(&str, &str)]) -> Vec<u8> {
    let mut writer = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        writer.start_file(*name, zip::write::SimpleFileOptions::default()).unwrap();
        writer.write_all(content.as_bytes()).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

fn xlsx(sheet: &str) -> Vec<u8> {
    let relation = |kind: &str, target: &str| {
        let kind = format!("http://schemas.openxmlformats.org/officeDocument/2006/relationships/{kind}");
        format!("<Relationships><Relationship Id='r1' Type='{kind}' Target='{target}'/></Relationships>")
    };
    zip(&[
        ("_rels/.rels", &relation("officeDocument", "xl/workbook.xml")),
        ("xl/workbook.xml", "<workbook><sheets><sheet name='A' r:id='r1'/></sheets></workbook>"),
        ("xl/_rels/workbook.xml.rels", &relation("worksheet", "worksheets/a.xml")),
        ("xl/worksheets/_rels/a.xml.rels", &relation("hyperlink", "https://c.example/")),
        ("xl/sharedStrings.xml", &format!("<sst><si><t>id</t></si><si><t>link</t></si><si><t>{FAIL}</t></si></sst>")),
        ("xl/worksheets/a.xml", &format!("<worksheet>{sheet}</worksheet>")),
    ])
}

const XLSX: &str = "<sheetData><row><c r='A1' t='s'><v>0</v></c><c r='C1' t='s'><v>1</v></c></row>
    <row><c r='A2'><v>20260001</v></c><c r='C2' t='inlineStr'><is><t>my run</t></is></c></row>
    <row><c r='A4'><v>20260002</v></c><c r='C4' t='s'><v>2</v></c></row></sheetData>
    <hyperlinks><hyperlink ref='C2' r:id='r1' location='/p/raft/start'/></hyperlinks>";

fn ods(tables: &str) -> Vec<u8> {
    let names = [
        ("ROW", "table:table-row"),
        ("CELL", "table:table-cell"),
        ("DOWN", "table:number-rows-repeated"),
        ("RIGHT", "table:number-columns-repeated"),
    ];
    zip(&[
        ("mimetype", ""),
        ("content.xml", &names.iter().fold(tables.to_owned(), |xml, (short, long)| xml.replace(short, long))),
    ])
}

const ODS: &str = "<table:table><ROW><CELL>Notes</CELL></ROW></table:table>
    <table:table><ROW><CELL>id</CELL><CELL/><CELL>link</CELL><CELL RIGHT='16000'/></ROW>
    <ROW><CELL><office:annotation>late</office:annotation><text:p>20260001</text:p></CELL><CELL/>
    <CELL><text:a xlink:href='https://c.example/#/p/raft/start'>my run</text:a></CELL></ROW><ROW/>
    <ROW><CELL>20260002</CELL><CELL/><CELL>#/p/raft/start?seed=4&amp;latency=const:9s</CELL></ROW>
    <ROW DOWN='1000000'><CELL RIGHT='16000'/></ROW></table:table>";

fn grade(bytes: impl AsRef<[u8]>) -> Vec<Row> {
    let grader = Grader::new(Criteria { expected: vec!["leader".to_owned()], ..Criteria::default() }).unwrap();
    let upload = read("file", bytes.as_ref(), Options::default()).unwrap();
    let mut rows: Vec<Row> = upload.submissions.iter().map(|one| grader.row(one)).collect();
    grader.finish(&mut rows);
    rows
}

fn results(rows: &[Row]) -> Vec<(&str, Option<bool>)> {
    rows.iter().map(|row| (row.submission.name.as_str(), row.is_reached)).collect()
}

#[test]
fn both_kinds_of_workbook_are_lists() {
    for rows in [grade(xlsx(XLSX)), grade(ods(ODS))] {
        assert_eq!(results(&rows), [("20260001", Some(true)), ("20260002", Some(false))]);
        assert_eq!(rows[1].submission.place, "file:4");
    }
}

#[test]
fn a_canvas_archive_becomes_a_canvas_gradebook() {
    let page = format!("<!DOCTYPE html>\n<title>Task 2: Student A</title>\n<a href=\"{PASS}\">my run</a>");
    assert_eq!(results(&grade(&page)), [("Student A", Some(true))]);
    let rows = grade(zip(&[
        ("a_LATE_11_text.html", &page),
        ("b_12_7_run.txt", FAIL),
        ("b_12_8_a.png", "\0"),
        ("c_13_9_run.pdf", "%PDF"),
        ("__MACOSX/._a", ""),
    ]));
    assert_eq!(results(&rows), [("Student A, 11", Some(true)), ("b, 12", Some(false)), ("c, 13", None)]);
    let file = export(&rows, Platform::Canvas, "Task 2", 5, &english).unwrap();
    assert_eq!(
        file.csv,
        "Student,ID,SIS User ID,SIS Login ID,Section,Task 2\nPoints Possible,,,,,5\nStudent A,11,,,,5\nb,12,,,,0\n"
    );
    assert!(english(&file.notes[1]).contains("c_13_9_run.pdf"));
    assert!(export(&rows, Platform::Moodle, "", 5, &english).is_err());
}

#[test]
fn a_moodle_archive_becomes_a_worksheet() {
    let rows = grade(zip(&[
        ("Task/学生 甲_7_assignsubmission_onlinetext/onlinetext.html", "<p>See the file.</p>"),
        ("Task/学生 甲_7_assignsubmission_file_/run.scn", "protocol raft\nrun 1s"),
        ("Task/=B_8_assignsubmission_onlinetext_onlinetext.html", PASS),
    ]));
    let expected = "Identifier,Full name,Grade,Last modified (grade),Feedback comments\nParticipant 7,学生 甲,5,,\nParticipant 8,'=B,5,,\n";
    assert_eq!(export(&rows, Platform::Moodle, "", 5, &english).unwrap().csv, expected);
}

#[test]
fn a_blackboard_attempt_and_a_plain_folder_are_one_row_each() {
    let receipt = "Name: Student A (s_1)\r\nAssignment: Task\r\nDate Submitted: today\r\nCurrent Grade: none\r\n\r\n";
    assert_eq!(results(&grade(format!("{receipt}<p>{PASS}</p>"))), [("Student A, s_1", Some(true))]);
    let rows = grade(zip(&[
        ("Task_s_1_attempt_2026-10-05-10-15-00.txt", receipt),
        ("Task_s_1_attempt_2026-10-05-10-15-00_run.txt", PASS),
        ("s.2/run.txt", FAIL),
        ("s.3/run.txt", OTHER),
    ]));
    assert_eq!(results(&rows), [("Student A, s_1", Some(true)), ("s.2", Some(false)), ("s.3", Some(true))]);
}

#[test]
fn a_student_keeps_the_best_grade_and_does_not_copy_from_themselves() {
    let list = format!(
        "Timestamp,Email Address,Link\n9:00,a@x,{PASS}\n9:01,b@x,{PASS}\n9:02,A@x,{PASS}\n9:03,a@x,{FAIL}\n9:04,,{OTHER}"
    );
    let rows = grade(zip(&[("form.csv", &list)]));
    let is_copy = |row: &Row| row.why(&english).contains("duplicate of a@x (file:2)");
    assert_eq!(rows.iter().map(is_copy).collect::<Vec<_>>(), [false, true, false, false, false]);
    assert!(rows[0].why(&english).contains("also handed in by b@x"));
    assert_eq!(
        export(&rows, Platform::Moodle, "Task", 5, &english).unwrap().csv,
        "Email address,Full name,Task,Feedback\na@x,,5,\nb@x,,5,\n"
    );
}

#[test]
fn a_link_to_the_course_does_not_hide_the_solution() {
    let lesson = "https://c.example/#/course/lesson/cap";
    let rows = grade(format!("id,link\na,I read {lesson} first: {PASS}\nb,{PASS} after {lesson}\nc,{lesson}"));
    assert_eq!(results(&rows), [("a", Some(true)), ("b", Some(true)), ("c", None)]);
}

#[test]
fn a_small_file_cannot_expand_without_limit() {
    let error = |bytes: &[u8]| read("", bytes, Options::default()).unwrap_err();
    assert_eq!(error(&ods("<ROW DOWN='999999999'><CELL>a</CELL></ROW>")), SheetError::TooManyRows);
    assert_eq!(error(&ods("<ROW DOWN='40000'><CELL RIGHT='400'/><CELL>a</CELL></ROW>")), SheetError::TooLarge);
    assert_eq!(error(&xlsx(&XLSX.replace("C4", "XFD4"))), SheetError::TooManyColumns(4));
    for (size, expected) in [(UNPACKED_MAX + 1, SheetError::ArchiveTooLarge), (1, SheetError::Damaged)] {
        let mut bytes = xlsx(XLSX);
        let declared = bytes.windows(4).rposition(|start| start == b"PK\x01\x02").unwrap() + 24;
        bytes[declared..][..4].copy_from_slice(&size.to_le_bytes()[..4]);
        assert_eq!(error(&bytes), expected);
    }
    assert!(
        select(&vec![(String::new(), 0); FILES_MAX + 1]).is_err()
            && select(&vec![(String::new(), 1 << 20); 65]).is_err()
    );
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_damaged_workbook_gives_rows_or_an_error(at in any::<prop::sample::Index>(), insert in "[<>/'&9A值]{1,12}", byte in any::<u8>()) {
        let changed = |xml: &str| [&xml[..at.index(xml.len())], &insert, &xml[at.index(xml.len())..]].concat();
        let mut packed = xlsx(XLSX);
        *at.get_mut(&mut packed) = byte;
        for bytes in [xlsx(&changed(XLSX)), ods(&changed(ODS)), packed] {
            prop_assert!(read("", &bytes, Options::default()).ok().is_none_or(|upload| (1..=6).contains(&upload.submissions.len())));
        }
    }

    #[test]
    fn no_file_name_loses_its_submission(name in "(_|7|-|值|a/|_assignsubmission_|2026-10-05-10-15-00|text.html){0,8}") {
        let upload = read("", &zip(&[(&format!("{name}x"), PASS), ("other.txt", OTHER)]), Options::default()).unwrap();
        prop_assert_eq!(upload.submissions.iter().filter(|one| one.source.is_ok()).count(), 2);
    }
}
