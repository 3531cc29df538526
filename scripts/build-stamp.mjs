// The stamp records the inputs of the last complete build, so that the tests rebuild only after a change.

import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';

export const buildInputs = ['src/**', 'scenarios/**/*.yaml', 'course.yaml', 'package*.json', 'tsconfig.json'];

const stampFile = 'out/.stamp';

function hashInputs(root) {
  const hash = createHash('sha256');
  for (const file of globSync(buildInputs, { cwd: root }).sort())
    hash.update(file).update(readFileSync(join(root, file)));
  return hash.digest('hex');
}

/** The timestamps detect a later build that failed, or a plain `tsc`. */
function createStamp(root, inputs) {
  const modified = (file) => statSync(join(root, file), { throwIfNoEntry: false })?.mtimeMs;
  return JSON.stringify([inputs, modified('out/index.js'), modified('dist/node/index.js')]);
}

/** Hashes the inputs first, so that an edit during `build` leaves the result stale. */
export function buildWithStamp(root, build) {
  const inputs = hashInputs(root);
  if (!build()) return false;
  writeFileSync(join(root, stampFile), createStamp(root, inputs));
  return true;
}

export function isBuildFresh(root) {
  const path = join(root, stampFile);
  return existsSync(path) && readFileSync(path, 'utf8') === createStamp(root, hashInputs(root));
}
