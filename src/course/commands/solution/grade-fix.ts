import type { Language } from '../../../common/model/text.ts';
import type { FixChallenge } from '../../../simulator/scenario/challenge.ts';
import type { DiagnosedResult } from '../../challenge/diagnose-verdict.ts';
import type { PartTexts } from '../../challenge/edited-challenge.ts';
import { locateCodeError, locateHints, type SolutionFile } from '../../challenge/solution-file.ts';
import type { Culprit } from '../../messages/challenge-culprit.ts';
import { CulpritSearch } from '../challenge/culprit-search.ts';
import { Draft } from '../challenge/draft.ts';
import type { GameContext } from '../challenge/game.ts';
import { showGrading } from '../challenge/grading-report.ts';
import type { CulpritRecord, CulpritReport, Grade, GradeOrErrors } from './grade.ts';

/** Grades the code, with the caller's progress display and time limit. */
export type GradingRunner = (texts: PartTexts) => Promise<DiagnosedResult>;

export async function gradeFixSolution(
  file: SolutionFile,
  challenge: FixChallenge,
  context: GameContext,
  runGrading: GradingRunner,
): Promise<GradeOrErrors> {
  const { loaded } = context;
  const result = await runGrading(file.texts);
  const hints = locateHints(result.hints ?? [], file, loaded.lang);
  if (result.kind === 'mistake')
    return { source: file.source, hints, errors: locateCodeError(result, file, loaded.lang) };
  const draft = new Draft(challenge.parts, null);
  const hasSeenSolution = false;
  draft.change(file.texts, hasSeenSolution);
  const numbering = (part: string) => file.locations.has(part);
  return {
    result: result.kind,
    details: describeResult(result, file, loaded.lang),
    hints,
    show: () => showGrading(result, challenge, draft, context, numbering),
    ...(result.kind === 'lost' && {
      toScenario: async () => ({ text: result.source, branch: result.branch }),
      findCulprit: () =>
        reportCulprit(new CulpritSearch(context, file.texts, result, numbering), file, challenge, context),
    }),
  };
}

async function reportCulprit(
  search: CulpritSearch,
  file: SolutionFile,
  challenge: FixChallenge,
  { loaded }: GameContext,
): Promise<CulpritReport> {
  const advice = await search.runWithProgress();
  const culprit = advice?.kind === 'culprit' ? advice.culprit : null;
  return {
    record: culprit && toCulpritRecord(culprit, file, challenge),
    missing: advice?.kind === 'no-line' ? (advice.missing?.[loaded.lang] ?? null) : null,
    lines: search.render(advice),
    renderCommands: (solutionPath) => (culprit ? [] : search.renderCommands('watchRun', solutionPath)),
  };
}

function toCulpritRecord(
  { part, edit, line, lastLine, clause, correctedLine }: Culprit,
  { texts, unpaddedTexts, locations }: SolutionFile,
  { parts }: FixChallenge,
): CulpritRecord {
  const text = texts[part] ?? parts.find(({ id }) => id === part)?.start ?? '';
  const paddingLines = text.length - (unpaddedTexts[part] ?? text).length;
  return {
    part: part.replace(':', '.'),
    edit,
    line: locations.get(part)?.lines === 'same' ? line : null,
    lineInPart: line - paddingLines,
    text: text
      .split('\n')
      .slice(line - 1, lastLine)
      .join('\n')
      .trim(),
    clause: clause?.word ?? null,
    correctedLine,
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
