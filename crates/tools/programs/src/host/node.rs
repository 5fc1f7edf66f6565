//! A node that runs a program: it turns events into Maelstrom's messages, and the program's messages into effects.

use super::reporter::{Reporter, Trigger};
use super::{Content, Disk, Host, Instruction, Log, Output, Program, Timer, Unsuccessful};
use crate::contract::{Message, Op, SERVICES, Workload, envelope, with_id};
use crate::options::{SECOND, Version};
use crate::script::{Effect, Fault, FaultKind, Shown, State};
use consistory_kernel::{Chunks, Cx, Event, Latency, Map, MarkKind, ProcessId, Request, RequestError, Response, Time};
use consistory_protocol_api::blocks::labels::shortened;
use consistory_protocol_api::decisions::{Decision, because};
use consistory_scene::{Text, text};
use consistory_session::words::args::plain;
use serde_json::json;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The sender of `init` and `topology`.
const SETUP_CLIENT: &str = "c0";
const INIT_TIMEOUT: Time = 10 * SECOND;
/// How long other nodes' messages are held back from a process that has sent nothing yet. The wait is limited, because
/// the process may need such a message before it acknowledges `init`.
const RELEASE_TIMEOUT: Time = INIT_TIMEOUT / 4;

type Context<'a> = Cx<'a, Host>;

/// The `type` and the `msg_id` of a message that sets up a node.
#[derive(Clone, Copy, Default)]
struct SetupRequest {
    name: &'static str,
    id: u64,
}

const INIT: SetupRequest = SetupRequest { name: "init", id: 1 };
const TOPOLOGY: SetupRequest = SetupRequest { name: "topology", id: 2 };

#[derive(Clone, Default)]
pub(crate) struct Server {
    /// The disk, until the program starts with it.
    disk: Option<Disk>,
    /// The setup message that has not been acknowledged yet.
    awaited: Option<SetupRequest>,
    /// The last message to the setup client that did not acknowledge the awaited request.
    ignored_in_setup: Option<Box<Message>>,
    /// The requests that wait until the setup is complete.
    held: Vec<Rc<str>>,
    /// The messages of other nodes, which are held back until a process has sent its first message. A process that
    /// starts late would otherwise read them together with `init`, and its threads might respond before it knows its
    /// name.
    early: Option<Vec<Rc<str>>>,
    /// The serial number of each client's last request.
    requests: Map<ProcessId, u32>,
    pub(super) state: State,
    /// The number of messages that the program has received.
    received: u64,
    /// The index of a process's next output.
    position: usize,
    /// The line that sent the last response to each client.
    pub(super) response_lines: Map<ProcessId, Option<u32>>,
    pub(super) shown: Rc<Shown>,
    pub(super) reporter: Box<Reporter>,
    pub(super) logs: Chunks<Log>,
    pub(super) unsuccessful: Chunks<Rc<Unsuccessful>>,
    pub(super) fault: Option<Rc<Fault>>,
    /// Whether the last step has sent a message to another node or a service.
    pub(super) has_sent: bool,
}

/// Only memory estimates use this. The model checker does not take programs.
impl Hash for Server {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.held, &self.requests).hash(hasher);
    }
}

pub(super) fn refuse(cx: &mut Context<'_>, request: &Request<Host>) {
    cx.reply_error(request.client, request.serial, RequestError::fatal("program.response.unsupported"));
}

fn name(cx: &Context<'_>, id: ProcessId) -> String {
    cx.config().names().name(id)
}

/// Returns the names of nodes as a JSON array.
fn names(cx: &Context<'_>, nodes: impl Iterator<Item = ProcessId>) -> String {
    json!(nodes.map(|id| name(cx, id)).collect::<Vec<_>>()).to_string()
}

fn instruct(cx: &Context<'_>, instruction: Instruction) {
    if let Program::Processes(_, Some(instructions)) = &cx.config().program {
        instructions.borrow_mut().push((cx.me(), instruction));
    }
}

impl Server {
    pub(super) fn new(cx: &mut Context<'_>, disk: &Disk) -> Self {
        cx.set_timer_after(Timer::Start, 0);
        Self { disk: Some(disk.clone()), reporter: Box::new(Reporter::new(cx)), ..Self::default() }
    }

    pub(crate) fn is_ready(&self) -> bool {
        self.disk.is_none() && self.awaited.is_none()
    }

    /// Returns the event of its last step.
    pub(crate) fn trigger(&self) -> &Trigger {
        &self.reporter.trigger
    }

    pub(super) fn step(&mut self, cx: &mut Context<'_>, event: Event<Host>) {
        self.has_sent = false;
        self.reporter.begin_step(&event);
        if let Err(fault) = self.handle(cx, event) {
            self.fault = Some(Rc::new(fault));
            cx.halt("program.halted");
        }
    }

    fn handle(&mut self, cx: &mut Context<'_>, event: Event<Host>) -> Result<(), Fault> {
        if let Some(disk) = self.disk.take() {
            self.start(cx, &disk)?;
        }
        match event {
            Event::Message { message, .. } => self.receive(cx, message.text)?,
            Event::Client(request) if !request.op.belongs_to(cx.config().options.workload) => refuse(cx, &request),
            // Maelstrom's clients send once, so programs do not expect a duplicate.
            Event::Client(request)
                if self.requests.get(&request.client).is_some_and(|last| *last >= request.serial) => {}
            Event::Client(Request { client, serial, op }) => {
                self.requests.insert(client, serial);
                self.held.push(envelope(&name(cx, client), &name(cx, cx.me()), &op.request(serial)).into());
            }
            Event::Timer(Timer::Start) => {}
            Event::Timer(Timer::Release) => self.release(cx)?,
            Event::Timer(Timer::Output) => self.read_tape(cx)?,
            Event::Timer(Timer::Script(id)) => self.run_script(cx, "timer", &id.to_string())?,
            Event::Timer(Timer::InitDeadline) => {
                let SetupRequest { name: request, id } = self.awaited.unwrap_or_default();
                let text = match &self.ignored_in_setup {
                    Some(message) => message.error("program.error.init-ignored").with("id", plain(id)),
                    None => Text::key("program.error.init"),
                };
                let text = text.with("request", plain(request));
                return Err(Fault { kind: FaultKind::Deadline(INIT_TIMEOUT), text, line: None });
            }
        }
        if self.is_ready() {
            std::mem::take(&mut self.held).into_iter().try_for_each(|text| self.deliver(cx, text))?;
        }
        Ok(())
    }

    fn start(&mut self, cx: &mut Context<'_>, disk: &Disk) -> Result<(), Fault> {
        let id = name(cx, cx.me());
        let ids = names(cx, cx.config().servers());
        if let Program::Processes(tape, _) = &cx.config().program {
            self.position = tape.borrow().position(cx.me(), cx.now());
            self.early = (cx.config().options.version >= Version::Third).then(Vec::new);
            instruct(cx, Instruction::Start);
            self.read_tape(cx)?;
        } else {
            let seed = cx.random_index(1 << 31);
            let disk = json!(disk.0.iter().collect::<Vec<_>>());
            self.run_script(cx, "start", &format!(r#"{{"id":"{id}","ids":{ids},"seed":{seed},"disk":{disk}}}"#))?;
        }
        cx.set_timer_after(Timer::InitDeadline, INIT_TIMEOUT);
        self.set_up(cx, INIT, &format!(r#""node_id":"{id}","node_ids":{ids}"#))
    }

    fn set_up(&mut self, cx: &mut Context<'_>, request: SetupRequest, fields: &str) -> Result<(), Fault> {
        self.awaited = Some(request);
        self.ignored_in_setup = None;
        let fields = format!(r#""type":"{}","msg_id":{},{fields}"#, request.name, request.id);
        self.deliver(cx, envelope(SETUP_CLIENT, &name(cx, cx.me()), &fields).into())
    }

    fn continue_setup(&mut self, cx: &mut Context<'_>, response: &Message) -> Result<(), Fault> {
        let acknowledged = self.awaited.take_if(|awaited| response.in_reply_to == Some(awaited.id));
        let Some(SetupRequest { name: request, .. }) = acknowledged else {
            self.ignored_in_setup = Some(Box::new(response.clone()));
            return Ok(());
        };
        if response.name.strip_suffix("_ok") != Some(request) {
            let text = response.error("program.error.setup").with("request", plain(request));
            return Err(Fault::new(text, response.line));
        }
        let options = &cx.config().options;
        if request == INIT.name && options.workload == Workload::Broadcast {
            let neighbours = |id: ProcessId| names(cx, options.topology.neighbours(options.nodes, id.0).map(ProcessId));
            let rows: Vec<_> =
                cx.config().servers().map(|id| format!(r#""{}":{}"#, name(cx, id), neighbours(id))).collect();
            return self.set_up(cx, TOPOLOGY, &format!(r#""topology":{{{}}}"#, rows.join(",")));
        }
        cx.cancel_timer(Timer::InitDeadline);
        Ok(())
    }

    fn receive(&mut self, cx: &mut Context<'_>, message: Rc<str>) -> Result<(), Fault> {
        let Some(early) = &mut self.early else { return self.deliver(cx, message) };
        if early.is_empty() {
            cx.set_timer_after(Timer::Release, RELEASE_TIMEOUT);
        }
        early.push(message);
        Ok(())
    }

    /// Delivers the `early` messages, and stops holding messages back.
    fn release(&mut self, cx: &mut Context<'_>) -> Result<(), Fault> {
        self.early.take().into_iter().flatten().try_for_each(|message| self.deliver(cx, message))
    }

    fn deliver(&mut self, cx: &mut Context<'_>, mut message: Rc<str>) -> Result<(), Fault> {
        let options = &cx.config().options;
        if options.version >= Version::Third {
            // Each node numbers its messages in steps of the cluster's size, so the ids are unique in the cluster.
            let id = self.received * u64::from(options.nodes) + u64::from(cx.me().0);
            message = with_id(&message, id).into();
            self.received += 1;
        }
        self.run_script(cx, "message", &message)?;
        instruct(cx, Instruction::Write(message));
        Ok(())
    }

    fn run_script(&mut self, cx: &mut Context<'_>, kind: &str, event: &str) -> Result<(), Fault> {
        let Program::Script(script, memo) = &cx.config().program else { return Ok(()) };
        let input = format!(r#"[{},"{kind}",{event}]"#, cx.now());
        let effects = memo.borrow_mut().step(script, cx.me(), &mut self.state, input.into());
        let mut sent = Vec::new();
        for effect in effects.iter() {
            match effect {
                Effect::Send(Ok(message)) => sent.push(message),
                Effect::Send(Err(fault)) | Effect::Fail(fault) => return Err(fault.clone()),
                Effect::Log(text) => self.logs.push(Log { time: cx.now(), node: cx.me(), text: text.clone() }),
                Effect::Timer(id, after) => cx.set_timer_after(Timer::Script(*id), Latency::MAX.min(*after)),
                Effect::Cancel(id) => cx.cancel_timer(Timer::Script(*id)),
                Effect::Store(key, json) => cx.persist((key.clone(), json.clone())),
                Effect::Show(shown) => self.show(cx, shown.clone()),
                Effect::Raft(report) => self.reporter.take_report(cx, report)?,
            }
        }
        // Messages are routed after all other effects, because an acknowledgement of `init` runs the script again at
        // once.
        sent.into_iter().try_for_each(|message| self.route(cx, message))
    }

    fn show(&mut self, cx: &mut Context<'_>, shown: Rc<Shown>) {
        // If the reporter follows the node's Raft state, it reports terms and leaders itself.
        if !self.reporter.replica.is_reported || self.reporter.is_unintelligible {
            cx.report_epoch(shown.term.unwrap_or(0).into());
            if shown.has_role("leader") && !self.shown.has_role("leader") {
                cx.mark(MarkKind::Leader, "program.leads", &[]);
                because(cx, || Decision::milestone(Text::key("program.leads")).on_card());
            }
        }
        self.shown = shown;
    }

    /// Handles the output of a process that is due, and waits for the next.
    fn read_tape(&mut self, cx: &mut Context<'_>) -> Result<(), Fault> {
        let Program::Processes(tape, _) = cx.config().program.clone() else { return Ok(()) };
        let mut wait = Latency::MAX;
        for (time, output) in tape.borrow().outputs(cx.me(), self.position) {
            if *time > cx.now() {
                wait = *time - cx.now();
                break;
            }
            self.position += 1;
            match output {
                Output::Stdout(line) => {
                    self.route(cx, &Message::parse(line, None).map_err(|text| Fault::new(text, None))?)?;
                    self.release(cx)?;
                }
                Output::Stderr(line) if self.reporter.take_line(cx, line)? => {}
                Output::Stderr(line) => self.logs.push(Log { time: *time, node: cx.me(), text: line.as_str().into() }),
                Output::Limit(reason) => {
                    let text = text!("program.error.size", reason = plain(shortened(reason, 200)));
                    return Err(Fault { kind: FaultKind::RunSize, text, line: None });
                }
                Output::Exit(reason) => {
                    return Err(Fault::new(text!("program.error.exit", reason = plain(shortened(reason, 200))), None));
                }
            }
        }
        cx.set_timer_after(Timer::Output, wait);
        Ok(())
    }

    /// Sends a message of the program to another node, a service or a client.
    fn route(&mut self, cx: &mut Context<'_>, message: &Message) -> Result<(), Fault> {
        let fault = |key| Fault::new(message.error(key), message.line);
        let config = cx.config();
        let find =
            |name| config.names().parse(config.options.clients, name).filter(|id| Some(*id) != config.services());
        let is_service = SERVICES.contains(&&*message.dest);
        let to = if is_service { config.services() } else { find(&message.dest) };
        let is_lenient = config.options.version >= Version::Third;
        // A node may forward any message without changing its `src`.
        let is_built_in = &*message.src == SETUP_CLIENT || SERVICES.contains(&&*message.src);
        if find(&message.src).is_none() && !(is_lenient && is_built_in) {
            return Err(fault("program.error.src"));
        }
        match to {
            Some(node) if node < config.client(0) => {
                super::kinds::send(cx, node, message.clone());
                self.has_sent = true;
            }
            None if is_service && config.options.allows_services => return Err(fault("program.error.service-name")),
            None if is_service => return Err(fault("program.error.service")),
            None if &*message.dest != SETUP_CLIENT => return Err(fault("program.error.dest")),
            _ if message.in_reply_to.is_none() && !is_lenient => return Err(fault("program.error.in-reply-to")),
            None => self.continue_setup(cx, message)?,
            Some(client) => self.respond(cx, client, message)?,
        }
        Ok(())
    }

    fn respond(&mut self, cx: &mut Context<'_>, client: ProcessId, response: &Message) -> Result<(), Fault> {
        let is_answered = |(serial, _): &(u32, Op)| response.in_reply_to == Some((*serial).into());
        let mut note_unsuccessful = |cx: &Context<'_>, content| {
            let Message { in_reply_to, line, .. } = *response;
            let (time, node) = (cx.now(), cx.me());
            self.unsuccessful.push(Rc::new(Unsuccessful { time, node, client, in_reply_to, line, content }));
        };
        // A client ignores everything but the response to its current request.
        let Some((serial, op)) = cx.pending_request(client).filter(is_answered) else {
            note_unsuccessful(cx, Content::ignored(response));
            return Ok(());
        };
        self.response_lines.insert(client, response.line);
        match op.result(&cx.config().options, response)? {
            Ok(value) => cx.reply(client, serial, Response::Done(value)),
            Err(error) => {
                note_unsuccessful(cx, Content::error(response));
                cx.reply_error(client, serial, error);
            }
        }
        Ok(())
    }
}
