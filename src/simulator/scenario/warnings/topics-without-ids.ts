import type { NewRecord } from '../../../common/model/record.ts';
import type { Reader } from '../../../common/yaml/reader.ts';
import { findMissingIds, type TopicContents } from '../../invariants/missing-ids.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import { constantPayload, isJson } from '../grammar/values.ts';
import { findByName } from '../link/symbol-table.ts';
import type { Scenario } from '../scenario.ts';
import type { StepPair } from './step-warnings.ts';
import { findEventId, withPlaceholders } from './written-ids.ts';

/** Warns about a topic in which no record has the event id that an invariant needs. */
export function warnOfTopicsWithoutIds(
  scenario: Scenario,
  steps: readonly StepPair[],
  parsed: ParsedScenario,
  reader: Reader,
): void {
  const { branches } = scenario;
  const missing = findMissingIds(predictTopicContents(scenario, steps), {
    groups: branches[0]?.groups ?? [],
    invariants: branches.flatMap(({ invariants }) => invariants),
    dataInvariants: branches.flatMap(({ dataInvariants }) => dataInvariants),
  });
  for (const args of missing) {
    const parsedTopic = parsed.topics?.find(({ name }) => name.value === args.topic);
    // A numeric `event_id` has its own warning.
    if (parsedTopic && args.guess !== args.place)
      reader.report('topic-without-ids', (parsedTopic.value['event-id'] ?? parsedTopic.name).span, args);
  }
}

function predictTopicContents({ topics, processes }: Scenario, steps: readonly StepPair[]): TopicContents[] {
  const recordsByTopic = new Map(
    topics.map(({ name, records = [] }): [string, Omit<NewRecord, 'partition'>[]] => [name, [...records]]),
  );
  // A program writes the id where the topic's configuration says, and a value that is a single expression may contain
  // anything.
  const topicsWithPossibleIds = new Set(processes.map(({ topic }) => topic));
  for (const { step } of steps) {
    if (step.action !== 'produce' && step.action !== 'enqueue') continue;
    const { topic, value } = step.record;
    recordsByTopic.get(topic)?.push(withPlaceholders(step.record, 'unknown'));
    const isInValue = findByName(topics, topic)?.eventId?.some((place) => place.startsWith('value')) ?? true;
    const isValueUnknown = !isJson(value) && constantPayload(value) === undefined;
    if (isInValue && isValueUnknown) topicsWithPossibleIds.add(topic);
  }
  return topics.map(({ name, eventId }) => {
    const records = recordsByTopic.get(name) ?? [];
    return {
      name,
      eventId,
      records,
      hasIds: topicsWithPossibleIds.has(name) || records.some((record) => findEventId(record, topics) !== null),
    };
  });
}
