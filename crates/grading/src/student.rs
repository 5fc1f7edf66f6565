//! Who handed in a submission, as far as its row or its file's name tells.

/// What is known about an author. A field that is not known is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Student {
    pub(crate) name: String,
    pub(crate) email: String,
    pub(crate) login: String,
    /// The number that the school has given them.
    pub(crate) number: String,
    /// Their user id in Canvas.
    pub(crate) canvas_id: String,
    /// Their number in one Moodle assignment.
    pub(crate) participant: String,
}

impl Student {
    /// Reads the cells of a row that are neither empty nor links. `titles` are those of all columns, in lower case.
    pub(crate) fn of_row(titles: &[String], cells: &[(usize, &str)]) -> Self {
        let has = |title: &str| titles.iter().any(|own| own == title);
        let under = |wanted: &[&str]| {
            wanted
                .iter()
                .find_map(|title| cells.iter().find(|(column, _)| titles[*column] == *title))
                .map(|(_, cell)| *cell)
        };
        let is_canvas = has("section_id") || has("sis login id");
        // A form that records a start time numbers its responses, not the students.
        let id = under(&["id"]).filter(|_| !has("start time") && !has("开始时间"));
        let identifier = under(&["identifier", "识别码", "标识符"]);
        let participant =
            ["Participant ", "参与者", "参与人"].iter().find_map(|prefix| identifier?.strip_prefix(prefix));
        let number = under(&["id number", "student id", "student number", "sis user id", "sis_id", "学号"]);
        let untitled = cells.iter().filter(|(column, _)| titles[*column].starts_with("column ")).map(|(_, cell)| *cell);
        let email = under(&["email address", "email", "e-mail", "邮箱", "电子邮件", "电子邮件地址", "email地址"])
            .into_iter()
            .chain(untitled)
            .find(|cell| cell.contains('@') && !cell.contains(' '));
        let parts = under(&["first name", "姓"]).zip(under(&["last name", "surname", "名"]));
        let name = under(&["full name", "student name", "name", "student", "姓名", "全名"]).map(str::to_owned);
        let owned = |cell: Option<&str>| cell.unwrap_or_default().to_owned();
        let mut student = Self {
            name: name.or(parts.map(|(first, last)| format!("{first} {last}"))).unwrap_or_default(),
            email: owned(email),
            login: owned(under(&["username", "login", "sis login id", "用户名"])),
            number: owned(number.or(id.filter(|_| !is_canvas))),
            canvas_id: owned(id.filter(|_| is_canvas)),
            participant: owned(participant),
        };
        if student.key().is_none() {
            let is_time = |cell: &&str| cell.contains([':', '/']) && cell.contains(|one: char| one.is_ascii_digit());
            student.name =
                cells.iter().map(|(_, cell)| *cell).filter(|cell| !is_time(cell)).collect::<Vec<_>>().join(", ");
        }
        student
    }

    fn identifiers(&self) -> impl Iterator<Item = &String> {
        [&self.participant, &self.canvas_id, &self.email, &self.login, &self.number]
            .into_iter()
            .filter(|id| !id.is_empty())
    }

    /// Returns what all submissions of this student have in common, or `None` if they are anonymous.
    pub(crate) fn key(&self) -> Option<String> {
        Some(self.identifiers().next().unwrap_or(&self.name).to_lowercase()).filter(|key| !key.is_empty())
    }

    /// Returns the name and one identifier, as far as they are known.
    pub(crate) fn label(&self) -> String {
        let known = Some(&self.name).filter(|name| !name.is_empty()).into_iter().chain(self.identifiers().last());
        known.map(String::as_str).collect::<Vec<_>>().join(", ")
    }
}
