// What a verification tested, and what the user can do to test more.

import { mayRepeat, usesOnePartition } from '../model/inputs.ts';
import type { ScheduleResult } from '../model/result.ts';
import { scheduleKinds } from '../model/schedule.ts';
import { repeatCount } from '../service-file/counter.ts';
import { instancesSharePort } from '../service-file/fixed-ports.ts';
import { hasFired, isUntested, outcomeName, scheduleSeverity } from '../verdict/severity.ts';
import { boundText, limitLines } from './evidence.ts';
import { scheduleText } from './phrases.ts';
import type { ReportedVerification } from './verdict.ts';
import type { ReportView } from './view.ts';

const maxListedIds = 6;

/** With `showsLimits`, also states the general limits, which are the same for most services. */
export function coverageLines(
  verification: ReportedVerification,
  view: ReportView,
  { showsLimits }: { showsLimits: boolean },
): string[] {
  const { results } = verification;
  const { words, subject } = view;
  const firedByKind = Map.groupBy(results.filter(hasFired), ({ schedule }) => schedule.kind);
  const testedKindTexts = scheduleKinds.flatMap((kind) => {
    const count = firedByKind.get(kind)?.length ?? 0;
    if (count === 0) return [];
    return words.kinds[kind].name + (count > 1 ? ` ×${count}` : '');
  });
  const specificTexts = [
    words.tested(testedKindTexts.join(', ')),
    ...stressTexts(results, view),
    ...noTimeoutTexts(results, view),
    ...adviceTexts(verification, view),
  ];
  const lines = specificTexts.flatMap((text) => view.item(text, 0));
  if (!showsLimits) return lines;
  const suspectedKinds = new Set(
    results.flatMap((result) => (outcomeName(result) === 'suspected' ? result.schedule.kind : [])),
  );
  const untriedKinds = scheduleKinds.filter((kind) => !firedByKind.has(kind) && !suspectedKinds.has(kind));
  const generalTexts = [
    words.notTestedKinds(untriedKinds.map((kind) => words.kinds[kind].name).join(', ')),
    subject.hasRealKafka ? words.realBroker : words.simulatedBroker,
  ];
  return [...lines, ...generalTexts.flatMap((text) => view.item(text, 0)), ...limitLines(results, view)];
}

const stressSummaries = (results: readonly ScheduleResult[]) =>
  results.flatMap(({ schedule: { workload } }) =>
    workload.way === 'stress' && workload.summary ? workload.summary : [],
  );

function stressTexts(results: readonly ScheduleResult[], { words: { stress } }: ReportView): string[] {
  const passedResults = results.filter(
    ({ schedule, outcome }) => schedule.workload.way === 'stress' && outcome.kind === 'same',
  );
  if (passedResults.length === 0) return [];
  const inputCount = stressSummaries(passedResults).reduce((sum, summary) => sum + summary.inputs, 0);
  const faultCount = passedResults.flatMap(({ schedule }) => schedule.faults).length;
  const text = stress.passed(passedResults.length, inputCount, faultCount);
  return [stressSummaries(results).length > 1 ? text : `${text} ${stress.tryMore}`];
}

function noTimeoutTexts(results: readonly ScheduleResult[], view: ReportView): string[] {
  const bounds = results.flatMap(({ schedule: { id }, outcome }) =>
    outcome.kind === 'same' && outcome.bound?.name === 'no-timeout' ? { id, bound: outcome.bound } : [],
  );
  const [first] = bounds;
  // A replay prints each bound with its schedule.
  if (!first || view.subject.replay !== null) return [];
  const ids = view.truncateList(
    bounds.map(({ id }) => id),
    maxListedIds,
  );
  return [`${ids.join(', ')}: ${boundText(first.bound, view)}`];
}

function adviceTexts(
  { results, reuses: reuseCount, baselineSummary }: ReportedVerification,
  { words, service }: ReportView,
): string[] {
  const texts: string[] = [];
  const mentionsPort = results.some(
    ({ outcome }) => isUntested(outcome) && (outcome.kind === 'impossible' || outcome.reason === 'fixed-port'),
  );
  if (!service.allowsMultipleInstances) texts.push(words.oneInstance);
  else if (instancesSharePort(service) && !mentionsPort) texts.push(words.evidence.fixedPort);
  if (service.allowsMultipleInstances && usesOnePartition(service)) texts.push(words.onePartition);
  const unmarkedInputs = service.input.flatMap((input, index) => (mayRepeat(input) ? [] : index));
  const hasCopiedOne = results.some(
    ({ schedule: { workload } }) => workload.way === 'late-copy' && unmarkedInputs.includes(workload.input),
  );
  if (unmarkedInputs.length > 0) texts.push(hasCopiedOne ? words.requestsNotRetried : words.requestsSentOnce);
  const hasQueue = baselineSummary && baselineSummary.groups.length + baselineSummary.outboxes.length > 0;
  const lacksRepeat = service.input.every((input) => repeatCount(input) === 0);
  const stressLackedInputCopies = stressSummaries(results).some((summary) => !summary.canUseCopies);
  if (stressLackedInputCopies) texts.push(words.stress.inputCopiesIgnored);
  else if (hasQueue && lacksRepeat) texts.push(words.noLongBacklog);
  if (service.helpers.length > 0) texts.push(words.helpers(service.helpers.map(({ name }) => name).join(', ')));
  if (reuseCount > 0) texts.push(words.reusedInstances(reuseCount));
  return texts;
}

/** Names the processes that exited in a schedule that passed. They recovered only because we restarted them. */
export function exitLines(results: readonly ScheduleResult[], view: ReportView): string[] {
  const exits = results
    .filter((result) => scheduleSeverity(result) === 'passed')
    .flatMap(({ schedule, timeline }) =>
      timeline.flatMap((event) => (event.kind === 'exited' ? { process: event.process, schedule } : [])),
    );
  return [...Map.groupBy(exits, ({ process }) => process)].flatMap(([process, processExits]) => {
    const ids = view.truncateList([...new Set(processExits.map(({ schedule }) => schedule.id))], maxListedIds);
    const example = processExits
      .slice(0, 1)
      .map(({ schedule }) => `${view.words.scheduleHeading(schedule.id, scheduleText(schedule, view))}.`);
    return view.item([view.words.note, view.words.exited(process, ids.join(', ')), ...example].join(' '), 0);
  });
}
