import { EngineBroken } from '../database.ts';
import { pgliteBuild } from './pglite-build.ts';

/** @throws EngineBroken unless `condition` is true. */
export function assume(condition: unknown, assumption: string): asserts condition {
  if (!condition) throw new EngineBroken(falseAssumptionMessage(assumption));
}

export function falseAssumptionMessage(assumption: string): string {
  return (
    `inbox-sim needs PGlite ${pgliteBuild.version}. This assumption about it is false: ${assumption}. ` +
    'See src/servers/postgres/backends/README.md'
  );
}
