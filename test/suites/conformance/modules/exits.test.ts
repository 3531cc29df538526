// Whether real Node exits after a loop has died. `test/integration/javascript/postgres/handles.test.ts` expects the same.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, test } from 'vitest';
import { startOnThisMachine } from '../../../../src/servers/local-postgres/this-machine.ts';
import { inFolder } from '../../../support/cli.ts';
import { deadLoops, writeDeadLoop } from '../../../support/modules/dead-loops.ts';
import { sweepingPool } from '../../../support/modules/sweeping-pool.ts';
import { writeFiles } from '../../../support/write-files.ts';

const helpers =
  "const pg = require('pg'); const { setTimeout: sleep } = require('node:timers/promises'); const ignore = () => {};";
/** The idle timeouts are a second. A service that should exit gets much longer, because the machine may be busy. */
const waits = { staying: 4000, exiting: 60_000 };

const server = await startOnThisMachine(60);
afterAll(() => server.stop());

// The table is missing, so the first query fails.
test.concurrent.for(Object.entries(deadLoops))('beside %s', { tags: 'slow' }, ([, { setup, exits }], { expect }) =>
  inFolder(async (cwd) => {
    const main = `${helpers} (async () => { ${writeDeadLoop(setup)} console.log('dead'); })();`;
    writeFiles(cwd, { ...sweepingPool, 'main.cjs': main });
    const env = { ...process.env, DATABASE_URL: server.url, NODE_PATH: resolve('node_modules') };
    const child = spawn(process.execPath, ['main.cjs'], { cwd, env, timeout: 2 * waits.exiting });
    const exit = once(child, 'exit');
    await Promise.race([once(child.stdout, 'data'), exit]);
    const result = await Promise.race([exit, sleep(exits ? waits.exiting : waits.staying, 'alive', { ref: false })]);
    child.kill();
    expect(result).toEqual(exits ? [0, null] : 'alive');
  }),
);
