// @module-tag posix

import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { parseServiceFile } from '../../../src/verify/api/load-service.ts';
import { timeout, useOwnServer } from './own-server.ts';

const path = fileURLToPath(new URL('service.yaml', import.meta.url));
const input = [{ send: { topic: 'orders', value: { id: 'e1' } } }];
const afterQuery = (code: string) =>
  `exec "${process.execPath}" -e "new (require('pg').Pool)().query('SELECT 1').then(() => ${code})"`;
const fails = afterQuery('process.exit(1)');
const stays = afterQuery('setInterval(Date.now, 1000)');

describe.concurrent('a failed start reports the connections', { timeout, tags: ['slow', 'linux'] }, () => {
  const { verify } = useOwnServer();

  test.each([
    ['of the only process', { processes: { api: fails } }, ['postgres']],
    ['of one of two processes', { processes: { api: fails, relay: 'sleep 600' } }, ['postgres']],
    ['of no other process', { processes: { api: 'exit 1', relay: stays } }, []],
    ['of a setup command', { setup: [{ run: fails }], processes: { api: stays } }, ['postgres']],
    ['of no earlier command', { setup: [{ run: afterQuery('process.exit()') }], processes: { api: 'exit 1' } }, []],
  ])('%s', async (_, keys, connectedTo) => {
    const loaded = parseServiceFile({ path, text: JSON.stringify({ ...keys, input }) }, 'run');
    if (loaded.kind !== 'service') throw new Error(JSON.stringify(loaded.diagnostics));
    await expect(verify(loaded.service, { replay: [] })).rejects.toMatchObject({ connectedTo });
  });
});
