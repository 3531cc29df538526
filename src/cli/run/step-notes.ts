import { faultText } from '../../common/model/fault-text.ts';
import { isSqlOperation } from '../../common/model/names.ts';
import { countAtSite } from '../../common/model/operation-site.ts';
import type { Language } from '../../common/model/text.ts';
import type { ManualRun } from '../../explore/stepping/manual-run.ts';
import type { Stop } from '../../explore/stepping/stops.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { wordings } from '../../simulator/messages/wordings.ts';
import type { OperationOccurrence } from '../../simulator/scenario/generate/schedule.ts';
import type { Step } from '../../simulator/scenario/scenario.ts';
import type { TraceEvent } from '../../simulator/trace/event.ts';
import { findMissingValue } from '../../simulator/trace/missing-value.ts';
import { eventsOf, groupBySteps } from '../../simulator/trace/steps.ts';

/** One line for each fault of the step that has not fired before `stop`. */
export function armedFaults({ faults }: Step, { sentOperations }: Stop): string[] {
  return faults
    .filter((planned) => planned.occurrence > countAtSite(planned, sentOperations))
    .map((planned) =>
      simulatorMessages().stepping.armed(faultText(planned.fault).replace(': ', ' '), occurrenceText(planned)),
    );
}

export function unfiredFaults(events: readonly TraceEvent[]): string[] {
  return eventsOf(events, 'fault-unfired').map((event) =>
    simulatorMessages().stepping.faultNotTriggered(event.fault, occurrenceText(event), event.step),
  );
}

/** PostgreSQL's own error messages and the faults that never fired, to print below step `stepNumber`. */
export function stepNotes({ run, messages }: ManualRun, stepNumber: number, lang: Language): string[] {
  const events = groupBySteps(run.trace).find(({ began }) => began.step === stepNumber)?.events ?? [];
  const errors = eventsOf(events, 'operation')
    .filter(({ name, client, fault }) => client === 'error' && fault?.kind !== 'error' && isSqlOperation(name))
    // The step itself names a missing value.
    .filter((operation) => !findMissingValue(operation, events))
    .flatMap(({ id }) => messages.get(id) ?? []);
  return [...new Set(errors.map(wordings[lang].failure.postgresSays)), ...unfiredFaults(events)];
}

function occurrenceText({ operation: name, codeLine, occurrence }: OperationOccurrence): string {
  const operation = codeLine ? `${name} (line: ${codeLine})` : name;
  return occurrence === 1 ? operation : `${operation} ${occurrence}`;
}
