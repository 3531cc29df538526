import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkPglite } from '../../../../../src/build/pglite-check.ts';
import { falseAssumptionMessage } from '../../../../../src/servers/postgres/backends/assumptions.ts';

const readSource = (path: string) => readFileSync(new URL(`../../../../../src/${path}`, import.meta.url), 'utf8');

/** A worker ignores the query of a file URL, so a one-line module imports the file. */
function probesWith(fault: string): URL {
  const file = new URL(`faulty-probes.mjs?${fault}`, import.meta.url);
  return new URL(`data:text/javascript,${encodeURIComponent(`import ${JSON.stringify(file.href)}`)}`);
}

describe("the build's check of PGlite", () => {
  it('has a row in the README for each probe', () => {
    const probes = [...readSource('build/pglite-probes.ts').matchAll(/await probe\(\s*'(.+?)'/g)].map(
      ([, text]) => text,
    );
    const readme = readSource('servers/postgres/backends/README.md').replaceAll('`', '');
    const rows = [...readme.matchAll(/^\| \d+ +\| (.+?) +\|/gm)].map(([, text]) => text?.toLowerCase());
    expect(rows).toEqual(probes.map((text) => text?.toLowerCase()));
  });

  it.each([
    ['binary', 'the hooks can be patched into the binary'],
    ['offset', 'a backend can be shown in pg_stat_activity, or hidden'],
  ])('names the assumption that a wrong %s breaks', { tags: 'slow' }, async (fault, assumption) => {
    await expect(checkPglite(probesWith(fault))).rejects.toThrow(falseAssumptionMessage(assumption));
  });

  it('stops a probe that hangs', { tags: 'slow' }, async () => {
    const message = falseAssumptionMessage('a backend sleeps in WaitLatch(), and a replay gets there again');
    await expect(checkPglite(probesWith('hang'), 10_000)).rejects.toThrow(
      `${message}\nThe check did not end within 10 s.`,
    );
  });
});
