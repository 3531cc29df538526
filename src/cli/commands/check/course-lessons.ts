import { currentLanguage } from '../../../app/cli-messages.js';
import { courseMessages } from '../../../app/course-messages.js';
import { UsageError } from '../../../app/errors.js';
import { loadFile } from '../../../app/load.js';
import { readScenario } from '../../../app/scenario-files.js';
import { courseLessons } from '../../../simulator/course/course.js';
import type { CustomCourse } from '../../../simulator/course/current-course.js';
import { gradedLessons } from '../../../simulator/grade/lessons.js';
import { replacedProgram } from '../../../simulator/scenario/external-handlers.js';
import { writeStderr } from '../../stderr.js';

/**
 * Returns the lessons that `check --course` grades, with custom lessons as paths. An external handler can replace only
 * one built-in consumer, so the first lesson with a consumer determines which.
 * @throws UsageError if no lesson has a consumer.
 */
export function lessonsToCheck({ course, lessonPaths }: CustomCourse): string[] {
  const allLessons = courseLessons(course);
  const candidates = allLessons.flatMap(({ id }) => {
    const target = lessonPaths.get(id) ?? (gradedLessons.includes(id) ? id : null);
    if (target === null) return [];
    const program = replacedProgram(loadFile(readScenario(target), currentLanguage()).scenario.processes);
    return program === null ? [] : [{ target, program }];
  });
  const program = candidates[0]?.program;
  if (program === undefined) throw new UsageError(courseMessages().nothingToCheck);
  const targets = candidates.filter((candidate) => candidate.program === program).map(({ target }) => target);
  if (targets.length < allLessons.length)
    writeStderr(`${courseMessages().checked(targets.length, allLessons.length, program)}\n`);
  return targets;
}
