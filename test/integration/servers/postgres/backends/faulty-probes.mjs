// The build's probes of PGlite, with the fault that the URL's query names.
import { Backend } from '../../../../../out/servers/postgres/backends/backend.js';
import { offsets, pgliteBuild } from '../../../../../out/servers/postgres/backends/pglite-build.js';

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
await import('../../../../../out/build/pglite-probes.js');
