import { canonicalJson } from '../../common/base/canonical.ts';
import type { ClientView, TraceEvent } from '../../simulator/trace/event.ts';
import { fetchedRecords } from '../../simulator/trace/fetched-records.ts';
import { isOneWay } from '../../simulator/trace/step-facts.ts';
import type { WorldState } from '../../simulator/trace/world-state.ts';

interface SeenReply {
  readonly name: string;
  readonly client: ClientView;
  /** The server's result, even if it has not reached the client yet. */
  readonly content: unknown;
  /** The reply as text, once a fingerprint has needed it. */
  text?: string;
}

interface ReplyHistory {
  unit: number;
  replies: SeenReply[];
  /** Whether the consumer has polled, which fixes its start offsets. */
  hasPolled: boolean;
  /** The partition read last. The next fetch starts with the one after it. */
  partition: string | null;
}

/**
 * The replies that each process has received in its current unit of work, and each actor since it started. A paused
 * async function cannot be inspected, but its memory at the start and these replies determine its state.
 */
export class RepliesSeen {
  readonly #histories = new Map<string, ReplyHistory>();

  record(event: TraceEvent, world: WorldState): void {
    if (event.kind === 'process') this.#histories.delete(event.name);
    if (event.kind !== 'operation') return;
    // The sender does not learn that such a request has arrived.
    if (event.arrived && isOneWay(event)) return;
    const { actor, unit, name, client, server, result, error } = event;
    const history = this.#histories.get(actor) ?? { unit, replies: [], hasPolled: false, partition: null };
    this.#histories.set(actor, history);
    if (history.unit !== unit) history.replies = [];
    history.unit = unit;
    // Once a late reply arrives, the wait no longer matters.
    if (event.arrived && history.replies.at(-1)?.client === 'waiting') history.replies.pop();
    // The result names a record only by its offset and event id, which another schedule may give to other content.
    const fetched = fetchedRecords(event).map((record) => {
      const { key, value, headers } = world.stored(record)?.record ?? {};
      return [key, value, headers];
    });
    // A waiting client cannot see whether the server received its request, but later states depend on it.
    const serverViewWhileWaiting = client === 'waiting' && server;
    history.replies.push({ name, client, content: [result, fetched, error?.code, serverViewWhileWaiting] });
    history.hasPolled ||= name === 'fetch' && server === 'done';
    const last = fetchedRecords(event).at(-1);
    if (last) history.partition = `${last.topic}-${last.partition}`;
  }

  /** Call when an actor starts a unit of work that does not depend on earlier replies. */
  forget(name: string): void {
    const history = this.#histories.get(name);
    if (history) history.replies = [];
  }

  hasPolled(name: string): boolean {
    return this.#histories.get(name)?.hasPolled ?? false;
  }

  /** How many times the process has sent `operation` in the given unit of work. */
  count(name: string, unit: number, operation: string | null): number {
    const history = this.#histories.get(name);
    return history?.unit === unit ? history.replies.filter((reply) => reply.name === operation).length : 0;
  }

  /** The history as plain data. `unit` is the current unit of work, 0 for an actor. */
  fingerprint(name: string, unit: number): unknown {
    const history = this.#histories.get(name);
    return history && [history.unit === unit ? history.replies.map(serializeReply) : [], history.partition];
  }
}

function serializeReply(reply: SeenReply): string {
  reply.text ??= canonicalJson([reply.name, reply.client, reply.content]);
  return reply.text;
}
