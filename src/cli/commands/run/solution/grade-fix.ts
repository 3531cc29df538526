import { type AttackResult, attack } from '../../../../app/challenge/attack.js';
import { locateCodeError, type SolutionFile } from '../../../../app/challenge/solution-file.js';
import type { Language } from '../../../../common/model/text.js';
import type { FixChallenge } from '../../../../simulator/scenario/challenge.js';
import { StatusLine } from '../../../terminal/status-line.js';
import { showAttack } from '../../challenge/attack-report.js';
import { Draft } from '../../challenge/draft.js';
import type { GameContext } from '../../challenge/game.js';
import type { Grade, GradeOrErrors } from './grade.js';

export async function gradeFixSolution(
  file: SolutionFile,
  challenge: FixChallenge,
  context: GameContext,
): Promise<GradeOrErrors> {
  const { loaded, screen, server } = context;
  const status = new StatusLine({ logMilliseconds: 2000 });
  const end = await attack(loaded, file.texts, await server(), {
    onProgress: (executed) => status.update(() => screen.texts.attack.progress(executed)),
  }).finally(() => status.end());
  if (end.kind === 'mistake') return { source: file.source, errors: locateCodeError(end, file, loaded.lang) };
  const draft = new Draft(challenge.parts, null);
  draft.change(file.texts, false);
  return {
    result: end.kind,
    details: describeResult(end, loaded.lang),
    show: () => showAttack(end, challenge, draft, context),
    ...(end.kind === 'lost' && { toScenario: async () => ({ text: end.source, branch: end.branch }) }),
  };
}

function describeResult(end: AttackResult, lang: Language): Grade['details'] {
  return { message: ('why' in end && end.why?.[lang]) || '' };
}
