import { expect, test } from 'vitest';
import { buildWithStamp, isBuildFresh } from '../../scripts/build-stamp.mjs';
import { inFolder } from '../support/cli.ts';
import { writeFiles } from '../support/write-files.ts';

test.each([
  { name: 'succeeds', edits: {}, succeeds: true, isFresh: true },
  { name: 'fails', edits: {}, succeeds: false, isFresh: false },
  { name: 'overlaps with an edit', edits: { 'src/index.ts': 'edited' }, succeeds: true, isFresh: false },
])('after a build that $name, isBuildFresh returns $isFresh', ({ edits, succeeds, isFresh }) =>
  inFolder(async (root) => {
    writeFiles(root, { 'src/index.ts': '' });
    const isBuilt = buildWithStamp(root, () => {
      writeFiles(root, { 'out/index.js': '', ...edits });
      return succeeds;
    });
    expect({ isBuilt, isFresh: isBuildFresh(root) }).toEqual({ isBuilt: succeeds, isFresh });
  }),
);
