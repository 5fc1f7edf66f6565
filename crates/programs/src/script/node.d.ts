// What a program can use besides standard JavaScript, `console` and the timer functions.

/** The body of a message. Its other fields can be any JSON values. */
type MessageBody = { type: string; [field: string]: any };

/** A message in Maelstrom's format. */
type Envelope = { src: string; dest: string; body: MessageBody };

declare const node: {
  /** This node's name, such as `n0`. */
  readonly id: string;
  /** The names of all nodes, in the same order on each. */
  readonly ids: string[];
  /** The names of the other nodes. */
  readonly peers: string[];
  /** Handles the messages of one type. `init` and `topology` are acknowledged once their handler has finished. */
  on(type: string, handler: (message: Envelope) => unknown): void;
  /** Sends a message. */
  send(dest: string, body: MessageBody): void;
  /** Responds to a message. */
  reply(request: Envelope, body: MessageBody): void;
  /**
   * Sends a request, and resolves to the body of the response. It never rejects: after `timeout` milliseconds, 1000 by
   * default, it resolves to `{ type: "error", code: 0 }`.
   */
  rpc(dest: string, body: MessageBody, timeout?: number): Promise<MessageBody>;
  /** Shows fields on the node's card. `role`, `term`, `log` and `committed` are drawn as for Raft. */
  show(fields: Record<string, unknown>): void;
  /** JSON values that survive a crash. They are durable before any message of the same event is sent. */
  storage: { get(key: string): any; set(key: string, value: unknown): void };
};
