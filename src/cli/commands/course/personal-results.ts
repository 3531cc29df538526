import { currentLanguage } from '../../../app/cli-messages.js';
import { courseMessages } from '../../../app/course-messages.js';
import { UsageError } from '../../../app/errors.js';
import { escapeControlChars } from '../../../common/text/visible.js';
import { suggestCommand } from '../../../library/suggest-command.js';
import { isEmpty, renderOwnResults } from '../../../output/report/results/tables.js';
import { scoreCourse, supersedes } from '../../../simulator/course/class-results.js';
import { type Course, courseChallenges } from '../../../simulator/course/course.js';
import { currentCourse } from '../../../simulator/course/current-course.js';
import type { CourseProgress } from '../../../simulator/course/progress.js';
import { cleanName, renderResultsFile } from '../../../simulator/course/results-file.js';
import { exitCodes } from '../../exit-codes.js';
import { openNamedOutput } from '../../files/named-output.js';
import { standardOutput } from '../../output.js';
import { openProgressFile, progressIn } from '../../progress.js';
import { courseInputPaths } from '../../scenario-inputs.js';
import { PromptCancelled } from '../../terminal/prompt-cancelled.js';
import type { Prompter } from '../../terminal/prompter.js';
import { detectDisplay, isInCi } from '../../terminal/terminal.js';
import type { ResultsFlags } from './course-flags.js';
import { readClassFile } from './results-folder.js';

/**
 * Shows the user's progress in the terminal version of the course, and with `--save` writes it to a file. Returns the
 * exit code.
 */
export async function personalResults(flags: ResultsFlags): Promise<number> {
  const texts = courseMessages().results;
  const classOnlyFlag = (['out', 'format', 'separator', 'summary', 'roster'] as const).find(
    (flag) => flags[flag] !== undefined,
  );
  if (classOnlyFlag) throw new UsageError(texts.needsFolder(`--${classOnlyFlag}`));
  const course = currentCourse();
  const progress = progressToSubmit(course);
  const score = scoreCourse(
    course,
    progress,
    courseChallenges(course).map(({ id }) => id),
  );
  let text = renderOwnResults(course, score, currentLanguage(), detectDisplay(process.stdout, process.env, false));
  if (flags.save !== undefined) {
    if (isEmpty(score)) throw new UsageError(texts.nothingYet);
    const name = await resolveStudentName(flags);
    if (name === null) return exitCodes.interrupted;
    const results = { ...progress, course: course.id, name };
    const existing = readClassFile(flags.save);
    const replaces = existing.kind === 'results' && supersedes(results, existing.results) ? 'results' : undefined;
    const file = openNamedOutput('--save', flags.save, { ...flags, inputs: courseInputPaths(), replaces });
    try {
      file.write(renderResultsFile(results));
      await file.finish();
    } finally {
      file.abandon();
    }
    text += `${texts.saved(escapeControlChars(flags.save))}\n`;
  } else if (!isEmpty(score)) {
    // If every student saved results.json, the files would overwrite each other in the teacher's folder.
    const args = `results --save ${texts.yourName.replaceAll(' ', '-')}.json --name "${texts.yourName}"`;
    text += `${texts.howToSave}\n  ${suggestCommand(args, flags)}\n`;
  }
  const output = standardOutput(process.stdout);
  output.write(text);
  await output.finish();
  return exitCodes.success;
}

/**
 * A custom course's homework usually runs `check` without `--course`, which stores the result under the bundled course.
 * So include that result too.
 */
function progressToSubmit({ id, homework }: Course): CourseProgress {
  const allProgress = openProgressFile(process.env).read();
  const courseProgress = progressIn(allProgress, id);
  return homework.length > 0 && allProgress.check ? { check: allProgress.check, ...courseProgress } : courseProgress;
}

export function askName(prompter: Prompter): Promise<string> {
  const { askName: question, emptyName } = courseMessages().results;
  return prompter.input(question, undefined, (text) => (cleanName(text) === '' ? emptyName : null));
}

/**
 * Returns `--name` or prompts for a name. Returns null if the user cancels.
 * @throws UsageError if there is no name and no terminal.
 */
async function resolveStudentName({ name = '' }: ResultsFlags): Promise<string | null> {
  if (cleanName(name) !== '') return name;
  if (!(process.stdin.isTTY && process.stdout.isTTY) || isInCi(process.env))
    throw new UsageError(courseMessages().results.needsName);
  const { createPrompter } = await import('../../terminal/prompter.js');
  try {
    return await askName(createPrompter(false));
  } catch (error) {
    if (error instanceof PromptCancelled) return null;
    throw error;
  }
}
