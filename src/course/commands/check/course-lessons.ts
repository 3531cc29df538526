import { currentLanguage } from '../../../common/messages/language.ts';
import { UsageError } from '../../../common/model/errors.ts';
import { gradedLessons } from '../../../simulator/catalog/check-lessons.ts';
import { courseLessons } from '../../../simulator/catalog/course.ts';
import type { CustomCourse } from '../../../simulator/catalog/current-course.ts';
import { loadFile } from '../../../simulator/load/load.ts';
import { readScenario } from '../../../simulator/load/scenario-files.ts';
import { replacedProgram } from '../../../simulator/scenario/external-handlers.ts';
import { writeStderr } from '../../../terminal/stderr.ts';
import { courseMessages } from '../../messages/course-messages.ts';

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
