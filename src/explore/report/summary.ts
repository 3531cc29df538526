import { limits } from '../../common/base/limits.ts';
import { sum } from '../../common/base/sum.ts';
import { REBALANCE, SHUTDOWN } from '../../common/model/fault.ts';
import type { Language } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { UnsupportedError } from '../../servers/postgres/database.ts';
import { unsupportedSentence } from '../../simulator/report/errors/failures.ts';
import { stepText } from '../../simulator/report/listing/step-text.ts';
import { isInlineProgram } from '../../simulator/report/narration/inline-program.ts';
import { resolveBranch } from '../../simulator/scenario/consumer-defaults.ts';
import type { Step } from '../../simulator/scenario/scenario.ts';
import type { ConfigValues } from '../../simulator/scenario/setup.ts';
import { stopText } from '../../simulator/stored/problems/stop.ts';
import { exercisedNothing, hasUndecided } from '../coverage.ts';
import { type Exploration, isFinished } from '../exploration.ts';
import { isUnsupported } from '../free-run/script.ts';
import { selectedBranch } from '../free-run/setup.ts';
import type { ExploreWording } from '../messages/explore-wordings.ts';
import { programFailed } from '../stateless/stateless-search.ts';
import { isGuaranteed, violatedInSchedules, violatedInvariants, violatedOnlyAsWritten } from '../violations.ts';
import type { WrittenViolation } from '../written-steps.ts';
import { type CheckedExploration, listFailures, listOpenConditions } from './checked.ts';
import { describeObstacle, failedConditionTexts } from './checklist.ts';
import { depthTexts, findDepthLimit } from './depth.ts';
import { describeUndecided, routesHint, shutsDownOnlyModules } from './modules.ts';
import { hasUncaughtError, uncaughtVerdict } from './uncaught.ts';
import { isSearchConclusive } from './verdict.ts';

/** Returns the opening lines of the report: the result and all its caveats. The statistics appear much later. */
export function verdictText(exploration: CheckedExploration, allWording: ExploreWording): string {
  const { exploration: wording, evidence, language } = allWording;
  const { base, ends, omittedSteps, unavoidable, stateless } = exploration;
  const skippedStepList = listSteps(omittedSteps.filter(isUnsupported), exploration);
  const skippedTexts = skippedStepList === '' ? [] : [wording.skippedSteps(skippedStepList)];
  const violated = violatedInvariants(exploration);
  const crashTexts = hasUncaughtError(exploration) ? [uncaughtVerdict[language]] : [];
  if (exploration.suggestedInvariant) return [...crashTexts, wording.outcome.noInvariants].join(' ');
  if (ends.length === 0 && violated.length === 0 && listFailures(exploration).length === 0)
    return [wording.nothingExplored, ...skippedTexts].join(' ');
  const otherBranches = base.scenario.branches.flatMap(({ name }) =>
    name === null || name === base.branch ? [] : name,
  );
  const hidesViolation = exploration.expected === null && violated.length > 0;
  const { actorsExitCode } = wording.outcome;
  const onlyUnavoidable = unavoidable.violated.filter((name) => !violated.includes(name));
  const result =
    conditionTexts(exploration, allWording) ??
    externalHandlerTexts(exploration, wording) ??
    resultTexts(exploration, allWording);
  const hasFailed = violated.length + listFailures(exploration).length > 0 || hasUncaughtError(exploration);
  return [
    ...crashTexts,
    ...result,
    ...failedConditionTexts(exploration, allWording),
    ...depthTexts(exploration, hasFailed, allWording),
    ...writtenTexts(exploration, wording),
    ...(hidesViolation && actorsExitCode !== '' ? [actorsExitCode] : []),
    ...(onlyUnavoidable.length > 0 ? [wording.unavoidable(onlyUnavoidable.join(', '))] : []),
    ...skippedTexts,
    ...(stateless?.notCompared
      ? [escapeControlChars(evidence[stateless.notCompared.code](stateless.notCompared.args))]
      : []),
    ...exploration.coverage.invariants.flatMap(({ name, undecided }) =>
      undecided && !violated.includes(name)
        ? `${describeUndecided(name)[language]} ${evidence[undecided.code](undecided.args)}`
        : [],
    ),
    ...(violated.length === 0 ? coverageCaveats(exploration, wording) : []),
    ...(otherBranches.length > 0 ? [wording.otherBranches(otherBranches.join(', '))] : []),
  ].join(' ');
}

/** Replaces the result of an ordinary search that passed, if a condition failed or is open. Otherwise returns null. */
function conditionTexts(exploration: CheckedExploration, wording: ExploreWording): string[] | null {
  const { outcome, conditions: texts } = wording.exploration;
  if (violatedInvariants(exploration).length > 0) return null;
  if (listFailures(exploration).length > 0)
    return [exploration.expected === 'breaks' ? outcome.violatedAsExpected : outcome.violatedAsWritten];
  const open = listOpenConditions(exploration);
  if (open.length === 0 || !isSearchConclusive(exploration)) return null;
  if (exploration.checklist?.wasStopped) return [texts.inconclusive, texts.stopped];
  const needsBudget = open.some((result) => result.unfinished && !describeObstacle(result, wording));
  return [texts.inconclusive, ...(needsBudget ? [outcome.incomplete] : [])];
}

function listSteps(steps: readonly Step[], { scenario }: Exploration): string {
  return [...new Set(steps.map((step) => stepText(step, scenario.events)))].join('; ');
}

/** Says where the result of the written steps differs from that of the search. */
function writtenTexts(exploration: Exploration, { written: texts }: ExploreWording['exploration']): string[] {
  const { written, ends, unavoidable, stateless } = exploration;
  const alreadyNamed = [
    ...ends.flatMap(({ violated }) => violated),
    ...unavoidable.violated,
    ...(stateless?.unavoidable.violated ?? []),
  ];
  const kindOf = ({ invariant, excuse, isDeclared }: WrittenViolation) => {
    if (excuse) return excuse;
    if (!isGuaranteed(invariant, exploration)) return 'unavoidable';
    return isDeclared ? 'declared' : 'undeclared';
  };
  const counted = violatedOnlyAsWritten(exploration);
  const violations = (written?.violations ?? []).filter(
    (violation) => counted.includes(violation) || !alreadyNamed.includes(violation.invariant),
  );
  const sentences = (['undeclared', 'declared', 'unavoidable', 'excluded-fault'] as const).flatMap((kind) => {
    const names = violations.filter((violation) => kindOf(violation) === kind).map(({ invariant }) => invariant);
    return names.length === 0 ? [] : texts[kind](names.join(', '));
  });
  const isPass = violatedInvariants(exploration).length === 0;
  return [...sentences, ...(written?.failsOtherwise && isPass ? [texts.failsOtherwise] : [])];
}

/** Whether the written steps have a violation that the result does not count. */
function hasToleratedViolation({ written }: Exploration): boolean {
  return written?.violations.some(({ excuse }) => excuse !== 'excluded-fault') === true;
}

/** Says what a search that found no violation did not check. */
function coverageCaveats(exploration: CheckedExploration, wording: ExploreWording['exploration']): string[] {
  const { stateless } = exploration;
  const caveats: string[] = [];
  const untested = listUntestedConditions(exploration);
  if (untested.length > 0 && listFailures(exploration).length === 0)
    caveats.push(wording.conditions.partlyTested(untested.join(', ')));
  const actorsWithoutFaults = actorsMissingFaults(exploration);
  if (actorsWithoutFaults.length > 0) caveats.push(wording.withoutFaults(actorsWithoutFaults.join(', ')));
  const groupMembers = groupMemberNames(exploration);
  if (groupMembers.length > 0) caveats.push(wording.lagNotChecked(groupMembers.join(', ')));
  const topics = replicatedTopics(exploration);
  if (topics.length > 0) caveats.push(wording.withoutElections(topics.join(', ')));
  if (stateless?.onlyOneEvent) caveats.push(wording.stateless.onlyOneEvent);
  return caveats;
}

/** Whether even a complete search covers less than the scenario asks for. */
function hasCoverageGaps(exploration: Exploration): boolean {
  const { omittedSteps, stateless } = exploration;
  const uncoveredParts = [
    omittedSteps.filter(isUnsupported),
    actorsMissingFaults(exploration),
    groupMemberNames(exploration),
    replicatedTopics(exploration),
  ];
  const hasUncoveredPart = uncoveredParts.some(({ length }) => length > 0);
  return hasUncoveredPart || stateless?.onlyOneEvent === true || exploration.written?.failsOtherwise === true;
}

/** If nobody asked for a condition, its line in the checklist is enough. */
function listUntestedConditions({ checklist }: CheckedExploration): string[] {
  if (checklist?.source === 'default') return [];
  return checklist?.conditions.flatMap(({ condition, status }) => (status === 'untested' ? condition : [])) ?? [];
}

function groupMemberNames({ actors }: Exploration): string[] {
  return actors.flatMap(({ name, joins }) => (joins ? name : []));
}

function replicatedTopics({ scenario }: Exploration): string[] {
  return scenario.topics.flatMap(({ name, replicas }) => (replicas ? name : []));
}

function actorsMissingFaults({ actors, bound }: Exploration): string[] {
  return actors.flatMap(({ name, missesFaults }) => (missesFaults && bound.maxFaults > 0 ? name : []));
}

function resultTexts(exploration: CheckedExploration, wording: ExploreWording): string[] {
  const { outcome, hints: hintTexts } = wording.exploration;
  const { ends, expected, notGuaranteed } = exploration;
  const complete = isFinished(exploration);
  const depthLimit = findDepthLimit(exploration);
  const violated = violatedInvariants(exploration).join(', ');
  if (violated !== '' && expected !== 'breaks' && exploration.counterexample?.blamedResets?.length)
    return [outcome.violatedBySetting, outcome.violated(violated)];
  if (violated !== '' && violatedInSchedules(exploration).length === 0) return [outcome.violatedAsWritten];
  if (violated !== '') {
    const hasOnlyCode = exploration.scenario.processes.every(({ program }) => isInlineProgram(program));
    const hasModule = exploration.scenario.processes.some(({ module }) => module);
    const byCode = hasModule ? outcome.violatedAsWritten : outcome.violatedByCode;
    const results = {
      holds: hasOnlyCode ? byCode : outcome.violatedUnexpectedly,
      breaks: outcome.violatedAsExpected,
    };
    const result = expected === null ? outcome.violatedByActorOrder : results[expected];
    const hasActorFault = exploration.counterexample?.schedule.steps.some((step) => 'step' in step && step.faults);
    const hints = exploration.actors.flatMap(({ hints }) => hints.map(({ kind, line }) => hintTexts[kind](line)));
    const headline = hasActorFault && expected !== 'breaks' ? outcome.violatedByActorFault : result;
    return [headline, outcome.violated(violated), ...(exploration.bound.maxFaults > 0 ? hints : [])];
  }
  if (exploration.refused.size > 0) return [outcome.refused];
  const { coverage } = exploration;
  const whyIncomplete =
    describeLimit(exploration, wording) ?? (exploration.hitStateLimit ? outcome.tooManyStates : outcome.incomplete);
  const budgetHint = complete ? [] : [whyIncomplete];
  if (hasUndecided(coverage)) return budgetHint;
  const entryHint = exploration.scenario.processes.some(({ module }) => module?.isEntry)
    ? [routesHint[wording.language]]
    : [];
  if (exercisedNothing(coverage)) return [outcome.nothingExercised, ...entryHint, ...budgetHint];
  if (coverage.ranNoWrite) return [outcome.noWriteRan, ...entryHint, ...budgetHint];
  if (exploration.endless > 0) return [outcome.endless];
  if (!isSearchConclusive(exploration)) {
    const isTooShallow = exploration.depth === 0 && !exploration.wasStopped && !exploration.exceededLimit;
    return [
      isTooShallow ? wording.exploration.depth.tooShallow : wording.exploration.conditions.inconclusive,
      ...budgetHint,
    ];
  }
  const isPartial = hasCoverageGaps(exploration);
  if (ends.some((end) => end.violated.length > 0)) {
    const text = isPartial || !complete || depthLimit ? outcome.onlyExempt : outcome.holdsExceptExempt;
    return [text(notGuaranteed.join(', ')), ...budgetHint];
  }
  if (!complete) return [expected === 'breaks' ? outcome.holdsSoFarDespiteBug : outcome.holdsSoFar, whyIncomplete];
  if (expected === 'breaks') return [outcome.holdsDespiteBug];
  if (exploration.unavoidable.schedules > 0n || hasToleratedViolation(exploration)) return [outcome.onlyUnavoidable];
  if (isPartial || depthLimit) return [outcome.holdsInPart];
  return [expected === null && exploration.fired.length === 0 ? outcome.actorsHold : outcome.holds];
}

/**
 * Describes the result if a run with an external handler violated an invariant or was not reproducible. Otherwise
 * returns null.
 */
function externalHandlerTexts(
  exploration: Exploration,
  { stateless: texts, outcome }: ExploreWording['exploration'],
): string[] | null {
  const { processes } = exploration.scenario;
  const divergence = exploration.stateless?.divergence;
  if (!divergence && !processes.some(({ externalHandler }) => externalHandler)) return null;
  const allViolated = violatedInvariants(exploration);
  const violated = allViolated.filter((name) => name !== programFailed).join(', ');
  const result = violated === '' ? [] : [texts.handlerFails, outcome.violated(violated)];
  if (allViolated.includes(programFailed)) result.push(texts.programFailed);
  const unavoidable = exploration.stateless?.unavoidable.violated.join(', ');
  if (unavoidable) {
    const passTexts = exploration.complete ? [texts.handlerPasses] : [texts.passesSoFar, outcome.incomplete];
    if (allViolated.length === 0 && !divergence) result.push(...passTexts);
    result.push(texts.notCounted(unavoidable));
  }
  if (!divergence) return result.length > 0 ? result : null;
  const { process, after, first, second } = divergence;
  return [
    ...result,
    texts.notDeterministic,
    escapeControlChars(texts.diverged(process, after.join(', '), first, second)),
  ];
}

/** Why a violation has no counterexample. */
export function notFoundText({ stateless }: Exploration, { exploration: wording }: ExploreWording): string {
  return stateless ? wording.stateless.notReproduced : wording.notFound;
}

const thousandsBoundary = /\B(?=(?:\d{3})+$)/g;

/** Adds thousands separators, regardless of the machine's locale. */
export function formatCount(number: bigint | number, language: Language): string {
  return String(number).replaceAll(thousandsBoundary, { en: ',', ru: '\u00a0' }[language]);
}

/** `scenario · branch · variant`, without the parts that do not apply. */
export function formatHeading({ base, branch }: Exploration, name: string, language: Language): string {
  const { id } = base.scenario;
  const parts = [id, branch.title?.[language] ?? branch.name, name === id ? null : name];
  return parts.filter((part) => part !== null).join(' · ');
}

/** Says what each actor does after a fault. */
function recoveryTexts({ actors }: Exploration, { exploration: { recovery } }: ExploreWording): string[] {
  return (['writer', 'relay', 'consumer', null] as const).flatMap((role) => {
    const names = actors.filter((actor) => actor.role === role).map(({ name }) => name);
    return names.length === 0 ? [] : recovery[role ?? 'none'](names.join(', '));
  });
}

/** Describes what a stateless search ran and skipped. Returns null for the cached search. */
function statelessTexts(exploration: Exploration, wording: ExploreWording, language: Language): string[] | null {
  const { stateless, complete, executedSchedules: runCount, scenario } = exploration;
  if (!stateless) return null;
  const { queued, diverged, varyingStatements, unavoidable } = stateless;
  const texts = wording.exploration.stateless;
  const format = (count: bigint | number) => formatCount(count, language);
  const { withoutFaults = 0, withFaults = 0 } = queued ?? {};
  const consumers = scenario.processes.filter(({ consumer }) => consumer);
  const hasExternalConsumer = consumers.some(({ externalHandler }) => externalHandler);
  const participantCount = scenario.processes.length + scenario.actors.length;
  const sentences: string[] = [];
  if (hasExternalConsumer) sentences.push(texts.redelivery);
  sentences.push(texts[complete ? 'complete' : 'incomplete'](format(runCount)));
  if (queued && participantCount > 1) sentences.push(texts.equivalentOrdersMerged);
  if (withoutFaults + withFaults > 0) sentences.push(texts.unrunSchedules(format(withoutFaults), format(withFaults)));
  if (unavoidable.schedules > 0) sentences.push(texts.notCountedIn(format(unavoidable.schedules)));
  if (diverged > 0) sentences.push(texts.abandoned(format(diverged)));
  sentences.push(...varyingStatements.map((statement) => texts.valuesVary(escapeControlChars(statement))));
  return sentences;
}

function describeLimit({ exceededLimit }: Exploration, wording: ExploreWording): string | undefined {
  return exceededLimit && wording.exploration.outcome.exceededLimit(stopText(exceededLimit, wording));
}

/** Says how the search treated the retries and batches that can change a result. */
function clientTexts({ scenario, fired }: Exploration, { exploration: texts }: ExploreWording): string[] {
  const processes = scenario.processes.filter(({ module }) => !module?.isEntry);
  const mayDuplicate = [...processes, ...scenario.actors].some(({ producer }) => retriesWithoutIdempotence(producer));
  const pollsBatches = processes.some(({ consumer }) => consumer && consumer.config['max.poll.records'] !== 1);
  return [
    ...(mayDuplicate && fired.includes('lost-reply') ? [texts.retries] : []),
    ...(pollsBatches ? [texts.batches] : []),
  ];
}

function retriesWithoutIdempotence(producer: ConfigValues): boolean {
  const isIdempotent = producer['enable.idempotence'] !== false && producer.acks !== '1';
  return !isIdempotent && producer.acks !== '0' && producer.retries !== 0;
}

/** Describes the bound of the search and how much of it was covered. */
export function coverageTexts(exploration: CheckedExploration, wording: ExploreWording, language: Language): string[] {
  const {
    bound,
    complete,
    hitStateLimit,
    schedules,
    states,
    executedSchedules: runCount,
    queries,
    refused,
    fired,
    scenario,
    time,
    unavoidable,
  } = exploration;
  const texts = wording.exploration;
  const format = (count: bigint | number) => formatCount(count, language);
  const describeSearch = complete ? texts.complete : texts.incomplete;
  const crashLimit = bound.crashes < bound.maxFaults ? bound.crashes : null;
  const canFail = scenario.processes.length > 0 || exploration.actors.some(({ role }) => role !== null);
  const hasFaults = bound.maxFaults > 0 && bound.faults.length > 0 && canFail;
  const { processes } = resolveBranch(exploration.base.scenario, selectedBranch(exploration.base));
  const hasSubscriber = processes.some(({ consumer }) => consumer?.partitions === null);
  // In most scenarios, a shutdown is the same as a crash, and not worth a mention. A rebalance needs an entry.
  const namedFaults = bound.faults
    .filter((kind) => kind !== SHUTDOWN || fired.includes(kind) || fired.length === 0)
    .filter((kind) => kind !== REBALANCE || fired.includes(kind) || bound.faults.length === 1);
  const untriggeredFaults = namedFaults.filter((kind) => !fired.includes(kind));
  const replacedSteps = listSteps(
    exploration.omittedSteps.filter((step) => !isUnsupported(step)),
    exploration,
  );
  const refusedCount = sum([...refused.values()]);
  const sentences = [hasFaults ? texts.bound(bound.maxFaults, namedFaults.join(', '), crashLimit) : texts.noFaults];
  if (exploration.checklist) sentences.unshift(texts.conditions.statistics);
  if (bound.maxFaults > 0) sentences.push(...recoveryTexts(exploration, wording));
  if (fired.includes(SHUTDOWN) && !shutsDownOnlyModules(exploration.scenario)) sentences.push(texts.shutdown.meaning);
  sentences.push(...clientTexts(exploration, wording));
  if (replacedSteps !== '') sentences.push(texts.replacedSteps(replacedSteps));
  if (time) sentences.push(texts.time[time]);
  if (exploration.hasLateAdvances) sentences.push(texts.time.late);
  if (time && hasSubscriber) sentences.push(texts.noRebalances);
  const statelessSentences = statelessTexts(exploration, wording, language);
  if (statelessSentences) sentences.push(...statelessSentences);
  else sentences.push(describeSearch(format(schedules), format(states), format(runCount), format(queries)));
  if (exploration.depth !== undefined) sentences.push(texts.depth.finished(exploration.depth));
  if (hitStateLimit) sentences.push(texts.stateLimitReached(formatCount(limits.explore.states, language)));
  const limit = describeLimit(exploration, wording);
  if (limit) sentences.push(limit);
  if (complete && hasFaults && untriggeredFaults.length > 0)
    sentences.push(texts.inapplicableFaults(untriggeredFaults.join(', ')));
  const reasons = [...refused.keys()].map((key) =>
    unsupportedSentence({ unsupported: UnsupportedError.fromKey(key) }, wording),
  );
  if (refused.size > 0) sentences.push(texts.refused(refusedCount, reasons));
  if (exploration.skipsInnerRaces) sentences.push(texts.innerRaces);
  if (exploration.endless > 0) sentences.push(texts.endless(exploration.endless));
  if (unavoidable.schedules > 0n) sentences.push(texts.unavoidableIn(format(unavoidable.schedules)));
  return sentences;
}
