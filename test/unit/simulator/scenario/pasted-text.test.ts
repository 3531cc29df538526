import { expect, test } from 'vitest';
import { parseStep } from '../../../../src/common/yaml/syntax.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';

/** The diagnostics of a scenario with these lines: `line:column code detail`. */
function diagnosticsOf(...lines: readonly string[]): string[] {
  const text = ['id: pasted', ...lines].join('\n');
  const loaded = loadScenario(text);
  const diagnostics = loaded.kind === 'scenario' ? loaded.warnings : loaded.diagnostics;
  return diagnostics.flatMap(({ code, args, span }) => {
    let detail: unknown = null;
    if ('lost' in args) detail = args.lost;
    else if ('character' in args) detail = `${args.kind} ${args.character}`;
    const before = text.slice(0, span.start).split('\n');
    return detail === null ? [] : [`${before.length}:${(before.at(-1) ?? '').length + 1} ${code} ${detail}`];
  });
}

const rest = ['teaches: S', 'steps:', '  - say: x'];

const database = ['databases:', '  db:', '    schema: CREATE TABLE t (a text)'];

test.each<[lines: readonly string[], ...expected: string[]]>([
  [['title: Lesson #3 on it', ...rest], '2:15 lost-words #3 on it'],
  [['title: #3', ...rest], '2:8 lost-words #3'],
  [['title: {en: Lesson #3, ru: Урок}', ...rest], '2:20 lost-words #3, ru: Урок}'],
  [['title: &Co. and its inbox', ...rest], '2:8 lost-words &Co.'],
  // Comments, and an anchor that is used.
  [['title: "Lesson" #three', 'teaches: S # 4', 'steps: #five', '  - say: x', 'invariants: #six', '- drained']],
  [['title: &same Lesson', 'teaches: *same', 'steps:', '  - say: x']],
  [['title: Lesson', 'teaches: |', '  Of #3', 'steps:', '  - say: "of #4"']],
  [['title:\u00a0T', ...rest], '2:7 odd-character blank \u00a0'],
  [['title\u200b: T', ...rest], '2:6 odd-character unseen \u200b'],
  [['title\uff1a T', ...rest], '2:6 odd-character colon \uff1a'],
  [['title: T', 'teaches: S', 'steps:', '  \u2013 say: x'], '5:3 odd-character dash \u2013'],
  [['title: T', 'teaches: S', 'steps:', '\u3000 - say: x'], '5:1 odd-character blank \u3000'],
  [['title: T', 'teaches: S', 'steps:', '  - {\u00a0say: x}'], '5:6 odd-character blank \u00a0'],
  [['title: T', ...rest, '```'], '6:1 odd-character fence `'],
  [[...database, 'actors: { A: { database: “db” } }', ...rest], '5:26 odd-character quote “'],
  [[...database, 'actors: { A: { database: db\u00a0 } }', ...rest], '5:28 odd-character blank \u00a0'],
  // In prose they are ordinary characters.
  [['title: T \u2013 a\u00a0lesson\uff1a the first', ...rest]],
])('%j', (lines, ...expected) => {
  expect(diagnosticsOf(...lines)).toEqual(expected);
});

test('a typed step with such words is rejected, because users do not type comments', () => {
  expect(parseStep('say: Ticket #5 is sold').diagnostics.map(({ code }) => code)).toEqual(['lost-words']);
  expect(parseStep("publisher: {produce: {event: e, key: '#5'}}").diagnostics).toEqual([]);
});
