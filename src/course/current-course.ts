import { platform } from '#platform';
import type { Course } from './course.js';

const { files } = platform;

let bundled: Course | null = null;

/** The package's `course.yaml`. The build has turned it into JSON, so that no command parses it. */
export function bundledCourse(): Course {
  bundled ??= JSON.parse(new TextDecoder().decode(files.read(files.packagePath('dist/course.json')))) as Course;
  return bundled;
}
