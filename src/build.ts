// Runs after `tsc` and completes `dist`: the lesson index, the course, the JSON Schemas, the page and the PostgreSQL archive.

import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { bundledPath } from './app/catalogue.js';
import { writeBundles } from './build/bundles.js';
import { Bug } from './common/base/assert.js';
import { textsOf } from './output/explain/lesson-search.js';
import { traceSchema } from './output/json-trace/document-schema.js';
import { renderDiagnostics } from './output/report/errors/diagnostics.js';
import { archiveMetadataPath, archivePath, createArchive } from './servers/postgres/pglite/archive.js';
import { catalogueEntry } from './simulator/course/catalogue-entry.js';
import type { CatalogueEntry, Course } from './simulator/course/course.js';
import { loadCourse } from './simulator/course/load.js';
import { courseSchema } from './simulator/course/schema.js';
import { loadScenario } from './simulator/scenario/load.js';
import type { Scenario } from './simulator/scenario/scenario.js';
import { scenarioSchema } from './simulator/scenario/schema.js';
import { serviceSchema } from './verify/service-file/schema.js';

const root = new URL('../', import.meta.url);

removeUnusedOutput();
const lessons = loadFolder('scenarios');
const entries = [...lessons, ...loadFolder('scenarios/challenges')].map(catalogueEntry);
writeJson('scenarios.json', entries);
writeJson('course.json', readCourse(entries));
writeJson(
  'lesson-texts.json',
  lessons.map((scenario) => ({ id: scenario.id, texts: textsOf(scenario) })),
);
writeJson('course.schema.json', courseSchema());
writeJson('scenario.schema.json', scenarioSchema());
writeJson('service.schema.json', serviceSchema());
writeJson('trace.schema.json', traceSchema);
await writeBundles();
await writeArchive();

/** Removes old bundles, the output of deleted sources, and the declarations that the package entry does not reach. */
function removeUnusedOutput(): void {
  for (const folder of ['dist/page/', 'dist/lab/']) rmSync(new URL(folder, root), { recursive: true, force: true });
  const declarations = findDeclarations('index.d.ts');
  for (const entry of readdirSync(new URL('dist/', root), { recursive: true, encoding: 'utf8' })) {
    const file = entry.replaceAll('\\', '/');
    const [, name, kind] = /^(.*?)(\.d\.ts|\.js|\.js\.map)$/.exec(file) ?? [];
    const isWanted = kind === '.d.ts' ? declarations.has(file) : existsSync(new URL(`src/${name}.ts`, root));
    if (kind !== undefined && !isWanted) rmSync(new URL(`dist/${file}`, root));
  }
}

/** Returns `file` and all declaration files that it imports, directly or not. Paths are relative to `dist`. */
function findDeclarations(file: string, found = new Set<string>()): ReadonlySet<string> {
  if (found.has(file)) return found;
  found.add(file);
  const text = readFileSync(new URL(`dist/${file}`, root), 'utf8');
  for (const [, name] of text.matchAll(/\b(?:from|import\() ?['"](\.[^'"]+)\.js['"]/g))
    findDeclarations(posix.join(posix.dirname(file), `${name}.d.ts`), found);
  return found;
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
      const expectedPath = bundledPath(catalogueEntry(loaded.scenario));
      if (expectedPath !== path) throw new Bug(`${path} belongs at ${expectedPath}`);
      return loaded.scenario;
    });
}

function readCourse(bundled: readonly CatalogueEntry[]): Course {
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
  const [path, metadataPath] = [archivePath(), archiveMetadataPath()];
  const folder = dirname(path);
  for (const name of readdirSync(folder)) {
    const file = join(folder, name);
    if (/^data-.*\.(?:tar|json)$/.test(name) && file !== path && file !== metadataPath) rmSync(file);
  }
  if (existsSync(path) && existsSync(metadataPath)) return;
  const { archive, metadata } = await createArchive();
  writeFileSync(metadataPath, JSON.stringify(metadata));
  // Write, then rename: an interrupted build must not leave half an archive under the final name.
  writeFileSync(`${path}.part`, archive);
  renameSync(`${path}.part`, path);
}
