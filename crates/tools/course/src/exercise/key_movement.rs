//! The keys that move when a server joins a consistent hashing ring, and where keys go when another one leaves.

use super::rng::{Rng, require};
use super::script::{Run, Script, joined};
use super::wording::{choice, letter, list, paragraph, shown, table};
use super::{Exercise, Input, Part, Topic};
use crate::clip::Clip;
use consistory_kernel::ProcessId;
use consistory_scene::{Text, text};

const SIZE: u64 = 100;
/// The ring is divided into slots of this size, each with at most one position, so that labels do not overlap.
const SLOT: u64 = 5;
/// The servers. Node 0 is the master.
const SERVERS: [ProcessId; 4] = [ProcessId(1), ProcessId(2), ProcessId(3), ProcessId(4)];
const JOINER: ProcessId = SERVERS[3];
const VIRTUAL_NODES: usize = 2;
const KEYS: usize = 6;

/// The server that stores each key.
type Holders = Vec<ProcessId>;

struct Ring {
    /// The positions of each server's virtual nodes.
    servers: Vec<Vec<u64>>,
    /// The name and the position of each key.
    keys: Vec<(char, u64)>,
}

pub(super) fn generate(random: &mut Rng) -> Option<Exercise> {
    random.retry(|random| {
        let ring = Ring::draw(random)?;
        let mut script = ring.script();
        let clip = script.still();
        let before = ring.holders(&clip)?;
        let join = script.play(&format!("join n{}\nawait placed within 2s", JOINER.0));
        let grown = ring.holders(&join)?;
        let load = |server: &ProcessId| grown.iter().filter(|holder| *holder == server).count();
        require((1..=3).contains(&load(&JOINER)))?;
        let leaver = random.pick(SERVERS.into_iter().filter(|server| *server != JOINER && load(server) >= 2))?;
        let leave = script.play(&format!("leave n{}\nawait placed within 2s", leaver.0));
        let shrunk = ring.holders(&leave)?;
        let members = text!("exercise.key-movement.members", members = list(&SERVERS[..3]), joiner = JOINER);
        let situation = vec![text!("exercise.key-movement.situation", last = SIZE - 1), members];
        let given = table(["exercise.column.server-or-key", "exercise.column.positions"], ring.rows());
        let parts = vec![ring.join_part(&before, &grown, join), ring.leave_part(leaver, &grown, &shrunk, leave)];
        Some(Exercise::new(Topic::KeyMovement, situation, given, clip, parts))
    })
}

impl Ring {
    fn draw(random: &mut Rng) -> Option<Self> {
        let slots = random.shuffled(0..SIZE / SLOT);
        let positions: Vec<u64> = slots.into_iter().map(|slot| slot * SLOT + random.between(0, 2)).collect();
        let (virtual_nodes, free) = positions.split_at(SERVERS.len() * VIRTUAL_NODES);
        let mut servers: Vec<Vec<u64>> = virtual_nodes.chunks(VIRTUAL_NODES).map(<[u64]>::to_vec).collect();
        for positions in &mut servers {
            positions.sort_unstable();
        }
        let mut keys = free[..KEYS].to_vec();
        if random.percent(25) {
            keys[0] = *random.pick(virtual_nodes)?;
        }
        keys.sort_unstable();
        // One key must wrap around to find its server.
        require(keys.last() > virtual_nodes.iter().max())?;
        // The letters are in a random order, so that no letter tends to move.
        let mut keys: Vec<_> =
            random.shuffled((0..KEYS).map(|index| letter('A', index))).into_iter().zip(keys).collect();
        keys.sort_unstable();
        Some(Self { servers, keys })
    }

    fn script(&self) -> Script {
        let positions = joined(self.servers.iter().map(|positions| joined(positions, "/")), ",");
        let keys = joined(self.keys.iter().map(|(name, position)| format!("{name}:{position}")), ",");
        let parameters = format!("ring_size={SIZE} positions={positions} key_names={keys} spare=1 latency=const:10ms");
        let mut script = Script::new(Topic::KeyMovement, &parameters);
        script.push("run 1ms");
        script
    }

    fn rows(&self) -> impl Iterator<Item = [Text; 2]> {
        let servers = SERVERS.iter().zip(&self.servers).map(|(id, at)| [shown(id), shown(joined(at, ", "))]);
        servers.chain(self.keys.iter().map(|(key, at)| [text!("exercise.key-movement.key", key = key), shown(at)]))
    }

    /// Returns where the keys are stored at the end of a clip.
    fn holders(&self, clip: &Clip) -> Option<Holders> {
        let run = Run::of(clip)?.if_correct()?;
        require(run.holds("placed"))?;
        let holder = |key| SERVERS.into_iter().find(|id| run.holds(&format!("stores {} {key}", run.name(*id))));
        self.keys.iter().map(|(key, _)| holder(key)).collect()
    }

    /// Returns a sentence about a key and the virtual node through which a server holds it.
    fn about(&self, sentence: &'static str, key: usize, holder: ProcessId) -> Text {
        let (name, position) = self.keys[key];
        let virtual_nodes = self.servers[holder.index() - 1].iter().copied();
        let next = virtual_nodes.min_by_key(|at| (at + SIZE - position) % SIZE).unwrap_or(position);
        text!(sentence, key = name, position = position, holder = holder, next = next)
    }

    fn join_part(&self, before: &Holders, after: &Holders, solution: Clip) -> Part {
        let has_moved = |key: &usize| before[*key] != after[*key];
        let option = |key: usize| {
            let explanation = if has_moved(&key) {
                let from = text!("exercise.key-movement.from", from = before[key]);
                paragraph([self.about("exercise.key-movement.moves", key, after[key]), from])
            } else {
                self.about("exercise.key-movement.stays", key, after[key])
            };
            choice(shown(self.keys[key].0), has_moved(&key), explanation)
        };
        let question = text!("exercise.key-movement.join.question", node = JOINER);
        let positions = list(&self.servers[JOINER.index() - 1]);
        let keys = list((0..KEYS).filter(has_moved).map(|key| self.keys[key].0));
        let explanation = text!("exercise.key-movement.join.explanation", node = JOINER, positions, keys);
        Part { question, input: Input::Several((0..KEYS).map(option).collect()), explanation, solution, setting: None }
    }

    /// Asks for the servers that take over, because the diagram already shows which keys the leaving server has.
    fn leave_part(&self, leaver: ProcessId, before: &Holders, after: &Holders, solution: Clip) -> Part {
        let moved: Vec<usize> = (0..KEYS).filter(|key| before[*key] != after[*key]).collect();
        let names = list(moved.iter().map(|key| self.keys[*key].0));
        let destination = |key: &usize| self.about("exercise.key-movement.moves", *key, after[*key]);
        let option = |server: ProcessId| {
            let received: Vec<Text> = moved.iter().filter(|key| after[**key] == server).map(destination).collect();
            if received.is_empty() {
                let why = text!("exercise.key-movement.receives-none", node = server, leaver = leaver, keys = &names);
                return choice(shown(server), false, why);
            }
            choice(shown(server), true, paragraph(received))
        };
        let introduction = text!("exercise.key-movement.leave.explanation", node = leaver, keys = &names);
        let explanation = paragraph([introduction].into_iter().chain(moved.iter().map(destination)));
        let question = text!("exercise.key-movement.leave.question", joiner = JOINER, node = leaver);
        let input = Input::Several(SERVERS.into_iter().filter(|id| *id != leaver).map(option).collect());
        Part { question, input, explanation, solution, setting: None }
    }
}
