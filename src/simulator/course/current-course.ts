import { platform } from '#platform';
import type { Course } from './course.js';

const { files } = platform;

/** The course of `--course`. */
export interface OwnCourse {
  readonly course: Course;
  /** As the user typed it. */
  readonly path: string;
  /** The file of each own lesson, by its id. It hides a bundled lesson with that id. */
  readonly lessonPaths: ReadonlyMap<string, string>;
}

let bundled: Course | null = null;

/** As with the language, a process uses one course at a time. */
let own: OwnCourse | null = null;

/** The package's `course.yaml`. The build has turned it into JSON, so that no command parses it. */
export function bundledCourse(): Course {
  bundled ??= JSON.parse(new TextDecoder().decode(files.read(files.packagePath('dist/course.json')))) as Course;
  return bundled;
}

export function setOwnCourse(course: OwnCourse | null): void {
  own = course;
}

export function ownCourse(): OwnCourse | null {
  return own;
}

export function currentCourse(): Course {
  return own?.course ?? bundledCourse();
}

/** The path of an own lesson with this id. Any other target stays as it is. */
export function resolveLesson(target: string): string {
  return own?.lessonPaths.get(target) ?? target;
}
