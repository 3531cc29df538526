import type { PartTexts } from '../../../../app/challenge/edited-challenge.js';
import { locateCodeError, locateHints, type SolutionFile } from '../../../../app/challenge/solution-file.js';
import type { DiagnosedResult } from '../../../../app/diagnosis/verdict.js';
import type { Language } from '../../../../common/model/text.js';
import type { FixChallenge } from '../../../../simulator/scenario/challenge.js';
import { showAttack } from '../../challenge/attack-report.js';
import { Draft } from '../../challenge/draft.js';
import type { GameContext } from '../../challenge/game.js';
import type { Grade, GradeOrErrors } from './grade.js';

/** Attacks the code, with the caller's progress display and time limit. */
export type AttackRunner = (texts: PartTexts) => Promise<DiagnosedResult>;

export async function gradeFixSolution(
  file: SolutionFile,
  challenge: FixChallenge,
  context: GameContext,
  runAttack: AttackRunner,
): Promise<GradeOrErrors> {
  const { loaded } = context;
  const result = await runAttack(file.texts);
  const hints = locateHints(result.hints ?? [], file, loaded.lang);
  if (result.kind === 'mistake')
    return { source: file.source, hints, errors: locateCodeError(result, file, loaded.lang) };
  const draft = new Draft(challenge.parts, null);
  const hasSeenSolution = false;
  draft.change(file.texts, hasSeenSolution);
  return {
    result: result.kind,
    details: describeResult(result, file, loaded.lang),
    hints,
    show: () => showAttack(result, challenge, draft, context),
    ...(result.kind === 'lost' && { toScenario: async () => ({ text: result.source, branch: result.branch }) }),
  };
}

function describeResult(
  result: Exclude<DiagnosedResult, { kind: 'mistake' }>,
  { locations }: SolutionFile,
  lang: Language,
): Grade['details'] {
  if (result.kind === 'won') return { message: result.tried[lang], warning: result.remark?.[lang] ?? null };
  const lines = result.lines.flatMap(({ part, line }) => (locations.get(part)?.lines === 'same' ? line : []));
  if (result.kind === 'undecided') return { message: result.why[lang], lines };
  return {
    message: result.what[lang],
    reason: result.why[lang],
    lines: [...new Set(lines)].sort((one, other) => one - other),
    faults: result.faults,
    violations: result.violations.map(({ invariant, details }) => ({
      invariant,
      details: details.map((text) => text[lang]),
    })),
  };
}
