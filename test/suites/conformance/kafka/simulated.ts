import { compareStrings } from '../../../../src/common/base/compare.ts';
import { exceptionOf } from '../../../../src/servers/kafka/errors.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import type { Run } from '../../../../src/simulator/engine/run.ts';
import type { FinalDocument } from '../../../../src/simulator/json-trace/document.ts';
import { traceDocument } from '../../../../src/simulator/report/json-trace.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.ts';
import type { OperationDone, RecordRef, TraceEvent } from '../../../../src/simulator/trace/event.ts';
import { formerPartitionsOf, type GroupMember, memberPartitions } from '../../../../src/simulator/trace/group-event.ts';
import { inSyncBrokers } from '../../../../src/simulator/trace/log-event.ts';
import { isCommitted, type StoredRecord } from '../../../../src/simulator/trace/partition-state.ts';

/** No schedule has a database, so PostgreSQL need not start. */
const noDatabases = { reset: async () => {}, setClock: () => {} } as Partial<DatabaseServer> as DatabaseServer;

/**
 * Runs a schedule on the simulated broker and formats the result as `java/Schedule.java` does. If scenario validation
 * rejects the schedule, the result is the diagnostics.
 */
export async function simulate(text: string): Promise<string> {
  const loaded = loadScenario(text);
  if (loaded.kind === 'diagnostics') return loaded.diagnostics.map(({ code }) => `${code}\n`).join('');
  const { scenario } = loaded;
  const runs = await runAllBranches(scenario, noDatabases);
  const [run] = runs;
  if (!run) throw new Error('a scenario has at least one branch');
  const { final } = traceDocument({ scenario, runs, options: { target: '', variant: null, lang: 'en' } });
  const hasTransactions = scenario.actors.some(({ producer }) => 'transactional.id' in producer);
  const ending = [...logs(run, hasTransactions), ...groups(final, run.trace), ...assignments(run.trace)];
  const lines = [...answers(run.trace), '', ...ending];
  return lines.map((line) => `${line}\n`).join('');
}

/** The answers, and after each step that can change them, the leaders and in-sync sets of declared replicas. */
function answers(trace: readonly TraceEvent[]): string[] {
  const replicas = new Map<string, string>();
  let action = '';
  return trace.flatMap((event) => {
    if (event.kind === 'step-began') action = event.action;
    if (event.kind === 'replicas-changed') {
      const state =
        event.leader === null ? 'no leader' : `leader ${event.leader}, in sync ${inSyncBrokers(event).sort()}`;
      replicas.set(`${event.topic}-${event.partition}`, state);
    }
    if (event.kind !== 'step-ended' || (action !== 'broker' && action !== 'advance')) return answerOf(event);
    return [...replicas].map(([partition, state]) => `${partition}: ${state}`);
  });
}

/** One line for each operation that completed from its actor's point of view. */
function answerOf(event: TraceEvent): string[] {
  if (event.kind !== 'operation' || event.client === 'waiting') return [];
  return [`${event.actor} ${event.name}: ${thrownBy(event) ?? resultOf(event)}`];
}

/** The exception that the application sees, or null if there is none or the client handles the error internally. */
function thrownBy({ client, error }: OperationDone): string | null {
  if (!error || client === 'ok') return null;
  const exception: string | null | undefined = error.exception;
  return exception === undefined ? exceptionOf(error.code) : exception;
}

function resultOf({ name, client, result }: OperationDone): string {
  // A poll without an answer returns without records.
  if (name === 'fetch' && client === 'no-reply') return 'nothing';
  switch (result?.kind) {
    case 'record':
      return result.record ? nameOf(result.record) : 'nothing';
    case 'records':
      return result.records.map(nameOf).join(', ') || 'nothing';
    default:
      return 'ok';
  }
}

function nameOf({ topic, partition, offset, event }: RecordRef): string {
  return `${topic}-${partition}@${offset} ${event ?? '-'}`;
}

/** What consumers can see of the logs: up to the high watermark, and with `read_committed`. */
function logs({ world }: Run, hasTransactions: boolean): string[] {
  return [...world.partitions.values()]
    .flat()
    .sort((one, other) => compareStrings(one.topic, other.topic) || one.partition - other.partition)
    .flatMap((log) => {
      const { topic, partition, start, highWatermark, lastStableOffset, records } = log;
      const line = (range: string, end: number, readable: readonly StoredRecord[]) => {
        const seen = readable.filter(({ record }) => record.offset < end);
        const texts = seen.map((stored, index) => {
          const { offset } = stored.record;
          const followsGap = offset !== (seen[index - 1]?.record.offset ?? start - 1) + 1;
          return `${followsGap ? `@${offset} ` : ''}${storedText(stored)}`;
        });
        return [`${topic}-${partition}: ${range} to ${end}`, ...texts].join(', ');
      };
      const committed = hasTransactions ? [line('committed', lastStableOffset, records.filter(isCommitted))] : [];
      return [line(`from ${start}`, highWatermark, records), ...committed];
    });
}

/** A record with everything that its producer set: the event, the key, and the headers in order. */
function storedText({ event, record: { key, headers } }: StoredRecord): string {
  const fields = headers.map(([name, value]) => `${name}:${value}`);
  return [event ?? '-', ...(key === null ? [] : [`key=${key}`]), ...fields].join(' ');
}

/** What `kafka-consumer-groups` says of each group, with its members where it has any. */
function groups({ groups }: FinalDocument, trace: readonly TraceEvent[]): string[] {
  const inOrder = Object.entries(groups).sort(([one], [other]) => (one < other ? -1 : 1));
  return inOrder.flatMap(([group, topics]) => {
    const offsets = Object.entries(topics).flatMap(([topic, partitions]) =>
      Object.entries(partitions).flatMap(([partition, { committed, lag }]) =>
        committed === null ? [] : [`${group} ${topic}-${partition}: committed ${committed}, lag ${lag}`],
      ),
    );
    const changes = trace.filter((event) => event.kind === 'group-changed');
    const { generation, members = [] } = changes.findLast((event) => event.group === group) ?? {};
    const names = Object.keys(topics);
    const partitionsOf = (member: GroupMember) =>
      names.flatMap((topic) =>
        [...formerPartitionsOf(member, topic), ...memberPartitions(member, topic)].map((partition) =>
          names.length > 1 ? `${topic}-${partition}` : partition,
        ),
      );
    const standing = members.map((member) => `${member.process} [${partitionsOf(member)}]`).sort();
    return [
      ...offsets,
      ...(members.length === 0 ? [] : [`${group}: generation ${generation}, ${standing.join(', ')}`]),
    ];
  });
}

const causes = { assigned: 'given', discovered: 'given', revoked: 'gives up', lost: 'has lost' } as const;

/**
 * Each member's assignments and revocations, in order. The trace has one event per topic, whereas Java makes one call.
 */
function assignments(trace: readonly TraceEvent[]): string[] {
  const changes = trace.filter((event) => event.kind === 'assignment-changed');
  const hasSeveralTopics = new Set(changes.map(({ topic }) => topic)).size > 1;
  const told = new Map<string, { what: string; partitions: readonly string[]; topic?: string }[]>();
  const owned = new Map<string, readonly string[]>();
  const tell = (member: string, what: string, partitions: readonly string[], topic = '') => {
    const calls = told.get(member) ?? [];
    const last = calls.at(-1);
    const goesOn = last?.what === what && (last.topic ?? '') < topic;
    const earlier = goesOn ? (calls.pop()?.partitions ?? []) : [];
    told.set(member, [...calls, { what, topic, partitions: [...earlier, ...partitions] }]);
  };
  for (const event of trace) {
    if (event.kind === 'assignment-changed') {
      const { process, topic, partitions, cause } = event;
      const prefix = hasSeveralTopics ? `${topic}-` : '';
      const all = owned.get(process) ?? [];
      const before = all.filter((name) => name.startsWith(prefix));
      const after = partitions.map((partition) => `${prefix}${partition}`);
      const isGain = cause === 'assigned' || cause === 'discovered';
      tell(process, causes[cause], isGain ? without(after, before) : without(before, after), topic);
      owned.set(process, [...without(all, before), ...after].sort());
    }
    if (event.kind === 'process' && event.state === 'crashed') owned.delete(event.name);
    // Closing a client revokes its partitions, but the trace records only that the client ended.
    const closed = event.kind === 'process' && event.state === 'stopped' ? event.name : leaving(event);
    if (closed === null) continue;
    tell(closed, causes.revoked, owned.get(closed) ?? []);
    owned.delete(closed);
  }
  const inOrder = [...told].sort(([one], [other]) => (one < other ? -1 : 1));
  return inOrder.flatMap(([member, calls]) => {
    const texts = calls.flatMap(({ what, partitions }) => (partitions.length > 0 ? `${what} ${partitions}` : []));
    return texts.length > 0 ? `${member}: ${texts.join(', ')}` : [];
  });
}

function without(names: readonly string[], others: readonly string[]): string[] {
  return names.filter((name) => !others.includes(name));
}

function leaving(event: TraceEvent): string | null {
  return event.kind === 'operation' && event.name === 'leave' && event.client === 'ok' ? event.actor : null;
}
