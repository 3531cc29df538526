import { programOf } from '../../programs/registry.ts';
import { findByName } from '../link/symbol-table.ts';
import type { Scenario, Step } from '../scenario.ts';
import type { ActorSpec, ProcessSpec } from '../setup.ts';

/** The topics to which a participant may send records, in any variant and in any solution of a challenge. */
export function listSentTopics(
  participant: ProcessSpec | ActorSpec,
  setup: Scenario,
  steps: readonly Step[],
): string[] {
  if (!('program' in participant))
    return steps.flatMap((step) => ('record' in step && step.actor === participant.name ? step.record.topic : []));
  const { module, programOptions, sendsTo, topic, consumer } = participant;
  if (module || setup.challenge?.kind === 'fix') return setup.topics.map(({ name }) => name);
  if ('code' in programOptions) return [...sendsTo];
  if (topic !== null) return [topic];
  const deadLetter = findByName(setup.branches[0]?.groups ?? [], consumer?.group ?? '')?.deadLetter;
  return deadLetter !== undefined && programOf(participant).variants.some(({ sends }) => sends?.produce)
    ? [deadLetter]
    : [];
}
