// At-least-once delivery lets Kafka return any record that a group has already read. A replay returns all of them, as
// an offset reset does, so it catches a consumer that forgets events too early, whatever makes it forget.

import { present } from '../../../common/base/assert.js';
import { limits } from '../../../common/base/limits.js';
import type { LocalText } from '../../../common/model/text.js';
import type { DatabaseServer } from '../../../servers/postgres/database.js';
import { tokenize } from '../../../servers/postgres/sql/lexer.js';
import type { FixChallenge } from '../../scenario/challenge.js';
import { findFirstInput } from '../../scenario/first-input.js';
import type { BaseScenario } from '../../scenario/generate/scenario-yaml.js';
import type { ScheduledStep } from '../../scenario/generate/schedule.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Backlog } from './backlog.js';
import { copyInput } from './copy-input.js';
import { listWaits, ReplayScript, type ReplayTimes } from './replay-script.js';
import { hasFailed, runScript, type SingleRun } from './single-run.js';

const situations: Readonly<Record<ReplayTimes, LocalText>> = {
  'at-once': {
    en: 'Right after the first delivery, the offsets were reset, so Kafka delivered all records again.',
    ru: 'Сразу после первой доставки offset группы сбросили, и Kafka заново доставила все записи.',
  },
  'day-later': {
    en: 'A day later, after a new event, the offsets were reset, so Kafka delivered all records again.',
    ru: 'Через сутки, после нового события, offset группы сбросили, и Kafka заново доставила все записи.',
  },
  both: {
    en: 'The offsets were reset twice, so Kafka delivered all records again: at once, and a day later, after a new event.',
    ru: 'Offset группы сбрасывали дважды, и Kafka заново доставляла все записи: сразу и через сутки, после нового события.',
  },
};

/**
 * Replays the inputs of the first branch, and then the backlog. Each replay follows a plain run of the same inputs, which
 * shows how long the student's code needs to deliver them.
 */
export async function* runReplays(
  base: BaseScenario,
  fields: NonNullable<FixChallenge['replay']>,
  backlog: Backlog | null,
  server: DatabaseServer,
): AsyncGenerator<SingleRun> {
  const { scenario } = base;
  const inputs = present(scenario.branches[0], 'branch').steps.flatMap((step, index) =>
    step.action === 'produce' || (step.action === 'run' && step.request) ? { step: index } : [],
  );
  const plain = { ...(await runScript(base, inputs, server)), situation: [], faults: 0 };
  yield plain;
  const newInputWaits = listWaits(plain.run);
  const replay = (earlier: SingleRun, steps: readonly ScheduledStep[], newInput: ScheduledStep) =>
    runReplay(new ReplayScript(base, earlier.run, steps, { step: newInput, waits: newInputWaits }), earlier, server);
  yield await replay(plain, inputs, copyInput(present(findFirstInput(scenario), 'input'), fields, inputs.length + 1));
  if (!backlog) return;
  const length = chooseBacklogLength(scenario);
  const plainBacklog = await backlog.run(length);
  yield plainBacklog;
  const copies = backlog.listInputs(length + 1);
  yield await replay(plainBacklog, copies.slice(0, length), present(copies[length], 'input'));
}

/** A failing run has only one replay if that is enough. */
async function runReplay(script: ReplayScript, { situation }: SingleRun, server: DatabaseServer): Promise<SingleRun> {
  const runAt = async (times: ReplayTimes) => ({
    ...(await runScript(script.base, script.steps, server, (world) => script.follow(world, times))),
    situation: [...situation, situations[times]],
    faults: 0,
  });
  const wholeRun = await runAt('both');
  if (!hasFailed(wholeRun.run)) return wholeRun;
  for (const times of ['at-once', 'day-later'] as const) {
    const shorterRun = await runAt(times);
    if (hasFailed(shorterRun.run)) return shorterRun;
  }
  return wholeRun;
}

/**
 * A consumer with room for only N events has N in its code or in a function. It may forget one long before it is full, as
 * a hash table does. A number that means something else only makes the run longer.
 */
export function chooseBacklogLength({ processes, databases }: Scenario): number {
  const consumers = processes.filter(({ consumer }) => consumer);
  const schemas = databases.flatMap(({ name, schema }) =>
    schema.kind === 'custom' && consumers.some(({ database }) => database === name) ? schema.sql : [],
  );
  const functions = schemas.flatMap(tokenize).filter(({ kind }) => kind === 'dollar-string');
  const texts = [
    ...consumers.map(({ programOptions, module }) => programOptions.code ?? [...(module?.statements ?? [])].join('\n')),
    ...functions.map(({ value }) => value),
  ];
  const numbers = texts.flatMap(tokenize).flatMap(({ text }) => (/^\d+$/.test(text) ? Number(text) : []));
  const { inputs, batchRows } = limits.backlog;
  return Math.max(inputs, ...numbers.map((number) => (number <= batchRows ? number + 1 : batchRows)));
}
