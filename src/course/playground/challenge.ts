// Evaluates a challenge attempt, and draws the resulting run.

import { assertDefined } from '../../common/base/assert.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { PostgresEngine } from '../../servers/engine.ts';
import { runBranch } from '../../simulator/engine/run.ts';
import type { PageMove, PageOperation } from '../../simulator/json-trace/page-challenge.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import type { Picture } from '../../simulator/picture/picture.ts';
import { localText } from '../../simulator/report/picture/local-text.ts';
import { buildPicture } from '../../simulator/report/picture/picture.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { Loss } from '../challenge/culprit/screening.ts';
import { canFindCulprit, findAdvice } from '../challenge/culprit/search.ts';
import { type DiagnosedResult, gradeAndDiagnose } from '../challenge/diagnose-verdict.ts';
import { applyPartTexts, type PartTexts } from '../challenge/edited-challenge.ts';
import { scoreMoves } from '../challenge/moves.ts';
import type { LossAdvice } from '../messages/challenge-culprit.ts';
import { describeMissedGoal } from '../report/challenge/ending.ts';
import { listFaultableOperations } from './challenge-page.ts';
import type { PlaygroundContext } from './context.ts';
import { skippedEditNotices } from './edit-texts.ts';
import { toDisplayPicture } from './edited-picture.ts';
import { executeSpec, withExplainedErrors } from './execute-spec.ts';
import type { Source } from './run-spec.ts';
import { loadSource } from './source.ts';

export interface BreakAttemptResult {
  readonly isWon: boolean;
  readonly moves: number;
  /** The moves that apply to this run. A solution file may contain only these. */
  readonly appliedMoves: readonly PageMove[];
  readonly picture: Picture;
  readonly operations: readonly PageOperation[];
  /** A message for each move that does not apply to this run. */
  readonly notices: readonly LocalText[];
  /** What happened instead of the goal; null after a win. */
  readonly outcome: LocalText | null;
}

/**
 * Evaluates the moves of a break challenge.
 * @throws UsageError or SetupAborted
 */
export async function playMoves(
  { source, moves }: { readonly source: Source; readonly moves: readonly PageMove[] },
  context: PlaygroundContext,
): Promise<BreakAttemptResult> {
  const edits = moves.map((move) => ({ kind: 'fault' as const, ...move }));
  const executed = await executeSpec({ source, variant: null, branch: null, edits }, context);
  const { edited, loaded } = executed;
  const declaredChallenge = loaded.scenario.challenge;
  const challenge = assertDefined(declaredChallenge?.kind === 'break' ? declaredChallenge : null, 'challenge to break');
  const picture = toDisplayPicture(executed);
  const operations = listFaultableOperations(edited, challenge, picture);
  const appliedMoves = moves.filter((_, index) => edited.edits[index]?.skipReason === null);
  const score = scoreMoves(edited, challenge);
  const baseline = score.isWon ? null : await executeSpec({ source, variant: null, branch: null, edits: [] }, context);
  const outcome = baseline && localText((format) => describeMissedGoal(edited.run, baseline.edited.run, format));
  return { ...score, outcome, appliedMoves, picture, operations, notices: skippedEditNotices(edited) };
}

interface FixAttempt {
  readonly source: Source;
  readonly texts: PartTexts;
  /** It comes from the page, because the worker knows only the bundled course. */
  readonly concurrencyLesson?: number | null;
}

export interface FixAttemptResult {
  readonly end: DiagnosedResult;
  /** The shortest failing run after a loss, and the run without faults after a win. */
  readonly picture: Picture | null;
  /** Whether `findFaultyLine` applies to this result. */
  readonly canFindCulprit?: boolean;
}

export interface GradingProgress {
  readonly scheduleCount: number;
  readonly hasLoss: boolean;
}

/**
 * Evaluates the code of a fix challenge.
 * @throws UsageError or SetupAborted
 */
export async function gradeTexts(
  { source, texts, concurrencyLesson = null }: FixAttempt,
  context: PlaygroundContext<GradingProgress>,
): Promise<FixAttemptResult> {
  const { lang, signal } = context;
  let progress: GradingProgress = { scheduleCount: 0, hasLoss: false };
  const report = (change: Partial<GradingProgress>) => {
    progress = { ...progress, ...change };
    context.onProgress(progress);
  };
  const onProgress = (scheduleCount: number) => report({ scheduleCount });
  const onLoss = () => report({ hasLoss: true });
  const loaded = loadSource(source, lang);
  const engine = await context.engine({ withoutScenarioTimeout: true });
  const end = await withExplainedErrors(
    gradeAndDiagnose(loaded, texts, engine.server, { signal, onProgress, onLoss, concurrencyLesson }),
    loaded,
  );
  if (end.kind === 'won')
    return { end, picture: await runAndDraw(loaded, applyPartTexts(loaded, texts).scenario, null, engine) };
  if (end.kind !== 'lost') return { end, picture: null };
  const replaySource = 'text' in source ? { ...source, text: end.source } : { text: end.source };
  const { scenario } = loadSource(replaySource, lang);
  const picture = await runAndDraw(loaded, scenario, end.branch, engine);
  return { end, picture, canFindCulprit: canFindCulprit(loaded.scenario, texts) };
}

/**
 * Finds the culprit of a loss. Its progress keeps the page from reporting PostgreSQL as busy.
 * @throws UsageError or SetupAborted
 */
export async function findFaultyLine(
  { source, texts, loss }: FixAttempt & { readonly loss: Loss },
  { lang, signal, engine, onProgress }: PlaygroundContext<number>,
): Promise<LossAdvice | null> {
  const loaded = loadSource(source, lang);
  const { server } = await engine({ withoutScenarioTimeout: true });
  return withExplainedErrors(findAdvice(loaded, texts, loss, server, { signal, onProgress }), loaded);
}

async function runAndDraw(
  loaded: LoadedScenario,
  scenario: Scenario,
  branchName: string | null,
  { server }: PostgresEngine,
) {
  const branch = assertDefined(
    scenario.branches.find((candidate) => candidate.name === branchName) ?? scenario.branches[0],
    'branch',
  );
  // `violates` describes the starter code, so it does not apply here.
  const branchWithoutViolates = { ...branch, end: { ...branch.end, violates: null } };
  const run = await withExplainedErrors(
    runBranch(scenario, branchWithoutViolates, server, { withPicture: true }),
    loaded,
  );
  const report = { scenario, runs: [run], options: { target: loaded.file.target, variant: null, lang: loaded.lang } };
  return buildPicture(report, run, assertDefined(run.sessions, 'session history'));
}
