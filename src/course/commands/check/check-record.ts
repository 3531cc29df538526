import { suggestCommand } from '../../../simulator/api/suggest-command.ts';
import { currentCourse } from '../../../simulator/catalog/current-course.ts';
import type { CaseResult } from '../../../simulator/report/reporters/result.ts';
import { writeStderr } from '../../../terminal/stderr.ts';
import { isInCi } from '../../../terminal/terminal.ts';
import { courseMessages } from '../../messages/course-messages.ts';
import { withCheck } from '../../progress.ts';
import { changeProgress, openProgressFile } from '../progress-store.ts';
import type { CheckFlags } from './check-flags.ts';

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
