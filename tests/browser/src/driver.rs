//! A `WebDriver` server process, which is killed together with its browser when it is dropped.

use std::fs::File;
use std::io::{BufRead, BufReader};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use crate::engine::Engine;
use crate::process_group::ProcessGroup;

/// The file that receives the output of the driver and its browser.
const OUTPUT: &str = "output.log";

/// The environment of `WebKitGTK`.
const WEBKIT_SETTINGS: [(&str, &str); 4] = [
    // Running as root in a virtual display, it has no GPU and cannot use its sandbox.
    ("WEBKIT_DISABLE_COMPOSITING_MODE", "1"),
    ("WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS", "1"),
    // In compiled wasm, version 2.50 on x86-64 moves the stack pointer above a function's locals for one instruction after
    // each call. A signal at that moment, such as those that its own threads send, overwrites them, and the page then
    // stops or misbehaves. So it only interprets wasm: the build works around the interpreter's form of this bug.
    ("JSC_useBBQJIT", "0"),
    ("JSC_useOMGJIT", "0"),
];

/// A running `WebDriver` server.
pub(crate) struct Driver {
    _processes: ProcessGroup,
    socket: SocketAddr,
    directory: PathBuf,
}

impl Driver {
    /// Starts an engine's driver on a free port. It may not be listening yet when this returns.
    pub(crate) fn start(engine: Engine) -> Self {
        let socket = free_socket();
        let directory = tempfile::tempdir().expect("create a temporary directory").keep();
        let output = File::options().create(true).append(true).open(directory.join(OUTPUT));
        let output = output.expect("the temporary directory is writable");
        let (program, arguments) = engine.driver(socket.port());
        let mut command = Command::new(&program);
        command
            .args(arguments)
            // The driver creates browser profiles there.
            .envs(["TMPDIR", "TMP", "TEMP"].map(|name| (name, &directory)))
            .stdin(Stdio::null())
            .stdout(output.try_clone().expect("duplicate a file descriptor"))
            .stderr(output);
        if engine == Engine::Firefox && cfg!(target_os = "linux") {
            // Firefox refuses to run as root in another user's home folder, which a CI container may have.
            command.env("HOME", &directory);
        }
        let mut processes = ProcessGroup::new(&directory);
        if engine == Engine::WebKit {
            command.env("DISPLAY", start_display(&mut processes)).envs(WEBKIT_SETTINGS);
        }
        if let Err(error) = processes.spawn(&mut command) {
            panic!("could not start {}: {error}", program.display());
        }
        Self { _processes: processes, socket, directory }
    }

    /// Returns whether the driver accepts connections yet.
    pub(crate) fn is_listening(&self) -> bool {
        TcpStream::connect_timeout(&self.socket, Duration::from_secs(1)).is_ok()
    }

    pub(crate) fn address(&self) -> String {
        format!("http://{}", self.socket)
    }

    /// Returns a temporary directory that is deleted with the driver.
    pub(crate) fn directory(&self) -> &Path {
        &self.directory
    }

    /// Returns what the driver and its browser have printed since the last [`Driver::clear_output`].
    pub(crate) fn output(&self) -> Vec<u8> {
        std::fs::read(self.directory.join(OUTPUT)).unwrap_or_default()
    }

    pub(crate) fn clear_output(&self) {
        File::create(self.directory.join(OUTPUT)).expect("the temporary directory is writable");
    }
}

/// Starts a virtual X display, and returns its name.
///
/// `WebKitGTK` has no headless mode. Browsers that shared a display would take the keyboard focus from each other.
fn start_display(processes: &mut ProcessGroup) -> String {
    // With `-displayfd 1` the server picks a free display and prints its number once it accepts connections.
    let mut command = Command::new("Xvfb");
    command.args(["-displayfd", "1", "-screen", "0", "1440x1000x24", "-nolisten", "tcp"]);
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null());
    let server = processes.spawn(&mut command).expect("start Xvfb, the virtual display that WebKit needs");
    let number = BufReader::new(server.stdout.take().expect("the output is piped")).lines().next().and_then(Result::ok);
    format!(":{}", number.expect("Xvfb exited early; `Xvfb -displayfd 1` shows why"))
}

/// Returns a port that was free a moment ago. Not every driver can pick a port itself and report it.
fn free_socket() -> SocketAddr {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("loopback has a free port");
    listener.local_addr().expect("a bound socket has an address")
}
