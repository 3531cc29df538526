import { limits } from '../../base/limits.js';
import type { CheckedInvariant, Run } from '../../engine/run.js';
import { eventsOf } from '../../trace/steps.js';
import { problemsOf, unmetInStepText } from '../problems.js';
import { whyNot } from '../run-findings.js';
import { differenceLine } from '../text/layout.js';
import { indent, type Look } from './look.js';

const most = limits.report;

/** Lists violated invariants with their evidence, and counts those that hold. `--tables all` names these too. */
export function invariantLines({ invariants, trace }: Run, look: Look): string[] {
  const { wording, words, paint } = look;
  const blocked = eventsOf(trace, 'run-ended').flatMap((ended) => ended.blocked);
  const those = (wanted: CheckedInvariant['verdict']) =>
    invariants.filter(({ verdict, applies }) => applies && verdict === wanted);
  const names = (all: readonly CheckedInvariant[]) => all.map(({ name }) => name).join(', ');
  const [violated, holding, untried] = [those('violated'), those('holds'), those('not-exercised')];
  const isNamed = look.options.tables === 'all' || holding.length <= 2;
  const holds = isNamed
    ? words.namedHold(names(holding), holding.length)
    : words.countHold(holding.length, violated.length + untried.length === 0);
  return [
    ...(blocked.length > 0 ? look.fact(wording.atEnd.stillBlocked(blocked.join(', '))).map(paint.doubtful) : []),
    ...violated.flatMap((invariant) => [
      ...look.fact(`✗ ${words.violated(invariant.name, invariant.announced)}`).map(paint.bad),
      ...evidenceTexts(invariant, look).flatMap((text) => look.prose(text, indent + 2)),
    ]),
    ...(holding.length > 0 ? look.fact(`✓ ${holds}`).map(paint.good) : []),
    ...(untried.length > 0 ? look.fact(`○ ${words.notExercised(names(untried))}`).map(paint.quiet) : []),
  ];
}

function evidenceTexts({ evidence, furtherEvidence }: CheckedInvariant, look: Look): string[] {
  const { wording } = look;
  const texts = evidence.slice(0, most.evidence).map(({ code, step, args }) => {
    const record = args.record?.replace(/^(.*)@(\d+)$/, (_, log, offset) => look.words.record(log, offset)) ?? '';
    const text = look.short(wording.evidence[code]({ ...args, record }));
    return step === 0 ? text : wording.step.ofStep(step, text);
  });
  const left = evidence.length - texts.length + furtherEvidence;
  return left > 0 ? [...texts, wording.furtherRows(left)] : texts;
}

/** Explains why a run did not end as expected. */
export function reasonLines(run: Run, look: Look): string[] {
  const { wording, columns } = look;
  const { name } = run.branch;
  const inBranch = (text: string) => (name === null ? text : wording.atEnd.inBranch(name, text));
  const problems = problemsOf(run, wording, most);
  const inSteps = problems.flatMap(({ unmetInStep }) =>
    unmetInStep ? [unmetInStepText(unmetInStep, name, wording, most)] : [],
  );
  const left = inSteps.length - most.unmet;
  const others = problems
    .filter(({ unmetInStep }) => unmetInStep === null)
    .map(({ text }) => inBranch(text).split('\n'));
  return [
    ...[...inSteps.slice(0, most.unmet), ...(left > 0 ? [wording.furtherRows(left)] : [])].flatMap((text) =>
      look.fact(text),
    ),
    ...others.flatMap(([first = '', ...rows]) => [
      ...look.fact(first),
      ...rows.flatMap((row) => differenceLine(look.short(row), indent, columns)),
    ]),
    ...eventsOf(run.trace, 'step-skipped')
      .slice(0, 1)
      .flatMap(({ why, subject, holds }) => look.fact(wording.step.skipped[why](subject, holds))),
    ...invariantReasons(run, look).flatMap((text) => look.fact(inBranch(text))),
  ];
}

function invariantReasons({ invariants, trace }: Run, look: Look): string[] {
  const { wording, words } = look;
  // The unexercised invariants of a stopped run say nothing about the scenario.
  const isStopped = trace.some(({ kind }) => kind === 'run-stopped');
  const untried = invariants.filter(({ verdict, needed }) => verdict === 'not-exercised' && needed && !isStopped);
  const surprises = invariants.flatMap((invariant) => {
    const { name, verdict, announced } = invariant;
    if (verdict === 'holds' && announced) return [words.expectedViolated(name)];
    return verdict === 'violated' && !announced
      ? [`${words.expectedToHold(name)} ${evidenceTexts(invariant, look)[0] ?? ''}`]
      : [];
  });
  return [
    ...surprises,
    ...untried.map((invariant) => `${words.notExercised(invariant.name)} ${whyNot(invariant, wording)}`),
    ...(untried.length > 0 ? [wording.atEnd.exerciseThem] : []),
  ];
}
