// A poller's batch is the number of rows that its statements return when many more are waiting.

import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import { parseRowCount, type SentSql } from '../../../common/model/sql.ts';
import { createWordFilter, findPhrases } from '../../../servers/postgres/sql/phrases.ts';
import { isWord } from '../../../servers/postgres/sql/split.ts';
import { ExpectationChecker } from '../../../simulator/engine/expectations/expectation-checker.ts';
import { FaultPlan } from '../../../simulator/engine/operations/fault-plan.ts';
import type { Process } from '../../../simulator/engine/participants/process.ts';
import type { Run } from '../../../simulator/engine/run.ts';
import { StepRunner } from '../../../simulator/engine/step-runner.ts';
import { runUnits } from '../../../simulator/engine/steps/run-process.ts';
import type { World } from '../../../simulator/engine/world/world.ts';
import { listProcessInstructions } from '../../../simulator/programs/inline/programs.ts';
import type { ScheduledStep } from '../../../simulator/scenario/generate/schedule.ts';
import type { TraceEvent } from '../../../simulator/trace/event.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import type { Workload } from '../inputs.ts';
import { buildBulkStatement } from './bulk-requests.ts';
import type { Copier } from './copies.ts';
import type { Runner } from './runner.ts';
import { createWorld, type Script } from './script.ts';
import { listWorkers } from './workers.ts';

const { inputs: shortLength, batchRows: maxBatchRows } = limits.backlog;

/** Returns 0 if `shortRun` already had more than one batch, or if no statement is limited. */
export async function findBatchSize(runner: Runner, copier: Copier, shortRun: Run): Promise<number> {
  const { workload, overrides } = runner.plan;
  const pollers =
    overrides.pollers ?? listWorkers(workload.scenario).flatMap(({ name, consumer }) => (consumer ? [] : name));
  const fullReads = listReads(shortRun.trace, pollers).filter(({ rows }) => rows >= shortLength - copier.ownCount);
  const writtenLimits = fullReads.map(({ sql }) => (copier.newFields ? readLimit(workload, sql) : null));
  const sizes = writtenLimits.every((limit) => limit !== null)
    ? writtenLimits
    : await measureReads(runner, copier, shortRun, pollers);
  return sizes.reduce((max, size) => (size <= maxBatchRows ? Math.max(max, size) : max), 0);
}

function listReads(trace: readonly TraceEvent[], pollers: readonly string[]) {
  return eventsOf(trace, 'operation').flatMap(({ actor, sql, result }) =>
    pollers.includes(actor) && sql && result?.kind === 'sql' ? { sql, rows: parseRowCount(result.tag) ?? 0 } : [],
  );
}

const mayLimitRows = createWordFilter('limit fetch over');

/** Saves the measurement for a statement with a plain LIMIT, or with none (0). Returns null for any other. */
function readLimit({ scenario, branch }: Workload, { text, values }: SentSql): number | null {
  const { databases = scenario.databases } = branch;
  const schemas = databases.flatMap(({ schema }) => (schema.kind === 'custom' ? schema.sql : []));
  if (schemas.some(mayLimitRows)) return null;
  const [clause, otherClause] = findPhrases(text, 'limit|fetch|over');
  if (!clause) return mayLimitRows(text) ? null : 0;
  const [count, next] = clause.listFollowing();
  const isPlain = clause.nodes[0]?.value === 'limit' && (!next || isWord(next, 'for', 'offset') || next.text === ';');
  if (otherClause || !isPlain) return null;
  if (count?.kind === 'parameter') return Number(values[Number(count.text.slice(1)) - 1]);
  return count?.kind === 'number' ? Number(count.text.replaceAll('_', '')) : null;
}

/** Stores more inputs than the largest batch, and polls until the first send. */
async function measureReads(runner: Runner, copier: Copier, shortRun: Run, pollers: readonly string[]) {
  const script = copier.toScript(maxBatchRows + 1 + copier.ownCount);
  const copy = assertDefined(script.steps.at(-1), 'copy');
  const world = ('run' in copy && (await storeInBulk(runner, copy, shortRun))) || (await storeOneByOne(runner, script));
  const processes = [...world.processes.values()];
  if (!('run' in copy))
    for (const consumer of processes.filter(({ group }) => group)) await runUnits(consumer, new FaultPlan([]));
  for (const poller of processes.filter(({ name }) => pollers.includes(name))) await pollUntilSend(poller, world);
  return listReads(world.recorder.events, pollers).map(({ rows }) => rows);
}

/** Returns null if the shortcut does not work for this code. */
async function storeInBulk(runner: Runner, request: ScheduledStep & { run: string }, { trace }: Run) {
  const statement = buildBulkStatement(trace, request.run, maxBatchRows + 1);
  if (!statement) return null;
  const world = await createWorld(runner.plan.base, { steps: [request] }, runner.context.server);
  const database = assertDefined(world.participant(request.run).databases.get(''), 'database');
  const session = database.session('backlog');
  const { answer, changes } = await session.execute(statement);
  await session.close();
  world.recorder.emit({ kind: 'rows-committed', database: database.name, changes });
  return answer.kind === 'done' ? world : null;
}

async function storeOneByOne(runner: Runner, script: Script): Promise<World> {
  const world = await createWorld(runner.plan.base, script, runner.context.server);
  const stepRunner = new StepRunner(world, new ExpectationChecker(world.recorder));
  for (const step of world.options.branch.steps) {
    await runner.checkStop();
    await stepRunner.run(step);
  }
  return world;
}

/** An external call stands for the send of a poller that has none. It may read only the rows that have reached some age. */
async function pollUntilSend(poller: Process, world: World): Promise<void> {
  const { firstStepMilliseconds, milliseconds } = limits.recovery;
  const sends = listProcessInstructions(poller.spec).some(({ kind }) => kind === 'send');
  const operation = sends || poller.spec.module ? 'produce' : 'effect';
  for (let step: number = firstStepMilliseconds; step < milliseconds && poller.state === 'ready'; step *= 2) {
    poller.keepPolling();
    if ((await poller.runUnit(new FaultPlan([]), { operation, occurrence: 1 })) === 'paused') return;
    await world.advance(step);
  }
}
