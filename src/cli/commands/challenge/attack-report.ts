import type { AttackResult } from '../../../app/challenge/attack.js';
import { loadFile } from '../../../app/load.js';
import { present } from '../../../common/base/assert.js';
import { describeImpact, finalTableLines } from '../../../output/report/challenge/ending.js';
import { partLines } from '../../../output/report/challenge/parts.js';
import { shortTimelineLines } from '../../../output/report/challenge/short-timeline.js';
import { runBranch } from '../../../simulator/engine/run.js';
import type { Challenge } from '../../../simulator/scenario/challenge.js';
import type { Draft } from './draft.js';
import type { GameContext } from './game.js';

export type FixChallenge = Challenge & { readonly kind: 'mend' };

export async function showAttack(
  end: AttackResult,
  challenge: FixChallenge,
  draft: Draft,
  context: GameContext,
): Promise<void> {
  const { screen, loaded } = context;
  const { format } = screen;
  const { paint, language } = format;
  const texts = screen.texts.attack;
  if (end.kind === 'lost') await showLoss(end, context);
  else if (end.kind === 'undecided') screen.say(`○ ${texts.undecided} ${end.why[language]}`, paint.warning);
  else if (end.kind === 'won')
    screen.show([
      ...format.item(`✓ ${texts.won(BigInt(end.schedules).toLocaleString(language))}`, 0).map(paint.good),
      ...format.prose(texts.schedule(challenge.maxFaults), 2).map(paint.quiet),
      ...(end.remark ? format.item(`! ${end.remark[language]}`, 0).map(paint.warning) : []),
    ]);
  else {
    const part = challenge.parts.find(({ id }) => id === end.part);
    if (part) screen.show(partLines(part, draft.textOf(part), loaded.scenario, format, end.line ?? undefined));
    const place = end.line === null ? '' : `${screen.texts.editor.line(end.line)}: `;
    screen.show([
      ...format.item(`✗ ${texts.mistake}`, 0).map(paint.bad),
      ...format.prose(place + end.why[language], 2),
    ]);
  }
}

async function showLoss(
  end: AttackResult & { readonly kind: 'lost' },
  { screen, loaded, server }: GameContext,
): Promise<void> {
  const { format } = screen;
  const { lost, otherInput } = screen.texts.attack;
  const { scenario } = loadFile({ ...loaded.file, text: end.source }, loaded.lang);
  const branch = present(scenario.branches.find(({ name }) => name === end.branch) ?? scenario.branches[0], 'branch');
  // `violates` describes the starter code, so it does not apply here.
  const executed = { ...branch, end: { ...branch.end, violates: null } };
  const run = await runBranch(scenario, executed, await server(), { withPicture: true });
  screen.show([format.paint.heading(lost(end.faults)), ...shortTimelineLines(scenario, run, 'start', format)]);
  screen.show(finalTableLines(run, format));
  const harm = describeImpact(run, format);
  screen.show([
    ...(harm ? format.item(`✗ ${harm}`, 0).map(format.paint.bad) : []),
    ...(end.why ? format.prose(end.why[format.language], 2) : []),
    ...(end.isOtherInput ? format.prose(otherInput, 2) : []),
  ]);
}
