import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { inFolder, program } from '../../../support/cli.ts';
import { sharedServer } from '../../../support/embedded-server.ts';

const shop = fileURLToPath(new URL('../../../support/services/shop.mjs', import.meta.url));
const serviceFile = `expect:
  - { sql: SELECT reserved FROM stock, rows: [[2]] }
  - { topic: reservations, count: 1 }
processes:
  shop: ${JSON.stringify(`"${process.execPath}" "${shop}" no-inbox`)}
input:
  - send: { topic: orders, value: { id: e1, product: tea, amount: 2 } }
recovery-timeout: 2s
`;

test('a baseline that lacks an expected event fails in every report', { tags: 'posix', timeout: 120_000 }, () =>
  inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'service.yaml'), serviceFile);
    const read = (name: string) => readFileSync(join(cwd, name), 'utf8');
    const reporters = ['default', 'json:json', 'junit:junit', 'tap:tap', 'github:github'].map(
      (reporter) => `--reporter=${reporter}`,
    );
    const flags = ['--yes', '--postgres', (await sharedServer()).url, '--format=html', '--out=html', ...reporters];
    const { code, out, err } = await program(['verify', 'service.yaml', ...flags], { cwd });
    expect(code, out + err).toBe(1);
    for (const report of [out, read('html')])
      expect(report).toContain('1. record in orders: 1 row inserted into stock, no event');
    for (const report of [out, ...['html', 'json', 'junit', 'tap', 'github'].map(read)])
      expect(report).toContain('Expected 1 event, found 0.');
    expect(JSON.parse(read('json'))).toMatchObject({
      cases: [{ status: 'passed' }, { status: 'failed', findings: [{ code: 'expectation', line: 3 }] }],
      inputs: [
        { name: 'record in orders', rows: [{ table: 'stock', change: 'insert', count: 1 }], events: [], calls: [] },
      ],
    });
  }),
);
