// Runs after `tsc` and writes `dist`, all of which is shipped: the bundles, the type declarations, the lesson index, the
// course, the test cases, the JSON Schemas and the PostgreSQL archive. Then it checks PGlite.

import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { copyDeclarations, removeOrphanedModules } from './build/compiler-output.ts';
import { writeNodeBundle } from './build/node-bundle.ts';
import { writePageBundles } from './build/page-bundles.ts';
import { checkPglite } from './build/pglite-check.ts';
import { Bug } from './common/base/assert.ts';
import { loadCourse } from './course/course-file/load.ts';
import { courseSchema } from './course/course-file/schema.ts';
import { collectLessonTexts } from './explain/lesson-search.ts';
import { archivePath, createArchive } from './servers/postgres/pglite/archive.ts';
import { bundledPath } from './simulator/catalog/catalog.ts';
import { toCatalogEntry } from './simulator/catalog/catalog-entry.ts';
import { testCases } from './simulator/catalog/check-lessons.ts';
import type { CatalogEntry, Course } from './simulator/catalog/course.ts';
import { traceSchema } from './simulator/json-trace/document-schema.ts';
import { renderDiagnostics } from './simulator/report/errors/diagnostics.ts';
import { loadScenario } from './simulator/scenario/load.ts';
import type { Scenario } from './simulator/scenario/scenario.ts';
import { scenarioSchema } from './simulator/scenario/schema.ts';
import { serviceSchema } from './verify/service-file/schema.ts';

const root = new URL('../', import.meta.url);

removeOrphanedModules();
await emptyDist();
copyDeclarations();
copyTestCases();
const lessons = loadFolder('scenarios');
const entries = [...lessons, ...loadFolder('scenarios/challenges')].map(toCatalogEntry);
writeJson('scenarios.json', entries);
writeJson('course.json', readCourse(entries));
writeJson(
  'lesson-texts.json',
  lessons.map((scenario) => ({ id: scenario.id, texts: collectLessonTexts(scenario) })),
);
writeJson('course.schema.json', courseSchema());
writeJson('scenario.schema.json', scenarioSchema());
writeJson('service.schema.json', serviceSchema());
writeJson('trace.schema.json', traceSchema);
await Promise.all([writeNodeBundle(), writePageBundles()]);
await writeArchive();
await checkPglite();

/** Deletes everything in `dist` except the PostgreSQL archive, which takes seconds to create. */
async function emptyDist(): Promise<void> {
  const kept = dirname(archivePath());
  mkdirSync(kept, { recursive: true });
  for (const name of readdirSync(new URL('dist/', root)))
    if (name !== basename(kept)) await rm(new URL(`dist/${name}`, root), { recursive: true });
}

function copyTestCases(): void {
  mkdirSync(new URL('dist/trials', root));
  for (const id of testCases)
    copyFileSync(new URL(`src/course/check/trials/${id}.yaml`, root), new URL(`dist/trials/${id}.yaml`, root));
}

function loadFolder(folder: string): Scenario[] {
  return readdirSync(new URL(`${folder}/`, root))
    .filter((file) => file.endsWith('.yaml'))
    .sort()
    .map((file): Scenario => {
      const path = `${folder}/${file}`;
      const text = readFileSync(new URL(path, root), 'utf8');
      const loaded = loadScenario(text);
      if (loaded.kind === 'diagnostics') throw new Bug(`\n${renderDiagnostics(path, text, loaded.diagnostics, 'en')}`);
      const expectedPath = bundledPath(toCatalogEntry(loaded.scenario));
      if (expectedPath !== path) throw new Bug(`${path} belongs at ${expectedPath}`);
      return loaded.scenario;
    });
}

function readCourse(bundled: readonly CatalogEntry[]): Course {
  const text = readFileSync(new URL('course.yaml', root), 'utf8');
  const loaded = loadCourse(text, { bundled, load: () => 'not-available', exists: () => false });
  if (loaded.kind === 'course') return loaded.course;
  throw new Bug(`\n${renderDiagnostics('course.yaml', text, loaded.diagnostics, 'en')}`);
}

function writeJson(name: string, value: unknown): void {
  writeFileSync(new URL(`dist/${name}`, root), `${JSON.stringify(value, null, 2)}\n`);
}

/** Creates the archive if it is missing, and removes outdated ones. */
async function writeArchive(): Promise<void> {
  const path = archivePath();
  const folder = dirname(path);
  for (const name of readdirSync(folder)) {
    const file = join(folder, name);
    if (file !== path) await rm(file);
  }
  if (existsSync(path)) return;
  const archive = await createArchive();
  // Write, then rename, so that an interrupted build never leaves a partial archive under the final name.
  writeFileSync(`${path}.part`, archive);
  renameSync(`${path}.part`, path);
}
