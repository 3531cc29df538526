import type { LocalText } from '../../../common/model/text.ts';
import { findCodePosition } from '../../engine/listings/trace-code.ts';
import { runningVariants } from '../../engine/participants/running-variants.ts';
import type { Run } from '../../engine/run.ts';
import type { Moment, Picture } from '../../picture/picture.ts';
import { scenarioVariants } from '../../scenario/variants.ts';
import { variantInfos } from '../../suite/cases.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { SessionHistory } from '../../trace/session-history.ts';
import { groupBySteps, type StepEvents } from '../../trace/steps.ts';
import { WorldState } from '../../trace/world-state.ts';
import { showsAuthorTexts } from '../narration/author-texts.ts';
import { describeLineResult } from '../narration/code-position.ts';
import { actionHeading } from '../narration/heading.ts';
import { isInlineProgram } from '../narration/inline-program.ts';
import { isIdleDrain, Narrator } from '../narration/narrator.ts';
import { collapsesRoutines, summarizeRoutineStep } from '../narration/routines.ts';
import { buildLookahead } from '../narration/violation.ts';
import type { Report } from '../report.ts';
import { branchTitle } from '../run-report/branches.ts';
import { withAuthorTexts } from './author.ts';
import { applyEvent } from './changes.ts';
import { buildPictureEnd } from './end.ts';
import { EvictionTracker } from './evictions.ts';
import { localText, sentence, sentences } from './local-text.ts';
import { buildNodes } from './nodes.ts';
import { OpenTransactions } from './open-transactions.ts';
import { StepMoments } from './step-moments.ts';
import { collectTerms } from './terms.ts';
import { attachViolations } from './violations.ts';

export function buildPicture(report: Report, run: Run, sessions: SessionHistory): Picture {
  const state = {
    world: new WorldState(),
    sessions,
    transactions: new OpenTransactions(),
    evictions: new EvictionTracker(),
  };
  const firstStepIndex = run.trace.findIndex(({ kind }) => kind === 'step-began');
  const setupEvents = firstStepIndex < 0 ? run.trace : run.trace.slice(0, firstStepIndex);
  const initial = setupEvents.flatMap((event) => applyEvent(event, state.world));
  for (const { name, alive } of state.world.processes.values())
    if (!alive) initial.push({ kind: 'participant', name, state: 'stopped' });
  const lookahead = buildLookahead(run);
  const narrator = new Narrator(report.scenario, report.options, sessions, lookahead);
  const steps = groupBySteps(run.trace).map((events) => {
    const step = narrator.narrate(events, state.world);
    const heading = localText(({ wording, language }) => actionHeading(step, wording, language));
    const momentsWithEvents = new StepMoments(step, heading, state).build();
    const stepMoments = momentsWithEvents.map(({ moment, event }) => withCodePosition(moment, event, run));
    const isIdle = isIdleDrain(step) && step.began.subject.count !== 0;
    const moments = isIdle ? [idleMoment(step, stepMoments)] : withAuthorTexts(stepMoments, step.began);
    const origins = isIdle ? [step.began] : momentsWithEvents.map(({ event }) => event);
    return { step, heading, moments, origins };
  });
  const moments = attachViolations(steps, run);
  const cast = buildNodes(run, moments);
  const picture = {
    title: report.scenario.title,
    ...(report.scenario.intro &&
      showsAuthorTexts(report.scenario, report.options.variant) && { intro: report.scenario.intro }),
    ...(run.branch.isAlwaysShown && { alwaysShown: true }),
    branchTitle: run.branch.name === null ? null : localText((format) => branchTitle(run.branch, format)),
    variantSummary: variantSummary(report, new Set(cast.map(({ id }) => id))),
    cast,
    initial,
    steps: steps.map(({ step, heading }) => ({ index: step.began.step, heading })),
    moments,
    end: buildPictureEnd(report, run),
  };
  const collapsedRoutines = collapsesRoutines(report.scenario, report.options) ? (lookahead.routines ?? []) : [];
  const routines = collapsedRoutines.map(({ firstStep, lastStep, heading }) => ({
    first: moments.findIndex(({ step }) => step === firstStep) + 1,
    last: moments.findLastIndex(({ step }) => step === lastStep) + 1,
    text: sentence(heading),
    steps: steps
      .slice(firstStep - 1, lastStep)
      .map(({ step }) => localText((format) => summarizeRoutineStep(step, state.world, format))),
  }));
  return {
    ...picture,
    terms: collectTerms(picture),
    variants: variantInfos(report.scenario),
    ...(routines.length > 0 && { routines }),
  };
}

function withCodePosition(moment: Moment, event: TraceEvent, { code }: Run): Moment {
  const position = findCodePosition(code, event);
  if (!position) return moment;
  const result = event.kind === 'operation' ? localText((format) => describeLineResult(event, format)) : null;
  return { ...moment, code: { ...position, ...(result?.en && { result }) } };
}

/** Collapses a drain that found no work into a single moment. */
function idleMoment({ began }: StepEvents, moments: readonly Moment[]): Moment {
  return {
    step: began.step,
    actor: null,
    label: localText(({ wording }) => wording.moments.labels.drain),
    text: sentence(({ wording }) => wording.moments.environment.idle),
    changes: moments
      .flatMap(({ changes }) => changes)
      .filter((change) => change.kind !== 'participant' || change.state === 'running'),
  };
}

function variantSummary({ scenario, options }: Report, nodeIds: ReadonlySet<string>): LocalText | null {
  const selectedScenarioVariants = scenarioVariants(scenario)
    .filter(({ name }) => name === options.variant)
    .map((variant) => ({ variant, processes: [] }));
  const shownProcesses = scenario.processes.flatMap(({ name, program }) =>
    nodeIds.has(name) && !isInlineProgram(program) ? name : [],
  );
  const shownVariants = runningVariants(scenario, options.variant)
    .map(({ variant, processes }) => ({
      variant,
      processes: processes.filter((name) => shownProcesses.includes(name)),
    }))
    .filter(({ processes }) => processes.length > 0);
  const allVariants = [...selectedScenarioVariants, ...shownVariants];
  const notableVariants = allVariants.filter(({ variant }) => !variant.correct || variant.name === options.variant);
  const texts = sentences(({ wording, language }) =>
    (notableVariants.length > 0 ? notableVariants : allVariants).map(({ variant, processes }) =>
      wording.moments.variant(processes, variant.name, variant.correct, variant.summary[language]),
    ),
  );
  return texts.length === 0 ? null : localText(({ language }) => texts.map((text) => text[language]).join(' '));
}
