import type { AttackResult } from '../../../../app/challenge/attack.js';
import type { PartTexts } from '../../../../app/challenge/edited-challenge.js';
import { locateCodeError, type SolutionFile } from '../../../../app/challenge/solution-file.js';
import type { Language } from '../../../../common/model/text.js';
import type { FixChallenge } from '../../../../simulator/scenario/challenge.js';
import { showAttack } from '../../challenge/attack-report.js';
import { Draft } from '../../challenge/draft.js';
import type { GameContext } from '../../challenge/game.js';
import type { Grade, GradeOrErrors } from './grade.js';

/** Attacks the code, with the caller's progress display and time limit. */
export type AttackRunner = (texts: PartTexts) => Promise<AttackResult>;

export async function gradeFixSolution(
  file: SolutionFile,
  challenge: FixChallenge,
  context: GameContext,
  runAttack: AttackRunner,
): Promise<GradeOrErrors> {
  const { loaded } = context;
  const end = await runAttack(file.texts);
  if (end.kind === 'mistake') return { source: file.source, errors: locateCodeError(end, file, loaded.lang) };
  const draft = new Draft(challenge.parts, null);
  draft.change(file.texts, false);
  return {
    result: end.kind,
    details: describeResult(end, file, loaded.lang),
    show: () => showAttack(end, challenge, draft, context),
    ...(end.kind === 'lost' && { toScenario: async () => ({ text: end.source, branch: end.branch }) }),
  };
}

function describeResult(end: AttackResult, { locations }: SolutionFile, lang: Language): Grade['details'] {
  if (end.kind === 'won') return { message: end.tried[lang], warning: end.remark?.[lang] ?? null };
  if (end.kind !== 'lost') return { message: end.why[lang] };
  const lines = end.lines.flatMap(({ part, line }) => (locations.get(part)?.lines === 'same' ? line : []));
  return {
    message: end.what[lang],
    reason: end.why[lang],
    lines: [...new Set(lines)].sort((one, other) => one - other),
    faults: end.faults,
    violations: end.violations.map(({ invariant, details }) => ({
      invariant,
      details: details.map((text) => text[lang]),
    })),
  };
}
