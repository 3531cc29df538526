// The whole report on solutions that students leave unfinished. The file's name has the challenge.

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cli } from '../../../../support/cli.ts';
import { root } from '../../../../support/pages.ts';

const cwd = `${root}/test/integration/course/challenge/unfinished`;
const files = readdirSync(cwd).filter((name) => name.endsWith('.yaml'));

test.for(files)('%s', { tags: 'slow' }, async (file) => {
  const [, challenge = ''] = file.split('.');
  const { code, out } = await cli(['run', challenge, '--solution', file], { cwd, input: null });
  expect(`exit code ${code}\n${out}`).toMatchSnapshot();
});
