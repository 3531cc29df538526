import { changeProgress, openProgressFile } from '../../../cli/progress.js';
import { writeStderr } from '../../../cli/stderr.js';
import { isInCi } from '../../../cli/terminal/terminal.js';
import { suggestCommand } from '../../../simulator/api/suggest-command.js';
import { currentCourse } from '../../../simulator/catalog/current-course.js';
import type { CaseResult } from '../../../simulator/report/reporters/result.js';
import { courseMessages } from '../../messages/course-messages.js';
import { withCheck } from '../../progress.js';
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
