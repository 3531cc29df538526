// Reads a branch as the inputs that a condition can repeat, copy or leave out.

import { isJsonObject, parseJson, stringifyJson } from '../../common/model/json.ts';
import { numberedRecord } from '../../common/model/numbered-record.ts';
import type { NewRecord } from '../../common/model/record.ts';
import type { Request } from '../../simulator/programs/ports.ts';
import { requestTexts } from '../../simulator/programs/request.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import { constantPayload } from '../../simulator/scenario/grammar/values.ts';
import { type BranchSpec, type Scenario, type Step, withBranchCode } from '../../simulator/scenario/scenario.ts';
import type { TopicSpec } from '../../simulator/scenario/setup.ts';
import { topicsOf } from '../../simulator/trace/world-event.ts';
import { isCrashOrRestart } from '../free-run/actor-plan.ts';
import { buildScript } from '../free-run/script.ts';
import { selectedBranch } from '../free-run/setup.ts';

export type Input = {
  /** The endpoint that gets the request, or the producer of the record. */
  readonly actor: string;
  /** The index of its step; `initial` for a record that its topic begins with, and `added` for a repeat or a copy. */
  readonly source: number | 'initial' | 'added';
} & ({ readonly request: Request } | { readonly record: NewRecord });

export interface Workload {
  /** With the code of the branch. */
  readonly scenario: Scenario;
  readonly branch: BranchSpec;
  /** Initial records first. A record with a `count` is listed as its first one. */
  readonly inputs: readonly Input[];
  /** The indexes of the actors' other steps, such as SQL. Every derived scenario keeps them. */
  readonly scriptedSteps: readonly number[];
}

export function readWorkload(base: BaseScenario): Workload {
  const branch = selectedBranch(base);
  const scenario = withBranchCode(base.scenario, branch);
  const scripts = [...buildScript(scenario, branch).steps.values()];
  const scriptedSteps = scripts
    .filter((script) => script.some((scripted) => !readRecord(scripted.step, scenario) && !isCrashOrRestart(scripted)))
    .flatMap((script) => script.map(({ index }) => index));
  const sentInputs = branch.steps.flatMap((step, source): Input[] => {
    if (step.action === 'run' && step.request) return [{ actor: step.actor, source, request: step.request }];
    const record = readRecord(step, scenario);
    return record && 'actor' in step && !scriptedSteps.includes(source) ? [{ actor: step.actor, source, record }] : [];
  });
  const actor = nameProducer(scenario);
  const initialInputs = scenario.topics
    .flatMap((topic) => listUnreadRecords(topic, branch))
    .map((record): Input => ({ actor, source: 'initial', record }));
  return { scenario, branch, inputs: [...initialInputs, ...sentInputs], scriptedSteps };
}

/** Returns null unless the step only sends a record without expressions. */
function readRecord(step: Step, { topics }: Scenario): NewRecord | null {
  if (step.action !== 'produce' || step.each || step.unless) return null;
  const { topic, partition, key, value, headers } = step.record;
  const parts = [partition, key, value, ...headers.map(([, header]) => header)];
  if (parts.some((part) => constantPayload(part) === undefined)) return null;
  const record: NewRecord = {
    topic,
    partition: partition && Number(constantPayload(partition)),
    key: constantPayload(key) ?? null,
    value: constantPayload(value) ?? null,
    headers: headers.map(([name, header]) => [name, constantPayload(header) ?? null]),
  };
  return numberedRecord(record, 1, step.count, topics.find(({ name }) => name === topic)?.eventId);
}

/** The initial records that every group of the topic will certainly read. The others are history, not input. */
function listUnreadRecords({ name, records = [], partitions, eventId }: TopicSpec, branch: BranchSpec): NewRecord[] {
  const groups = branch.groups.filter((group) => topicsOf(group).includes(name));
  const allPartitions = Array.from({ length: partitions }, (_, partition) => partition);
  const knownEnds = new Map<number, number>();
  const isRead = (partition: number) =>
    groups.every(({ committed, reset }) => {
      const start = committed.find((offset) => (offset.topic ?? name) === name && offset.partition === partition);
      return start ? start.offset <= (knownEnds.get(partition) ?? 0) : reset === 'earliest';
    });
  return records.flatMap((record) => {
    const partition = partitions === 1 ? 0 : record.partition;
    const isInput = groups.length > 0 && (partition === null ? allPartitions.every(isRead) : isRead(partition));
    if (partition !== null) knownEnds.set(partition, (knownEnds.get(partition) ?? 0) + record.count);
    return isInput ? numberedRecord(record, 1, record.count, eventId) : [];
  });
}

export function nameProducer({ processes, actors }: Scenario): string {
  const takenNames = [...actors.map(({ name }) => name), ...processes.map((spec) => spec.instanceOf ?? spec.name)];
  let name = 'producer';
  for (let number = 2; takenNames.includes(name); number++) name = `producer${number}`;
  return name;
}

export function repeatOf(input: Input): Input {
  return { ...input, source: 'added' };
}

/** The fields of a request, or of a record's JSON value. */
export function fieldsOf(input: Input): Readonly<Record<string, unknown>> {
  const fields = 'request' in input ? requestTexts(input.request) : parseJson(input.record.value);
  return isJsonObject(fields) ? fields : {};
}

/** The steps that send these inputs, with the actors' scripts in their places. Initial records need no step. */
export function toSteps({ scriptedSteps }: Workload, inputs: readonly Input[]): ScheduledStep[] {
  const remaining = scriptedSteps.toSorted((one, other) => one - other);
  const takeScriptBefore = (end: number) =>
    remaining.splice(0, remaining.findLastIndex((index) => index < end) + 1).map((step) => ({ step }));
  const steps = inputs.flatMap((input) => {
    if (input.source === 'initial') return [];
    return input.source === 'added' ? toStep(input) : [...takeScriptBefore(input.source), toStep(input)];
  });
  return [...steps, ...takeScriptBefore(Number.POSITIVE_INFINITY)];
}

export function toStep(input: Input): ScheduledStep {
  if ('request' in input) return { run: input.actor, request: input.request };
  if (typeof input.source === 'number') return { step: input.source };
  const { topic, partition, key, value, headers } = input.record;
  const json = parseJson(value);
  // In a mapping, a number such as `1.50` would become a string, and other spacing would be lost.
  const isPlainObject = isJsonObject(json) && stringifyJson(json) === value && JSON.stringify(json) === value;
  const record = {
    topic,
    ...(partition !== null && { partition }),
    ...(key !== null && { key }),
    ...(headers.length > 0 && { headers: headers.map(([name, header]) => ({ [name]: header })) }),
    value: isPlainObject ? json : value,
  };
  const escapedRecord = JSON.stringify(record).replaceAll('${', () => '$${');
  return { yaml: `${input.actor}: { produce: ${escapedRecord} }` };
}
