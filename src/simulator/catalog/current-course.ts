import { platform } from '#platform';
import type { Course } from './course.ts';

const { files } = platform;

/** A custom course, loaded with `--course`. */
export interface CustomCourse {
  readonly course: Course;
  /** The path of the course file, as the user typed it. */
  readonly path: string;
  /** The file path of each custom lesson, by lesson id. A custom lesson overrides a bundled lesson with the same id. */
  readonly lessonPaths: ReadonlyMap<string, string>;
}

let bundled: Course | null = null;

/** The active custom course. Like the language, it is global to the process. */
let custom: CustomCourse | null = null;

/** Returns the package's `course.yaml`. The build converts it to JSON, so that commands need not parse YAML. */
export function bundledCourse(): Course {
  bundled ??= JSON.parse(new TextDecoder().decode(files.read(files.packagePath('dist/course.json')))) as Course;
  return bundled;
}

export function setCustomCourse(course: CustomCourse | null): void {
  custom = course;
}

export function customCourse(): CustomCourse | null {
  return custom;
}

export function currentCourse(): Course {
  return custom?.course ?? bundledCourse();
}

/** Returns the file path if `target` is the id of a custom lesson. Otherwise returns `target` unchanged. */
export function resolveLesson(target: string): string {
  return custom?.lessonPaths.get(target) ?? target;
}
