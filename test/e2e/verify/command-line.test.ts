import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { inFolder } from '../../support/cli.ts';
import { sharedServer } from '../../support/embedded-server.ts';
import { timeout } from './own-server.ts';
import { runProgram } from './run-program.ts';

const shop = fileURLToPath(new URL('../../support/services/shop.mjs', import.meta.url));
const records = '{"id":"e1","product":"tea","amount":2}\n';

test.concurrent(
  'a bug is listed, replayed, accepted with the suggested entry, and fixed',
  { tags: ['slow', 'posix'], timeout },
  () =>
    inFolder(async (cwd) => {
      const { url } = await sharedServer();
      const verify = async (mode: string, more: string, ...flags: string[]) => {
        const run = JSON.stringify(`exec "${process.execPath}" "${shop}" ${mode}`);
        const input = 'input: [{ send: { topic: orders, value: { id: e1, product: tea, amount: 2 } } }]';
        writeFileSync(join(cwd, 's.yaml'), `processes: { shop: ${run} }\n${input}\nrecovery-timeout: 1s\n${more}`);
        return runProgram(['verify', 's.yaml', '--yes', '--lang', 'en', '--postgres', url, ...flags], {
          cwd,
          env: { ...process.env, XDG_STATE_HOME: cwd },
        });
      };
      const endOf = ({ code, out }: { code: number | null; out: string }) => [code, out.match(/^[✓✗!] .*/gm)?.at(-1)];
      const list = await verify('no-inbox', '', '--list');
      expect([list.code, list.out.match(/^ {4}(?:2|2b|twice) .*/gm)?.map((line) => line.replace(/ +/g, ' '))]).toEqual([
        0,
        [
          ' 2 offset commit (orders)',
          ' 2b offset commit (orders) never reaches the server',
          ' twice each input is delivered twice',
        ],
      ]);
      expect(endOf(await verify('no-inbox', '', '--replay', '1a,1b', 'twice'))).toEqual([
        1,
        '✗ 1 bug. 3 schedules: 1 passed, 2 failed.',
      ]);
      const again = await verify('no-inbox', '', '--failed');
      expect(endOf(again)).toEqual([1, '✗ 1 bug. 2 schedules: 0 passed, 2 failed.']);
      const known = `known:\n  ${/Mark as known +(.*)/.exec(again.out)?.[1]}`;
      expect(endOf(await verify('no-inbox', known, '--replay', 'twice', '1b'))).toEqual([
        0,
        expect.stringMatching(/^! 1 known bug\. 2 schedules: 1 passed, 0 failed, 1 with a known bug/),
      ]);
      expect(endOf(await verify('right', '', '--failed'))).toEqual([0, '✓ 1 schedule: 1 passed, 0 failed.']);
    }),
);

test.concurrent('a service without an inbox is caught, and every reporter says so', { tags: 'posix', timeout }, () =>
  inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'e.jsonl'), records);
    const args = [
      'verify',
      `"${process.execPath}" "${shop}" no-inbox`,
      '--send',
      'orders=e.jsonl',
      '--yes',
      '--recovery-timeout',
      '1s',
    ];
    const reporters = [
      '--reporter',
      'default',
      '--reporter',
      'json:out/report.json',
      '--format=html',
      '--out=run.html',
    ];
    const { code, out, err } = await runProgram(
      [...args, '--shard', '1/100', '--stress', '0', '--postgres', (await sharedServer()).url, ...reporters],
      { cwd },
    );
    expect({ code, err: err.replaceAll(/^\[\d+ s\].*\n/gm, '') }).toEqual({ code: 1, err: '' });
    expect(out.split('\n').filter((line) => /^[○✗]|^ *(?:Difference|Lesson)/.test(line))).toEqual([
      '○ Suspected (1a): the service is killed right after COMMIT (INSERT stock),',
      '✗ Duplicated (1a): the service is killed right after COMMIT (INSERT stock),',
      '✗ Bug: Duplicated in stock',
      '  Difference     table stock: product=tea: reserved is 4 instead of 2',
      '  Lesson         inbox-sim run processed-events',
      '✗ 1 bug. 1 schedule: 0 passed, 1 failed.',
    ]);
    expect(readFileSync(join(cwd, 'run.html'), 'utf8')).toMatch(/^<!doctype html>/i);
    expect(JSON.parse(readFileSync(join(cwd, 'out/report.json'), 'utf8'))).toMatchObject({
      totals: { failed: 1, passed: 0, skipped: 0 },
      cases: [{ status: 'failed', findings: [{ code: 'doubled' }] }],
    });
  }),
);
