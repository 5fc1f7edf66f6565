//! A trivial Maelstrom node, which assumes a network without faults. It floods broadcasts along the topology, and keeps
//! all logs on `n0`.

use crate::Result;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

const LEADER: &str = "n0";

#[derive(Default)]
struct Node {
    neighbours: Vec<Value>,
    messages: BTreeSet<u64>,
    logs: BTreeMap<String, Vec<Value>>,
    committed: BTreeMap<String, usize>,
}

pub(crate) fn serve() -> Result<()> {
    let mut node = Node::default();
    for line in std::io::stdin().lines() {
        node.handle(&serde_json::from_str(&line?)?).ok_or("unexpected message")?;
    }
    Ok(())
}

fn send(src: &Value, dest: &Value, body: &Value) {
    println!(r#"{{"src":{src},"dest":{dest},"body":{body}}}"#);
}

impl Node {
    /// Handles one message. Returns `None` if it is malformed or of an unknown type.
    fn handle(&mut self, message: &Value) -> Option<()> {
        let [src, me, body] = ["src", "dest", "body"].map(|field| &message[field]);
        let kind = body["type"].as_str()?;
        let mut response = json!({ "type": format!("{kind}_ok"), "in_reply_to": body["msg_id"] });
        match kind {
            "init" => {}
            "topology" => self.neighbours.clone_from(body["topology"][me.as_str()?].as_array()?),
            "broadcast" => {
                if self.messages.insert(body["message"].as_u64()?) {
                    let gossip = json!({ "type": kind, "message": body["message"] });
                    self.neighbours.iter().filter(|node| *node != src).for_each(|node| send(me, node, &gossip));
                }
            }
            "read" => response["messages"] = json!(self.messages),
            _ if me == LEADER => self.access_logs(kind, body, &mut response)?,
            _ => {
                // Forward the request in the client's name, so that the leader responds to the client directly.
                send(src, &LEADER.into(), body);
                return Some(());
            }
        }
        // Gossip has no `msg_id`, and gets no response.
        if body.get("msg_id").is_some() {
            send(me, src, &response);
        }
        Some(())
    }

    /// Serves a request of the `kafka` workload, and fills in `response`.
    fn access_logs(&mut self, kind: &str, body: &Value, response: &mut Value) -> Option<()> {
        let offsets = || serde_json::from_value::<BTreeMap<String, usize>>(body["offsets"].clone()).ok();
        match kind {
            "send" => {
                let log = self.logs.entry(body["key"].as_str()?.to_owned()).or_default();
                response["offset"] = log.len().into();
                // A record is the pair `[offset, message]`.
                log.push(json!([log.len(), body["msg"]]));
            }
            "poll" => {
                let records = |(key, offset): (String, usize)| {
                    let from_offset = self.logs.get(&key)?.get(offset..)?;
                    Some((key, from_offset))
                };
                response["msgs"] = offsets()?.into_iter().filter_map(records).collect();
            }
            "commit_offsets" => self.committed.extend(offsets()?),
            "list_committed_offsets" => {
                let keys = body["keys"].as_array()?.iter().filter_map(Value::as_str);
                response["offsets"] = keys.filter_map(|key| Some((key, *self.committed.get(key)?))).collect();
            }
            _ => return None,
        }
        Some(())
    }
}
