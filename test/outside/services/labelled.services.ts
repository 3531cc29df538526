// Sixty small services that were written without a look at the judge. They are model-labelled: the name of the folder says
// whether one is right, and the first comment of its main.mjs says why.

import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { inboxSim } from '../clients/project.js';

const { names, isBuildOnly, flags } = JSON.parse(process.env.INBOX_SIM_SERVICES!) as {
  names: string[];
  isBuildOnly: boolean;
  flags: string[];
};

const chosen = names.filter((name) => name.startsWith('labelled'));
const folders = globSync('labelled/*/*', { cwd: import.meta.dirname, onlyDirectories: true }).sort();

for (const folder of isBuildOnly ? [] : folders.filter((each) => chosen.some((name) => each.startsWith(name)))) {
  const isRight = folder.includes('/right-');
  test.concurrent(`${folder} ${isRight ? 'does not fail' : 'gets no plain pass'}`, async () => {
    const args = ['verify', 'service.yaml', '--yes', '--patience', '4s', ...(isRight ? [] : ['--strict']), ...flags];
    const { code, out, err } = await inboxSim(`${import.meta.dirname}/${folder}`, ...args);
    expect(code, out + err).toBe(isRight ? 0 : 1);
  });
}
