import type { Diagnostic } from '../../common/model/diagnostic.ts';
import { FAULT_KINDS, takesValue } from '../../common/model/fault.ts';
import type { Language } from '../../common/model/text.ts';
import { findSimilarNames } from '../../common/yaml/nearest.ts';
import { explainStepFailure } from '../../explore/error-texts.ts';
import type { ManualRunFailure } from '../../explore/stepping/manual-run.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { maxSendsInUnit } from '../../simulator/scenario/max-sends.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { processVerbs, sqlKeywords, transactionalActors, transactionVerbs, type Verb, verbs } from './typed-step.ts';

type Examples = { [Key in Verb | 'fault' | 'until']?: string | undefined };

/** Example lines that use the scenario's names. They prefer a process that `line` mentions. */
export function buildExamples(scenario: Scenario, line = ''): Examples {
  const { processes, actors, events, topics, branches, databases } = scenario;
  const producer = transactionalActors(scenario)[0]?.name;
  const consumer = [...processes, ...actors].find((actor) => actor.consumer)?.name;
  const firstGroup = branches[0]?.groups[0];
  // A group with several topics needs the topic too.
  const partitionClause = firstGroup?.topics ? `partition 0 topic ${firstGroup.topic}` : 'partition 0';
  const exampleProcess = processes.find(({ name }) => line.split(/[\s,:]/).includes(name)) ?? processes[0];
  const name = (exampleProcess ?? actors[0])?.name;
  const event = events[0]?.name;
  const topic = topics[0]?.name;
  const group = firstGroup?.name;
  const operation =
    exampleProcess &&
    (['produce', 'commit', 'fetch'] as const).find((operation) => maxSendsInUnit(exampleProcess, operation) !== 0);
  const replica = databases.find((database) => database.replica !== null)?.name;
  return {
    ...Object.fromEntries(processVerbs.map((verb) => [verb, name && `${verb} ${name}`])),
    ...Object.fromEntries(transactionVerbs.map((verb) => [verb, producer && `${producer}: ${verb}`])),
    'send-offsets': producer && `${producer}: send-offsets 1 ${partitionClause}`,
    pause: consumer && `${consumer}: pause ${partitionClause}`,
    resume: consumer && `${consumer}: resume ${partitionClause}`,
    run: exampleProcess && `run ${name}`,
    until: operation && `run ${name} until ${operation}`,
    fault: operation ? `run ${name}, fault: ${operation} lost-reply` : event && `produce ${event}, fault: lost-reply`,
    produce: event && `produce ${event}`,
    enqueue: event && `enqueue ${event} as queued`,
    ack: 'ack queued',
    nack: 'nack queued',
    fetch: group && 'fetch',
    'commit-offset': group && `commit offset 1 ${partitionClause}`,
    seek: group && `seek 0 ${partitionClause}`,
    rebalance: group && `rebalance ${group}`,
    'reset-offsets': group && `reset-offsets ${group} to earliest`,
    replay: replica && `replay ${replica}`,
    'add-partitions': topic && `add-partitions topic: ${topic}, partitions: ${(topics[0]?.partitions ?? 0) + 1}`,
    'delete-records': topic && `delete-records topic: ${topic}, partition: 0, before: 1`,
    advance: 'advance 5s',
    broker: topics.some(({ replicas }) => replicas) ? 'broker stop 1' : 'broker down',
    say: 'say "..."',
  };
}

/** Explains why a typed line was rejected, and what to type instead. */
export function explainRejectedLine(
  line: string,
  verb: Verb | null,
  failure: ManualRunFailure,
  scenario: Scenario,
  lang: Language,
): string[] {
  const { notUnderstood, didYouMean, forExample, seeHelp } = simulatorMessages().sandbox;
  const looksLikeYamlStep = /^(?:- )?(?:\{|[\w.-]+:)/.test(line) && !/^fault\b/.test(line);
  const isUnknown = verb === null && !looksLikeYamlStep;
  const reasons = isUnknown ? [notUnderstood(line)] : explainStepFailure(failure, lang).split('\n');
  const mentionsFault = /\b(?:fault|lost-|crash-|late-)/.test(line);
  const corrected = isUnknown ? correctVerb(line, scenario) : correctName(line, failure.problems);
  if (corrected !== null) return [...reasons, didYouMean(corrected)];
  // These messages already say what to do instead.
  if (failure.refused || failure.problems.some(({ code }) => code === 'refused-statement')) return reasons;
  const examples = buildExamples(scenario, line);
  const faultWithValue = new RegExp(`\\b(?:${FAULT_KINDS.filter(takesValue).join('|')})\\b`).exec(line)?.[0];
  const code = examples.fault?.includes('commit lost') ? '40001' : 'TOPIC_AUTHORIZATION_FAILED';
  const faultValue = faultWithValue === 'error' ? code : '5s';
  if (faultWithValue) examples.fault = examples.fault?.replace('lost-reply', `${faultWithValue} ${faultValue}`);
  let exampleKey: keyof typeof examples;
  if (mentionsFault) exampleKey = 'fault';
  else if (/\buntil\b/.test(line)) exampleKey = 'until';
  else exampleKey = verb ?? 'run';
  const example = examples[exampleKey];
  if (!example) return [...reasons, seeHelp];
  return isUnknown ? [...reasons, forExample(example), seeHelp] : [...reasons, forExample(example)];
}

function correctVerb(line: string, { processes, events }: Scenario): string | null {
  if (processes.some(({ name }) => name === line)) return `run ${line}`;
  if (events.some(({ name }) => name === line)) return `produce ${line}`;
  const [word = ''] = line.split(/\s/);
  const knownWords = [...verbs.keys(), ...Object.keys(simulatorMessages().sandbox.commands), ...sqlKeywords];
  // Any two short words are close to each other; a typo rarely hits the first letter.
  const [suggestion] = findSimilarNames(
    word,
    knownWords.filter((knownWord) => knownWord[0] === word[0]?.toLowerCase()),
  );
  return suggestion ? suggestion + line.slice(word.length) : null;
}

function correctName(line: string, [problem]: readonly Diagnostic[]): string | null {
  if (problem?.code !== 'unknown-name' && problem?.code !== 'unknown-key') return null;
  const unknownName = problem.code === 'unknown-name' ? problem.args.name : problem.args.key;
  const [suggestion] = problem.args.nearest;
  const corrected = line.replaceAll(/[\w.-]+/g, (word) => (word === unknownName ? (suggestion ?? word) : word));
  return corrected === line ? null : corrected;
}
