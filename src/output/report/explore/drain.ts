import { limits } from '../../../common/base/limits.js';
import type { Language } from '../../../common/model/text.js';
import { durationText } from '../../../common/text/duration.js';
import { escapeControlChars } from '../../../common/text/visible.js';
import { isProgress } from '../../../simulator/engine/recovery.js';
import type { Counterexample } from '../../../simulator/explore/counterexample/counterexample.js';
import type { OperationDone, TraceEvent } from '../../../simulator/trace/event.js';
import { fetchedRecords } from '../../../simulator/trace/fetched-records.js';
import { measureRecovery } from '../../../simulator/trace/recovery-events.js';
import { eventsOf } from '../../../simulator/trace/steps.js';
import type { Wording } from '../../wording/wordings.js';
import { describeModuleDrain, nameWithSource } from './modules.js';

/** Says what happens after the steps of a counterexample, and then lists the units of work that change something there. */
export function drainTexts(
  { run: { trace }, scenario }: Counterexample,
  { exploration }: Wording,
  language: Language,
): string[] {
  const start = trace.findIndex(({ kind }) => kind === 'drain-began');
  if (start < 0) return [];
  const drain = trace.slice(start);
  const milliseconds = measureRecovery(trace);
  const duration = milliseconds === 0 ? null : durationText(milliseconds, language);
  const sleepers = eventsOf(drain, 'still-asleep').map(({ actor }) => actor);
  const usualText = duration === null ? exploration.drained : exploration.recovered(duration);
  const restartText = describeModuleDrain(scenario, duration)?.[language] ?? usualText;
  const units = listEffectiveUnits(drain).map(describeUnit);
  const omittedCount = units.length - limits.report.drainUnits;
  return [
    sleepers.length > 0 ? exploration.asleep(sleepers.join(', '), duration) : restartText,
    ...units.slice(0, limits.report.drainUnits),
    ...(omittedCount > 0 ? [exploration.furtherUnits(omittedCount)] : []),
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

function describeUnit(operations: readonly OperationDone[]): string {
  // A module's own loop is a single unit of work.
  const shown = operations.some(({ source }) => source) ? operations.slice(0, limits.report.drainUnits) : operations;
  const names = shown.map((operation) =>
    [nameWithSource(operation), ...fetchedRecords(operation).flatMap(({ event }) => event ?? [])].join(' '),
  );
  const ellipsis = shown.length < operations.length ? ', …' : '';
  return escapeControlChars(`${operations[0]?.actor}: ${names.join(', ')}${ellipsis}`);
}
