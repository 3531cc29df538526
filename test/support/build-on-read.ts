// Runs before each test file. The sources read the lesson index and the page from `dist`, so a read builds them first.

import { relative } from 'node:path';
import { nodeFiles } from '../../src/common/platform/node/files.ts';
import { requireBuild } from './build.ts';

const installed: typeof nodeFiles.read & { readonly original?: typeof nodeFiles.read } = nodeFiles.read;
const original = installed.original ?? installed;

function read(path: string): Uint8Array<ArrayBuffer> {
  const pathInDist = relative(nodeFiles.packagePath('dist'), path);
  if (/^(?:page|lab)\b/.test(pathInDist)) requireBuild(['bundles']);
  else if (/^(?:trials\b|[\w.-]+\.json$)/.test(pathInDist)) requireBuild(['content']);
  return original(path);
}

nodeFiles.read = Object.assign(read, { original });
