//! `consistory lesson`, and grading against a challenge.

use crate::command::{consistory, run_cli_with_input, temp_file};
use consistory_sampling as sampling;
use std::collections::BTreeSet;

const TEACHING: &str = include_str!("../../../../docs/teaching.md");

/// Returns the lesson and the challenge in the manual.
fn documented() -> [&'static str; 2] {
    let blocks: Vec<&str> =
        TEACHING.split("````markdown\n").skip(1).filter_map(|rest| rest.split("````").next()).collect();
    blocks.try_into().expect("two examples")
}

#[test]
fn the_whole_course_passes_the_check() {
    let content = concat!(env!("CARGO_MANIFEST_DIR"), "/../course/content");
    let folders = std::fs::read_dir(content).unwrap().map(|folder| folder.unwrap().path());
    let files = folders.flat_map(|folder| std::fs::read_dir(folder).unwrap());
    let files: BTreeSet<String> = files.map(|file| file.unwrap().path().display().to_string()).collect();
    assert!(files.len() >= 2 * (33 + 77));
    let files = sampling::of(files);
    let output = consistory(["lesson", "check"].into_iter().chain(files.iter().map(String::as_str)));
    assert_eq!((output.status, output.out.matches(": ok (").count()), (0, files.len()), "{}", output.out);
}

#[test]
fn the_first_lesson_of_the_manual_behaves_as_it_says() {
    let [lesson, _] = documented();
    let output = run_cli_with_input("lesson check -", lesson);
    assert_eq!((output.status, output.out.ends_with("ok (steps: 3, questions: 1)\n")), (0, true), "{}", output.out);
    let output = run_cli_with_input("lesson check -", &lesson.replace("crash n3", "crash n1"));
    assert_eq!(output.status, 1);
    assert!(output.out.contains(":29:1: This answer is marked as right, but the run disagrees."), "{}", output.out);
    assert_eq!(consistory(["lesson", "check", "no-such-file.md"]).status, 2);
}

#[test]
fn a_challenge_grades_as_a_file_and_as_a_link() {
    let file = temp_file("challenge.md", documented()[1]);
    assert_eq!(consistory(["lesson", "check", &file]).status, 0);
    let link = consistory(["lesson", "link", &file]).out;
    let start = "protocol raft\nset nodes=3 clients=0 seed=1\nat 20ms timeout n2\n";
    for (action, status) in
        [("at 100ms timeout n1", 0), ("at 100ms timeout n3", 1), ("at 30ms crash n2\ntimeout n1", 1)]
    {
        let submission = temp_file("attempt.scn", &format!("{start}{action}\n"));
        for assignment in [&file, link.trim()] {
            assert_eq!(consistory(["run", &submission, "--from", assignment]).status, status, "{action}");
        }
    }
}
