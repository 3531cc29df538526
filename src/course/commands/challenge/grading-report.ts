import { assertDefined } from '../../../common/base/assert.ts';
import { runBranch } from '../../../simulator/engine/run.ts';
import { loadFile } from '../../../simulator/load/load.ts';
import type { Formatter } from '../../../simulator/report/formatter.ts';
import type { FixChallenge } from '../../../simulator/scenario/challenge.ts';
import type { DiagnosedResult } from '../../challenge/diagnose-verdict.ts';
import { conditionTexts } from '../../messages/challenge-conditions.ts';
import { culpritTexts, type Numbering } from '../../messages/challenge-culprit.ts';
import { hintFrameLines } from '../../report/challenge/code-hint.ts';
import { finalTableLines } from '../../report/challenge/ending.ts';
import { numberedLines, partLines } from '../../report/challenge/parts.ts';
import { shortTimelineLines } from '../../report/challenge/short-timeline.ts';
import type { Draft } from './draft.ts';
import type { GameContext } from './game.ts';
import type { Screen } from './screen.ts';

export type Loss = DiagnosedResult & { readonly kind: 'lost' };

export function blamedLines(loss: Pick<Loss, 'lines'> | null, partId: string): number[] {
  return (loss?.lines ?? []).flatMap(({ part, line }) => (part === partId ? line : []));
}

export async function showGrading(
  result: DiagnosedResult,
  challenge: FixChallenge,
  draft: Draft,
  context: GameContext,
  numbering: Numbering = () => true,
): Promise<void> {
  const { screen, loaded } = context;
  const { format } = screen;
  const { paint, language } = format;
  const texts = screen.texts.attack;
  if (result.kind === 'lost') await showLoss(result, challenge, draft, context, numbering);
  else if (result.kind === 'undecided')
    screen.show([...summarizeSetback(result, screen), ...quoteLines(result, challenge, draft, format)]);
  else if (result.kind === 'won')
    screen.show([
      ...format.item(`✓ ${texts.won}`, 0).map(paint.good),
      ...result.triedList[language].split('\n').flatMap((line) => format.item(line, 2)),
      ...(result.remark ? format.item(`! ${result.remark[language]}`, 0).map(paint.warning) : []),
    ]);
  else {
    const part = challenge.parts.find(({ id }) => id === result.part);
    const markedLines = result.line === null ? [] : [result.line];
    if (part) screen.show(partLines(part, draft.textOf(part), loaded.scenario, format, markedLines));
    screen.show([
      ...summarizeSetback(result, screen),
      ...(result.cause && part ? hintFrameLines(result.cause, draft.textOf(part), format) : []),
    ]);
  }
  for (const lines of describeHints(result, challenge, screen, draft)) screen.show(lines);
}

/** Says why the code has not won, without quoting it. */
export function summarizeSetback(result: DiagnosedResult, { format, texts }: Screen): string[] {
  const { paint, language } = format;
  const failure = (what: string, why: string) => [
    ...format.item(`✗ ${what}`, 0).map(paint.bad),
    ...format.prose(why, 2),
  ];
  if (result.kind === 'won') return [];
  if (result.kind === 'lost') return failure(result.what[language], result.why[language]);
  if (result.kind === 'undecided')
    return format.item(`○ ${texts.attack.undecided} ${result.why[language]}`, 0).map(paint.warning);
  const linePrefix = result.line === null ? '' : `${texts.editor.line(result.line)}: `;
  return failure(texts.attack.cannotRun, linePrefix + (result.cause?.cause ?? result.why)[language]);
}

/** Returns a block for each hint. With `draft`, it also quotes the line. */
export function describeHints(
  { hints = [] }: DiagnosedResult,
  { parts }: FixChallenge,
  { format, texts }: Screen,
  draft?: Draft,
): string[][] {
  return hints.map((hint) => {
    const part = assertDefined(
      parts.find(({ id }) => id === hint.part),
      'part',
    );
    const sentence = `! ${texts.editor.line(hint.line)} (${part.of}): ${hint.cause[format.language]}`;
    return [
      ...format.item(sentence, 0).map(format.paint.warning),
      ...(draft ? hintFrameLines(hint, draft.textOf(part), format) : []),
    ];
  });
}

async function showLoss(
  loss: Loss,
  challenge: FixChallenge,
  draft: Draft,
  { screen, loaded, server }: GameContext,
  numbering: Numbering,
): Promise<void> {
  const { format } = screen;
  const { lost, otherInput } = screen.texts.attack;
  const { scenario } = loadFile({ ...loaded.file, text: loss.source }, loaded.lang);
  const branch = assertDefined(
    scenario.branches.find(({ name }) => name === loss.branch) ?? scenario.branches[0],
    'branch',
  );
  // `violates` describes the starter code, so it does not apply here.
  const branchToRun = { ...branch, end: { ...branch.end, violates: null } };
  const run = await runBranch(scenario, branchToRun, await server(), { withPicture: true });
  const unnumbered = challenge.parts.filter(({ id }) => !numbering(id) && blamedLines(loss, id).length > 0);
  const notes = [
    ...unnumbered.map(({ of: process }) => culpritTexts.starterLines(process)[format.language]),
    ...(loss.isOtherInput ? [otherInput] : []),
  ];
  const heading = loss.condition ? conditionTexts.lost[format.language] : lost(loss.faults);
  screen.show([
    ...summarizeSetback(loss, screen),
    ...quoteLines(loss, challenge, draft, format),
    ...notes.flatMap((note) => format.prose(note, 2)).map(format.paint.quiet),
  ]);
  screen.show([format.paint.heading(heading), ...shortTimelineLines(scenario, run, 'start', format)]);
  screen.show(finalTableLines(run, format));
}

/** Omits a line that a hint quotes. */
function quoteLines(
  result: Pick<Loss, 'lines' | 'hints'>,
  { parts }: FixChallenge,
  draft: Draft,
  format: Formatter,
): string[] {
  return parts.flatMap((part) => {
    const markedLines = blamedLines(result, part.id).filter(
      (line) => !result.hints?.some((hint) => hint.part === part.id && hint.line === line),
    );
    return numberedLines(draft.textOf(part), markedLines, format)
      .filter((_, index) => markedLines.includes(index + 1))
      .flat();
  });
}

export function showViolations({ violations }: Loss, { screen }: GameContext): undefined {
  const { format } = screen;
  screen.show(
    violations.flatMap(({ invariant, details }) => [
      ...format.item(`✗ ${invariant}`, 0).map(format.paint.bad),
      ...details.flatMap((text) => format.prose(text[format.language], 2)),
    ]),
  );
}
