// The entry point of PostgreSQL's worker in a browser. It gives PGlite its files, then runs the same worker as Node.

import { takeAsset } from './files.ts';
import { type EmscriptenFiles, limitFiles, limitHeap } from './memory-limit.ts';
import { toEndReason } from './messages.ts';
import { removeNetwork, scope } from './sandbox.ts';
import { connectToSimulator, endThisThread } from './threads.ts';

interface PgliteExports {
  readonly PGlite: { create(options: unknown): Promise<{ readonly Module: { readonly FS: EmscriptenFiles } }> };
}

/** PGlite is not part of this bundle. Its CommonJS build is used because each entry is a single file. */
function loadCommonJs(name: string): unknown {
  const module = { exports: {} };
  Object.assign(self, { loadingModule: module });
  const call = `\n})(loadingModule, loadingModule.exports, '/${name}')`;
  scope.runScript('((module, exports, __filename) => {', takeAsset(name), call);
  return module.exports;
}

async function fetchFromMemory(address: URL | string): Promise<Response> {
  return new Response(takeAsset(`${new URL(address).pathname.slice(1)}.gz`));
}

connectToSimulator();
removeNetwork();
limitHeap();

const pglite = loadCommonJs('pglite/index.cjs') as PgliteExports;
const modules: Readonly<Record<string, unknown>> = {
  '@electric-sql/pglite': pglite,
};
Object.assign(self, { require: (name: string) => modules[name], fetch: fetchFromMemory, Worker: undefined });

const create = pglite.PGlite.create.bind(pglite.PGlite);
pglite.PGlite.create = async (options) => {
  const instance = await create(options).catch((error) => endThisThread(toEndReason(error)));
  limitFiles(instance.Module.FS);
  return instance;
};

void import('../../../servers/postgres/pglite/worker.ts');
