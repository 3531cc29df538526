import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { createSecretMask } from '../../../../src/verify/api/secret-mask.ts';
import { openVerifyOutputs } from '../../../../src/verify/commands/verify-outputs.ts';
import { CannotVerify } from '../../../../src/verify/model/setup-error.ts';
import { recordSavedValue } from '../../../../src/verify/service-file/saved-tokens.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { made, ofFile, service } from '../../../support/verify/result-fixtures.ts';
import { sketches } from '../../../support/verify/sketches.ts';
import { writeFiles } from '../../../support/write-files.ts';

const label = '${env.TOKEN}';
const withToken = { ...service, env: { API_KEY: `Bearer ${label}` } };
const maskOf = (TOKEN: string) => createSecretMask(withToken, { TOKEN, OTHER: 'not named' });

afterEach(() => vi.unstubAllEnvs());

test.each([
  ['s3cr3t-t0ken', 'key=s3cr3t-t0ken; not named', `key=${label}; not named`],
  ['a"b/c d+e', '{"key":"a\\"b/c d+e"} ?key=a%22b%2Fc%20d%2Be', `{"key":"${label}"} ?key=${label}`],
  ['s3cr3t-t0ken', 'Basic czNjcjN0LXQwa2Vu \\x7333637233742d74306b656e', `Basic ${label} \\x${label}`],
  ['first line of a key\nsecond line of a key', 'second line of a key', label],
  ['redis://app:hunter2@cache/0', 'wrong password hunter2', `wrong password ${label}`],
  ['a-very-long-token', 'cut at a-very-lon…', `cut at ${label}…`],
  ['info', 'info: information', `${label}: information`],
  ['1', 'offset 1', 'offset 1'],
])('the value %j is masked in %j', (token, text, masked) => {
  expect(maskOf(token)(text)).toBe(masked);
});

test('masks secrets at any depth, and preserves built-in strings and unaffected objects', () => {
  const untouched = { rows: [['tea']] };
  const stoppedBy = new CannotVerify({ kind: 'no-postgres' }, ['as postgres'], ['postgres']);
  const masked = maskOf('postgres')({
    untouched,
    stoppedBy,
    bytes: Buffer.from('postgres'),
    map: new Map([['a', ['postgres']]]),
  });
  expect(masked.untouched).toBe(untouched);
  expect(masked.stoppedBy).toBeInstanceOf(CannotVerify);
  expect(masked.stoppedBy.connectedTo).toEqual(['postgres']);
  expect([masked.stoppedBy.setupError, masked.stoppedBy.log, `${masked.bytes}`, masked.map.get('a')]).toEqual([
    { kind: 'no-postgres' },
    [`as ${label}`],
    label,
    [label],
  ]);
});

test("a secret in a row never appears in a finding's reports or HTML page", () =>
  inFolder(async (folder) => {
    const token = 's3cr3t-t0ken';
    vi.stubEnv('TOKEN', token);
    const { result, baselineSummary } = made(sketches['no-inbox']);
    const leaking: typeof result = JSON.parse(
      JSON.stringify({ ...result, timeline: [] }).replaceAll('"tea"', `"${token}"`),
    );
    const subject = { ...ofFile, service: withToken, replay: ['1a'] };
    const ending = {
      baselineSummary,
      schedules: [leaking.schedule],
      results: [leaking],
      stoppedBy: null,
      ignoredItems: [],
      unusedEntries: [],
      reuses: 0,
      refused: [],
    };
    const reporter = (['default', 'junit', 'json'] as const).map((name) => ({
      reporter: name,
      file: join(folder, name),
    }));
    const outputs = openVerifyOutputs(
      subject,
      { budget: 1, format: 'html', out: join(folder, 'page'), reporter },
      'en',
    );
    outputs.print((report) => report.result(leaking, baselineSummary));
    await outputs.finish(ending);
    for (const name of ['default', 'junit', 'json', 'page']) {
      const text = readFileSync(join(folder, name), 'utf8');
      expect([name, text.includes(token), text.includes(label)]).toEqual([name, false, true]);
    }
  }));

test('a value that a command logs is not shown, however long it is', { tags: 'posix' }, () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, {
      'service.yaml': `postgres: none\nenv: {KEY: "${label}"}\nsetup: [{run: 'echo "key $KEY"; false'}]
processes: {api: "true"}\ninput: [{http: {get: /}}]\n`,
    });
    const env = { PATH: process.env.PATH, TOKEN: 's3cr3t'.repeat(300) };
    const reporters = ['default', 'junit:report.xml', 'json:report.json'].map((reporter) => `--reporter=${reporter}`);
    const { out, err } = await cli(['verify', 'service.yaml', '--yes', ...reporters], { cwd, env });
    for (const text of [
      out + err,
      ...['report.xml', 'report.json'].map((name) => readFileSync(join(cwd, name), 'utf8')),
    ]) {
      expect(text).toContain(`key ${label}`);
      expect(text).not.toContain('s3cr3t');
    }
  }),
);

const command = { run: `login ${label}`, cwd: '.', env: {} };

test.each([
  ['helpers', { helpers: [{ ...command, name: 'redis' }] }],
  ['input', { input: [{ ...command, kind: 'run' }] }],
  ['stubs', { stubs: [{ name: 'auth', routes: [{ body: label }] }] }],
])('masks a secret that is used only in %s', (_, part: object) => {
  expect(createSecretMask({ ...service, ...part }, { TOKEN: 's3cr3t-t0ken' })('key=s3cr3t-t0ken')).toBe(`key=${label}`);
});

const id = '5f0c2d1e-1111-4222-8333-444455556666';

test.each([
  { from: 'json.accessToken', header: 'Accept', saved: id, logged: id, isMasked: true },
  { from: 'body', header: 'Authorization', saved: `Bearer ${id}`, logged: id, isMasked: true },
  { from: 'header.Set-Cookie', header: 'Accept', saved: `sid=${id}; Path=/`, logged: id, isMasked: true },
  { from: 'body', header: 'Accept', saved: 'aB3'.repeat(20), logged: 'aB3'.repeat(20), isMasked: true },
  { from: 'json.author', header: 'Idempotency-Key', saved: id, logged: id, isMasked: false },
  { from: 'header.Location', header: 'Accept', saved: `/orders/${id}`, logged: `/orders/${id}`, isMasked: false },
])('a value saved from $from and sent in $header is masked: $isMasked', ({ from, header, saved, logged, isMasked }) => {
  const part = { name: 'value', from };
  const inputs: object = { input: [{ kind: 'http', saves: [part], headers: { [header]: '${saved.value}' } }] };
  const mask = createSecretMask({ ...service, ...inputs }, {});
  recordSavedValue(part, 'from-an-earlier-run');
  mask('an earlier report');
  recordSavedValue(part, saved);
  expect(mask(`got ${logged}.`)).toBe(`got ${isMasked ? '${saved.value}' : logged}.`);
});

test("a saved token is masked in the service's log", { tags: ['slow', 'posix'], timeout: 120_000 }, () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, {
      'api.cjs': `require('http').createServer(({ url, headers }, response) => {
        if (url !== '/orders') return response.end('s3cr3t-' + process.pid + '-t0ken');
        console.log('rejected', headers.authorization);
        process.exit(1);
      }).listen(process.env.PORT, '127.0.0.1');`,
      'service.yaml': `postgres: none\nprocesses: {api: '"${process.execPath}" api.cjs'}\ninput:
  - http: {post: /login, save: {login: body}}
  - http: {post: /orders, headers: {Authorization: "Bearer \${saved.login}"}}\n`,
    });
    const { out, err } = await cli(['verify', 'service.yaml', '--yes'], { cwd, env: { PATH: process.env.PATH } });
    expect(out + err).toContain('rejected Bearer ${saved.login}');
    expect(out + err).not.toContain('s3cr3t');
  }),
);
