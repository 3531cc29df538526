import { mkdirSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { cli, inFolder } from '../../../../support/cli.ts';
import { writeFiles } from '../../../../support/write-files.ts';

const id = 'make-boris-pay-twice';
const winning = 'moves: [{ step: 4, operation: commit-offset, fault: crash-before }]\n';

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

describe('a name that is not in UTF-8', { tags: 'linux' }, () => {
  const refusal = (name: string) => ({
    code: 2,
    signal: null,
    out: '',
    err: `inbox-sim: the name ${name} is not in UTF-8; rename it, or unpack its archive again with the right encoding, such as "unzip -O CP866" for Russian Windows\n`,
  });
  const inClass = (use: (cwd: string) => Promise<void>) =>
    inFolder((cwd) => {
      writeFiles(cwd, { 'files/anna.yaml': winning, 'folders/anna/a.yaml': winning });
      const inWindows1252 = (path: string) => Buffer.concat([Buffer.from(`${cwd}/`), Buffer.from(path, 'latin1')]);
      mkdirSync(inWindows1252('folders/José'));
      for (const path of ['files/José.yaml', 'folders/José/a.yaml']) writeFileSync(inWindows1252(path), winning);
      return use(cwd);
    });

  test.each([
    [`run ${id} --solution files`, 'files/Jos\ufffd.yaml'],
    [`run ${id} --solution files/*.yaml`, 'files/Jos\ufffd.yaml'],
    [`run ${id} --solution files/Jos\ufffd.yaml`, 'files/Jos\ufffd.yaml'],
    [`run ${id} --solution folders`, 'folders/Jos\ufffd'],
    [`run ${id} --solution folders/*/*.yaml`, 'folders/Jos\ufffd'],
    ['results folders', 'folders/Jos\ufffd'],
  ])('is refused by %s', (command, name) =>
    inClass(async (cwd) => expect(await cli(command.split(' '), { cwd })).toEqual(refusal(name))),
  );

  test('does not matter to a pattern that it does not match', () =>
    inClass(async (cwd) => expect(await grade('files/a*.yaml', cwd)).toEqual(['files/anna.yaml won'])));
});
