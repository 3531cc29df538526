import { dirname, join } from 'node:path';
import { customCourse } from '../catalog/current-course.ts';
import type { LoadedScenario } from '../load/load.ts';

/** The paths of the scenario and its SQL and included files. No output may overwrite them. */
export function scenarioInputPaths({ file, scenario }: Pick<LoadedScenario, 'file' | 'scenario'>): string[] {
  const databases = [...scenario.databases, ...scenario.branches.flatMap((branch) => branch.databases ?? [])];
  const sqlFiles = databases.flatMap(({ schema }) =>
    schema.kind === 'custom' ? schema.files.map(({ name }) => name) : [],
  );
  return [
    file.path,
    ...[...sqlFiles, ...(scenario.includes ?? [])].map((name) => join(dirname(file.path), name)),
    ...courseInputPaths(),
  ];
}

/** Returns the `--course` path, if one was given. */
export function courseInputPaths(): string[] {
  const course = customCourse();
  return course ? [course.path] : [];
}
