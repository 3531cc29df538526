// `run --solution` without a challenge grades each file for the challenge of the course that it solves.

import { existsSync } from 'node:fs';
import { dirname, normalize } from 'node:path';
import { limits } from '../../../common/base/limits.ts';
import { currentLanguage } from '../../../common/messages/language.ts';
import { UsageError } from '../../../common/model/errors.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { catalog } from '../../../simulator/catalog/catalog.ts';
import { currentCourse, customCourse } from '../../../simulator/catalog/current-course.ts';
import { loadQuietly } from '../../../simulator/commands/load.ts';
import type { RunFlags } from '../../../simulator/commands/run-flags.ts';
import { withCommand } from '../../../simulator/commands/scenario-command.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import { readScenario } from '../../../simulator/load/scenario-files.ts';
import { checkNameEncoding, isFolder } from '../../../terminal/files/file-names.ts';
import { withoutSignalHandlers } from '../../../terminal/interrupt.ts';
import { cliMessages } from '../../../terminal/messages/cli-messages.ts';
import { solutionMessages } from '../../challenge/solution-texts.ts';
import { splitPath } from '../../gradebook/moodle-participant.ts';
import { findNamedChallenges } from '../../gradebook/path-names.ts';
import { listChallengeIds, readClassFile } from '../class-file.ts';
import { readSolutionFile } from '../read-solution.ts';
import { findClassFiles, isFolderOrPattern } from './class-files.ts';
import type { GradeRecord } from './grade.ts';
import { gradeWork, resolveClassFormat } from './grade-class.ts';

type LoadChallenge = (id: string) => Promise<LoadedScenario>;

/**
 * Whether an operand after `--solution` is the challenge. Otherwise the shell expanded a pattern to it, and a student's
 * file must never serve as the challenge.
 */
export function namesChallenge(operand: string, solution: string): boolean {
  const custom = customCourse();
  if (custom?.lessonPaths.has(operand) || catalog().some(({ id }) => id === operand)) return true;
  if (isFolder(operand) || readClassFile(operand).kind === 'solution') return false;
  if ([...(custom?.lessonPaths.values() ?? [])].map(normalize).includes(normalize(operand))) return true;
  const [parts = [], solutionParts = []] = [operand, solution].map(splitPath);
  const fitsOnePattern = parts.length === solutionParts.length && parts[0] === solutionParts[0];
  // Without a course, a challenge may be in one folder with its solutions.
  return !fitsOnePattern || (!custom && dirname(operand) === dirname(solution));
}

/** Returns the exit code. `paths` are files, folders and patterns. */
export async function gradeCourse(paths: readonly string[], flags: RunFlags): Promise<number> {
  const lang = currentLanguage();
  if (flags.module || flags.entry)
    throw new UsageError(solutionMessages.moduleInClass(flags.module ? '--module' : '--entry')[lang]);
  const format = resolveClassFormat(flags, lang);
  const ids = listChallengeIds();
  if (ids.length === 0) throw new UsageError(solutionMessages.noChallenges[lang]);
  for (const path of paths) checkNameEncoding(path);
  // A mistyped folder must not replace the report of a class with that of one missing file.
  const missingPath = paths.find((path) => !existsSync(path) && !isFolderOrPattern(path));
  if (missingPath !== undefined) throw new UsageError(cliMessages().nothingMatches(escapeControlChars(missingPath)));
  const filter = {
    accepts: (file: string) => readClassFile(file).kind === 'solution',
    reason: solutionMessages.notSolution,
  };
  const { solutions, skipped } = await withoutSignalHandlers(() => findClassFiles(paths, [], lang, filter));
  const loadedById = new Map<string, Promise<LoadedScenario>>();
  const load: LoadChallenge = (id) => loadedById.getOrInsertComputed(id, () => loadQuietly(readScenario(id), lang, {}));
  const solutionsById = new Map<string, string[]>();
  const unassigned: GradeRecord[] = [];
  for (const solution of solutions) {
    const challenge = await findChallenge(solution, ids, load);
    if (typeof challenge === 'string') solutionsById.getOrInsert(challenge, []).push(solution);
    else unassigned.push({ solution, result: 'undecided', message: challenge[lang] });
  }
  const submittedIds = ids.filter((id) => solutionsById.has(id));
  const [firstId] = submittedIds;
  if (firstId === undefined) {
    const { solution = '', message = '' } = unassigned[0] ?? {};
    throw new UsageError(escapeControlChars(solutionMessages.nothingToGrade(solution, message)[lang]));
  }
  const challenges = await Promise.all(
    submittedIds.map(async (id) => ({ loaded: await load(id), solutions: solutionsById.get(id) ?? [] })),
  );
  const course = { id: currentCourse().id, unassigned };
  return withCommand(firstId, flags, (command) => gradeWork(command, format, { challenges, course, skipped }));
}

/** Returns the id of the file's challenge, or why it is unknown. A guess could give a student a wrong zero. */
async function findChallenge(file: string, ids: readonly string[], load: LoadChallenge): Promise<string | LocalText> {
  const content = readClassFile(file);
  const savedId = content.kind === 'solution' ? content.challenge : null;
  if (savedId !== null) return ids.includes(savedId) ? savedId : solutionMessages.notInCourse(savedId);
  const named = findNamedChallenges(splitPath(file), ids);
  const candidates = named.length > 0 ? named : ids;
  const fitting: string[] = [];
  for (const id of candidates)
    if (candidates.length === 1 || !('errors' in readSolutionFile(file, await load(id), limits.scenarioBytes)))
      fitting.push(id);
  const [id, otherId] = fitting;
  return id !== undefined && otherId === undefined ? id : solutionMessages.unknownChallenge;
}
