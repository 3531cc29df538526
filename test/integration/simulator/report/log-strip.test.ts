import { afterAll, expect, test } from 'vitest';
import { LANGUAGES, type Language } from '../../../../src/common/model/text.ts';
import type { TextOptions } from '../../../../src/simulator/report/formatter.ts';
import { renderText } from '../../../../src/simulator/report/run-report/render.ts';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.ts';
import { isWider } from '../../../support/line-width.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const produce = (id = 'e1') => `{w: {produce: ${id}}}`;
const commit = (offset: number, actor = 'a') => `{${actor}: {commit-offset: ${offset}}}`;
const times = (count: number, step: string) => Array<string>(count).fill(step);

/** Runs the steps, and returns a function that renders the last one without its heading. */
async function lastStep(steps: readonly string[], hasSecondGroup = false) {
  const scenario = loadValidScenario(String.raw`id: log
topics: {t: {partitions: 1}}
events:
  e1: {topic: t, value: {event_id: e1}}
  wide: {topic: t, value: {event_id: "\e[31m${'注文'.repeat(40)}"}}
groups: {g: {topic: t, reset: earliest, committed: {0: 0}}${hasSecondGroup ? ', h: {topic: t, reset: earliest}' : ''}}
actors: {a: {group: g}${hasSecondGroup ? ', b: {group: h}' : ''}}
steps: [${steps.join(', ')}]`);
  const runs = await runAllBranches(scenario, server);
  return (options: Partial<TextOptions> = {}, lang: Language = 'en') => {
    const report = { scenario, runs, options: { target: 'log', variant: null, lang } };
    const text = renderText(report, { columns: 80, color: 0, tables: 'changed', ...options });
    const step = text.split('\n\n').find((paragraph) => paragraph.startsWith(`${steps.length} `));
    return step?.split('\n').slice(1) ?? [];
  };
}

test('marks a new record, and omits a group that has made no progress', async () => {
  const render = await lastStep(times(2, produce()));
  expect(render().at(-1)).toBe('   Kafka log  [0: e1] +[1: e1]');
  expect(render({ tables: 'none' }).join()).not.toContain('Kafka log');
});

test('draws nothing for a step that changes neither the log nor an offset', async () => {
  expect((await lastStep([produce(), '{a: fetch}']))()).toEqual([]);
});

test('points at the next record of each group', async () => {
  expect((await lastStep([...times(2, produce()), commit(2, 'b'), commit(1)], true))()).toEqual([
    '   Kafka log  [0: e1] [1: e1]',
    '                      ▲ committed offset 1 (group g)',
    '                              ▲ committed offset 2 (group h)',
  ]);
});

test('puts the offset beside a single record', async () => {
  expect((await lastStep([produce(), commit(1)]))()).toEqual(['   Kafka log  [0: e1] · committed offset 1']);
});

test('shows the part of a long log that changed', async () => {
  const steps = [...times(30, produce()), commit(15)];
  expect((await lastStep(steps))({ columns: 60 })).toEqual([
    '   Kafka log  … [13: e1] [14: e1] [15: e1] [16: e1] …',
    '                                  ▲ committed offset 15',
  ]);
  expect((await lastStep([...steps, produce()]))({ columns: 60 }).slice(-2)).toEqual([
    '   Kafka log  … [27: e1] [28: e1] [29: e1] +[30: e1]',
    '              ▲ committed offset 15',
  ]);
});

test('shows that a committed offset points at deleted records', async () => {
  const deletion = '{delete-records: {topic: t, partition: 0, before: 2}}';
  expect((await lastStep([...times(3, produce()), commit(1), deletion]))().slice(-2)).toEqual([
    '   Kafka log  [0–1: deleted] [2: e1]',
    '              ▲ committed offset 1',
  ]);
});

test('fits every width, and escapes an event id', async () => {
  const render = await lastStep([produce(), ...times(2, produce('wide')), commit(3, 'b'), commit(2)], true);
  for (const lang of LANGUAGES) {
    for (let columns = 40; columns <= 80; columns++) {
      const lines = render({ columns }, lang);
      expect(lines.filter((line) => isWider(line, columns) || line.includes('\u001b'))).toEqual([]);
      expect(lines.join()).toContain('[2: \\u{1b}');
    }
  }
});
