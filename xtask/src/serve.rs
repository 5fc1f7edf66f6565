//! `cargo xtask serve`: builds the page and serves it on the loopback interface.

use std::net::{Ipv4Addr, TcpListener};

use anyhow::{Result, bail};

use crate::arguments::Profile;
use crate::server::Site;
use crate::trunk;
use crate::{page, repository};

/// How many consecutive ports to try, starting with the requested one.
const PORT_ATTEMPTS: u16 = 20;

/// Builds and serves until interrupted.
pub(crate) fn run(port: u16, profile: Profile) -> Result<()> {
    if profile == Profile::Dev {
        // The listener only finds a free port, and is dropped before Trunk starts.
        let free = on_free_port(port, |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port))?.local_addr())?;
        return trunk::serve(free.port());
    }
    page::build()?;
    let server = on_free_port(port, |port| Site::new(repository::dist()).start_at(port))?;
    println!("Serving Consistory at {} (press Ctrl-C to stop)", server.address());
    server.wait();
    Ok(())
}

/// Calls `listen` with `port` and its successors until one is not in use.
fn on_free_port<T>(port: u16, listen: impl Fn(u16) -> std::io::Result<T>) -> Result<T> {
    for candidate in port..=port.saturating_add(PORT_ATTEMPTS) {
        match listen(candidate) {
            Ok(server) => return Ok(server),
            Err(error) if error.kind() == std::io::ErrorKind::AddrInUse => {}
            Err(error) => {
                bail!("could not listen on port {candidate}: {error}; choose another with --port")
            }
        }
    }
    bail!("all {PORT_ATTEMPTS} ports starting at {port} are in use; choose another with --port")
}
