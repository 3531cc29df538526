import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { examples } from '../../../../src/cli/new/examples.ts';
import { splitAtHandler } from '../../../../src/cli/new/templates/homework.ts';
import { exampleComments } from '../../../../src/cli/new/templates/homework-texts.ts';
import { EXAMPLES, type ExampleName } from '../../../../src/cli/new/templates/template.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { printedCommands, solveHomework } from '../../../support/examples/project.ts';

const sourceOf = (name: ExampleName, file: string) => readFileSync(join('examples', name, file), 'utf8');
const comment = /(?:^|\s)(?:\/\/|#|\/\*\*|<!--) .*|^\s*""".+/gm;
const codeOf = (text: string) => text.replace(comment, '').replace(/\/\/|#|\s/g, '');

function handedOut(name: ExampleName, lang: string) {
  return inFolder(async (cwd) => {
    const { code, out } = await cli(['new', '--template', `homework-${name}`, '--lang', lang], { cwd });
    const read = (file: string) => readFileSync(join(cwd, 'history', file), 'utf8');
    return { code, out, handler: read(examples[name].handler), all: examples[name].files.map(read).join('\n') };
  });
}

describe.each(EXAMPLES)('homework-%s', (name) => {
  test('has the task, and the example without the body of its handler', async () => {
    const { code, out, handler, all } = await handedOut(name, 'en');
    const solved = splitAtHandler(name, sourceOf(name, examples[name].handler));
    expect(solved.body.join('\n')).toMatch(/commit[\s\S]*rollback|rollback[\s\S]*commit/i);
    expect(splitAtHandler(name, handler)).toEqual({ ...solved, body: [expect.stringMatching(/not ?written/i)] });
    expect([code, handler.includes('TASK: '), /\p{sc=Cyrillic}|in one transaction/u.test(all)]).toEqual([
      0,
      true,
      false,
    ]);
    expect(out).toContain(`The task is in ${join('history', examples[name].handler)}.`);
  });

  test('has every comment in Russian, and the same code', async () => {
    const ru = await handedOut(name, 'ru');
    const en = await handedOut(name, 'en');
    const english = ru.all.match(comment)?.filter((text) => !/\p{sc=Cyrillic}|event_id|ticket_id/u.test(text));
    expect(english).toEqual([]);
    expect(codeOf(ru.all)).toBe(codeOf(en.all));
  });
});

// The package tests rely on this: they build these homeworks instead of their examples.
test.each(['typescript', 'python', 'java'] as const)(
  "solved, homework-%s has the example's code and commands",
  (name) =>
    inFolder(async (cwd) => {
      const readProject = async (template: string) => {
        const folder = join(cwd, template);
        mkdirSync(folder);
        const { out } = await cli(['new', '--template', template], { cwd: folder });
        if (template !== name) solveHomework(join(folder, 'history'), name);
        const texts = examples[name].files.map((file) => readFileSync(join(folder, 'history', file), 'utf8'));
        return { commands: printedCommands(out), code: texts.map(codeOf) };
      };
      expect(await readProject(`homework-${name}`)).toEqual(await readProject(name));
    }),
);

test('every translated comment is in an example', () => {
  const all = EXAMPLES.flatMap((name) => examples[name].files.map((file) => sourceOf(name, file))).join('\n');
  expect(exampleComments.filter(({ en }) => !all.includes(en))).toEqual([]);
});

test('check stops after one lesson, reports the unimplemented handler and points to the task', {
  tags: 'posix',
}, async () => {
  const program = 'while read record; do echo unknown: not written yet in main.py; done';
  const { code, out } = await cli(['check', program]);
  expect([code, out.match(/The handler is not written yet\. Open main\.py/g)?.length]).toEqual([1, 1]);
  expect(out).toContain('so 25 did not run');
});
