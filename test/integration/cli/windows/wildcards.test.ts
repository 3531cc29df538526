import { join } from 'node:path';
import { expect, test } from 'vitest';
import { expandTargets } from '../../../../src/simulator/commands/scenario-paths.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { writeFiles } from '../../../support/write-files.ts';
import { usePlatform } from './use-platform.ts';

test.each([
  ['s\\*.yaml', ['s/a.yaml', 's/B.YAML']],
  ['s/a.y?ml', ['s/a.yaml']],
  ['s\\**\\c.yaml', ['s/deep/c.yaml']],
  ['s\\{a,z}.yaml', ['s/a.yaml']],
  ['s\\de*', ['s/deep/c.yaml']],
  ['copy (2)\\*.yaml', ['copy (2)/d.yaml']],
])('on Windows, %s is expanded', (pattern, files) =>
  inFolder(async (folder) => {
    writeFiles(folder, { 's/a.yaml': '', 's/B.YAML': '', 's/deep/c.yaml': '', 'copy (2)/d.yaml': '' });
    usePlatform('win32');
    expect({ files: expandTargets([join(folder, pattern)]) }).toEqual({
      files: files.map((file) => join(folder, file)),
    });
  }),
);

test.each([
  [['results', 's\\*.json'], 'a.json'],
  [['check', 'handler', 's\\b*'], 'b.yaml'],
  [['test', 's\\*.yml'], 's\\*.yml'],
])('on Windows, %j reports %s', (args, name) =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { 's/a.json': '{}', 's/b.yaml': 'chapters: []' });
    usePlatform('win32');
    const { code, err } = await cli(args, { cwd });
    expect({ code, err }).toEqual({ code: 2, err: expect.stringContaining(name) });
  }),
);
