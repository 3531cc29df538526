import { mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inFolder } from '../../../../support/cli.ts';
import { SimulatedTerminal } from '../../../../support/terminal.ts';

const scenario = (id: string, schema: string) => `id: ${id}
title: ${id}
teaches: ${id}
databases: {shop: {schema: ${schema}}}
actors: {A: {database: shop}}
steps:
  - A: INSERT INTO t VALUES (1)
    expect: {count: 1}
`;
const watching = /Watching\. Keys: .*q quits\.\s*$/;

/** The results of a run, without the hint about keys. */
function resultsIn(text: string): string {
  return text.replace(watching, '').trim();
}

async function inWatch(use: (at: SimulatedTerminal, folder: string) => Promise<void>): Promise<void> {
  await inFolder(async (folder) => {
    writeFileSync(join(folder, 'a.yaml'), scenario('a', '"CREATE TABLE t(id int)"'));
    writeFileSync(join(folder, 'b.yaml'), scenario('b', './b.sql'));
    writeFileSync(join(folder, 'b.sql'), 'CREATE TABLE t(id int)');
    await use(new SimulatedTerminal(['test', '.', '--watch', '--lang', 'en'], { cwd: folder }), folder);
  });
}

test('--watch reruns changed scenarios, and responds to keyboard shortcuts', async () => {
  await inWatch(async (at, folder) => {
    expect(resultsIn(await at.shown(watching))).toBe(
      '✓ a · snapshot written\n✓ b · snapshot written\n\n2 cases: 2 passed\nsnapshots: 2 written',
    );
    // It watches a scenario's file and the SQL file that it names.
    writeFileSync(join(folder, 'a.yaml'), scenario('a', '"CREATE TABLE t(id bigint)"'));
    expect(resultsIn(await at.shown(watching))).toBe('✓ a\n\n1 case: 1 passed');
    writeFileSync(join(folder, 'b.sql'), 'CREATE TABLE t(id int, more int DEFAULT 7)');
    expect(resultsIn(await at.shown(watching))).toMatch(/^✗ b · failed\n[\s\S]*\n1 case: 1 failed$/);
    at.press('f');
    expect(resultsIn(await at.shown(watching))).toMatch(/^✗ b · failed\n[\s\S]*\n1 case: 1 failed$/);
    at.press('u');
    expect(resultsIn(await at.shown(watching))).toBe(
      '✓ a\n✓ b · snapshot updated\n\n2 cases: 2 passed\nsnapshots: 1 updated',
    );
    // A broken file is reported, a repaired one runs again, and a new one is added.
    writeFileSync(join(folder, 'a.yaml'), 'title: a\n');
    expect(resultsIn(await at.shown(watching))).toMatch(/^✗ a\.yaml · invalid\n/);
    writeFileSync(join(folder, 'a.yaml'), scenario('a', '"CREATE TABLE t(id int)"'));
    expect(resultsIn(await at.shown(watching))).toBe('✓ a\n\n1 case: 1 passed');
    writeFileSync(join(folder, 'c.yaml'), scenario('c', '"CREATE TABLE t(id int)"'));
    expect(resultsIn(await at.shown(watching))).toBe(
      '✓ c · snapshot written\n\n1 case: 1 passed\nsnapshots: 1 written',
    );
    at.press('a');
    expect(resultsIn(await at.shown(watching))).toBe('✓ a\n✓ b\n✓ c\n\n3 cases: 3 passed');
    at.press('q');
    expect(await at.ended).toBe(0);
  });
});

test.each([
  ['Ctrl-C', '\u0003'],
  ['Ctrl-D', '\u0004'],
])("%s exits with the last run's exit code", async (_, key) => {
  await inWatch(async (at, folder) => {
    await at.shown(watching);
    writeFileSync(join(folder, 'b.sql'), 'CREATE TABLE t(id int, more int DEFAULT 7)');
    await at.shown(watching);
    at.press(key);
    expect(await at.ended).toBe(1);
  });
});

/** Touches the file until the case runs again, because the watcher may start after the first run has ended. */
async function expectRerun(terminal: SimulatedTerminal, file: string | URL): Promise<void> {
  await terminal.shown(watching);
  const { length } = terminal.raw;
  const touchAndRead = () => {
    utimesSync(file, new Date(), new Date());
    return terminal.raw.slice(length);
  };
  await expect.poll(touchAndRead, { interval: 500, timeout: 15_000 }).toContain('1 passed');
  terminal.press('q');
  await terminal.ended;
}

test('--watch works in a project under a hidden folder', async () => {
  await inFolder(async (folder) => {
    const cwd = join(folder, '.hidden', 'project');
    mkdirSync(cwd, { recursive: true });
    writeFileSync(join(cwd, 'a.yaml'), scenario('a', '"CREATE TABLE t(id int)"'));
    await expectRerun(new SimulatedTerminal(['test', '.', '--watch'], { cwd }), join(cwd, 'a.yaml'));
  });
});

test('--watch without a path watches the current folder', { tags: 'slow' }, async () => {
  await inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'a.yaml'), scenario('a', '"CREATE TABLE t(id int)"'));
    await expectRerun(new SimulatedTerminal(['test', '--watch'], { cwd }), join(cwd, 'a.yaml'));
  });
});

test('--watch with the id of a lesson watches that lesson', { tags: 'slow' }, async () => {
  await inFolder(async (cwd) => {
    const terminal = new SimulatedTerminal(['test', 'duplicate-900', '--watch', '--filter', '^duplicate-900$'], {
      cwd,
    });
    await expectRerun(terminal, new URL('../../../../../scenarios/duplicate-900.yaml', import.meta.url));
  });
});
