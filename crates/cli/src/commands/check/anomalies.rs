//! Formats transaction anomalies: the name, the transactions involved, and one sentence per edge.

use crate::output::in_english;
use consistory_checks::{Anomaly, ConsistencyModel, History, Operation, Step, TransactionId};
use consistory_scene::Arg;
use consistory_session::analysis::anomalies::{describe_step, name_with_id};
use serde_json::{Value as Json, json};

/// An anomaly with its transactions labelled T1, T2, … in edge order.
struct LabelledAnomaly<'h> {
    anomaly: &'h Anomaly,
    transactions: Vec<(TransactionId, &'h Operation)>,
}

impl<'h> LabelledAnomaly<'h> {
    fn new(anomaly: &'h Anomaly, history: &'h History) -> Self {
        let with_operation = |id| match id {
            TransactionId::Committed(index) => (id, &history.operations()[index]),
            TransactionId::Aborted(index) => (id, &history.aborted()[index]),
        };
        Self { anomaly, transactions: anomaly.transactions().into_iter().map(with_operation).collect() }
    }

    fn name_of(&self, id: TransactionId) -> String {
        let index = self.transactions.iter().position(|(known, _)| *known == id).unwrap_or_default();
        format!("T{}", index + 1)
    }

    /// Iterates over the explanations of the edges.
    fn sentences(&self) -> impl Iterator<Item = String> + '_ {
        let id = |id: TransactionId| Arg::Plain(self.name_of(id));
        self.anomaly.steps.iter().map(move |edge| in_english(&describe_step(self.anomaly, edge, &id)))
    }
}

/// Returns the name that Jepsen's checker Elle gives the anomaly. It can depend on the model.
fn elle_name(model: Option<ConsistencyModel>, anomaly: &Anomaly) -> &'static str {
    model.map_or_else(|| anomaly.name(), |model| model.name_of(anomaly))
}

/// Converts the anomalies to JSON, using `operation` for each transaction.
pub(super) fn to_json(
    model: Option<ConsistencyModel>,
    anomalies: &[Anomaly],
    history: &History,
    operation: &dyn Fn(usize, &Operation) -> Json,
) -> Json {
    let anomaly_json = |anomaly: &Anomaly| {
        let labelled = LabelledAnomaly::new(anomaly, history);
        let transaction = |(id, record): &(TransactionId, &Operation)| {
            let mut json = match id {
                TransactionId::Committed(index) => operation(*index, record),
                TransactionId::Aborted(_) => {
                    let mut json = operation(0, record);
                    json["index"] = Json::Null;
                    json["type"] = json!("fail");
                    json
                }
            };
            json["name"] = json!(labelled.name_of(*id));
            json
        };
        let edge = |(step, explanation): (&Step, String)| json!({"from": labelled.name_of(step.from), "to": labelled.name_of(step.to), "because": explanation});
        json!({
            "name": elle_name(model, anomaly),
            "operations": labelled.transactions.iter().map(transaction).collect::<Vec<_>>(),
            "edges": anomaly.steps.iter().zip(labelled.sentences()).map(edge).collect::<Vec<_>>(),
        })
    };
    anomalies.iter().map(anomaly_json).collect()
}

/// Formats the anomalies as text, using `line` for each transaction.
pub(super) fn format_text(
    model: Option<ConsistencyModel>,
    anomalies: &[Anomaly],
    history: &History,
    line: &dyn Fn(&Operation) -> String,
) -> String {
    let mut lines = Vec::new();
    for anomaly in anomalies {
        let labelled = LabelledAnomaly::new(anomaly, history);
        lines.push(format!("{}:\n", in_english(&name_with_id(anomaly, elle_name(model, anomaly)))));
        lines.extend(
            labelled.transactions.iter().map(|(id, one)| format!("  {} ={}\n", labelled.name_of(*id), line(one))),
        );
        lines.extend(labelled.sentences().map(|explanation| format!("  {explanation}.\n")));
    }
    lines.concat()
}
