import { ownValuesOf, sharePartition } from '../inputs.js';
import type { Poison } from '../schedule.js';
import { carries, tablesNamed } from '../statement.js';
import { backlogOf, runsOf } from './backlogs.js';
import type { Plan, Planning } from './planning.js';

/** A smaller number may be the id or the offset of another record. */
const leastNumber = 20;

/**
 * Plans two backlogs for each input topic: one with a malformed record, and one with a record whose write PostgreSQL
 * rejects.
 */
export function poisonPlans(planning: Planning): Plan[] {
  const { service } = planning;
  const topics = service.input.map((input) => (input.kind === 'send' ? input.topic : null));
  return runsOf(service).flatMap((inputs) =>
    inputs.flatMap((first) => {
      if (topics[first] === null || topics.indexOf(topics[first] ?? null) !== first) return [];
      const partition = inputs.filter((input) => sharePartition(service, first, input));
      // Exclude the last record. Only a later record's offset shows whether the consumer skipped the poison record or
      // is blocked by it.
      const refusals = partition.slice(0, -1).flatMap((input) => refusalOf(planning, input) ?? []);
      const faults: Poison[] = [{ kind: 'garbage', input: partition[1] ?? first }, ...refusals.slice(0, 2).slice(-1)];
      return faults.map((fault) => ({ feed: backlogOf(planning, inputs), faults: [fault] }));
    }),
  );
}

/** Picks a write to reject, identified by a value that only this input writes. An inbox write is the last resort. */
function refusalOf({ service, reference: { plays, judge } }: Planning, input: number): Poison | null {
  const byInput = plays[0].checkpoints.slice(1).map(({ statements }) => statements);
  const values = ownValuesOf(service, input).filter((value) => !(Math.abs(Number(value)) < leastNumber));
  const found = (byInput[input] ?? []).flatMap((statement) => {
    const others = byInput.toSpliced(input, 1).flat();
    const isOwn = (value: string) =>
      carries(statement, value) && !others.some((other) => other.kind === 'write' && carries(other, value));
    const value = statement.kind === 'write' ? values.find(isOwn) : undefined;
    return value === undefined ? [] : ({ kind: 'refusal', input, shape: statement.shape, value } as const);
  });
  const inboxes = judge.roles.tablesOf('inbox');
  return found.find(({ shape }) => tablesNamed(shape, inboxes).length === 0) ?? found[0] ?? null;
}
