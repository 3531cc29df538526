// The build's probes of PGlite, with the fault that the URL's query names.
import { Backend } from '../../../../../src/servers/postgres/backends/backend.ts';
import { offsets } from '../../../../../src/servers/postgres/backends/c-definitions.ts';
import { pgliteBuild } from '../../../../../src/servers/postgres/backends/pglite-build.ts';

const faults = {
  binary: () => Object.assign(pgliteBuild, { wasmBytes: pgliteBuild.wasmBytes + 1 }),
  offset: () => {
    Object.assign(offsets.PgBackendStatus, { st_procpid: offsets.PgBackendStatus.st_procpid + 16 });
  },
  hang: () => {
    Backend.prototype.resume = () => {
      for (;;);
    };
  },
};
faults[new URL(import.meta.url).search.slice(1)]();
await import('../../../../../src/build/pglite-probes.ts');
