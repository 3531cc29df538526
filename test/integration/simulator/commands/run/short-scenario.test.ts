import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, inFolder } from '../../../../support/cli.ts';
import { scenarioAround } from '../../../../support/example.ts';

function onFile(command: string, text: string) {
  return inFolder(async (folder) => {
    writeFileSync(join(folder, 'x.yaml'), text);
    return cli([command, './x.yaml'], { cwd: folder });
  });
}

test('a file without a title or checks shows its id once, and has nothing to check', async () => {
  const text = 'id: short\nsteps: [{advance: 1s}]\n';
  const { code, out } = await onFile('run', text);
  expect([code, out.split('\n')[0]]).toEqual([3, 'short']);
  expect(out).toContain('nothing to check: add "invariants", "end" or an "expect"');
  expect((await onFile('show', text)).out).toMatch(/^short\n/);
});

test.each([
  ['', 'short'],
  ['title: short\n', 'short · short'],
])('the snapshot of a file with %j has the heading %s', async (title, heading) => {
  await inFolder(async (folder) => {
    writeFileSync(join(folder, 'x.yaml'), `id: short\n${title}steps: [{check: {ledger: []}}]\n`);
    expect((await cli(['test', './x.yaml', '-u'], { cwd: folder })).code).toBe(0);
    const snapshot = readdirSync(folder, { recursive: true }).find((name) => name.includes('short'));
    expect(readFileSync(join(folder, String(snapshot)), 'utf8').split('\n')).toContain(heading);
  });
});

test('the heading of a broker step keeps an event id with a space', async () => {
  const steps =
    'steps:\n  - broker: {refuse: {event: order 1, error: NOT_ENOUGH_REPLICAS}}\n  - broker: {accept: {event: order 1}}';
  const { out } = await onFile('run', scenarioAround(steps));
  expect(out).toContain('starts to reject order 1 with NOT_ENOUGH_REPLICAS');
  expect(out).toContain('accepts order 1 again');
});

test('a run that lacks the second commit does not report the first as missing', async () => {
  const steps = `steps:
  - P: {produce: {topic: tickets, value: {event_id: e, ticket_id: t, from_status: open, to_status: resolved, changed_at: "2026-10-03T08:00:00Z"}}}
  - run: {process: history, until: {operation: commit, occurrence: 2}}`;
  const { code, out } = await onFile('run', scenarioAround(steps));
  expect(code).toBe(3);
  expect(out).toContain('the unit of work ended before commit number 2;');
  expect(out).not.toMatch(/without reaching|pauses before/);
});
