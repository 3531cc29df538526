import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createSecretMask } from '../../../../src/verify/api/secret-mask.ts';
import { cli, inFolder, program } from '../../../support/cli.ts';
import { writeFiles } from '../../../support/write-files.ts';
import { loadIn } from './draft-support.ts';

const service = (path: string, run: string) => `env-files: {app: '${path}'}
postgres: none
processes:
  api: ${run}
input: [{send: {topic: order-events, value: a}}]
`;

test.each([
  ['none.env', '${env-files.app.TOKEN}', 'none.env'],
  ['app.env', '${env-files.app.TOKN}', 'app.env does not set TOKN; did you mean TOKEN?'],
  ['app.env', '${env-files.TOKEN}', 'FILE is one of: app'],
  ['app.env', '${env.TOKEN}', 'the variable TOKEN is not set'],
  ['bad.env', '${env-files.app.TOKEN}', 'line 2 is not NAME=value'],
  ['${port}', '${env-files.app.TOKEN}', 'its path can use only'],
])('reports one error for %s and %s, without a value', (path, template, message) =>
  inFolder(async (cwd) => {
    writeFiles(cwd, {
      'service.yaml': service(path, `api ${template}`),
      'app.env': 'TOKEN=canary',
      'bad.env': 'A=canary\nB="canary',
    });
    const { code, out, err } = await cli(['verify', 'service.yaml'], { cwd });
    expect([code, out, err.replace(/\s+/g, ' ')]).toEqual([2, '', expect.stringContaining(message)]);
    expect(err).toContain('1 error');
    expect(err).not.toContain('canary');
  }),
);

test('reports mask the values, except for short settings and public names', () =>
  inFolder(async (root) => {
    writeFiles(root, { 'app.env': 'A=hunter-two\nB=error\nC=order-events' });
    const loaded = loadIn(root, service('app.env', 'api ${env-files.app.A} ${env-files.app.B} ${env-files.app.C}'), {});
    const masked = loaded.kind === 'service' && createSecretMask(loaded.service)('hunter-two error order-events');
    expect(masked).toBe('${env-files.app.A} error order-events');
  }));

test('verify passes only the referenced values, and masks them in the log', { tags: ['slow', 'posix'] }, () =>
  inFolder(async (cwd) => {
    // Both baseline runs keep restarting the command, and the first failure stops the other at any point.
    const run = 'printf "%s|%s\\n" ${env-files.app.TOKEN} "$OTHER" | tee -a seen.txt; exit 1';
    writeFiles(cwd, { 'service.yaml': service('app.env', run), 'app.env': "\ufeffTOKEN='canary $a;b'\r\nOTHER=x\r\n" });
    const { out, err } = await program(['verify', 'service.yaml', '--yes', '--keep-writes', '.'], { cwd });
    const lines = readFileSync(join(cwd, 'seen.txt'), 'utf8').trimEnd().split('\n');
    expect([...new Set(lines)]).toEqual(['canary $a;b|']);
    expect(out + err).toContain('${env-files.app.TOKEN}|');
    expect(out + err).not.toContain('canary');
  }),
);
