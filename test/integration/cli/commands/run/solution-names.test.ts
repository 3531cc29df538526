import { mkdirSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { stored } from '../../../../compat/stored.js';
import { cli, inFolder, shell } from '../../../../support/cli.js';
import { writeFiles } from '../../../../support/write-files.js';

const id = 'make-boris-pay-twice';
const winning = 'moves: [{ step: 4, operation: commit-offset, fault: crash-before }]\n';
const losing = winning.replace('before', 'after');

function inCp866(folder: string, name: string): Buffer {
  const alphabet = new TextDecoder('ibm866').decode(Uint8Array.from({ length: 256 }, (_, byte) => byte));
  return Buffer.concat([Buffer.from(`${folder}/`), Buffer.from([...name].map((letter) => alphabet.indexOf(letter)))]);
}

function listResults(json: string): string[] {
  const solutions: { solution: string; result: string }[] = JSON.parse(json).solutions;
  return solutions.map(({ solution, result }) => `${solution} ${result}`);
}

async function grade(path: string, cwd: string): Promise<string[]> {
  return listResults((await cli(['run', id, '--solution', path, '--format', 'json'], { cwd })).out);
}

test.each(['.', '*.yaml'])('the files of %s are in alphabetical order', (path) =>
  inFolder(async (cwd) => {
    const names = ['anna', 'Boris', 'Émile', 'Zoe', 'Абрамов', 'егоров', 'Ёлкин', 'Жуков', 'Исаев', 'Йорданов'];
    writeFiles(cwd, Object.fromEntries(names.map((name) => [`${name}.yaml`, ''])));
    expect(await grade(path, cwd)).toEqual(names.map((name) => `${name}.yaml error`));
  }),
);

describe('names in CP866', { tags: 'linux' }, () => {
  // Node decodes the last two names to the same replacement characters.
  const results = ['Группа/Абрамов.yaml won', 'Группа/Иванов.yaml won', 'Группа/Козлов.yaml lost'];
  const inClass = (use: (cwd: string) => Promise<void>) =>
    inFolder((cwd) => {
      mkdirSync(inCp866(cwd, 'Группа'));
      for (const [name, text] of Object.entries({ Абрамов: winning, Иванов: winning, Козлов: losing }))
        writeFileSync(inCp866(cwd, `Группа/${name}.yaml`), text);
      return use(cwd);
    });

  test.each(['.', '*', '*/*.yaml', '**/*ов.yaml', 'Группа', 'Группа/*.yaml'])('%s finds every file', (path) =>
    inClass(async (cwd) => expect(await grade(path, cwd)).toEqual(results)),
  );

  test('a pattern that the shell expands finds every file', { tags: 'slow' }, () =>
    inClass(async (cwd) => {
      const { out } = await shell(`inbox-sim run ${id} --solution */*.yaml --format json`, cwd);
      expect(listResults(out)).toEqual(results);
    }),
  );

  test('the name in the report selects one file', () =>
    inClass(async (cwd) => {
      const { out } = await cli(['run', id, '--solution', 'Группа/Козлов.yaml', '--format', 'json'], { cwd });
      expect(JSON.parse(out)).toMatchObject({ format: 'inbox-sim/solution', result: 'lost' });
    }));

  test('the same name in UTF-8 is another file', () =>
    inFolder(async (cwd) => {
      writeFileSync(inCp866(cwd, 'Ёлкин.yaml'), winning);
      writeFiles(cwd, { 'Ёлкин.yaml': losing });
      expect(await grade('.', cwd)).toEqual(['Ёлкин (CP866).yaml won', 'Ёлкин.yaml lost']);
    }));

  test('results reads them too', () =>
    inFolder(async (cwd) => {
      const names = ['Иванов', 'Козлов'];
      for (const name of names)
        writeFileSync(inCp866(cwd, `${name}.json`), stored('v0.4.0/anna.json').replace('Anna', name));
      const { out } = await cli(['results', '.', '--format', 'json'], { cwd });
      expect(JSON.parse(out).students).toMatchObject(names.map((name) => ({ name })));
    }));
});
