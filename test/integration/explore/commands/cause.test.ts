import { expect, test } from 'vitest';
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
