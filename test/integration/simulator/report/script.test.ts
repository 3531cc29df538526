import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ACTOR_STEPS, STEP_MODIFIERS, WORLD_STEPS } from '../../../../src/common/model/names.ts';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import { renderScript } from '../../../../src/simulator/report/listing/script.ts';
import { bundledScenarios, bundledText } from '../../../support/bundled.ts';
import { isWider } from '../../../support/line-width.ts';
import { loadValidScenario } from '../../../support/play.ts';

const text = readFileSync(new URL('every-word.yaml', import.meta.url), 'utf8');
const scenario = loadValidScenario(text);

test('the test scenario uses every keyword of the scenario language', () => {
  const words = [...WORLD_STEPS, ...STEP_MODIFIERS, ...ACTOR_STEPS.filter((word) => word !== 'sql')];
  expect(words.filter((word) => !new RegExp(`[ {]${word}[:}\\n]`).test(text))).toEqual([]);
});

describe.each(LANGUAGES)('in %s', (lang) => {
  test('a scenario that uses every keyword', async () => {
    await expect(renderScript(scenario, lang, 80)).toMatchFileSnapshot(`every-word.${lang}.txt`);
  });

  test.each([80, 120])('fits %i columns', (columns) => {
    const scripts = [scenario, ...bundledScenarios()].map((rendered) => renderScript(rendered, lang, columns));
    const lines = scripts.flatMap((script) => script.split('\n'));
    expect(lines.filter((line) => isWider(line, columns))).toEqual([]);
    expect(lines.filter((line) => line !== line.trimEnd())).toEqual([]);
  });

  test("control characters in the author's text are escaped", () => {
    const evil = loadValidScenario(text.replace('"order-1"', '"order-\\u001b[31m1"'));
    // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what must not be there.
    expect(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f]/.test(renderScript(evil, lang, 80))).toBe(false);
  });
});

test("includes all of the scenario's content", () => {
  const shown = renderScript(scenario, 'en', 120).replace(/\s+/g, ' ');
  const parts = [
    'acks=all',
    'group.min.session.timeout.ms=6000',
    'retention.ms=1000',
    'max.poll.records=10',
    'pending published_at',
    'row of orders',
    'subscribes',
    'partitions [0]',
    'memory {cursor: 0, none: NULL}',
    'until idle',
    'until commit (#2)',
    'params [7, null]',
    'each batch',
    'as batch',
    'label at-last',
    'async',
    'commit: delay: later',
    'lost-reply, noticed: 5s (#2)',
    'concludes applied of ${each}',
    'metadata why',
    'blocked: [A2.read]',
    'resumed: [A2.read: 1]',
    'rows: [[1, NULL]]',
    'client: no-reply',
    'constraint: orders_pkey',
    'ledger: [[mail, e1]]',
    'lag of g in t partition 0: 1',
    'assignment of g: {p: [0, 1]}',
    'violates, no-inbox:',
    'headers [trace: abc]',
    'timestamp 2026-10-03T08:00:00Z',
    'no value (a tombstone)',
    'without p',
  ];
  expect(parts.filter((part) => !shown.includes(part))).toEqual([]);
});

test('the setup and the steps come before the variants and options', () => {
  const lines = renderScript(loadValidScenario(bundledText('duplicate-900')), 'en', 80).split('\n');
  const headings = lines.flatMap((line) => /^(databases|steps|variants|options)(?: \(.*\))?$/.exec(line)?.[1] ?? []);
  expect([...new Set(headings)]).toEqual(['databases', 'steps', 'variants', 'options']);
});

test('a long variant name does not run into its summary', () => {
  expect(renderScript(loadValidScenario(bundledText('reserved-twice')), 'en', 80)).toMatch(
    / select-then-insert-no-key\n {27}runs /,
  );
});

describe('the schema of a database', () => {
  const show = (id: string, columns = 80) => renderScript(loadValidScenario(bundledText(id)), 'en', columns);

  test('a built-in schema shows its keys, aligned', () => {
    expect(show('duplicate-900')).toContain(`
   history: built-in schema history
      CREATE TABLE inbox (
          event_id text PRIMARY KEY
      );
      CREATE TABLE history_events (
          event_id    text        PRIMARY KEY REFERENCES inbox(event_id),
          ticket_id   text        NOT NULL,
`);
  });

  test('a narrow terminal wraps a line between words', () => {
    expect(show('duplicate-900', 40)).toContain(`
          event_id text PRIMARY KEY
             REFERENCES inbox(event_id),
`);
  });

  test('a variant that drops a key is shown without it', () => {
    expect(show('reserved-twice')).toContain(`
   keyless: built-in schema inventory, variant select-then-insert-no-key
      CREATE TABLE processed_events (
          event_id     text        NOT NULL,
`);
  });

  test('the tables that a variant adds are shown', () => {
    expect(show('relay-meets-a-gap')).toContain('\n      CREATE TABLE relay_cursor (last_seq bigint NOT NULL);\n');
  });
});
