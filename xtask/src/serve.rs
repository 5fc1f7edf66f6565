//! `cargo xtask serve`: builds the page and serves it on the loopback interface.

use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;

use anyhow::{Result, bail};

use crate::native_tests::Checkout;
use crate::server::Site;
use crate::{progress, trunk};

/// How many consecutive ports to try, starting with the requested one.
const PORT_ATTEMPTS: u16 = 20;

/// Serves the page until interrupted, and reloads it whenever a source file changes. With a protocol's id, the page has
/// only what that protocol needs.
pub(crate) fn with_reloading(port: u16, protocol: Option<&str>) -> Result<()> {
    let mut omitted = Vec::new();
    if let Some(name) = protocol {
        let (id, _) = Checkout::this().find_protocol(name)?;
        omitted = chunks_not_needed_by(&id)?;
        progress::note(&format!("open #/p/{id}; this page cannot load other protocols, the course or the editor."));
    }
    // The listener only finds a free port, and is dropped before Trunk starts.
    let free = on_free_port(port, |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port))?.local_addr())?;
    trunk::serve(free.port(), &omitted)
}

/// Returns the large chunks of `src/split_points` that a protocol's runs do not use.
fn chunks_not_needed_by(id: &str) -> Result<Vec<String>> {
    let mut folders = Checkout::this().protocol_folders()?;
    folders.remove(&id.replace('-', "_"));
    let tools = ["code", "course", "essay", "math", "teaching"].into_iter().chain((id != "isolation").then_some("sql"));
    Ok(folders.iter().map(|folder| format!("protocol_{folder}")).chain(tools.map(str::to_owned)).collect())
}

/// Serves a built page until interrupted.
pub(crate) fn folder(folder: &Path, port: u16) -> Result<()> {
    let server = on_free_port(port, |port| Site::new(folder).start_at(port))?;
    println!("Serving Consistory at {} (press Ctrl-C to stop)", server.address());
    server.wait();
    Ok(())
}

/// Calls `listen` with `port` and its successors until one is not in use.
pub(crate) fn on_free_port<T>(port: u16, listen: impl Fn(u16) -> std::io::Result<T>) -> Result<T> {
    for candidate in (port..=u16::MAX).take(PORT_ATTEMPTS.into()) {
        match listen(candidate) {
            Ok(server) => return Ok(server),
            Err(error) if error.kind() == std::io::ErrorKind::AddrInUse => {}
            Err(error) => bail!("could not listen on port {candidate}: {error}; choose another with --port"),
        }
    }
    bail!("all {PORT_ATTEMPTS} ports starting at {port} are in use; choose another with --port")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_for_one_protocol_keeps_the_chunks_of_its_runs() {
        let omitted = |id, chunk: &str| chunks_not_needed_by(id).unwrap().contains(&chunk.to_owned());
        assert!(omitted("multi-paxos", "protocol_paxos") && omitted("multi-paxos", "sql"));
        assert!(!omitted("multi-paxos", "protocol_multi_paxos") && !omitted("isolation", "sql"));
    }
}
