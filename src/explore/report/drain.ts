import { limits } from '../../common/base/limits.ts';
import type { Language } from '../../common/model/text.ts';
import { durationText } from '../../common/text/duration.ts';
import { escapeControlChars, quoteBlank } from '../../common/text/visible.ts';
import { isProgress } from '../../simulator/engine/recovery.ts';
import type { OperationDone, TraceEvent } from '../../simulator/trace/event.ts';
import { fetchedRecords } from '../../simulator/trace/fetched-records.ts';
import { measureRecovery } from '../../simulator/trace/recovery-events.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import type { Counterexample } from '../counterexample/counterexample.ts';
import type { ExploreWording } from '../messages/explore-wordings.ts';
import { describeModuleDrain, listUnrestarted, nameWithSource } from './modules.ts';
import { createResultDescriber, type ResultDescriber } from './statement-results.ts';

const continuedText = { en: 'Then the running processes continue.', ru: 'Потом живые процессы продолжают работу.' };

/** Live processes first continue with what they have in memory. Without a restart, all events are in `after`. */
function splitDrain(trace: readonly TraceEvent[]) {
  const start = trace.findIndex(({ kind }) => kind === 'drain-began');
  const drain = start < 0 ? [] : trace.slice(start);
  const restart = Math.max(
    0,
    drain.findIndex((event) => event.kind === 'process' && event.state === 'started'),
  );
  return { drain, before: drain.slice(0, restart), after: drain.slice(restart) };
}

export function worksBeforeRestart(trace: readonly TraceEvent[]): boolean {
  return listEffectiveUnits(splitDrain(trace).before).length > 0;
}

export function restartsEveryProcess({ run: { trace }, scenario }: Counterexample): boolean {
  const exceptions = [
    ...listStopped(trace),
    ...eventsOf(trace, 'still-asleep'),
    ...listUnrestarted(scenario, splitDrain(trace).drain),
  ];
  return exceptions.length === 0;
}

function listStopped(trace: readonly TraceEvent[]): readonly string[] {
  return eventsOf(trace, 'step-began').at(-1)?.subject.stopped ?? [];
}

/** Says which processes restart after the steps. */
function describeRestarts(
  { scenario, run: { trace } }: Counterexample,
  wording: ExploreWording,
  language: Language,
): string {
  const { exploration } = wording;
  const { drain } = splitDrain(trace);
  const milliseconds = measureRecovery(trace);
  const duration = milliseconds === 0 ? null : durationText(milliseconds, language);
  const stopped = listStopped(trace);
  const stoppedTexts = stopped.length > 0 ? [`${wording.step.stayStopped(stopped)}.`] : [];
  if (stopped.length > 0 && stopped.length === scenario.processes.length) return stoppedTexts.join(' ');
  const sleepers = eventsOf(drain, 'still-asleep').map(({ actor }) => actor);
  const othersText = exploration.othersDrained(duration);
  if (sleepers.length > 0) return [...stoppedTexts, exploration.asleep(sleepers.join(', ')), othersText].join(' ');
  const unrestarted = listUnrestarted(scenario, drain).filter(({ name }) => !stopped.includes(name));
  const moduleText = describeModuleDrain(unrestarted, duration)?.[language];
  if (stopped.length > 0) return [...stoppedTexts, moduleText ?? othersText].join(' ');
  return moduleText ?? (duration === null ? exploration.drained : exploration.recovered(duration));
}

/** For each phase after the steps of a counterexample: a sentence, and then the units of work that change something. */
export function drainTexts(counterexample: Counterexample, wording: ExploreWording, language: Language): string[][] {
  const { exploration } = wording;
  const { trace } = counterexample.run;
  const { drain, before, after } = splitDrain(trace);
  if (drain.length === 0) return [];
  const describeResult = createResultDescriber(counterexample, language);
  const describePhase = (sentence: string, events: readonly TraceEvent[]) => {
    const units = listEffectiveUnits(events).map((unit) => describeUnit(unit, describeResult));
    const omittedCount = units.length - limits.report.drainUnits;
    return [
      sentence,
      ...units.slice(0, limits.report.drainUnits),
      ...(omittedCount > 0 ? [exploration.furtherUnits(omittedCount)] : []),
    ];
  };
  return [
    ...(worksBeforeRestart(trace) ? [describePhase(continuedText[language], before)] : []),
    describePhase(describeRestarts(counterexample, wording, language), after),
  ];
}

/** Groups the operations by unit of work, and keeps the units that made progress. */
function listEffectiveUnits(events: readonly TraceEvent[]): OperationDone[][] {
  const units = new Map<string, OperationDone[]>();
  const effective = new Set<OperationDone[]>();
  // The effects of an operation precede it in the trace. An offset may also be committed in the background.
  let hasEffect = false;
  for (const event of events) {
    if (event.kind === 'operation') {
      const key = `${event.actor} ${event.unit}`;
      const unit = units.get(key) ?? [];
      units.set(key, unit);
      if (!event.arrived || unit.length === 0) unit.push(event);
      if (hasEffect || (event.name === 'commit-offset' && event.server === 'done')) effective.add(unit);
      hasEffect = false;
    } else if (event.kind !== 'offset-committed') hasEffect ||= isProgress(event);
  }
  return [...effective];
}

function describeUnit(operations: readonly OperationDone[], describeResult: ResultDescriber): string {
  // A module's own loop is a single unit of work.
  const shown = operations.some(({ source }) => source) ? operations.slice(0, limits.report.drainUnits) : operations;
  const names = shown.map((operation) =>
    [
      nameWithSource(operation) + describeResult(operation),
      ...fetchedRecords(operation)
        .flatMap(({ event }) => event ?? [])
        .map(quoteBlank),
    ].join(' '),
  );
  const ellipsis = shown.length < operations.length ? ', …' : '';
  return escapeControlChars(`${operations[0]?.actor}: ${names.join(', ')}${ellipsis}`);
}
