import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import { faultTexts } from '../../../common/model/fault-descriptions.ts';
import { INVARIANTS } from '../../../common/model/names.ts';
import type { Language } from '../../../common/model/text.ts';
import { excerpt } from '../../../common/text/excerpt.ts';
import { escapeControlChars, quoteBlank } from '../../../common/text/visible.ts';
import type { BugPatternKind } from '../../../simulator/bug-patterns/bug-patterns.ts';
import type { CheckedInvariant } from '../../../simulator/engine/run.ts';
import { matchesBuiltIn, rowDifference } from '../../../simulator/invariants/matches-built-in.ts';
import { invariantTexts } from '../../../simulator/invariants/registry.ts';
import { programFailureText } from '../../../simulator/messages/program-failure.ts';
import { wordings } from '../../../simulator/messages/wordings.ts';
import { comparisonNotes, renderList } from '../../../simulator/report/findings/external-handler.ts';
import type { CaseResult, Finding } from '../../../simulator/report/reporters/result.ts';
import { listUndecided } from '../../../simulator/report/reporters/search-result.ts';
import { runFindings } from '../../../simulator/stored/problems/run-findings.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import type { Failure, LessonGrade } from '../../check/grade.ts';
import type { Variation } from '../../check/variations.ts';
import { bugPatternText } from './bug-pattern-text.ts';
import { gradeMessages } from './grade-messages.ts';
import { describeSearch, scheduleLines, searchNotes } from './search-lines.ts';

/** A graded lesson, in the form that the `test` reporters accept. */
export interface LessonResult extends CaseResult {
  readonly title?: string;
  readonly schedules?: number;
  /** Whether the program failed before it handled a record, as it would in every lesson. */
  readonly cannotStart?: boolean;
}

/** Log lines shown per violation. Kept small because one bug can fail every lesson; `run` shows more. */
const violationLogLines = 5;

const findingCodeByFailure = {
  violation: 'invariant',
  program: 'program',
  'no-start': 'no-start',
  stopped: 'stopped',
  'not-judged': 'invariant',
} as const;

/** Converts a grade to a test case result. `commandFor` returns the shell command that shows a schedule. */
export function toLessonResult(
  lesson: Pick<LessonResult, 'name' | 'file' | 'title'>,
  { failure, bugs: bugKinds, seenIn, schedules, notCompared, challenge }: LessonGrade,
  commandFor: (variation: Variation, token?: string) => string,
  lang: Language,
): LessonResult {
  const baseResult = { ...lesson, schedules, snapshot: null, ...(challenge && { searches: challenge.searches }) };
  const finding = (code: Finding['code'], text: string): Finding => ({ code, line: null, frame: [], text });
  const notes = comparisonNotes(notCompared ? [notCompared] : [], wordings[lang]);
  if (challenge) notes.push(...searchNotes(challenge, failure, lang));
  const adviceAndNotes = [
    ...buildAdvice(bugKinds, failure, lang).map((text, index) => {
      const variation = seenIn?.[index];
      return {
        ...finding('mistake', text),
        ...(variation && { brief: escapeControlChars(`$ ${commandFor(variation)}`) }),
      };
    }),
    ...notes.map((text) => finding('note', escapeControlChars(text))),
  ];
  if (!failure) {
    const undecided = listUndecided(challenge?.searches ?? []).map((search) => describeSearch(search, lang));
    if (undecided.length === 0) return { ...baseResult, status: 'passed', findings: adviceAndNotes };
    const text = renderList(gradeMessages[lang].searches.undecided, undecided.map(escapeControlChars)).join('\n');
    return { ...baseResult, status: 'inconclusive', findings: [finding('challenge', text), ...adviceAndNotes] };
  }
  const brief = [
    ...reasonLines(failure, lang),
    ...addedFaultLines(failure, lang),
    ...scheduleLines(failure, lang),
    ...outputLines(failure, lang),
    ...divergenceLines(failure, lang),
    `$ ${commandFor(failure.variation, failure.token)}`,
  ]
    .map(escapeControlChars)
    .join('\n');
  const names = bugKinds.map((kind) => bugPatternText({ kind }, lang).name);
  const reason = { ...finding(findingCodeByFailure[failure.kind], [...names, brief].join('. ')), brief };
  return {
    ...baseResult,
    status: failure.kind === 'stopped' || failure.kind === 'not-judged' ? 'inconclusive' : 'failed',
    findings: [{ ...reason, causeKey: bugKinds[0] ?? identifySymptom(failure) }, ...adviceAndNotes],
    cannotStart: failure.kind === 'no-start',
  };
}

/**
 * Returns advice for the detected bugs, or for a violation or exit that matches no known bug. Other failures include
 * advice in their reason.
 */
function buildAdvice(bugKinds: readonly BugPatternKind[], failure: Failure | null, lang: Language): string[] {
  const invariant = failure && mainViolation(failure);
  if (bugKinds.length === 0 && invariant) {
    const builtIn = INVARIANTS.find((name) => name === invariant.name);
    return [
      gradeMessages[lang].invariantAdvice(
        escapeControlChars(invariant.name),
        builtIn && invariantTexts(builtIn).explanation[lang],
      ),
    ];
  }
  if (bugKinds.length === 0 && failure && identifySymptom(failure) === 'exited')
    return [gradeMessages[lang].keepRunning];
  return bugKinds.map((kind) => {
    const { name, what: description, advice } = bugPatternText({ kind }, lang);
    return `${name}. ${description}\n${advice}`;
  });
}

/**
 * Picks the violation to report. A wrong row or an incorrect response identifies the bug more directly than the
 * resulting data loss.
 */
function mainViolation({ violated }: Failure): CheckedInvariant | undefined {
  const findViolated = (wanted: string) => violated.find(({ name }) => name === wanted);
  const builtInMismatch = findViolated(matchesBuiltIn);
  if (builtInMismatch && builtInMismatch.evidence[0]?.code !== 'row-without-event') return builtInMismatch;
  return findViolated('honest-outcome') ?? violated[0];
}

function identifySymptom(failure: Failure): string {
  const [programFailure] = eventsOf(failure.run.trace, 'program-failed');
  if (programFailure) return programFailure.problem.kind;
  return mainViolation(failure)?.name ?? failure.kind;
}

function reasonLines(failure: Failure, lang: Language): string[] {
  const wording = wordings[lang];
  const words = gradeMessages[lang];
  const { run, kind } = failure;
  const [programFailure] = eventsOf(run.trace, 'program-failed');
  if (programFailure) return [programFailureText(programFailure, wording)];
  if (kind === 'not-judged') return [words.notChecked];
  const invariant = mainViolation(failure);
  if (!invariant) {
    const stop = runFindings([run], wording, limits.report).find(({ code }) => code === 'stopped');
    return [assertDefined(stop, 'stop').text];
  }
  const { code, args, shownArgs } = assertDefined(invariant.evidence[0], 'evidence');
  const shorten = (text = '') => excerpt(text, limits.report.passageChars, wording);
  if (code !== 'row-differs') return [words.violated(invariant.name, shorten(wording.evidence[code](args, shownArgs)))];
  return [
    words.rowDiffers(quoteBlank(args.event ?? ''), args.table ?? ''),
    ...rowDifference(shownArgs ?? {}).map(shorten),
  ];
}

function addedFaultLines({ variation, run }: Failure, lang: Language): string[] {
  const { addedFault, precedingFault: earlierFault, pausedWrite } = variation;
  if (pausedWrite) return [gradeMessages[lang].pausedWrite(pausedWrite.step)];
  const step = addedFault && run.branch.steps[addedFault.step - 1];
  if (!addedFault || step?.action !== 'run') return [];
  const faults = earlierFault ? [earlierFault, addedFault] : [addedFault];
  return faults.map(({ fault, operation }) => {
    const sentence = faultTexts[fault.kind].sentence(step.actor, operation)[lang];
    return gradeMessages[lang].addedFault(
      addedFault.step,
      fault.kind === 'error' ? `${sentence} (${fault.code})` : sentence,
    );
  });
}

/** Renders the handler's last error, unless the evidence already quotes it, and its log. */
function outputLines(failure: Failure, lang: Language): string[] {
  const { trace } = failure.run;
  const words = gradeMessages[lang];
  const [programFailure] = eventsOf(trace, 'program-failed');
  if (programFailure) return renderList(words.lastLines, programFailure.log);
  const lastOutcome = eventsOf(trace, 'concluded').at(-1);
  const reason = lastOutcome?.outcome === 'unknown' ? lastOutcome.reason : null;
  const lastErrorLines =
    reason && !reasonLines(failure, lang).join().includes(reason) ? [words.lastUnknown(reason)] : [];
  const log = eventsOf(trace, 'program-log').flatMap(({ lines }) => lines);
  return [...lastErrorLines, ...renderList(words.lastLines, log.slice(-violationLogLines))];
}

function divergenceLines({ divergence }: Failure, lang: Language): string[] {
  const { diverged, nothing } = gradeMessages[lang];
  return divergence
    ? [diverged(divergence.step), `- ${divergence.first ?? nothing}`, `+ ${divergence.second ?? nothing}`]
    : [];
}
