import { expect, test } from 'vitest';
import { fixes } from '../../../../src/common/messages/fixes.en.ts';
import { type CauseName, causeLessons } from '../../../../src/common/model/causes.ts';
import { consumer, exploreJson, exploreText, idempotentInsert } from '../../../support/explore-file.ts';

const commitsFirst = consumer(`commit offset\n${idempotentInsert}`);

test('a counterexample of the ordinary search is explained with the lines of the file', async () => {
  const { cause } = await exploreJson(commitsFirst, '--faults', 'crash-after');
  expect(cause).toContain('Line 12 committed the offset');
  for (const format of ['text', 'markdown']) {
    const report = await exploreText(commitsFirst, '--faults', 'crash-after', '--format', format);
    expect(report.replace(/\s+/g, ' ')).toMatch(/Why: Line 12/);
  }
});

/** The consumer's table has no key, and there is an inbox. */
const withInbox = (code: string) =>
  consumer(code).replace(
    'CREATE TABLE workflows (event_id text PRIMARY KEY)',
    '"CREATE TABLE workflows (event_id text); CREATE TABLE inbox (event_id text PRIMARY KEY)"',
  );
const insert = 'INSERT INTO workflows VALUES (:event_id)';
const mark = 'INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING';

test.each<[CauseName, string, string]>([
  ['offset-first', 'crash-after', commitsFirst],
  ['skipped', 'error', consumer(`${idempotentInsert}\ncommit offset\non any error\ncommit offset`)],
  ['no-inbox', 'crash-after', withInbox(`${insert}\ncommit offset`)],
  ['partly-deduplicated', 'crash-after', withInbox(`BEGIN\n${mark}\n${insert}\nCOMMIT\ncommit offset`)],
  ['split-transaction', 'crash-after', withInbox(`${mark}\nif row\n${insert}\nend\ncommit offset`)],
])('%s gets the fix and the lesson that verify gives it', async (name, faults, scenario) => {
  const { cause } = await exploreJson(scenario, '--quick', '--faults', faults);
  expect(cause).toContain(`. ${fixes[name]} See the lesson ${causeLessons[name]}.`);
});
