//! A node for `consistory test --workload echo --bin target/debug/starter-node`. Add a match arm for each type of message.

use serde_json::{Value, json};
use std::error::Error;

#[derive(Default)]
struct Node {
    id: Value,
    peers: Vec<Value>,
    last_message_id: u64,
}

impl Node {
    /// Sends a message. Standard output is only for these: log with `eprintln!`.
    fn send(&mut self, dest: &Value, mut body: Value) {
        self.last_message_id += 1;
        body["msg_id"] = self.last_message_id.into();
        println!("{}", json!({ "src": self.id, "dest": dest, "body": body }));
    }

    fn reply(&mut self, request: &Value, mut body: Value) {
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        self.send(&request["src"], body);
    }

    fn handle(&mut self, message: &Value) -> Result<(), Box<dyn Error>> {
        let body = &message["body"];
        match body["type"].as_str() {
            Some("init") => {
                self.id = body["node_id"].clone();
                self.peers = serde_json::from_value(body["node_ids"].clone())?;
                self.peers.retain(|other| *other != self.id);
                eprintln!("{} starts with {} peers", self.id, self.peers.len());
                self.reply(message, json!({ "type": "init_ok" }));
            }
            Some("echo") => self.reply(message, json!({ "type": "echo_ok", "echo": body["echo"] })),
            _ => return Err(format!("no handler for {}", body["type"]).into()),
        }
        Ok(())
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    let mut node = Node::default();
    for line in std::io::stdin().lines() {
        node.handle(&serde_json::from_str(&line?)?)?;
    }
    Ok(())
}
