#!/usr/bin/env node
// A node for `consistory test --workload echo --bin starters/node.mjs`. Add a handler for each type of message.

// @ts-expect-error The types of Node.js are not installed.
import { stdin } from "node:process";
// @ts-expect-error As above.
import { createInterface } from "node:readline";

/** @typedef {{ type: string, [field: string]: any }} Body */
/** @typedef {{ src: string, dest: string, body: Body }} Message */

let id = "";
/** @type {string[]} */
let peers = [];
let lastMessageId = 0;

/**
 * Sends a message. Standard output is only for these: log with `console.error`.
 *
 * @type {(dest: string, body: Body) => void}
 */
const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body: { ...body, msg_id: ++lastMessageId } }));

/** @type {(request: Message, body: Body) => void} */
const reply = (request, body) => send(request.src, { ...body, in_reply_to: request.body.msg_id });

/** @type {Record<string, (message: Message) => void>} */
const handlers = {
  init(request) {
    id = request.body.node_id;
    peers = request.body.node_ids.filter((/** @type {string} */ other) => other !== id);
    console.error(id, "starts with the peers", peers);
    reply(request, { type: "init_ok" });
  },
  echo(request) {
    reply(request, { type: "echo_ok", echo: request.body.echo });
  },
};

for await (const line of createInterface({ input: stdin })) {
  const message = JSON.parse(line);
  if (!(message.body.type in handlers)) throw new Error(`no handler for ${line}`);
  handlers[message.body.type](message);
}
