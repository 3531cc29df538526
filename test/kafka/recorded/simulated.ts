import type { FinalDocument } from '../../../src/document/document.js';
import type { Run } from '../../../src/engine/run.js';
import { exceptionOf } from '../../../src/kafka/errors.js';
import type { DatabaseServer } from '../../../src/postgres/database.js';
import { traceDocument } from '../../../src/report/json-trace.js';
import { loadScenario } from '../../../src/scenario/load.js';
import { playScenario } from '../../../src/suite/play.js';
import type { OperationDone, RecordRef, TraceEvent } from '../../../src/trace/event.js';
import type { StoredRecord } from '../../../src/trace/partition-state.js';

/** No schedule has a database, so PostgreSQL need not start. */
const noDatabases = { reset: async () => {}, setClock: () => {} } as Partial<DatabaseServer> as DatabaseServer;

/**
 * Plays a schedule over the simulated log and writes what came of it as the Java program does (`java/Schedule.java`).
 * Where the scenario language refuses the schedule, its diagnostics are what came of it.
 */
export async function simulate(text: string): Promise<string> {
  const loaded = loadScenario(text);
  if (loaded.kind === 'diagnostics') return loaded.diagnostics.map(({ code }) => `${code}\n`).join('');
  const { scenario } = loaded;
  const runs = await playScenario(scenario, noDatabases);
  const [run] = runs;
  if (!run) throw new Error('a scenario has at least one branch');
  const { final } = traceDocument({ scenario, runs, options: { target: '', variant: null, lang: 'en' } });
  const lines = [...run.trace.flatMap(answerOf), '', ...logs(run), ...groups(final), ...assignments(run.trace)];
  return lines.map((line) => `${line}\n`).join('');
}

/** A line for each operation that is over for its actor. */
function answerOf(event: TraceEvent): string[] {
  if (event.kind !== 'operation' || event.client === 'waiting') return [];
  return [`${event.actor} ${event.name}: ${thrownBy(event) ?? resultOf(event)}`];
}

/** The exception that the application gets; null for none, also where its client keeps an error to itself. */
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

/** What consumers can see of the logs, which ends at the high watermark. */
function logs({ world }: Run): string[] {
  return [...world.partitions.values()].flat().map(({ topic, partition, start, highWatermark, records }) => {
    const seen = records.filter(({ record }) => record.offset < highWatermark).map(storedText);
    return [`${topic}-${partition}: from ${start} to ${highWatermark}`, ...seen].join(', ');
  });
}

/** A record with all that its producer gave it: the event, the key, and the headers in their order. */
function storedText({ event, record: { key, headers } }: StoredRecord): string {
  const fields = headers.map(([name, value]) => `${name}:${value}`);
  return [event ?? '-', ...(key === null ? [] : [`key=${key}`]), ...fields].join(' ');
}

/** What `kafka-consumer-groups` says of each group, with its members where it has any. */
function groups({ groups, memberships }: FinalDocument): string[] {
  const inOrder = Object.entries(groups).sort(([one], [other]) => (one < other ? -1 : 1));
  return inOrder.flatMap(([group, topics]) => {
    const offsets = Object.entries(topics).flatMap(([topic, partitions]) =>
      Object.entries(partitions).flatMap(([partition, { committed, lag }]) =>
        committed === null ? [] : [`${group} ${topic}-${partition}: committed ${committed}, lag ${lag}`],
      ),
    );
    const { generation, members = [] } = memberships[group] ?? {};
    const standing = members
      .map(({ process, partitions, formerPartitions }) => `${process} [${(formerPartitions ?? partitions).join(',')}]`)
      .sort();
    return [
      ...offsets,
      ...(members.length === 0 ? [] : [`${group}: generation ${generation}, ${standing.join(', ')}`]),
    ];
  });
}

const causes = { assigned: 'given', discovered: 'given', revoked: 'gives up', lost: 'has lost' } as const;

/** What each member was given and gave up, in order. */
function assignments(trace: readonly TraceEvent[]): string[] {
  const told = new Map<string, string[]>();
  const owned = new Map<string, readonly number[]>();
  const tell = (member: string, what: string, partitions: readonly number[] = []) => {
    if (partitions.length > 0) told.set(member, [...(told.get(member) ?? []), `${what} ${partitions.join(',')}`]);
  };
  for (const event of trace) {
    if (event.kind === 'assignment-changed') {
      const { process, partitions, cause } = event;
      tell(process, causes[cause], cause === 'assigned' ? partitions : owned.get(process));
      owned.set(process, partitions);
    }
    // A client that is closed gives its partitions up; the trace says so with the end alone.
    const closed = event.kind === 'process' && event.state === 'stopped' ? event.name : leaving(event);
    if (closed === null) continue;
    tell(closed, causes.revoked, owned.get(closed));
    owned.delete(closed);
  }
  const inOrder = [...told].sort(([one], [other]) => (one < other ? -1 : 1));
  return inOrder.map(([member, changes]) => `${member}: ${changes.join(', ')}`);
}

function leaving(event: TraceEvent): string | null {
  return event.kind === 'operation' && event.name === 'leave' && event.client === 'ok' ? event.actor : null;
}
