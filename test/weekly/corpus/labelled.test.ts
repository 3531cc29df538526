// Sixty small services written without knowledge of the checker, and labeled by a model. The folder name says whether a
// service is correct, and the first comment in its main.mjs says why.

import { expect, test } from 'vitest';
import { inboxSim } from '../../support/examples/project.ts';
import { selectFolders, selection } from './selection.ts';

const { isBuildOnly, flags } = selection;

for (const folder of isBuildOnly ? [] : selectFolders('labelled/*/*')) {
  const isRight = folder.includes('/right-');
  test.concurrent(`${folder} ${isRight ? 'does not fail' : 'gets no plain pass'}`, async () => {
    const args = [
      'verify',
      'service.yaml',
      '--yes',
      '--recovery-timeout',
      '4s',
      ...(isRight ? [] : ['--strict']),
      ...flags,
    ];
    const { code, out, err } = await inboxSim(`${import.meta.dirname}/${folder}`, ...args);
    expect(code, out + err).toBe(isRight ? 0 : 1);
  });
}
