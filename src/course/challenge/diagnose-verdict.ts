// Adds the diagnosis to the result of a grading search. The kind of the result never changes.

import { assertDefined } from '../../common/base/assert.ts';
import { withScope } from '../../simulator/diagnosis/scope.ts';
import { CodeProblem, parseCode } from '../../simulator/programs/inline/code.ts';
import type { CodeRole } from '../../simulator/programs/inline/commands.ts';
import { describeHint } from '../../simulator/programs/inline/diagnosis/hint.ts';
import { splitInstructions } from '../../simulator/programs/inline/split.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { diagnoseParts, type PartHint } from './diagnose-parts.ts';
import type { PartTexts } from './edited-challenge.ts';
import { type GradingResult, gradeCode } from './grade-code.ts';
import { normalizeTypography } from './typography.ts';

export type DiagnosedResult = GradingResult & {
  /** Why the code cannot run. `line` and `why` then say the same. */
  readonly cause?: PartHint;
  /** The other suspicious lines. */
  readonly hints?: readonly PartHint[];
};

export async function gradeAndDiagnose(...args: Parameters<typeof gradeCode>): Promise<DiagnosedResult> {
  const [{ scenario }, texts] = args;
  return withDiagnosis(await gradeCode(...args), scenario, texts);
}

function withDiagnosis(result: GradingResult, scenario: Scenario, texts: PartTexts): DiagnosedResult {
  if (result.kind === 'mistake' && result.changesInitialRows) return result;
  const parts = assertDefined(scenario.challenge, 'challenge').parts.map((part) => withScope(part, scenario));
  const hints = diagnoseParts(parts, texts, { hasRun: result.kind !== 'mistake' });
  if (hints.length === 0) return result;
  if (result.kind === 'won') return { ...result, hints };
  if (result.kind !== 'mistake')
    return { ...result, hints, lines: [...result.lines, ...hints.map(({ part, line }) => ({ part, line }))] };
  const failedPart = parts.find(({ id }) => id === result.part);
  const role = failedPart?.scope?.role;
  const text = normalizeTypography(texts[result.part ?? ''] ?? '');
  const { line: errorLine } = result;
  const related = hints.filter(({ part, line }) => {
    // An error without a place is about a table or a command that the challenge misses.
    if (result.part === null) return part.startsWith(result.blamesSchema ? 'schema:' : 'code:');
    return part === result.part && (!role || (errorLine !== null && mayCause(line, errorLine, text, role as CodeRole)));
  });
  // A hint about valid code, such as a missing COMMIT, must not hide the error.
  const cause = related.find(({ mayRun }) => !mayRun);
  if (!cause) return { ...result, hints };
  const { part, line } = cause;
  return { ...result, part, line, why: describeHint(cause), cause, hints: hints.filter((hint) => hint !== cause) };
}

/** A mistake anywhere can confuse the parser, but PostgreSQL sees one statement. */
function mayCause(line: number, errorLine: number, text: string, role: CodeRole): boolean {
  try {
    parseCode(text, role);
  } catch (error) {
    if (error instanceof CodeProblem) return true;
    throw error;
  }
  const starts = splitInstructions(text).map((instruction) => instruction.line);
  return starts.findLast((start) => start <= line) === starts.findLast((start) => start <= errorLine);
}
