// One input arrives while a topic or a table rejects every write. The attempts are spread over the hour, so that code
// loses whether it gives up after a number of attempts or after some time.
import { present } from '../../../common/base/assert.js';
import { limits } from '../../../common/base/limits.js';
import { isoInstant, scenarioStart } from '../../../common/base/time.js';
import { readScalar, withBlocks } from '../../../common/yaml/rewrite.js';
import type { DatabaseServer } from '../../../servers/postgres/database.js';
import { quoteTable } from '../../../servers/postgres/table.js';
import { isProgress } from '../../engine/recovery.js';
import type { OutageTarget } from '../../scenario/challenge.js';
import { findFirstInput } from '../../scenario/first-input.js';
import type { BaseScenario } from '../../scenario/generate/scenario-yaml.js';
import type { ScheduledStep } from '../../scenario/generate/schedule.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { TraceEvent } from '../../trace/event.js';
import { eventsOf } from '../../trace/steps.js';
import { listWorkers, loadScript, runScript, type ScriptAction, type SingleRun, writeScript } from './single-run.js';

const { attempts: maxAttempts, milliseconds: outageMilliseconds } = limits.outage;
const topicError = 'NOT_ENOUGH_REPLICAS';
/** disk_full */
const tableError = '53100';
/** A process may need several units of work for one attempt, such as one to release its claim. */
const unitsPerAttempt = 5;

const situations = {
  topic: (name: string, attempts: number) => ({
    en: `Kafka rejected every send to ${name} for an hour (attempts: ${attempts}).`,
    ru: `Целый час Kafka отклоняла отправку в ${name} (попыток: ${attempts}).`,
  }),
  table: (name: string) => ({
    en: `Every write to ${name} failed for an hour.`,
    ru: `Целый час любая запись в ${name} завершалась ошибкой.`,
  }),
};

interface OutageScript {
  readonly start: readonly ScheduledStep[];
  readonly work: readonly ScheduledStep[];
  readonly end: readonly ScheduledStep[];
}

export async function runOutage(
  original: BaseScenario,
  target: OutageTarget,
  server: DatabaseServer,
): Promise<SingleRun> {
  const base = 'table' in target ? withFailingTable(original, target) : original;
  const script = planScript(base.scenario, target);
  const steps = [...script.start, ...script.work, ...script.end];
  const { run, toSource } = await runScript(base, steps, server, ({ recorder }) =>
    followScript(script, recorder.events),
  );
  const situation =
    'topic' in target ? situations.topic(target.topic, countAttempts(run.trace)) : situations.table(target.table);
  return { run, toSource, situation: [situation], faults: 1 };
}

function planScript(scenario: Scenario, target: OutageTarget): OutageScript {
  const input = present(findFirstInput(scenario), 'input');
  const inputStep = { step: input.step };
  const work = listWorkers(scenario).map(({ name }) => ({ run: name }));
  if ('table' in target) return { start: [{ yaml: 'advance: 1s' }, inputStep], work, end: [] };
  const topic = JSON.stringify(target.topic);
  const refuse = { yaml: `broker: { refuse: { topic: ${topic}, error: ${topicError} } }` };
  const accept = { yaml: `broker: { accept: { topic: ${topic} } }` };
  return { start: 'request' in input ? [refuse, inputStep] : [inputStep, refuse], work, end: [accept] };
}

/** `events` is the live trace. */
function* followScript({ start, work, end }: OutageScript, events: readonly TraceEvent[]): Generator<ScriptAction> {
  yield* start;
  for (let round = 0; round < maxAttempts; round++) {
    for (const step of work) {
      for (let unit = 0; unit < unitsPerAttempt && countAttempts(events) < maxAttempts; unit++) {
        const firstEventIndex = events.length;
        yield step;
        const stepEvents = events.slice(firstEventIndex);
        if (countAttempts(stepEvents) > 0 || !stepEvents.some(isProgress)) break;
      }
    }
    yield outageMilliseconds / maxAttempts;
  }
  yield* end;
}

function countAttempts(events: readonly TraceEvent[]): number {
  return eventsOf(events, 'operation').filter(({ error }) => error?.code === topicError || error?.code === tableError)
    .length;
}

/** Adds a trigger, which also catches a write by a function or another trigger. The initial rows precede the outage. */
function withFailingTable(
  base: BaseScenario,
  { database, table }: Extract<OutageTarget, { table: string }>,
): BaseScenario {
  // A generated scenario has its schemas inline, even if the challenge includes them.
  const plainSource = writeScript(base, [{ step: present(findFirstInput(base.scenario), 'input').step }]);
  const path = ['databases', database, 'schema'];
  const schema = readScalar(plainSource, path) ?? '';
  const trigger = `
CREATE FUNCTION simulated_outage() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN RAISE EXCEPTION 'the disk is full' USING ERRCODE = '${tableError}'; END $$;
CREATE TRIGGER simulated_outage BEFORE INSERT OR UPDATE OR DELETE ON ${quoteTable(table, schema)} FOR EACH ROW
  WHEN (now() > '${isoInstant(scenarioStart)}' AND now() < '${isoInstant(scenarioStart + outageMilliseconds)}')
  EXECUTE FUNCTION simulated_outage();
`;
  const source = withBlocks(plainSource, [[path, `${schema}\n;${trigger}`]]);
  return { ...base, source, scenario: loadScript(source).scenario, branch: null };
}
