import { outlastsRetries } from '../../common/model/fault.ts';
import { faultTexts } from '../../common/model/fault-descriptions.ts';
import type { Language, LocalText } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { programFailureText } from '../../simulator/messages/program-failure.ts';
import { stepHeading } from '../../simulator/report/narration/heading.ts';
import { isInlineProgram } from '../../simulator/report/narration/inline-program.ts';
import { operationName } from '../../simulator/report/narration/reply.ts';
import { findViolatingStep } from '../../simulator/report/run-report/verdicts.ts';
import type { OperationDone } from '../../simulator/trace/event.ts';
import { eventsOf, groupBySteps, type StepEvents } from '../../simulator/trace/steps.ts';
import type { Counterexample } from '../counterexample/counterexample.ts';
import { rankByImpact } from '../counterexample/impact.ts';
import { isShutdown, isSlowStep } from '../counterexample/shrink-rules.ts';
import type { Exploration } from '../exploration.ts';
import type { ExploreWording } from '../messages/explore-wordings.ts';
import { violatedInvariants } from '../violations.ts';
import { findSharedReaders } from './assumptions.ts';
import { describeBugPattern, findHandlerBugs } from './bug-patterns.ts';
import { restartsEveryProcess, worksBeforeRestart } from './drain.ts';
import { numberedOperation } from './matrix.ts';
import {
  clientRetriesText,
  describeEviction,
  describeModuleShutdown,
  describeOrdinaryRebalance,
  failedRetriesText,
  nameWithSource,
  shutsDownOnlyModules,
  slowStepText,
  stillSlowText,
} from './modules.ts';
import { createResultDescriber } from './statement-results.ts';

/** One step of a counterexample. */
export interface StepSummary {
  /** The default is the position in the list, from 1. */
  readonly number?: number;
  readonly heading: string;
  /** The operations of a `run` step, comma-separated. Empty for other steps. */
  readonly operations: string;
  /** One sentence per injected fault. */
  readonly faults: readonly string[];
}

const maxOperations = 16;

const tieText: LocalText = {
  en: 'It needs two transactions with the same now(): the virtual clock stands still between operations, and nothing is violated if each statement gets a later time. On a real server, such a tie is rare, but possible.',
  ru: 'Для этого у двух транзакций должен совпасть now(): между операциями виртуальные часы стоят, а если время каждого запроса больше предыдущего, нарушения нет. На настоящем сервере такое совпадение редко, но возможно.',
};

/** The heading above the steps. */
export function shortestTitle(
  { run, faults, schedule: { steps }, isWritten }: Counterexample,
  { exploration }: ExploreWording,
): string {
  if (isWritten) return exploration.written.title(steps.length);
  return faults === 0 && hasCrash(run, steps)
    ? exploration.shortestWithCrash(steps.length)
    : exploration.shortest(faults, steps.length);
}

/** Whether a process crashed. The search does not count a scenario's `crash` step as a fault, but a reader would. */
function hasCrash({ trace }: Counterexample['run'], steps: Counterexample['schedule']['steps']): boolean {
  const crashes = eventsOf(trace, 'process').filter(({ state }) => state === 'crashed');
  return crashes.length > steps.filter((step) => 'isStandby' in step).length;
}

/** Summarizes the schedule's steps. Omits those that the engine appends, such as the drain. */
export function summarizeSteps(
  counterexample: Counterexample,
  { callSites: sites, codeSites }: Exploration,
  wording: ExploreWording,
  language: Language,
  isSingleRun = false,
): StepSummary[] {
  const { run, scenario, schedule } = counterexample;
  const describeResult = createResultDescriber(counterexample, language);
  const sentOperations = eventsOf(run.trace, 'operation').filter(({ arrived }) => !arrived);
  // Number a repeated operation, such as a second commit, the same way as `matrix.ts` does.
  const nameOf = (operation: OperationDone) => {
    const { id, actor, unit, name } = operation;
    const program = scenario.processes.find((process) => process.name === actor)?.program ?? '';
    if (operation.source) return nameWithSource(operation);
    if (name === 'sql' && isInlineProgram(program)) return operationName(operation);
    const sameNamedOperations = sentOperations.filter(
      (operation) => operation.actor === actor && operation.unit === unit && operation.name === name,
    );
    return numberedOperation(
      { program, operation: name, occurrence: sameNamedOperations.findIndex((operation) => operation.id === id) + 1 },
      sites,
    );
  };
  const listOperations = (operations: readonly OperationDone[]) => {
    if (!isSingleRun) return operations.map((operation) => nameOf(operation) + describeResult(operation)).join(', ');
    // An outage causes errors without a fault, and one step may work through a whole backlog.
    const describeError = ({ error }: OperationDone) => (error ? ` (✗ ${error.code})` : '');
    const names = operations
      .slice(0, maxOperations)
      .map((operation) => nameOf(operation) + (describeError(operation) || describeResult(operation)));
    return [...names, ...(operations.length > maxOperations ? ['…'] : [])].join(', ');
  };
  const describeShutdown = (name: string) =>
    shutsDownOnlyModules(scenario)
      ? describeModuleShutdown(name)[language]
      : wording.exploration.shutdown.sentence(name);
  return groupBySteps(run.trace)
    .filter(({ began }) => began.line !== null)
    .map((step, index) => {
      const scheduled = schedule.steps[index];
      if (scheduled && 'isStandby' in scheduled) return summarizeStandby(scheduled.crash, language);
      const stepNumber = scheduled && 'step' in scheduled ? scheduled.step + 1 : null;
      const site = stepNumber === null ? undefined : sites.find((candidate) => candidate.step?.number === stepNumber);
      const label = site ? numberedOperation(site, sites) : null;
      const operations = eventsOf(step.events, 'operation').filter(({ arrived }) => !arrived);
      const faults = operations.flatMap((operation) =>
        operation.fault
          ? [
              `${faultTexts[operation.fault.kind].sentence(operation.actor, label ?? nameOf(operation))[language]}.`,
              ...(outlastsRetries(operation.fault) ? [failedRetriesText[language]] : []),
              ...(operation.attempt ? [clientRetriesText[language]] : []),
            ].join(' ')
          : [],
      );
      if (isSlowStep(scheduled)) faults.push(slowStepText[language]);
      if (scheduled && 'isExtension' in scheduled) faults.push(stillSlowText[language]);
      if (scheduled && 'evicted' in scheduled) faults.push(describeEviction(scheduled.evicted)[language]);
      if (scheduled && 'rejoins' in scheduled) faults.push(describeOrdinaryRebalance(scheduled.rejoins)[language]);
      const isImplicitBegin = scheduled && 'part' in scheduled && scheduled.part === 'begin';
      const detail = isImplicitBegin ? wording.exploration.implicitTransaction : '';
      return {
        heading: headingWithFileLine(step, codeSites, wording, language),
        operations:
          step.began.action === 'run' || operations.some(({ source }) => source) ? listOperations(operations) : detail,
        faults: isShutdown(scheduled) ? [describeShutdown(step.began.actor ?? '')] : faults,
      };
    });
}

function summarizeStandby(name: string, language: Language): StepSummary {
  const heading = {
    en: `${name} reads nothing, and later takes over at the committed offset`,
    ru: `${name} ничего не читает и позже начнёт с закоммиченного offset`,
  };
  return { heading: heading[language], operations: '', faults: [] };
}

/** This report shows no listing, so a pause names its line in the scenario file, as the fault table does. */
function headingWithFileLine(
  step: StepEvents,
  sites: Exploration['codeSites'],
  wording: ExploreWording,
  language: Language,
): string {
  const { actor, subject } = step.began;
  const site = sites.find(
    ({ instances, instruction }) => instances.includes(actor ?? '') && instruction.line === subject.codeLine,
  );
  if (!site?.code.line) return stepHeading(step, wording, language);
  const began = { ...step.began, subject: { ...subject, codeLine: site.code.line } };
  const heading = stepHeading({ ...step, began }, wording, language);
  return heading.endsWith(` ${site.code.line}`) ? `${heading} (${escapeControlChars(site.code.label)})` : heading;
}

/**
 * Returns one sentence of evidence for each violation that the exploration counts, starting with the impact. Appends a note if no
 * fault was needed, and any bugs detected in an external handler.
 */
export function violationTexts(example: Counterexample, result: Exploration, wording: ExploreWording): string[] {
  const { run, schedule, faults, violated, isWritten } = example;
  const { exploration } = wording;
  const counted = [...result.ends.flatMap((end) => end.violated), ...violatedInvariants(result)];
  const afterSteps = restartsEveryProcess(example) && !worksBeforeRestart(run.trace) ? exploration.afterRestart : '';
  const describeWhen = (step: number) => (step > schedule.steps.length ? afterSteps : wording.atStep(step));
  const findings = run.invariants
    .filter(({ name, verdict }) => verdict === 'violated' && counted.includes(name))
    .toSorted((one, other) => rankByImpact(one.name) - rankByImpact(other.name))
    .flatMap(({ name, evidence: [first, ...otherEvidence], furtherEvidence }) => {
      if (!first) return [];
      const sentence = wording.evidence[first.code](first.args, first.shownArgs).replace(/\.$/, '');
      const omittedCount = otherEvidence.length + furtherEvidence;
      const omittedNote = omittedCount > 0 ? ` ${wording.furtherItems(omittedCount)}` : '';
      return `✗ ${sentence}${describeWhen(findViolatingStep(name, first, run))}.${omittedNote}`;
    });
  const failures = eventsOf(run.trace, 'program-failed').map((failed) =>
    escapeControlChars(`✗ ${failed.process}: ${programFailureText(failed, wording)}`),
  );
  const handlerBugs = findHandlerBugs(run).map(({ kind }) => describeBugPattern(kind, 'mistake', wording));
  const faultFreeNote = hasCrash(run, schedule.steps) ? exploration.scenarioCrashSuffices : exploration.noFault;
  const unwaitedQueries = run.branch.customInvariants
    .filter(({ name, when }) => !when && violated.includes(name))
    .map(({ name }) => name);
  const notes = [
    ...(faults === 0 && !isWritten && !findSharedReaders(run) ? [faultFreeNote] : []),
    ...(example.needsTie ? [tieText[wording.language]] : []),
    ...(unwaitedQueries.length > 0 && !isWritten ? [exploration.suggestEventually(unwaitedQueries.join(', '))] : []),
    ...handlerBugs,
  ];
  return [...new Set(findings), ...failures, ...notes];
}

export function causeTexts({ cause }: { readonly cause?: LocalText | null }, wording: ExploreWording): string[] {
  return cause ? [`${wording.exploration.conditions.why} ${cause[wording.language]}`] : [];
}
