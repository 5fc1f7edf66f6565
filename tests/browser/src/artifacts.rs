//! The files that a failed test leaves for debugging.

use std::path::PathBuf;

use consistory_site::repository;

/// The directory `target/browser-failures/<test name>/`.
pub(crate) struct Artifacts(PathBuf);

impl Artifacts {
    /// Creates an empty directory for the current test, whose name the test runner gives to its thread.
    pub(crate) fn create() -> Self {
        let target = std::env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into());
        let test = std::thread::current().name().unwrap_or("unnamed").replace("::", "-");
        let directory = repository::root().join(target).join("browser-failures").join(test);
        // If this fails, `save` reports an error for each file.
        let _ = repository::empty(&directory);
        Self(directory)
    }

    /// Writes a file and adds its path to the test's failure output. Never panics, because it runs during unwinding.
    pub(crate) fn save(&self, name: &str, content: &[u8]) {
        let path = self.0.join(name);
        match repository::write(&path, content) {
            Ok(()) => eprintln!("saved {}", path.display()),
            Err(error) => eprintln!("{error:#}"),
        }
    }
}
