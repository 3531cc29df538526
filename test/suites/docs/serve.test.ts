import { expect, test } from 'vitest';
import { ruleForKey } from '../../../src/cli/serve/legend.ts';
import { serve } from '../../../src/serve/messages/serve.en.ts';
import { ruleText } from '../../../src/serve/report/rule-text.ts';
import { parseRule } from '../../../src/serve/rule-parser.ts';
import { maxBatchItems } from '../../../src/servers/wire/kafka/codec/batches.ts';
import { maxRequestItems } from '../../../src/servers/wire/kafka/codec/frames.ts';
import { forwardLimits } from '../../../src/servers/wire/kafka/forward/forward-limits.ts';
import { portLimits } from '../../../src/servers/wire/kafka/port-limits.ts';
import { loadScenario } from '../../../src/simulator/scenario/load.ts';
import { codeBlocks, readText } from '../../support/pages.ts';

const guides = ['docs/guide/10-serve.md', 'docs/ru/guide/10-serve.md'];
const references = ['docs/reference/servers/serve.md', 'docs/ru/reference/servers/serve.md'];
const units: Readonly<Record<string, number>> = { '': 1, MiB: 2 ** 20, МиБ: 2 ** 20, s: 1000, с: 1000 };

/** Returns the rows of the table whose header matches `heading`, without the separator row. */
function tableOf(path: string, heading: RegExp): string[][] {
  const tables = readText(path).match(/(?:^\|.*\n)+/gm) ?? [];
  const rows = tables
    .find((table) => heading.test(table.split('\n', 1)[0]!))!
    .trimEnd()
    .split('\n');
  return rows.toSpliced(1, 1).map((row) =>
    row
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.replaceAll('`', '').trim()),
  );
}

test.each(references)('%s documents every broker limit', (path) => {
  const stated = tableOf(path, /^\| (?:Limit|Лимит) /)
    .slice(1)
    .map(([, cell]) => {
      const [number, unit = ''] = cell!.replace(/[ ,](?=\d)/g, '').split(' ');
      return Number(number) * units[unit]!;
    });
  expect(stated).toEqual([
    ...Object.values(portLimits),
    maxRequestItems,
    maxBatchItems,
    forwardLimits.partitions,
    forwardLimits.groups,
    forwardLimits.transactionalIds,
  ]);
});

test.each(references)('the keyboard shortcuts in %s arm the documented faults', (path) => {
  const [[, ...kinds] = [], ...rows] = tableOf(path, /`lost-request`/);
  expect(rows.map(([, ...keys]) => keys.map(ruleForKey))).toMatchObject(
    rows.map(([operation]) => kinds.map((kind) => ({ operation, fault: { kind } }))),
  );
});

test.each(guides)('the fault rules in %s are valid', (path) => {
  const rules = readText(path).match(/(?<=--fault ")[^"]+/g) ?? [];
  expect(rules).toHaveLength(4);
  expect(rules.map((rule) => ruleText(parseRule(rule, serve.wrongRule)))).toEqual(rules);
});

test('the scenario that removes the initial rebalance delay is valid', () => {
  expect(codeBlocks(readText('docs/guide/10-serve.md'), 'yaml').map((text) => loadScenario(text))).toMatchObject([
    { scenario: { broker: { 'group.initial.rebalance.delay.ms': 0 } } },
  ]);
});
