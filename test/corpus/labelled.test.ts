// Sixty small services written without knowledge of the checker, and labeled by a model. The folder name says whether a
// service is correct, and the first comment in its main.mjs says why.

import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { inboxSim } from '../interop/clients/project.js';

const { names, isBuildOnly, flags } = JSON.parse(process.env.INBOX_SIM_SERVICES!) as {
  names: string[];
  isBuildOnly: boolean;
  flags: string[];
};

const chosen = names.filter((name) => name.startsWith('labelled'));
const folders = globSync('labelled/*/*', { cwd: import.meta.dirname, onlyDirectories: true }).sort();

for (const folder of isBuildOnly
  ? []
  : folders.filter((candidate) => chosen.some((name) => candidate.startsWith(name)))) {
  const isRight = folder.includes('/right-');
  test.concurrent(`${folder} ${isRight ? 'does not fail' : 'gets no plain pass'}`, async () => {
    const args = ['verify', 'service.yaml', '--yes', '--patience', '4s', ...(isRight ? [] : ['--strict']), ...flags];
    const { code, out, err } = await inboxSim(`${import.meta.dirname}/${folder}`, ...args);
    expect(code, out + err).toBe(isRight ? 0 : 1);
  });
}
