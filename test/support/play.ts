import type { DatabaseServer } from '../../src/servers/postgres/database.ts';
import type { Run, RunOptions } from '../../src/simulator/engine/run.ts';
import { runBranch } from '../../src/simulator/engine/run.ts';
import { loadScenario } from '../../src/simulator/scenario/load.ts';
import type { Scenario } from '../../src/simulator/scenario/scenario.ts';
import type { OperationDone, TraceEvent } from '../../src/simulator/trace/event.ts';

/** Loads a valid scenario. @throws with the diagnostics if the text has errors. */
export function loadValidScenario(text: string): Scenario {
  const loaded = loadScenario(text);
  if (loaded.kind === 'scenario') return loaded.scenario;
  throw new Error(JSON.stringify(loaded.diagnostics, null, 2));
}

/** The setup that most tests use: a topic with one partition, two events, a group at offset 0 and one consumer. */
export function smallWorld(steps: string, rest = ''): string {
  return `id: small
title: small
teaches: small
databases: {history: {schema: history}}
topics: {t: {partitions: 1}}
events:
  e1: {topic: t, key: k, value: {event_id: e1, ticket_id: k, from_status: open, to_status: resolved, changed_at: "2026-10-03T08:00:00Z"}}
  e2: {topic: t, key: k, value: {event_id: e2, ticket_id: k, from_status: resolved, to_status: closed, changed_at: "2026-10-03T08:01:00Z"}}
groups: {g: {topic: t, reset: earliest, committed: {0: 0}}}
processes: {p: {program: history, group: g, database: history}}
${rest}
steps:
${steps}`;
}

/** Runs the first branch of a scenario given as text. */
export async function play(server: DatabaseServer, text: string, options: RunOptions = {}): Promise<Run> {
  const scenario = loadValidScenario(text);
  const [branch] = scenario.branches;
  if (!branch) throw new Error('a scenario has at least one branch');
  return runBranch(scenario, branch, server, options);
}

/** An operation as one line: `commit no-reply/done 08006`. A delayed operation ends in `late`. */
export function operationLine({ name, client, server, error, arrived }: OperationDone): string {
  return [name, `${client}/${server}`, error?.code, arrived ? 'late' : undefined].filter(Boolean).join(' ');
}

export function operationLines(trace: readonly TraceEvent[]): string[] {
  return trace.flatMap((event) => (event.kind === 'operation' ? [operationLine(event)] : []));
}

/** The final row counts and offsets. */
export function stores({ world }: Run): { inbox: number; rows: number; committed: number | null; end: number } {
  return {
    inbox: world.table('history', 'inbox').size,
    rows: world.table('history', 'history_events').size,
    committed: world.committed('g', 't', 0),
    end: world.partition('t', 0).end,
  };
}

export function outcomes({ trace }: Run): string[] {
  return trace.flatMap((event) => (event.kind === 'concluded' ? [event.outcome] : []));
}
