import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { limits } from '../../../../../src/common/base/limits.ts';
import { listCandidates } from '../../../../../src/course/challenge/culprit/candidates.ts';
import { canFindCulprit } from '../../../../../src/course/challenge/culprit/search.ts';
import { listDifferences, splitWords, toKey } from '../../../../../src/course/challenge/culprit/words.ts';
import type { PartTexts } from '../../../../../src/course/challenge/edited-challenge.ts';
import { withoutSolutions } from '../../../../../src/course/challenge/public-source.ts';
import { adviceLines } from '../../../../../src/course/report/challenge/culprit.ts';
import { loadFile } from '../../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../../src/simulator/load/scenario-files.ts';
import { Formatter } from '../../../../../src/simulator/report/formatter.ts';
import { detectDisplay } from '../../../../../src/terminal/terminal.ts';
import { billing, charge, usual } from '../solutions.ts';

const { scenario, file } = loadFile(readScenario('save-boris'), 'en');
const code = usual.join('\n');
const lookUp = 'SELECT 1 FROM payments WHERE event_id = :event_id';
const inbox = (columns: string) => `CREATE TABLE payments (event_id text);\nCREATE TABLE inbox (${columns});`;

/** What the student would see if `fixed` won. It must be within the budget. */
function render(texts: PartTexts, fixed: string): string {
  const candidates = [...listCandidates(scenario, texts)].slice(0, limits.culprit.anyLine.tried);
  const culprit = candidates.find(({ text }) => toKey(text) === toKey(fixed))!.toCulprit();
  const display = { ...detectDisplay(process.stdout, {}, true), columns: 80, tables: 'changed' as const };
  const [en, ru] = (['en', 'ru'] as const).map((lang) =>
    adviceLines(
      { kind: 'culprit', culprit, link: null },
      (part) => texts[part]!,
      () => true,
      new Formatter(lang, display),
    ),
  );
  return ['', ru![0], ...en!, ''].join('\n');
}

test("each kind of edit marks its place, and shows only the student's words", () => {
  const afterEdit = (from: string, to: string, fixed = code) => render(billing([fixed.replace(from, to)]), fixed);
  expect({
    'a wrong value': afterEdit(':event_id', ':customer'),
    "a wrong value among the student's own names": afterEdit(
      ':amount',
      '500',
      code.replace('payments', 'paid (a, b, c)'),
    ),
    'a statement with a comment and several lines': afterEdit(':amount', '-- the sum\n  500'),
    'an extra clause': afterEdit('inbox;', 'inbox FOR UPDATE SKIP LOCKED;', `SELECT 1 FROM inbox;\n${code}`),
    'a section that catches too much': afterEdit('duplicate', 'any error', `${code}\non duplicate\ncommit offset`),
    'a filter on another column': afterEdit(
      'event_id = :event_id',
      'customer = :customer',
      `${lookUp}\n${code}\n${lookUp}`,
    ),
    'a missing first line': afterEdit('BEGIN\n', ''),
    'a missing last line': afterEdit('\ncommit offset', ''),
    'an extra statement': afterEdit('COMMIT', 'DELETE\nFROM inbox\nCOMMIT'),
    'a line below its block': afterEdit(`${charge}\nend`, `end\n${charge}`),
    "a hint's correction": afterEdit(':event_id', "':event_id'"),
    'a missing key': render(billing(usual, inbox('id text')), inbox('id text PRIMARY KEY')),
    'a wide key': render(billing(usual, inbox('a text, b int, UNIQUE (a, b)')), inbox('a text, b int, UNIQUE (a)')),
  }).toMatchSnapshot();
});

test("the search needs an edited solution, and the author's", () => {
  const withheld = loadFile({ ...file, text: withoutSolutions(file.text, scenario.challenge!) }, 'en').scenario;
  expect({
    starter: canFindCulprit(scenario, {}),
    reformatted: canFindCulprit(scenario, billing(['-- help', `  ${charge.toLowerCase()};`, '', 'commit offset'])),
    withheld: canFindCulprit(withheld, billing(usual)),
    edited: canFindCulprit(scenario, billing([charge])),
  }).toEqual({ starter: false, reformatted: false, withheld: false, edited: true });
});

test('the differences of two texts turn one into the other', async () => {
  const words = fc.array(fc.constantFrom('a', 'b', ':a', '(', "'a b'"));
  const property = fc.property(words, words, (own, other) => {
    const patched = [...own];
    for (const difference of listDifferences(splitWords(own.join(' ')), splitWords(other.join(' '))).toReversed()) {
      const { start, end } = difference.own;
      patched.splice(start, end - start, ...other.slice(difference.other.start, difference.other.end));
    }
    expect(patched).toEqual(other);
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});
