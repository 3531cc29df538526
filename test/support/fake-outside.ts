import { extractEventId } from '../../src/common/model/event-id.ts';
import type { NewRecord } from '../../src/common/model/record.ts';
import type { SqlResult } from '../../src/common/model/sql.ts';
import {
  type CommittedTransaction,
  KafkaError,
  type OutboxRow,
  type Ports,
  SqlError,
} from '../../src/simulator/programs/ports.ts';

/** The failures, by call name and call number starting at 1: `produce 2`. */
type Failing = readonly string[];

export interface OutsideScript {
  /** The result of each poll, in order. Later polls find nothing. */
  readonly polls?: readonly (readonly OutboxRow[])[];
  /** The result of each read of the stream, in order. Later reads find nothing. */
  readonly reads?: readonly (readonly CommittedTransaction[])[];
  readonly requests?: readonly Readonly<Record<string, string>>[];
  /** Whether `saveOrder` and `tryInbox` find no existing row; true by default. */
  readonly isNew?: boolean;
  readonly failing?: Failing;
}

/** Ports of every kind that record all calls in one list. Generated ids are `id-1`, `id-2`, ... */
export function fakeOutside(script: OutsideScript): { ports: Ports; calls: string[]; records: NewRecord[] } {
  const polls = [...(script.polls ?? [])];
  const reads = [...(script.reads ?? [])];
  const requests = [...(script.requests ?? [])];
  const calls: string[] = [];
  const records: NewRecord[] = [];
  const counts = new Map<string, number>();
  let now = 1000;
  let ids = 0;
  const call = (name: string, detail: string, error: (code: string) => Error): void => {
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    const fails = script.failing?.includes(`${name} ${count}`) ?? false;
    calls.push(`${name}${detail === '' ? '' : ` ${detail}`}${fails ? ' fails' : ''}`);
    if (fails) throw error('08006');
  };
  const sql = async (name: string, detail = '') => call(name, detail, (code) => new SqlError(code, null, 'no answer'));
  const produce = async (record: NewRecord) => {
    call('produce', extractEventId(record) ?? '-', () => new KafkaError('REQUEST_TIMED_OUT', 'no answer'));
    records.push(record);
  };
  const unused = (): never => {
    throw new Error('not used here');
  };
  const ports: Ports = {
    sql: {
      begin: () => sql('begin'),
      commit: () => sql('commit'),
      rollback: () => sql('rollback'),
      query: async (name, _statement, parameters) => {
        await sql(name, parameters.join(' '));
        if (name === 'poll') return answer(polls.shift() ?? []);
        const found = (name === 'saveOrder' || name === 'tryInbox') && (script.isNew ?? true);
        return answer(found ? [{ id: 'new' }] : []);
      },
    },
    producer: {
      topic: 't',
      send: produce,
      enqueue: (record) => {
        calls.push(`enqueue ${extractEventId(record) ?? '-'}`);
        return { deliver: () => produce(record) };
      },
    },
    changes: {
      read: async (rows) => {
        await sql('read-changes', String(rows));
        return reads.shift() ?? [];
      },
      confirm: (position) => sql('confirm', String(position)),
      reconnect: () => void calls.push('reconnect'),
    },
    effects: { perform: async (effect, event) => call('effect', `${effect} ${event}`, () => new Error('no answer')) },
    requests: { next: () => requests.shift() ?? null },
    clock: {
      now: () => now,
      sleepUntil: async (instant) => {
        if (instant > now) calls.push(`sleep ${instant - now}`);
        now = Math.max(now, instant);
      },
    },
    newId: () => `id-${++ids}`,
    consumer: { fetch: unused, commitOffset: unused, seek: unused },
    producerTo: unused,
    respond: unused,
    conclude: unused,
  };
  return { ports, calls, records };
}

function answer(rows: readonly OutboxRow[]): SqlResult {
  const columns = Object.keys(rows[0] ?? {});
  return {
    tag: `SELECT ${rows.length}`,
    columns,
    rows: rows.map((row) => columns.map((column) => row[column] ?? null)),
  };
}
