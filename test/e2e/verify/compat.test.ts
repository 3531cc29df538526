// The schedule ids and JSON reports of earlier releases.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { pathOf, stored } from '../../compat/stored.ts';
import { missingPaths } from '../../compat/typed-paths.ts';
import { inFolder, plain } from '../../support/cli.ts';
import { timeout } from './own-server.ts';
import { runProgram } from './run-program.ts';

describe.concurrent('the JSON of verify', { tags: 'posix' }, () => {
  for (const [name, mode, schedule, exitCode] of [
    ['lost', 'two-transactions', '1a', 1],
    ['parked', 'dead-letter', 'outage-1', 0],
  ] as const)
    test(`keeps its keys for the outcome ${name}`, { timeout }, async () => {
      const { code, out } = await inFolder((cwd) => {
        const events = ['e1', 'e2'].map((id) => `${JSON.stringify({ id, product: 'tea', amount: 2 })}\n`);
        writeFileSync(join(cwd, 'events.jsonl'), events.join(''));
        const command = `"${process.execPath}" "${pathOf('../support/services/shop.mjs')}" ${mode}`;
        const flags = ['--yes', '--recovery-timeout', '1s', '--replay', schedule, '--reporter', 'json'];
        return runProgram(['verify', command, '--send', 'orders=events.jsonl', ...flags], { cwd });
      });
      const now = JSON.parse(out);
      const then = JSON.parse(stored(`v0.3.0/verify/${name}.json`));
      expect([code, now.format, now.version]).toEqual([exitCode, then.format, then.version]);
      expect(missingPaths(now, then)).toEqual([]);
      expect(out).toContain(`"code": "${name}"`);
    });
});

/** Maps each schedule id to its kind and the writes that it targets, which survive a rewording. */
function parseSchedules(list: string) {
  const kinds = [...list.matchAll(/^ {2}([a-z-]+)\n((?: {4}.*\n)+)/gm)];
  const schedules = kinds.flatMap(([, kind, lines]) =>
    lines!.split(/\n(?= {4}\S)/).map((entry) => {
      const [id, ...words] = entry.trim().split(/\s+/);
      return [id, { kind, targets: words.join(' ').match(/\(.*?\)|input \d/g) }];
    }),
  );
  return Object.fromEntries(schedules);
}

/**
 * If a poll happens to overlap the second request, the service's pool opens a connection. That adds a schedule for the
 * login, and shifts the later ids. So the service gets a `node` that keeps its pool at one connection.
 */
function limitConnections(bin: string): NodeJS.ProcessEnv {
  const preload = fileURLToPath(new URL('one-connection.cjs', import.meta.url));
  writeFileSync(join(bin, 'node'), `#!/bin/sh\nexec "${process.execPath}" --require "${preload}" "$@"\n`, {
    mode: 0o755,
  });
  return { ...plain, PATH: `${bin}:${plain.PATH}` };
}

/** These fail the offset commit of the first input again, for the second. */
const secondOffsetCommit = ['6b', '6c', '6d'];

test.concurrent.each([
  { folder: 'v0.4.0/service', count: 55, hasPoller: false, equivalent: secondOffsetCommit },
  { folder: 'v0.5.0/job-queue', count: 70, hasPoller: true },
  { folder: 'v0.12.0/api', count: 63, hasPoller: false, equivalent: secondOffsetCommit },
  { folder: 'v0.13.0/protobuf', count: 39, hasPoller: false },
])('$folder keeps its schedule ids', { tags: 'posix', timeout }, ({ folder, count, hasPoller, equivalent = [] }) =>
  inFolder(async (bin) => {
    const then = parseSchedules(stored(`${folder}/list.txt`));
    expect(Object.keys(then)).toHaveLength(count);
    const options = { cwd: pathOf(folder), env: hasPoller ? limitConnections(bin) : plain };
    const { out } = await runProgram(['verify', 'service.yaml', '--yes', '--list'], options);
    const now = parseSchedules(out);
    expect(Object.keys(then).filter((id) => !(id in now))).toEqual(equivalent);
    expect({ ...then, ...now }).toMatchObject(then);
  }),
);

// After the kill, the two ignored fields differ. An entry that matches nothing would be in `skipped`.
test.concurrent('a Protobuf service keeps its entries and expectations', { tags: 'posix', timeout }, async () => {
  const args = ['verify', 'service.yaml', '--yes', '--replay', '1a', '--reporter', 'json'];
  const { code, out } = await runProgram(args, { cwd: pathOf('v0.13.0/protobuf') });
  const cases = ['expect-1', 'expect-2', 'expect-3', '1a'].map((id) => ({
    name: expect.stringMatching(`^${id}:`),
    status: 'passed',
  }));
  expect({ code, report: JSON.parse(out) }).toMatchObject({ code: 0, report: { cases, skipped: [] } });
});

describe.concurrent('a service file with known bugs', { tags: 'posix', timeout }, () => {
  const verify = (...flags: string[]) =>
    runProgram(['verify', 'service.yaml', '--yes', ...flags], { cwd: pathOf('v0.4.0/service') });

  test('keeps its verdicts and the keys of its JSON report', async () => {
    const { code, out } = await verify('--replay', '1a,2b,3a', '--reporter', 'json');
    const then = stored('v0.4.0/service/report.json');
    const withoutWording = (report: string) =>
      JSON.parse(report, (key, value) => {
        if (key === 'name') return value.split(':')[0];
        return key === 'text' || key === 'durationMs' ? typeof value : value;
      });
    expect({ code, report: withoutWording(out) }, out).toMatchObject({ code: 0, report: withoutWording(then) });
  });

  const folders = ['v0.7.0/two-services', 'v0.8.0/origin'];
  test.each(folders)('%s accepts a bug in each of two services', { tags: 'slow' }, async (folder) => {
    const flags = ['--yes', '--replay', '1a,4a', '--reporter', 'json'];
    const { code, out } = await runProgram(['verify', 'service.yaml', ...flags], { cwd: pathOf(folder) });
    expect({ code, report: JSON.parse(out) }).toMatchObject({
      code: 0,
      report: {
        cases: [],
        skipped: [
          { name: expect.stringMatching(/^1a:.*billing\/inbox/), code: 'known' },
          { name: expect.stringMatching(/^4a:.*shop\/orders/), code: 'known' },
        ],
      },
    });
  });
});
