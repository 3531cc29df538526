import { courseMessages } from '../../../app/course-messages.js';
import { suggestCommand } from '../../../library/suggest-command.js';
import type { CaseResult } from '../../../output/report/reporters/result.js';
import { currentCourse } from '../../../simulator/course/current-course.js';
import { withCheck } from '../../../simulator/course/progress.js';
import { changeProgress, openProgressFile } from '../../progress.js';
import { writeStderr } from '../../stderr.js';
import { isInCi } from '../../terminal/terminal.js';
import type { CheckFlags } from './check-flags.js';

/** Saves the result of a full `check` in the student's progress. */
export function recordCheck(results: readonly CaseResult[], { progress, course, lang }: CheckFlags): void {
  if (!progress || isInCi(process.env)) return;
  const score = { passed: results.filter(({ status }) => status === 'passed').length, total: results.length };
  const isSaved = changeProgress(openProgressFile(process.env), currentCourse().id, (before) =>
    withCheck(before, score),
  );
  if (isSaved && process.stderr.isTTY)
    writeStderr(`${courseMessages().results.checkSaved}\n  ${suggestCommand('results', { course, lang })}\n`);
}
