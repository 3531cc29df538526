// `npm run generate:exposure` runs each buggy service of the labelled set in full, and stores next to it which schedules
// expose each bug. It skips a service that has that file, so an interrupted run resumes.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { test } from 'vitest';
import { verifyService } from '../../../src/index.ts';

const cwd = join(import.meta.dirname, '../../weekly/corpus');
const folders = globSync('labelled/*/wrong-*', { cwd, onlyDirectories: true, expandDirectories: false }).sort();

test.concurrent.for(folders)('%s', async (folder, { expect, signal, skip }) => {
  const path = join(cwd, folder, 'exposure.json');
  skip(existsSync(path));
  const result = await verifyService(join(cwd, folder, 'service.yaml'), {
    // The stress schedule depends on timing, and is never part of a quick run.
    stress: { milliseconds: 0 },
    recoveryTimeout: 4000,
    strict: true,
    // The services connect only to the addresses that verify gives them.
    allowDataRisks: true,
    signal,
  });
  expect(result.verdict, result.text).toBe('failed');
  const nameOf = (id: string) => result.cases.find(({ name }) => name.startsWith(`${id}: `))?.name ?? id;
  const bugs = result.bugs.map(({ name, code, severity, schedules }) => ({
    name,
    code,
    severity,
    schedules: schedules.toSorted().map(nameOf),
  }));
  writeFileSync(path, `${JSON.stringify({ scheduleCount: result.cases.length, bugs }, null, 2)}\n`);
});
