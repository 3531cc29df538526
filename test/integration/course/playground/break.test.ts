import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import type { PlaygroundContext } from '../../../../src/course/playground/context.ts';
import { exportScenario } from '../../../../src/course/playground/export-scenario.ts';
import { play } from '../../../../src/course/playground/play.ts';
import { query } from '../../../../src/course/playground/query.ts';
import type { Edit, RunSpec } from '../../../../src/course/playground/run-spec.ts';
import { readEdits } from '../../../../src/explore/stepping/edit.ts';
import { bundledText } from '../../../support/bundled.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());
const context: PlaygroundContext = {
  lang: 'en',
  signal: new AbortController().signal,
  engine: async () => ({ server, description: null, warning: null, close: async () => {} }),
  onProgress() {},
};

const lesson: RunSpec = { source: { lesson: 'duplicate-900' }, variant: null, branch: null, edits: [] };
const point = (step: number, operation: string | null, nth = 1, actor = 'history') => ({ step, actor, operation, nth });
const crash: Edit = { kind: 'fault', at: point(5, 'commit'), fault: 'crash-after' };

async function shown(change: Partial<RunSpec>) {
  const { trace, choices, notices } = await play({ ...lesson, ...change }, context);
  const picture = assertDefined(trace.picture, 'picture');
  const steps = trace.steps.map(
    ({ action, operations }) => operations.map(({ name, fault }) => (fault ? `${name}!` : name)).join(' ') || action,
  );
  return { ...assertDefined(choices[0], 'choices'), picture, steps, trace, notices: notices.map(({ en }) => en) };
}

/** The first lesson with other steps. */
function withSteps(steps: string) {
  return { text: `${bundledText('duplicate-900').split('  - drained')[0]}steps: ${steps}` };
}

describe('an edited run', () => {
  it('distinguishes a new violation from the one that the lesson demonstrates', async () => {
    const source = { lesson: 'kafka-from-zero' };
    const lost: Edit = { kind: 'fault', at: point(6, 'sql', 1, 'billing'), fault: 'lost-request' };
    expect((await shown({ source, edits: [lost] })).picture.end.summary.en).toBe('Your changes broke the program.');
    const harmless: Edit = { ...lost, fault: 'lost-reply' };
    expect((await shown({ source, edits: [harmless] })).picture.end.summary.en).toContain('both with and without');
  });

  it('does not say that a program survived before it has recovered', async () => {
    const [, text = ''] = /```yaml\n(id: paid-twice.*?)```/s.exec(readFileSync('README.md', 'utf8')) ?? [];
    const edits: Edit[] = [
      { kind: 'fault', at: point(1, 'commit-offset', 1, 'billing'), fault: 'crash-before' },
      { kind: 'restart', process: 'billing', at: 'end' },
      { kind: 'run', process: 'billing', at: 'end' },
    ];
    const results = [];
    for (const count of [1, 2, 3]) {
      const { verdict, notes } = await shown({ source: { text }, edits: edits.slice(0, count) });
      results.push([verdict, ...notes.map(({ en }) => en.split('.')[0])]);
    }
    const recovering = ['recovering', 'billing has yet to recover'];
    expect(results).toEqual([recovering, recovering, ['violated']]);
  });

  it('accepts a fault on each operation of a Kafka transaction', async () => {
    const source = { text: readFileSync('test/unit/page/kafka-parts.yaml', 'utf8') };
    const { targets } = await shown({ source });
    expect(targets.filter(({ possible }) => possible.includes('lost-reply')).map(({ name }) => name)).toEqual(
      ['init-transactions', 'fetch', 'produce b1', 'send-offsets', 'commit-transaction', 'produce b1']
        .map((name) => `C1 · ${name}`)
        .concat('C2 · init-transactions'),
    );
    const edit: Edit = { kind: 'fault', at: point(6, 'commit-transaction', 1, 'C1'), fault: 'lost-reply' };
    const { picture, notices } = await shown({ source, branch: 'transactions', edits: [edit] });
    const hit = picture.moments.find(({ message }) => message?.fault);
    expect([
      notices,
      hit?.message?.operation,
      hit?.message?.differs,
      hit?.changes.map(({ kind }) => kind).includes('transaction-marker'),
    ]).toEqual([[], 'commit-transaction', true, true]);
  });

  it("shows the fault and the redelivery, without the author's texts, and can be saved", async () => {
    const edits: Edit[] = [
      crash,
      { kind: 'restart', process: 'history', at: point(6, null) },
      { kind: 'run', process: 'history', at: 'end' },
    ];
    const { steps, picture, changes, verdict, trace } = await shown({ edits });
    const duplicate = 'fetch begin tryInbox rollback commit-offset';
    expect(steps.slice(4, -1)).toEqual(['fetch begin tryInbox saveHistory commit!', 'restart', duplicate, duplicate]);
    expect(changes.map(({ text, moment }) => [text.en, moment])).toEqual([
      ['history · commit: crash before the reply', 9],
      ['restart history before step 6 of the original', 10],
      ['run history after the last step', 17],
    ]);
    expect(picture.moments.filter(({ say, question }) => say || question)).toEqual([]);
    expect({ verdict, ...picture.end }).toMatchObject({ verdict: 'holds', teaches: null, next: [], problems: [] });
    const kept = await shown({ source: { text: await exportScenario({ ...lesson, edits }, context) } });
    expect([kept.trace.verdict, kept.trace.final]).toEqual(['as-announced', trace.final]);
  });

  it('keeps the edits that apply to another variant, and lists those that do not', async () => {
    const { notices, verdict, steps } = await shown({
      variant: 'no-inbox',
      edits: [{ ...crash, at: point(5, 'tryInbox') }, crash],
    });
    expect([notices, verdict, steps[4]]).toEqual([
      ['The change "history · tryInbox: crash before the reply" was skipped. This run never reaches that point.'],
      'still-violated',
      'fetch begin saveHistory commit!',
    ]);
  });

  it('splits a step that runs until idle, and moves or removes its faults', async () => {
    const source = withSteps(`
      - publisher: { produce: event-ticket-900 }
      - publisher: { produce: event-ticket-900 }
      - run: { process: history, until: idle }
        fault: { commit-offset: [{ kind: lost-reply }, { kind: lost-reply, retries: fail, occurrence: 2 }] }`);
    const edits: Edit[] = [
      { kind: 'wait', at: point(3, 'tryInbox', 2) },
      { kind: 'fault', at: point(3, 'commit-offset'), fault: null },
    ];
    expect((await shown({ source, edits })).steps.slice(2)).toEqual([
      'fetch begin tryInbox saveHistory commit commit-offset',
      'fetch begin',
      'advance',
      expect.stringMatching(/^tryInbox rollback commit-offset! fetch/),
    ]);
  });

  it('injects a fault into an operation after a lock wait, and lets an actor run first', async () => {
    const source = withSteps(`
      - publisher: { produce: event-ticket-900 }
      - guest: BEGIN
      - guest: INSERT INTO inbox VALUES ('event-ticket-900')
      - run: history
      - guest: ROLLBACK\nactors: { guest: { database: history } }`);
    const edits: Edit[] = [{ ...crash, at: point(4, 'commit') }];
    expect((await shown({ source, edits })).steps.slice(3)).toEqual([
      'fetch begin tryInbox',
      'rollback tryInbox saveHistory commit!',
    ]);
    const sql = "INSERT INTO inbox VALUES ('event-ticket-900')";
    await expect(
      query({ spec: { ...lesson, source, edits }, at: 3, database: 'history', sql }, context),
    ).rejects.toThrow('would wait for a lock held by guest.');
    edits.push({ kind: 'run', process: 'guest', at: point(4, 'tryInbox') });
    expect((await shown({ source, edits })).steps.slice(3)).toEqual([
      'fetch begin',
      'rollback',
      'tryInbox saveHistory commit!',
    ]);
  });

  it('is saved with its skipped steps if the script needs them', async () => {
    const edits: Edit[] = [{ kind: 'fault', fault: 'crash-after', at: point(3, 'sql', 1, 'anna') }];
    const spec = { ...lesson, source: { lesson: 'stale-dashboard' }, edits };
    const { steps } = await shown(spec);
    const text = await exportScenario(spec, context);
    expect([text.split(',')[0], (await shown({ source: { text } })).steps]).toEqual([
      '# Some steps cannot run as written',
      steps,
    ]);
  });

  it('rejects malformed edits, and drops edits that cannot be applied', async () => {
    const damaged = [
      null,
      [null],
      [{ ...crash, fault: 'toString' }],
      [{ ...crash, at: 'end' }],
      [{ ...crash, at: point(0.5, 'commit') }],
      [{ kind: 'run', at: 'end', process: 'a: b' }],
      Array(31).fill(crash),
    ];
    expect(damaged.map(readEdits)).toEqual(damaged.map(() => null));
    expect(readEdits([{ ...crash, yaml: 'x' }])).toEqual([crash]);
    await expect(shown({ edits: Array(31).fill(crash) })).rejects.toThrow('more than 30');
    const { verdict, changes } = await shown({
      edits: [
        { kind: 'fault', at: point(5, 'fetch'), fault: 'delay' },
        { kind: 'run', process: 'ghost', at: point(5, null) },
        crash,
      ],
    });
    const impossible = 'It is not possible at that point in this run.';
    expect([verdict, ...changes.map(({ skipReason }) => skipReason?.en)]).toEqual([
      null,
      impossible,
      impossible,
      'It depends on another change that was skipped.',
    ]);
  });
});

describe('a query', () => {
  const ask = (at: number, sql: string) => query({ spec: lesson, at, database: 'history', sql }, context);

  it('sees the rows committed at the selected moment, and changes nothing', async () => {
    expect((await ask(8, 'SELECT * FROM inbox;')).rows).toEqual([]);
    expect((await ask(9, "INSERT INTO inbox VALUES ('mine')")).tag).toBe('INSERT 0 1');
    expect(await ask(9, 'SELECT * FROM inbox')).toEqual({
      tag: 'SELECT 1',
      columns: ['event_id'],
      rows: [['event-ticket-900']],
      count: 1,
    });
  });

  it("fails with PostgreSQL's message", async () => {
    await expect(ask(0, 'SELECT * FROM inbx')).rejects.toThrow('ERROR 42P01: relation "inbx" does not exist');
    await expect(ask(0, 'SELECT 1; SELECT 2')).rejects.toThrow('Write one SQL statement');
  });

  it('gives no advice about a scenario file', async () => {
    const notSql = 'Write one SQL statement, such as SELECT 1.';
    const expression = `\${id}`;
    const noParameters = `The console accepts neither $1 nor \${...}. Write the value in the statement.`;
    const messages = {
      'CREATE TABLE t (a int)': 'The console cannot run CREATE TABLE: the schema cannot change once the steps start.',
      'SELECT pg_sleep(1)': 'The console cannot run pg_sleep: scenarios run on a simulated clock.',
      'SELECT $1': noParameters,
      [`SELECT ${expression}`]: noParameters,
      [`SELECT '${expression}'`]: noParameters,
      'commit offset': notSql,
      crash: notSql,
    };
    const actual: Record<string, unknown> = {};
    for (const sql of Object.keys(messages)) actual[sql] = await ask(0, sql).catch(({ message }) => message);
    expect(actual).toEqual(messages);
  });
});
