// Writes the data files of `dist`: the lesson index, the course, the test cases and the JSON Schemas.

import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { Bug } from '../common/base/assert.ts';
import { loadCourse } from '../course/course-file/load.ts';
import { courseSchema } from '../course/course-file/schema.ts';
import { collectLessonTexts } from '../explain/lesson-search.ts';
import { bundledPath } from '../simulator/catalog/catalog.ts';
import { toCatalogEntry } from '../simulator/catalog/catalog-entry.ts';
import { testCases } from '../simulator/catalog/check-lessons.ts';
import type { CatalogEntry, Course } from '../simulator/catalog/course.ts';
import { traceSchema } from '../simulator/json-trace/document-schema.ts';
import { renderDiagnostics } from '../simulator/report/errors/diagnostics.ts';
import { loadScenario } from '../simulator/scenario/load.ts';
import type { Scenario } from '../simulator/scenario/scenario.ts';
import { scenarioSchema } from '../simulator/scenario/schema.ts';
import { serviceSchema } from '../verify/service-file/schema.ts';

const root = new URL('../../', import.meta.url);

export function writeContent(): void {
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
}

function copyTestCases(): void {
  mkdirSync(new URL('dist/trials', root), { recursive: true });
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
