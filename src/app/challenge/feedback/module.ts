// Feedback for a solution that is a module. Its code cannot be read, so only the trace explains a loss.

import { faultTexts } from '../../../common/model/fault-descriptions.js';
import { findInstanceSpec } from '../../../common/model/instance-name.js';
import type { Language, LocalText } from '../../../common/model/text.js';
import { operationName } from '../../../output/report/narration/reply.js';
import type { Run } from '../../../simulator/engine/run.js';
import type { Scenario } from '../../../simulator/scenario/scenario.js';
import { eventsOf } from '../../../simulator/trace/steps.js';

/** One sentence for each fault, with its place in the source. */
export function describeModuleFaults({ trace }: Run, language: Language): string[] {
  return eventsOf(trace, 'operation').flatMap((operation) => {
    const { actor, fault, arrived, source } = operation;
    if (!fault || arrived) return [];
    const name = source ? `${operationName(operation)} (${source})` : operationName(operation);
    return `${faultTexts[fault.kind].sentence(actor, name)[language]}.`;
  });
}

/** Explains that a module's poller sent one record again during the drain of a fault-free run; null if none did. */
export function explainRepeatedSend({ trace }: Run, { processes }: Scenario): LocalText | null {
  const drainStart = trace.findLastIndex((event) => event.kind === 'process' && event.state === 'started');
  const listSends = (events: Run['trace']) =>
    eventsOf(events, 'operation').filter(({ name, actor }) => {
      const spec = findInstanceSpec(actor, processes);
      return name === 'produce' && spec?.program === 'poller' && spec.module;
    });
  const earlierSends = listSends(trace.slice(0, drainStart));
  const repeated = listSends(trace.slice(drainStart)).find((send) =>
    earlierSends.some(({ subject }) => subject === send.subject),
  );
  if (!repeated) return null;
  const sender = `${repeated.actor} (${repeated.source})`;
  return {
    en: `${sender} sends ${repeated.subject} again after every restart, although nothing has failed.`,
    ru: `${sender} снова отправляет ${repeated.subject} после каждого перезапуска, хотя сбоев не было.`,
  };
}
