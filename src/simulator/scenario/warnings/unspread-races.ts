import { declaredName, listDeclared } from '../../../common/model/instance-name.ts';
import { listConditions } from '../../../common/model/survives.ts';
import type { Reader } from '../../../common/yaml/reader.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import type { Scenario } from '../scenario.ts';

/** The consumers of a fix challenge that run in several instances, which only ever read one partition together. */
export function listUnspreadConsumers({ challenge, survives = [], processes, topics, branches }: Scenario): string[] {
  if (challenge?.kind !== 'fix' || listConditions(survives).includes('races')) return [];
  const groups = branches.flatMap((branch) => branch.groups);
  return listDeclared(processes).flatMap(({ name, consumer }) => {
    const topicNames = groups.filter((group) => group.name === consumer?.group).flatMap(topicsOf);
    const readTopics = topics.filter((topic) => topicNames.includes(topic.name));
    if (readTopics.length !== 1 || readTopics[0]?.partitions !== 1) return [];
    const isDeclaredTwice = processes.filter((spec) => declaredName(spec) === name).length > 1;
    const races = [{ instances: [], partitions: null }, ...challenge.searches].filter(({ instances }) => {
      const count = instances.length > 0 ? (new Map(instances).get(name) ?? 1) : challenge.instanceCount;
      return isDeclaredTwice || count > 1;
    });
    return races.length > 0 && races.every(({ partitions }) => (partitions ?? 1) === 1) ? name : [];
  });
}

export function warnOfUnspreadRaces(scenario: Scenario, parsed: ParsedScenario, reader: Reader): void {
  const consumers = listUnspreadConsumers(scenario);
  for (const { name } of parsed.processes ?? [])
    if (consumers.includes(name.value))
      reader.report('records-never-race', parsed.challenge?.instances?.span ?? name.span, { process: name.value });
}
