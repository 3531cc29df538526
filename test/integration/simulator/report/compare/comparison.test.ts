import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Language } from '../../../../../src/common/model/text.ts';
import type { PgliteServer } from '../../../../../src/servers/postgres/pglite/pglite-server.ts';
import { programs } from '../../../../../src/simulator/programs/registry.ts';
import { type Comparison, compare } from '../../../../../src/simulator/report/compare/comparison.ts';
import { comparisonDocument } from '../../../../../src/simulator/report/compare/json.ts';
import { renderComparison } from '../../../../../src/simulator/report/compare/text.ts';
import { buildLookahead } from '../../../../../src/simulator/report/narration/violation.ts';
import { renderStep } from '../../../../../src/simulator/report/run-report/render.ts';
import { runAllBranches } from '../../../../../src/simulator/suite/run-all-branches.ts';
import { bundledText } from '../../../../support/bundled.ts';
import { isWider } from '../../../../support/line-width.ts';
import { loadValidScenario, smallWorld } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

async function compared(text: string, names: readonly [string, string], lang: Language = 'en'): Promise<Comparison> {
  const scenario = loadValidScenario(text);
  const variant = (wanted: string) => {
    const found = programs.flatMap(({ variants }) => variants).find(({ name }) => name === wanted);
    if (!found) throw new Error(`no program has the variant ${wanted}`);
    return found;
  };
  const left = variant(names[0]);
  const right = variant(names[1]);
  const runs = {
    left: await runAllBranches(scenario, server, { variant: left.name, forReport: true }),
    right: await runAllBranches(scenario, server, { variant: right.name, forReport: true }),
  };
  return compare(scenario, { left, right }, runs, lang, null);
}

/** An event that is published twice and delivered twice. */
const twice = smallWorld(
  `
  - publisher: {produce: e1}
  - publisher: {produce: e1}
  - run: p
  - run: p`,
  'actors: {publisher: {}}\ninvariants: [one-row-per-event]',
);

describe('a comparison', () => {
  test.each([
    ['duplicate-900', 'inbox', 'no-inbox', 40],
    ['duplicate-900', 'inbox', 'no-inbox', 80],
    ['duplicate-900', 'inbox', 'no-inbox', 120],
    ['dual-write-four-outcomes', 'outbox', 'dual-broker-first', 80],
    ['relay-marks-first', 'after-ack', 'before-send', 80],
  ] as const)('of %s on %s and %s in %i columns', async (id, left, right, columns) => {
    for (const lang of ['en', 'ru'] as const) {
      const text = renderComparison(await compared(bundledText(id), [left, right], lang), { columns, color: 0 });
      await expect(text).toMatchFileSnapshot(`texts/${id}.${columns}.${lang}.txt`);
      expect(text.split('\n').filter((line) => isWider(line, columns) || line !== line.trimEnd())).toEqual([]);
    }
  });

  test('prints the same text with color enabled, in one-column and two-column layouts', async () => {
    const comparison = await compared(twice, ['inbox', 'no-inbox']);
    for (const columns of [80, 120]) {
      const coloured = renderComparison(comparison, { columns, color: 1 });
      // biome-ignore lint/suspicious/noControlCharactersInRegex: the escape sequences are what is taken away.
      const bare = coloured.replace(/\u001b\[\d+m/g, '');
      expect(bare).not.toBe(coloured);
      expect(bare).toBe(renderComparison(comparison, { columns, color: 0 }));
    }
  });

  test('has the first difference, the final states and the verdicts in its JSON', async () => {
    const [branch] = comparisonDocument(await compared(twice, ['inbox', 'no-inbox'])).branches;
    expect(branch?.firstDifference).toBe(3);
    expect(branch?.steps.map(({ index, differs }) => [index, differs])).toEqual([
      [1, false],
      [2, false],
      [3, true],
      [4, true],
    ]);
    const row = 'e1, k, open, resolved, 2026-10-03 08:00:00+00';
    const same = (label: string, text: string) => ({ left: { label, text }, right: { label, text } });
    expect(branch?.end).toEqual([
      { left: { label: 'history.inbox', text: 'e1' }, right: null },
      { left: null, right: { label: 'history.history_events', text: row } },
      same('history.history_events', row),
      same('t-0@0', 'e1'),
      same('t-0@1', 'e1'),
      same('g t-0', '2/2'),
    ]);
    expect(branch?.invariants).toEqual([
      {
        name: 'one-row-per-event',
        differs: true,
        left: { verdict: 'holds', evidence: [] },
        right: { verdict: 'violated', evidence: ['e1 has 2 rows in history.history_events. (step 4)'] },
      },
    ]);
  });

  test('reports that both variants behave the same', async () => {
    const idle = smallWorld('  - publisher: {produce: e1}', 'actors: {publisher: {}}');
    const text = renderComparison(await compared(idle, ['inbox', 'no-inbox']), { columns: 120, color: 0 });
    expect(text).toMatchInlineSnapshot(`
      "small
      p: variant inbox: saves the event id with the row to deduplicate, then commits the offset
      p: variant no-inbox, deliberate bug: has no inbox, so every delivery adds a row

      Code of history: - inbox, + no-inbox
        1  1    BEGIN
        2    -  INSERT INTO inbox(event_id) VALUES (:event_id)
        3    -    ON CONFLICT (event_id) DO NOTHING RETURNING event_id -- tryInbox
        4    -  if row
        5  2      INSERT INTO history_events(…) VALUES (…) -- saveHistory
        6  3      COMMIT
        7    -  else
        8    -    ROLLBACK
        9    -  end
       10  4    commit offset

      1  publisher sends e1                                                   offset 0

      What you saw
         Both variants behave the same in every step.
         The final state is the same.
         No invariants are checked here.
      "
    `);
  });

  test('names the fault that never fired in one variant', async () => {
    const fault = smallWorld(
      '  - publisher: {produce: e1}\n  - publisher: {produce: e1}\n  - run: p\n    fault: {tryInbox: crash-before}\n  - restart: p\n  - run: p',
      'actors: {publisher: {}}\ninvariants: [one-row-per-event]',
    );
    const text = renderComparison(await compared(fault, ['inbox', 'no-inbox']), { columns: 120, color: 0 });
    expect(text.slice(text.indexOf('What you saw'))).toMatchInlineSnapshot(`
      "What you saw
      ── inbox ───────────────────────────────────────────────── │ ── no-inbox ──────────────────────────────────────────────
         at the end: history_events 1 row, group at offset 1     │    at the end: history_events 2 rows, group at offset 2
         ✓ Invariant one-row-per-event holds.                    │    The fault of step 3 did not happen, because this
                                                                 │      variant did not send that tryInbox.
                                                                 │    ✗ Invariant one-row-per-event is violated:
                                                                 │      step 5: e1 has 2 rows in history.history_events.
      "
    `);
  });

  test('names the variant that each branch is written for, if the branches run different ones', {
    tags: 'slow',
  }, async () => {
    const notes = async (id: string, names: readonly [string, string]) =>
      renderComparison(await compared(bundledText(id), names), { columns: 200, color: 0 }).match(
        /(?<=written for variant )[\w-]+/g,
      );
    expect(await notes('reserved-twice', ['processed-events', 'reserve-then-mark'])).toEqual([
      'reserve-then-mark',
      'mark-then-reserve',
      'select-then-insert-no-key',
      'select-then-insert',
    ]);
    expect(await notes('relay-marks-first', ['after-ack', 'before-send'])).toBeNull();
  });

  test('prints each side of a step that differs as run prints it', async () => {
    const comparison = await compared(twice, ['inbox', 'no-inbox']);
    const { scenario, branches } = comparison;
    const display = { columns: 80, color: 0 } as const;
    const printed = Object.values(branches[0]?.runs ?? {}).map((run) => {
      const options = { target: 'small', variant: run.variant, lang: 'en' } as const;
      const step = renderStep(
        { scenario, runs: [run], options },
        { ...display, tables: 'changed' },
        4,
        buildLookahead(run),
      );
      return `── ${run.variant} `.padEnd(80, '─') + step;
    });
    expect(renderComparison(comparison, display).replaceAll('≠', ' ')).toContain(
      `\n\n${printed.join('')}\nWhat you saw`,
    );
  });
});
