//! The traits of `consistory-course`.

use super::External;
use consistory_course::handout::Printer;
use consistory_kernel::ProcessId;
use consistory_scene::Text;
use consistory_session::Session;

impl Printer for External {
    fn text(&self, _: Option<&dyn Session>, _: &Text) -> String {
        unreachable!()
    }

    fn picture(&self, _: &dyn Session, _: Option<ProcessId>) -> String {
        unreachable!()
    }
}
