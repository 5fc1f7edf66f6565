//! A `WebDriver` server process, which is killed together with its browser when it is dropped.

use std::fs::File;
use std::io::{BufRead, BufReader};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use crate::engine::Engine;

/// A shell script that waits for its standard input to close, kills the process group `$0` and deletes the directory `$1`.
///
/// The input also closes if the suite itself is killed. The script briefly waits for the group to exit, because its
/// processes write to the directory.
const REAPER: &str = r#"cat >/dev/null; kill -s KILL -- "-$0"
for _ in 1 2 3 4 5 6 7 8 9 10; do kill -s 0 -- "-$0" || break; sleep 0.05; done
rm -rf -- "$1""#;

/// The file that receives the output of the driver and its browser.
const OUTPUT: &str = "output.log";

/// A running `WebDriver` server.
pub(crate) struct Driver {
    /// The members of the process group that are children of the suite, starting with its leader.
    processes: Vec<Child>,
    reaper: Child,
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
            .env("TMPDIR", &directory)
            .stdin(Stdio::null())
            .stdout(output.try_clone().expect("duplicate a file descriptor"))
            .stderr(output)
            // A new process group, so that the driver can be killed together with its children.
            .process_group(0);
        let mut processes = Vec::new();
        if engine == Engine::WebKit {
            let (server, display) = start_display();
            command.env("DISPLAY", display).process_group(server.id().cast_signed());
            processes.push(server);
        }
        match command.spawn() {
            Ok(process) => processes.push(process),
            Err(error) => {
                for server in &mut processes {
                    // The panic below reports the error that matters.
                    let _ = server.kill();
                }
                panic!("could not start {}: {error}", program.display());
            }
        }
        let reaper = Command::new("sh")
            .args(["-c", REAPER, &processes[0].id().to_string()])
            .arg(&directory)
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            // A new process group, so that the reaper survives Ctrl-C.
            .process_group(0)
            .spawn()
            .expect("start a shell");
        Self { processes, reaper, socket, directory }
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

impl Drop for Driver {
    fn drop(&mut self) {
        drop(self.reaper.stdin.take());
        for process in self.processes.iter_mut().chain([&mut self.reaper]) {
            // Waiting fails only for a process that is already gone.
            let _ = process.wait();
        }
    }
}

/// Starts a virtual X display in a new process group, and returns the server and the display's name.
///
/// `WebKitGTK` has no headless mode. Browsers that shared a display would take the keyboard focus from each other.
fn start_display() -> (Child, String) {
    // With `-displayfd 1` the server picks a free display and prints its number once it accepts connections.
    let mut server = Command::new("Xvfb")
        .args(["-displayfd", "1", "-screen", "0", "1440x1000x24", "-nolisten", "tcp"])
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .process_group(0)
        .spawn()
        .expect("start Xvfb, the virtual display that WebKit needs");
    let number = BufReader::new(server.stdout.take().expect("the output is piped")).lines().next().and_then(Result::ok);
    (server, format!(":{}", number.expect("Xvfb exited early; `Xvfb -displayfd 1` shows why")))
}

/// Returns a port that was free a moment ago. Not every driver can pick a port itself and report it.
fn free_socket() -> SocketAddr {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("loopback has a free port");
    listener.local_addr().expect("a bound socket has an address")
}
