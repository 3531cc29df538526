import { limits } from '../../common/base/limits.ts';
import type { PageMove } from '../../simulator/json-trace/page-challenge.ts';
import type { PartTexts } from '../challenge/edited-challenge.ts';
import { gradeMoves } from '../challenge/grade-moves.ts';
import { type InvalidSolution, locateMoveError, parseSolutionFile } from '../challenge/solution-file.ts';
import { describeSolutionError, solutionMessages } from '../challenge/solution-texts.ts';
import { toPageMove } from './challenge-page.ts';
import type { PlaygroundContext } from './context.ts';
import { executeSpec, withExplainedErrors } from './execute-spec.ts';
import type { Source } from './run-spec.ts';
import { playSchedule } from './schedule.ts';
import { loadSource } from './source.ts';

export interface PageSolution {
  readonly texts: PartTexts;
  readonly moves: readonly PageMove[];
  readonly schedule: readonly string[];
}

/**
 * Parses a solution file, and checks that its moves are possible. Its code may be unfinished, so it is not checked.
 * @throws UsageError or SetupAborted
 */
export async function loadSolution(
  { source, bytes }: { readonly source: Source; readonly bytes: Uint8Array },
  context: PlaygroundContext,
): Promise<PageSolution | { readonly errors: readonly string[] }> {
  const { lang } = context;
  const describeErrors = ({ errors }: InvalidSolution) => ({
    errors: errors.slice(0, limits.loadedSolutionErrors).map((error) => describeSolutionError(error, lang)),
  });
  if (bytes.length > limits.loadedSolutionBytes)
    return { errors: [solutionMessages.tooLarge(limits.loadedSolutionBytes)[lang]] };
  const loaded = loadSource(source, lang);
  const file = parseSolutionFile(bytes, loaded);
  if ('errors' in file) return describeErrors(file);
  const { challenge } = loaded.scenario;
  if (challenge?.kind === 'break') {
    const { edited, server } = await executeSpec({ source, variant: null, branch: null, edits: [] }, context);
    const result = await withExplainedErrors(gradeMoves(edited, file.moves, challenge, server), loaded);
    if (result.kind === 'mistake') return describeErrors(locateMoveError(result, file, lang));
  }
  const { schedule } = file;
  if (challenge?.kind === 'schedule') {
    const grade = await playSchedule({ source, schedule }, context);
    if (grade.kind === 'mistake') return describeErrors(locateMoveError(grade, file, lang));
    if (grade.kind === 'undecided') return { errors: [grade.why[lang]] };
  }
  return { texts: file.unpaddedTexts, moves: file.moves.map(toPageMove), schedule };
}
