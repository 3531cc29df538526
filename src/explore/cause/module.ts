// Feedback for a solution that is a module. Its code cannot be read, so only the trace explains a loss.

import { faultTexts } from '../../common/model/fault-descriptions.ts';
import { isModulePoller } from '../../common/model/program-module.ts';
import type { Language, LocalText } from '../../common/model/text.ts';
import { quoteBlank } from '../../common/text/visible.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import { nameWithSource } from './units.ts';

/** One sentence for each fault, with its place in the source. */
export function describeModuleFaults({ trace }: Run, language: Language): string[] {
  return eventsOf(trace, 'operation').flatMap((operation) => {
    const { actor, fault, arrived } = operation;
    if (!fault || arrived) return [];
    return `${faultTexts[fault.kind].sentence(actor, nameWithSource(operation))[language]}.`;
  });
}

/** A correct poller may send an event again if the challenge submits its request again. */
const maxSends = 3;

/** Explains that a module's poller keeps sending one event in a fault-free run; null if none does. */
export function explainRepeatedSend({ trace }: Run, { processes }: Scenario): LocalText | null {
  const pollers = processes.filter(isModulePoller).map(({ name }) => name);
  const sends = eventsOf(trace, 'operation').filter(({ name, actor }) => name === 'produce' && pollers.includes(actor));
  const repeated = sends.find((send) => sends.filter(({ subject }) => subject === send.subject).length > maxSends);
  if (!repeated) return null;
  const sender = `${repeated.actor} (${repeated.source})`;
  const event = quoteBlank(String(repeated.subject));
  return {
    en: `${sender} keeps sending ${event} again, although nothing has failed.`,
    ru: `${sender} отправляет ${event} снова и снова, хотя сбоев не было.`,
  };
}
