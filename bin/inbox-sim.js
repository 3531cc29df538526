#!/usr/bin/env node
import { existsSync } from 'node:fs';

const main = new URL('../dist/node/main.js', import.meta.url);
if (Number.parseInt(process.versions.node, 10) < 26) {
  process.stderr.write(`inbox-sim: Node 26 or newer is needed, this is ${process.versions.node}.\n`);
  process.exit(2);
}
if (!existsSync(main)) {
  const problem = import.meta.url.includes('/node_modules/')
    ? 'it was installed without a build, as Yarn 1 does for a git URL.\n' +
      'Run "npm install && npm pack" in a clone, and install that tarball.'
    : 'it has not been built yet; run "npm install" or "yarn build" in its folder.';
  process.stderr.write(`inbox-sim: ${problem}\n`);
  process.exit(2);
}
await import(main.href);
