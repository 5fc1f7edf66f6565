//! Forms for client workloads: the operation mix, the rate, the target node and the timeouts.

use super::command_form::{Field, keyword_options, use_command_form};
use crate::ui::form::Choice;
use crate::ui::hooks::{Watch, use_store};
use consistory_session::check_operation;
use yew::prelude::*;

const PACES: [(&str, &str); 2] = [("think", "workload.think"), ("every", "workload.every")];

/// Returns the client names in an option's value. The option for all clients lists them, separated by commas.
fn clients(choice: &str) -> impl Iterator<Item = &str> {
    choice.split(',')
}

fn start_statements(values: &[String]) -> Vec<String> {
    let [client, read, write, cas, append, keys, pace, time, target] = values else { return Vec::new() };
    let weights = [("read", read), ("write", write), ("cas", cas), ("append", append)];
    let weight = |(name, weight): (&str, &String)| match weight.trim() {
        "" | "0" => String::new(),
        weight => format!(" {name}={weight}"),
    };
    let mix: String = weights.into_iter().map(weight).collect();
    let rest = format!("keys={} {pace}={}ms ask={target}", keys.trim(), time.trim());
    clients(client).map(|client| format!("workload {client}{mix} {rest}")).collect()
}

fn stop_statements(values: &[String]) -> Vec<String> {
    let Some(client) = values.first() else { return Vec::new() };
    clients(client).map(|client| format!("workload {client} off")).collect()
}

fn timeout_statements(values: &[String]) -> Vec<String> {
    let [client, retry, give_up] = values else { return Vec::new() };
    let time = |value: &String| match value.trim() {
        "" => "never".to_owned(),
        time => format!("{time}ms"),
    };
    let (retry, give_up) = (time(retry), time(give_up));
    clients(client).map(|client| format!("client-timeouts {client} retry={retry} give_up={give_up}")).collect()
}

/// Forms for the workload and the timeouts of clients. Initially they propose reads and writes by every client.
#[component]
pub(super) fn WorkloadForm() -> Html {
    let store = &use_store(Watch::SETTINGS);
    let scene = store.read(|session| session.scene());
    let all_clients = scene.clients.iter().map(|client| client.name.as_str()).collect::<Vec<_>>().join(",");
    let workload_form = use_command_form(&[&all_clients, "60", "40", "0", "0", "2", PACES[0].0, "100", "last"]);
    let timeout_form = use_command_form(&[&all_clients, "250", "2000"]);
    // Whether the protocol supports compare-and-set, and append.
    let supported = *use_memo(store.read(|session| session.protocol()), |protocol| {
        ["cas x 1 2", "append x 1"].map(|example| check_operation(protocol, example).is_ok())
    });
    if scene.clients.is_empty() {
        return html! { <p class="empty">{ store.word("request.no-clients") }</p> };
    }
    let same = |name: &String| (name.clone(), name.clone());
    let everyone: Choice = (all_clients, store.word("workload.everyone"));
    let one_each = scene.clients.iter().map(|client| same(&client.name));
    let list: Vec<Choice> =
        if scene.clients.len() > 1 { std::iter::once(everyone).chain(one_each).collect() } else { one_each.collect() };
    let targets = keyword_options(store, &[("last", "workload.last"), ("any", "workload.any")]);
    let targets = targets.into_iter().chain(scene.cards.iter().map(|card| same(&card.name))).collect();
    let mut fields = vec![
        Field::list("workload-client", "request.client", list.clone()),
        Field::number("workload-read", "workload.read"),
        Field::number("workload-write", "workload.write"),
        Field::number("workload-cas", "workload.cas"),
        Field::number("workload-append", "workload.append"),
        Field::number("workload-keys", "workload.keys"),
        Field::list("workload-pace", "workload.pace", keyword_options(store, &PACES)),
        Field::number("workload-time", "workload.time"),
        Field::list("workload-ask", "request.target", targets),
    ];
    for (field, is_supported) in fields[3..5].iter_mut().zip(supported) {
        if !is_supported {
            field.list = keyword_options(store, &[("0", "workload.cannot")]);
        }
    }
    let timeout_fields = vec![
        Field::list("patience-client", "request.client", list),
        Field::number("patience-retry", "workload.retry"),
        Field::number("patience-give-up", "workload.give-up"),
    ];
    html! {
        <>
            <p class="note">{ store.word("workload.why") }</p>
            { workload_form.view(store, "workload.title", fields, &[("workload.start", start_statements), ("workload.stop", stop_statements)]) }
            { timeout_form.view(store, "workload.patience", timeout_fields, &[("effect.apply", timeout_statements)]) }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::{start_statements, stop_statements, timeout_statements};

    fn values(list: &[&str]) -> Vec<String> {
        list.iter().map(|value| (*value).to_owned()).collect()
    }

    #[test]
    fn forms_build_statements() {
        let statements = start_statements(&values(&["c1,c2", "60", "40", "0", "", "2", "think", "100", "any"]));
        assert_eq!(
            statements,
            [
                "workload c1 read=60 write=40 keys=2 think=100ms ask=any",
                "workload c2 read=60 write=40 keys=2 think=100ms ask=any"
            ]
        );
        assert_eq!(stop_statements(&values(&["c2"])), ["workload c2 off"]);
        assert_eq!(timeout_statements(&values(&["c1", "250", ""])), ["client-timeouts c1 retry=250ms give_up=never"]);
    }
}
