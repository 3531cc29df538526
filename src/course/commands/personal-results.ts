import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { suggestCommand } from '../../simulator/api/suggest-command.ts';
import { type Course, courseChallenges } from '../../simulator/catalog/course.ts';
import { currentCourse } from '../../simulator/catalog/current-course.ts';
import { openNamedOutput } from '../../simulator/commands/files/named-output.ts';
import { courseInputPaths } from '../../simulator/commands/scenario-inputs.ts';
import { exitCodes } from '../../terminal/exit-codes.ts';
import { PromptCancelled } from '../../terminal/interactive/prompt-cancelled.ts';
import type { Prompter } from '../../terminal/interactive/prompter.ts';
import { standardOutput } from '../../terminal/output.ts';
import { detectDisplay, isInCi } from '../../terminal/terminal.ts';
import { scoreCourse, supersedes } from '../gradebook/class-results.ts';
import { isEmpty, renderOwnResults } from '../gradebook/tables.ts';
import { courseMessages } from '../messages/course-messages.ts';
import type { CourseProgress } from '../progress.ts';
import { cleanName, renderResultsFile } from '../results-file.ts';
import { readClassFile } from './class-file.ts';
import type { ResultsFlags } from './course-flags.ts';
import { openProgressFile, progressIn } from './progress-store.ts';

/**
 * Shows the user's progress in the terminal version of the course, and with `--save` writes it to a file. Returns the
 * exit code.
 */
export async function personalResults(flags: ResultsFlags): Promise<number> {
  const texts = courseMessages().results;
  const classOnlyFlag = (['out', 'format', 'separator', 'summary', 'roster', 'feedback'] as const).find(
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
  const { createPrompter } = await import('../../terminal/interactive/prompter.ts');
  try {
    return await askName(createPrompter(false));
  } catch (error) {
    if (error instanceof PromptCancelled) return null;
    throw error;
  }
}
