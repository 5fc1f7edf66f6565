#!/usr/bin/env python3
"""A node for `consistory test --workload echo --bin starters/node.py`. Add a handler for each type of message."""

import itertools
import json
import sys
import threading
from typing import Any, Callable

Json = dict[str, Any]

node_id = ""
peers: list[str] = []
message_ids = itertools.count(1)
# Handlers and timers run one at a time.
lock = threading.Lock()


def send(dest: str, body: Json) -> None:
    """Sends a message. Standard output is only for these: log to standard error."""
    print(json.dumps({"src": node_id, "dest": dest, "body": {**body, "msg_id": next(message_ids)}}), flush=True)


def reply(request: Json, body: Json) -> None:
    """Responds to a message."""
    send(request["src"], {**body, "in_reply_to": request["body"]["msg_id"]})


def after(seconds: float, action: Callable[[], None]) -> None:
    """Calls a function later, for example to send a message again."""

    def run() -> None:
        with lock:
            action()

    timer = threading.Timer(seconds, run)
    timer.daemon = True
    timer.start()


def on_init(request: Json) -> None:
    global node_id, peers
    node_id = request["body"]["node_id"]
    peers = [other for other in request["body"]["node_ids"] if other != node_id]
    print(node_id, "starts with the peers", peers, file=sys.stderr)
    reply(request, {"type": "init_ok"})


def on_echo(request: Json) -> None:
    reply(request, {"type": "echo_ok", "echo": request["body"]["echo"]})


HANDLERS = {"init": on_init, "echo": on_echo}

for line in sys.stdin:
    message = json.loads(line)
    with lock:
        HANDLERS[message["body"]["type"]](message)
