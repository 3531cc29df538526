import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { extractEventId } from '../../../../src/common/model/event-id.ts';
import type { TraceDocument } from '../../../../src/simulator/json-trace/document.ts';
import { type GapMemory, rowsBeforeGap } from '../../../../src/simulator/programs/relay/gaps.ts';
import { type CliResult, cli, inFolder } from '../../../support/cli.ts';

function scenario(programOptions: string, steps: readonly string[], otherKnobs?: string): string {
  const relay = (own: string) => `{ program: relay, database: db, topic: t, ${own} }`;
  return `id: own
title: own
databases: { db: { schema: tickets } }
topics: { t: { partitions: 1 } }
processes: { relay: ${relay(programOptions)}${otherKnobs ? `, other: ${relay(otherKnobs)}` : ''} }
actors: { A: { database: db }, B: { database: db } }
invariants: [no-lost-event, drained]
steps:
${steps.map((step) => `  - ${step}\n`).join('')}`;
}

function insert(actor: string, event: string, payload: unknown = {}): string {
  return `${actor}: INSERT INTO outbox(event_id, ticket_id, payload) VALUES ('${event}', 'k', '${JSON.stringify(payload)}')`;
}

function command(name: string, text: string, ...flags: string[]): Promise<CliResult> {
  return inFolder((cwd) => {
    writeFileSync(join(cwd, 'own.yaml'), text);
    return cli([name, 'own.yaml', ...flags], { cwd });
  });
}

/** The records as `key:event`, after the relays have restarted and run until idle. */
async function logOf(text: string, ...flags: string[]): Promise<string | undefined> {
  const { out, err } = await command('run', text, '--format', 'json', ...flags);
  expect(out, err).not.toBe('');
  const { final, problems } = JSON.parse(out) as TraceDocument;
  expect(problems).toEqual([]);
  return final.log.t?.[0]
    ?.map((record) => `${record.key}:${record.value === null ? 'tombstone' : extractEventId(record)}`)
    .join(' ');
}

describe('several records for one row', () => {
  const crash = '{ run: relay, fault: { produce: { kind: crash-before, occurrence: 2 } } }';

  test.each([
    ['strategy: flag', 'k:e1 k:e1 k:tombstone k:e2'],
    ['strategy: cdc', 'k:e1 k:e1 k:tombstone k:e2'],
    ['strategy: flag, mark-after: first-record', 'k:e1 k:e2'],
    ['strategy: cdc, mark-after: first-record', 'k:e1 k:e2'],
    ['mark: on-enqueue, batch: 1', 'k:e1 k:e2'],
  ])('a crash before the tombstone, with %s', async (programOptions, log) => {
    const steps = [insert('A', 'e1', { op: 'd' }), insert('B', 'e2'), crash];
    expect(await logOf(scenario(`publishes: with-tombstone, ${programOptions}`, steps))).toBe(log);
  });

  test('an element of a fan-out may set its own event id and key', async () => {
    const steps = [insert('A', 'e0', []), insert('A', 'e1', [1, { event_id: 'x', ticket_id: 7 }]), insert('B', 'e2')];
    expect(await logOf(scenario('publishes: fan-out', steps))).toBe('k:e1 7:x k:e2');
  });

  test.each([
    ['first-record', 1],
    ['last-record', 0],
  ])('explore with mark-after: %s exits with %i', async (markAfter, code) => {
    const text = scenario(`publishes: fan-out, mark-after: ${markAfter}`, [insert('A', 'e1', [{ event_id: 'x' }, {}])]);
    const ended = await command('explore', text, '--max-faults', '1');
    expect(ended.code, ended.out + ended.err).toBe(code);
  });
});

describe('a gap', () => {
  const gap = ['A: BEGIN', insert('A', 'e1'), insert('B', 'e2'), 'run: relay'];
  const waiting = (steps: readonly string[]) => scenario('strategy: id-cursor, gap-timeout: 3s', [...gap, ...steps]);

  test.each([
    ['fills in time', ['advance: 2999ms', 'run: relay', 'A: COMMIT'], 'k:e1 k:e2'],
    ['fills too late', ['advance: 3s', 'run: relay', 'A: COMMIT'], 'k:e2'],
    ['never fills', ['A: ROLLBACK'], 'k:e2'],
    ['gets a new timeout after a restart', ['advance: 3s', 'restart: relay', 'run: relay', 'A: COMMIT'], 'k:e1 k:e2'],
  ])('%s', async (_, steps, log) => {
    expect(await logOf(waiting(steps))).toBe(log);
  });

  test('is in the report while the relay waits, and not when it skips the gap', async () => {
    const skip = ['advance: 3s', 'run: { process: relay, until: produce }', 'run: relay', 'A: ROLLBACK'];
    const steps = [insert('B', 'e0'), ...gap, 'run: relay', ...skip];
    const { out } = await command('run', scenario('strategy: id-cursor, gap-timeout: 3s', steps));
    const wait = 'relay waits for the missing seq 2 until gap-timeout expires';
    expect(out.match(/poll: e\d|produce e\d|relay waits for the.*/g)).toEqual([
      'poll: e0',
      'produce e0',
      wait,
      'poll: e2',
      wait,
      'poll: e2',
      'produce e2',
    ]);
  });

  test('keeps its deadline when it partly fills, and the next gap gets its own', () => {
    const memory: GapMemory = {};
    const poll = (now: number, cursor: number, found: readonly number[]) => {
      const rows = found.map((seq) => ({ seq: String(seq), last_seq: String(cursor) }));
      return rowsBeforeGap(rows, memory, now, 10).map(({ seq }) => Number(seq));
    };
    const sent = [
      poll(0, 0, [1, 4]),
      poll(9, 1, [3, 4]),
      poll(10, 1, [3, 4, 6]),
      poll(19, 4, [6]),
      poll(20, 4, [6]),
      poll(21, 6, []),
    ];
    expect({ sent, memory }).toEqual({ sent: [[1], [], [3, 4], [], [6], []], memory: {} });
  });

  test('explore finds the transaction that outlasts the timeout', { tags: 'slow' }, async () => {
    const { out } = await command('explore', waiting(['A: COMMIT']), '--max-faults', '0');
    expect(out).toContain('✗ e1 has a row in db.outbox, but it is not in Kafka');
  });

  test('another variant drops the option', async () => {
    const { code, err } = await command('explore', waiting(['A: COMMIT']), '--max-faults', '0', '--variant', 'cdc');
    expect({ code, err }).toEqual({ code: 0, err: '' });
  });
});

describe('the start of a cursor', () => {
  const steps = [insert('A', 'e1'), 'advance: 1s', insert('B', 'e2')];
  const bySeq = 'strategy: id-cursor, start-after-seq: 1';

  test.each([
    [bySeq, undefined],
    ['strategy: id-cursor', bySeq],
    ['strategy: timestamp-cursor, start-after-time: 2026-10-03T09:00:00Z', undefined],
  ])('skips earlier rows: %s', async (programOptions, other) => {
    expect(await logOf(scenario(programOptions, steps, other))).toBe('k:e2');
  });

  test('does not apply to another variant', async () => {
    expect(await logOf(scenario(bySeq, steps), '--variant', 'after-ack')).toBe('k:e1 k:e2');
  });
});

test.each([
  ['gap-timeout: 5s', undefined, 'gap-timeout needs "strategy: id-cursor"'],
  ['strategy: xmin, start-after-seq: 1', undefined, 'start-after-seq needs "strategy: id-cursor"'],
  ['mark-after: first-record', undefined, 'needs "publishes: with-tombstone" or "publishes: fan-out"'],
  ['strategy: id-cursor, gap-timeout: 1s, interval: 0ms', undefined, 'more than 1000 polls'],
  ['variant: id-cursor, start-after-seq: 1', 'variant: id-cursor, start-after-seq: 2', 'set it once'],
])('validate rejects %s', async (programOptions, other, message) => {
  const { code, out, err } = await command('validate', scenario(programOptions, ['run: relay'], other));
  expect([code, (out + err).replaceAll(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(message)]);
});
