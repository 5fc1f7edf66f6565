//! The workloads, and the topologies that `broadcast` suggests.

use consistory_checks::Object;

/// What the clients ask of the nodes, and what is checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Workload {
    /// A response repeats its request.
    Echo,
    /// No id is generated twice.
    UniqueIds,
    /// Every acknowledged message eventually reaches every node.
    Broadcast,
    /// Every node eventually returns the sum of all additions.
    GCounter,
    /// A linearizable key-value store.
    LinKv,
    /// Every node eventually returns every acknowledged element of a set.
    GSet,
    /// Like [`Self::GCounter`], with negative additions too.
    PnCounter,
    /// Logs in which each message has one offset, and no poll skips one.
    Kafka,
    /// Transactions that read and write registers.
    TxnRwRegister,
    /// Transactions that read lists and append to them.
    TxnListAppend,
}

impl Workload {
    /// Every workload.
    pub const ALL: &[Self] = &[
        Self::Echo,
        Self::UniqueIds,
        Self::Broadcast,
        Self::GCounter,
        Self::LinKv,
        Self::GSet,
        Self::PnCounter,
        Self::Kafka,
        Self::TxnRwRegister,
        Self::TxnListAppend,
    ];

    /// Returns its name in Maelstrom.
    pub const fn id(self) -> &'static str {
        let (_, id) = self.protocol().split_at("program-".len());
        id
    }

    /// Returns the workload with this name.
    pub(crate) fn from_id(id: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|workload| workload.id() == id)
    }

    /// Returns the word key of the description of its messages.
    pub fn contract(self) -> &'static str {
        match self {
            Self::Echo => "program.contract.echo",
            Self::UniqueIds => "program.contract.unique-ids",
            Self::Broadcast => "program.contract.broadcast",
            Self::GCounter => "program.contract.g-counter",
            Self::LinKv => "program.contract.lin-kv",
            Self::GSet => "program.contract.g-set",
            Self::PnCounter => "program.contract.pn-counter",
            Self::Kafka => "program.contract.kafka",
            Self::TxnRwRegister => "program.contract.txn-rw-register",
            Self::TxnListAppend => "program.contract.txn-list-append",
        }
    }

    /// Returns whether its clients share an object, so that consistency models apply to their history.
    pub fn has_history(self) -> bool {
        !matches!(self, Self::Echo | Self::UniqueIds | Self::Kafka)
    }

    pub(crate) fn is_eventual(self) -> bool {
        matches!(self, Self::Broadcast | Self::GCounter | Self::GSet | Self::PnCounter)
    }

    /// Returns whether its clients draw keys from a pool, in which a key is replaced after a number of writes.
    pub(crate) fn has_key_pool(self) -> bool {
        self == Self::Kafka || self.is_transactional()
    }

    pub(crate) fn is_transactional(self) -> bool {
        matches!(self, Self::TxnRwRegister | Self::TxnListAppend)
    }

    /// Returns the id of the protocol of its runs.
    pub(crate) const fn protocol(self) -> &'static str {
        match self {
            Self::Echo => "program-echo",
            Self::UniqueIds => "program-unique-ids",
            Self::Broadcast => "program-broadcast",
            Self::GCounter => "program-g-counter",
            Self::LinKv => "program-lin-kv",
            Self::GSet => "program-g-set",
            Self::PnCounter => "program-pn-counter",
            Self::Kafka => "program-kafka",
            Self::TxnRwRegister => "program-txn-rw-register",
            Self::TxnListAppend => "program-txn-list-append",
        }
    }

    pub(crate) const fn object(self) -> Object {
        match self {
            Self::Echo | Self::UniqueIds | Self::Kafka => Object::Register,
            Self::Broadcast | Self::GSet => Object::Set,
            Self::GCounter | Self::PnCounter => Object::Counter,
            Self::LinKv => Object::KeyValue,
            Self::TxnRwRegister | Self::TxnListAppend => Object::Transactions,
        }
    }

    /// Returns an example of each operation.
    pub(crate) const fn forms(self) -> &'static [&'static str] {
        match self {
            Self::Echo => &["echo 1"],
            Self::UniqueIds => &["generate"],
            Self::Broadcast => &["broadcast 1000", "read"],
            Self::GCounter => &["add 1", "read"],
            Self::LinKv => &["write 0 1000", "read 0", "cas 0 1000 1001"],
            Self::GSet => &["add-element 1000", "read"],
            Self::PnCounter => &["add 1", "add -1", "read"],
            Self::Kafka => &["send 0 1000", "poll 0", "commit_offsets 0 0", "list_committed_offsets 0"],
            Self::TxnRwRegister => &["txn r 0 w 0 1000"],
            Self::TxnListAppend => &["txn r 0 append 0 1000"],
        }
    }
}

/// Which nodes are neighbours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Topology {
    Grid,
    Total,
    /// With this many children per node. A line has one.
    Tree(u16),
}

impl Topology {
    pub(crate) const NAMED: [(&str, Self); 7] = [
        ("grid", Self::Grid),
        ("line", Self::Tree(1)),
        ("total", Self::Total),
        ("tree", Self::Tree(2)),
        ("tree2", Self::Tree(2)),
        ("tree3", Self::Tree(3)),
        ("tree4", Self::Tree(4)),
    ];

    /// Returns the indices of a node's neighbours in a cluster of `nodes` nodes.
    pub(crate) fn neighbours(self, nodes: u16, node: u16) -> impl Iterator<Item = u16> {
        // The width of the smallest square grid that holds all nodes.
        let side = (nodes - 1).isqrt() + 1;
        (0..nodes).filter(move |other| {
            let (low, high) = (node.min(*other), node.max(*other));
            match self {
                _ if low == high => false,
                // The higher node is below the lower one, or next to it in the same row.
                Self::Grid => high - low == side || (high - low == 1 && high % side != 0),
                Self::Total => true,
                Self::Tree(children) => (high - 1) / children == low,
            }
        })
    }
}
