import { createHash } from 'node:crypto';
import { deflateSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { classifyHost, frameCode } from '../../../src/page/playground/share/addresses.ts';
import { type LinkedRun, packRun, TOO_LONG, unpackRun } from '../../../src/page/playground/state/link.ts';

const plain = { variant: null, branch: null, edits: [] };
const run: LinkedRun = {
  source: { text: '\ufefftitle: Привет 🙂\r\n', files: { 'a.sql': 'SELECT 1' } },
  variant: 'inbox',
  branch: 'late',
  edits: [{ kind: 'wait', at: 'end' }],
};
const packed = (value: unknown) => deflateSync(JSON.stringify(value)).toString('base64url');

it('encodes a run using only URL-safe characters', async () => {
  const link = await packRun(run);
  expect(link).toMatch(/^[\w-]+$/);
  expect([await unpackRun(link), await unpackRun(packed(run))]).toEqual([run, run]);
});

it('rejects a truncated or mistyped link', async () => {
  const link = packed(run);
  const cut = [0, 1, 40, -6, -2, -1].map((end) => link.slice(0, end));
  for (const damaged of [...cut, `${link.slice(0, 60)}AA${link.slice(62)}`, `${link}).`])
    await expect(unpackRun(damaged), damaged).rejects.toThrow('damaged');
});

it.each([
  null,
  { ...plain, variant: 1 },
  { ...plain, edits: [{ kind: 'wait' }] },
  { ...plain, source: { lesson: 'another' } },
  { ...plain, source: { text: '', files: { a: {} } } },
])('rejects a link that contains %j', async (content) => {
  await expect(unpackRun(packed(content))).rejects.toThrow('damaged');
});

it.each([
  ['expands too far', 'a'.repeat(300_000)],
  ['compresses badly', createHash('shake128', { outputLength: 25_000 }).digest('base64')],
])('neither writes nor reads a text that %s', async (_, text) => {
  const large = { ...plain, source: { text } };
  expect(await packRun(large)).toBe(TOO_LONG);
  await expect(unpackRun(packed(large))).rejects.toThrow('oversized');
});

it.each([
  ['computer', ['127.0.0.1:8000', 'localhost', '[::1]']],
  ['network', ['192.168.1.5', '172.20.0.1', 'laptop', 'laptop.local']],
  [null, ['example.org', '10.example.org', 'localhost.example.org']],
])('classifies hosts as %s', (reach, hosts) => {
  expect(hosts.map((host) => classifyHost(new URL(`http://${host}/`)))).toEqual(hosts.map(() => reach));
});

it('escapes the title in the iframe embed code', () => {
  expect(frameCode(new URL('https://example.org/a.html#at=1&lang=ru'), '"><b>')).toBe(
    '<iframe src="https://example.org/a.html?embed#at=1&amp;lang=ru" title="&quot;&gt;&lt;b&gt;" width="100%" height="720" loading="lazy"></iframe>',
  );
});
