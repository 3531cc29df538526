import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../../../../src/common/base/random.ts';
import type { Correction } from '../../../../../src/common/model/correction.ts';
import { type Diagnostic, isWarning } from '../../../../../src/common/model/diagnostic.ts';
import { parseSolutionFile } from '../../../../../src/course/challenge/solution-file.ts';
import { diagnose } from '../../../../../src/course/playground/diagnose.ts';
import { checkFile, loadFile } from '../../../../../src/simulator/load/load.ts';
import { diagnosticSentence } from '../../../../../src/simulator/report/errors/diagnostics.ts';
import { fileDocument } from '../../../../../src/simulator/report/errors/validation.ts';
import { bundledIds, bundledText } from '../../../../support/bundled.ts';
import { listMistakes } from '../../../../support/mistakes.ts';
import { stepMistakes, stepMistakesSetup } from '../../../../support/step-mistakes.ts';
import { authorMistakes, validScenario } from './author-mistakes.ts';

function findErrors(text: string, attached: Record<string, string> = {}): Diagnostic[] {
  const loaded = checkFile({ path: 'x.yaml', text, attached });
  return loaded.kind === 'scenario' ? [] : loaded.diagnostics.filter(({ code }) => !isWarning(code));
}

function lineOf({ span }: Diagnostic, text: string): number {
  return text.slice(0, span.start).split('\n').length;
}

function describeErrors(text: string): string[] {
  return findErrors(text).map((error) => `${lineOf(error, text)} ${diagnosticSentence(error, 'en')}`);
}

/** Does what a user does with the printed line. */
function apply(text: string, { line, lastLine, text: corrected }: Correction): string {
  return text
    .split('\n')
    .toSpliced(line - 1, lastLine - line + 1, corrected)
    .join('\n');
}

/** Applies each correction by itself, and returns the errors that its line has then. */
function listFailedCorrections(text: string): string[] {
  return findErrors(text).flatMap(({ correction }) => {
    if (!correction) return [];
    const corrected = apply(text, correction);
    const errors = findErrors(corrected).filter((error) => lineOf(error, corrected) === correction.line);
    return errors.map((error) => `${correction.text}: ${diagnosticSentence(error, 'en')}`);
  });
}

const withMistake = ([from, to]: readonly [string, string]) => validScenario.replace(from, to);

describe('typical mistakes', () => {
  test('start from a valid scenario', () => {
    expect(findErrors(validScenario)).toEqual([]);
  });

  test('get these messages', async () => {
    const blocks = authorMistakes.map((mistake) => {
      const sentences = findErrors(withMistake(mistake)).flatMap((error) => [
        `${error.code}: ${diagnosticSentence(error, 'en')}`,
        `${error.code}: ${diagnosticSentence(error, 'ru')}`,
      ]);
      return [JSON.stringify(mistake[1]), ...sentences].join('\n  ');
    });
    await expect(`${blocks.join('\n')}\n`).toMatchFileSnapshot('author-mistakes.expected.txt');
  });

  test.each(authorMistakes)('%j as %j gives one error, whose correction makes the scenario valid', (from, to) => {
    const text = withMistake([from, to]);
    const [error, ...others] = findErrors(text);
    expect([error !== undefined, others]).toEqual([true, []]);
    if (error?.correction && !error.otherLines) expect(describeErrors(apply(text, error.correction))).toEqual([]);
  });

  test.each(stepMistakes)('the correction of %j removes the error', (step) => {
    expect(listFailedCorrections(`${stepMistakesSetup}  - ${step}\n`)).toEqual([]);
  });
});

describe('one random mistake in a lesson', () => {
  const random = seededRandom(1);
  const mistakes = bundledIds().flatMap((id) => {
    const all = [...listMistakes(bundledText(id))];
    return [1, 2].flatMap(() => ({ id, ...all[random(all.length)] }));
  });

  test('gives one error, and its correction removes it', () => {
    const problems = mistakes.flatMap(({ id, line, text = '' }) => {
      const errors = describeErrors(text);
      return [...(errors.length > 1 ? errors : []), ...listFailedCorrections(text)].map(
        (error) => `${id}:${line} ${error}`,
      );
    });
    expect(problems).toEqual([]);
  });
});

describe('several mistakes', () => {
  test('on one line share a line that corrects them all', () => {
    const text = validScenario.replace('{ partitions: 2, replicas: 3 }', '{ partitons: 2, replication-factor: 3 }');
    expect(describeErrors(text)).toEqual([
      '9 unknown key "partitons"; did you mean partitions? Corrected line: audit: { partitions: 2, replicas: 3 }',
      '9 unknown key "replication-factor"; did you mean replicas? Corrected line: audit: { partitions: 2, replicas: 3 }',
    ]);
  });

  test('are all reported, even if one hides the others', () => {
    const text = validScenario
      .replace('title: Paid twice', 'title: Retries: paid twice')
      .replace('steps:', 'stesp:')
      .replace('run: billing', 'run: nobody');
    expect(describeErrors(text)).toEqual([
      '2 invalid YAML: ": " turns the text before it into a key; quote the whole string, or use a "|" block. Corrected line: title: "Retries: paid twice"',
      '29 unknown key "stesp"; did you mean steps? Corrected line: steps:',
      '31 there is no process "nobody"; available: billing, api',
    ]);
  });

  test('do not include a valid fault on a process whose code has an error', () => {
    const text = validScenario
      .replace('commit offset', 'end')
      .replace('run: billing', 'run: billing\n    fault: { line: 1, kind: crash-before }');
    expect(describeErrors(text)).toEqual(['24 in line 3 of the code: this "end" has no matching "if" or "for"']);
  });

  test('do not include a dash that starts a line of prose', () => {
    const text = `${validScenario.replace('run: billing', 'run: nobody')}intro: |\n  Anna pays\n  — twice.\n`;
    expect(describeErrors(text)).toEqual(['31 there is no process "nobody"; available: billing, api']);
  });
});

test('a correction in an included file has the line number of that file', () => {
  const attached = { 'a.yaml': 'define:\n  go: [run: billing]\n', 'b.yaml': '\ntopics:\n  extra: { partitons: 1 }\n' };
  const [error, ...others] = findErrors(`include: [a.yaml, b.yaml]\n${validScenario}`, attached);
  expect([error?.included?.file, error?.correction, others]).toEqual([
    'b.yaml',
    { line: 3, lastLine: 3, text: '  extra: { partitions: 1 }', isExample: false },
    [],
  ]);
});

test('a correction never duplicates a key', () => {
  expect(describeErrors(validScenario.replace('title: Paid twice', 'title: Paid twice\nname: Other'))).toEqual([
    '3 unknown key "name"; did you mean title?',
  ]);
});

test('a merge conflict in a solution is named', () => {
  const challenge = loadFile({ name: 'x', path: 'x', target: 'x', text: bundledText('challenges/two-billings') }, 'en');
  const text = 'code:\n  billing: |\n<<<<<<< HEAD\n    BEGIN\n=======\n    COMMIT\n>>>>>>> other\n';
  expect(parseSolutionFile(new TextEncoder().encode(text), challenge)).toEqual({
    source: expect.anything(),
    errors: [
      {
        line: 3,
        message:
          'invalid YAML: unresolved merge conflict; keep one version, and delete the lines with <<<<<<<, ======= and >>>>>>>',
      },
    ],
  });
});

describe('an error in a shared step', () => {
  const withBranches = (until: string) =>
    `${validScenario.replace('run: billing', `run: billing\n    until: ${until}`)}branches:
  buggy: {}
  short: { processes: { billing: { code: commit offset } } }
  also-short: { processes: { billing: { code: commit offset } } }
`;

  test('names the branches in which it arises', () => {
    const [error, ...others] = findErrors(withBranches('{ line: 3 }'));
    expect([error && diagnosticSentence(error, 'en'), error && diagnosticSentence(error, 'ru'), others]).toEqual([
      'in the branches "short", "also-short": in line 3 of the code: no operation is sent here; count from the first line of "code", and choose one of: 1',
      'в ветках «short», «also-short»: в строке 3 кода: здесь нет операции; считайте от первой строки "code" и выберите одну из этих: 1',
      [],
    ]);
  });

  test('names them in JSON and in the playground too', async () => {
    const text = withBranches('{ line: 3 }');
    const diagnostics = findErrors(text);
    const document = fileDocument({ file: 'x.yaml', text, diagnostics, problem: null }, 'en');
    const problems = await diagnose({ source: { text } });
    const sentences = diagnostics.map((error) => diagnosticSentence(error, 'en'));
    expect([document.diagnostics.map(({ message }) => message), problems.map(({ message }) => message.en)]).toEqual([
      sentences,
      sentences,
    ]);
  });

  test('names none if it arises in all', () => {
    expect(findErrors(withBranches('nowhere')).map(({ branches }) => branches)).toEqual([undefined]);
  });
});
