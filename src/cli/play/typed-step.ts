import { actorStepTraits, canStandAlone } from '../../common/model/actor-step-traits.ts';
import { ACTOR_STEPS, type ActorStep, WORLD_STEPS, type WorldStep } from '../../common/model/names.ts';
import { toCurrentName } from '../../simulator/scenario/former-names.ts';
import { guestName } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { findOperation, splitModifiers } from './typed-modifiers.ts';

export type Verb = WorldStep | ActorStep;

export interface TypedStep {
  /** The line in the scenario language. */
  readonly yaml: string;
  /** Null if the line has no known verb; `yaml` is then the line itself. */
  readonly verb: Verb | null;
}

/** The partition to use if the user gives only an offset; null if it is ambiguous. */
export type DefaultPartition = (consumer: string) => number | null;

const synonyms = new Map<Verb, readonly string[]>([
  ['run', ['step', 'process', 'handle']],
  ['crash', ['kill']],
  ['stop', ['shutdown']],
  ['restart', ['reboot']],
  ['thaw', ['unfreeze']],
  ['kill-session', ['disconnect']],
  ['advance', ['wait', 'sleep']],
  ['produce', ['send', 'publish']],
  ['fetch', ['poll', 'consume', 'read']],
]);

export const verbs: ReadonlyMap<string, Verb> = new Map([
  ...[...WORLD_STEPS, ...ACTOR_STEPS].map((verb) => [verb, verb] as const),
  ...[...synonyms].flatMap(([verb, others]) => others.map((word) => [word, verb] as const)),
]);

export const sqlKeywords = [
  'select',
  'insert',
  'update',
  'delete',
  'with',
  'values',
  'table',
  'merge',
  'truncate',
  'begin',
  'commit',
  'rollback',
  'savepoint',
  'release',
  'lock',
  'show',
  'set',
  'explain',
  'create',
  'alter',
  'drop',
  'end',
  'abort',
  'do',
  'call',
  'declare',
  'reset',
  'analyze',
  'vacuum',
  'copy',
  'grant',
  'start transaction',
];
const sqlStart = new RegExp(`^(?:${sqlKeywords.join('|')})(?![\\w:-])`, 'i');

export const processVerbs: readonly Verb[] = [
  'run',
  'start',
  'stop',
  'crash',
  'restart',
  'freeze',
  'thaw',
  'kill-session',
  'recreate-slot',
];
const consumerVerbs: readonly Verb[] = ACTOR_STEPS.filter((name) => actorStepTraits[name].client === 'consumer');
export const transactionVerbs: readonly Verb[] = ACTOR_STEPS.filter(
  (name) => actorStepTraits[name].client === 'transactional-producer',
);
const brokerChangeByVerb = new Map(
  Object.entries({ crash: 'stop', restart: 'start', freeze: 'stall', thaw: 'catch-up' }),
);

/** SQL's `FETCH ... FROM cursor`, as opposed to the consumer's `fetch`. */
const cursorFetchPattern = /^fetch\s.*\b(?:from|in)\s+\w+;?$/i;
/** `history: rest` or `history rest`. */
const actorPrefixPattern = /^([\w.-]+)(?:(:)\s*|\s+)(.+)$/s;
const twoWordVerbPattern = /^([a-z]+)[\s_-]+([a-z]+)(?![\w-]):?(.*)$/is;
const oneWordVerbPattern = /^([a-z]+)(?![\w-]):?(.*)$/is;
/** The `-9` of `kill -9 history`. */
const killSignalPattern = /^-9 (?=[a-z][\w.-]*$)/i;
/** `stop 1` or `catch up 2`. */
const brokerChangePattern = /^([a-z]+(?:[ -][a-z]+)??)\s+([\w.-]+)$/;
/** `5 seconds` or `2 min`. Captures the number, and the short unit in one of the other groups. */
const durationPattern = /^(\d+)\s*(?:(ms)|(s)(?:ec(?:ond)?s?)?|(m)(?:in(?:ute)?s?)?|(h)(?:ours?)?|(d)(?:ays?)?)$/;
/** `history until commit 2`. The process and the occurrence are optional. */
const untilPattern = /^(?:([\w.-]+),?\s+)?until:?\s+([a-z -]+?)(?:\s+(\d+))?$/i;
/** `billing to earliest`. The group is optional. */
const resetPattern = /^(?:(?!to )([\w.-]+)\s+)?(?:to\s+)?(\w+)$/;
/** `order x3` or `order 3 times`. */
const repeatedEventPattern = /^(\S+)\s+(?:x\s*)?(\d+)(?: times)?$/;
/** `5`, `to offset 5`, or nothing. */
const optionalNumberPattern = /^\s*(?:to\s+)?(?:offset:?\s+)?(-?\d*)\s*$/;

/**
 * Translates a typed line, `[actor] verb [object][, modifiers]` or SQL, into a step. The scenario grammar validates the
 * result later.
 */
export function readStep(typed: string, scenario: Scenario, findDefaultPartition: DefaultPartition): TypedStep {
  const withoutListDash = typed.replace(/^-\s+/, '');
  const line = withoutListDash.replace(/^[\w-]+/, (word) => toCurrentName(word, scenario));
  const { actor, rest } = splitActor(line, scenario);
  const hasNoSql = actor !== null && isProducerOnly(actor, scenario);
  const { verb: typedVerb, rest: text } = splitVerb(rest, hasNoSql);
  const processVerb = typedVerb === 'pause' ? 'freeze' : 'thaw';
  const verb = targetsProcess(typedVerb, actor, text, scenario) ? processVerb : typedVerb;
  if (verb === null && actor === null) return { yaml: line, verb };
  if (verb === 'say') return { yaml: splitModifiers(`say: ${text}`, false).join('\n'), verb };
  const mayBeSql = verb === 'sql' || (verb === null && !text.startsWith('{'));
  const [action, ...modifiers] = splitModifiers(` ${text}`, mayBeSql);
  const withModifiers = (yaml: string) => ({ yaml: [yaml, ...modifiers].join('\n'), verb });
  if (verb === null) return withModifiers(`${actor}:${action}`);
  if (verb === 'sql') return withModifiers(`${actor ?? guestName}: ${JSON.stringify(action.trim())}`);
  const operand = action.trim().replace(/;$/, '').replace(killSignalPattern, '');
  if (WORLD_STEPS.some((stepName) => stepName === verb))
    return withModifiers(worldStepYaml(verb, toCurrentName(`${actor ?? ''} ${operand}`.trim(), scenario), scenario));
  const name = actor ?? defaultActor(verb, scenario);
  if (operand === '' && canStandAlone(verb)) return withModifiers(`${name}: ${verb}`);
  return withModifiers(`${name}: { ${verb}: ${operandYaml(verb, operand, scenario, findDefaultPartition(name))} }`);
}

/**
 * `pause history` and `history: pause` freeze the process. For an actor or a partition, `pause` is the Kafka consumer
 * operation.
 */
function targetsProcess(verb: Verb | null, actor: string | null, operand: string, { processes }: Scenario): boolean {
  const isActor = actor !== null && !processes.some(({ name }) => name === actor);
  const namesPartition = /^(?:\{|partition\b|topic\b)/.test(operand);
  return (verb === 'pause' || verb === 'resume') && !isActor && !namesPartition;
}

/** Whether `commit transaction` can only mean Kafka's transaction. */
function isProducerOnly(name: string, { actors }: Scenario): boolean {
  const actor = actors.find((candidate) => candidate.name === name);
  return actor?.producer['transactional.id'] !== undefined && Object.keys(actor.sessions).length === 0;
}

export function transactionalActors({ actors }: Scenario): Scenario['actors'] {
  return actors.filter(({ producer }) => producer['transactional.id'] !== undefined);
}

function defaultActor(verb: Verb, scenario: Scenario): string {
  if (consumerVerbs.includes(verb)) return guestName;
  const producer = transactionVerbs.includes(verb) ? transactionalActors(scenario)[0] : undefined;
  return producer?.name || 'publisher';
}

function splitActor(line: string, { processes, actors }: Scenario): { actor: string | null; rest: string } {
  const [, word = '', colon, rest = ''] = actorPrefixPattern.exec(line) ?? [];
  const isKnownName = [...processes, ...actors, { name: guestName }, { name: 'publisher' }].some(
    ({ name }) => name === word.split('.')[0],
  );
  const startsWithVerb = (text: string) => splitVerb(text).verb !== null;
  // A producer needs no definition, so any word may be its name.
  const mayBeProducer = !startsWithVerb(line) || /^\{\s*produce\b/.test(rest);
  const isActor = colon ? isKnownName || mayBeProducer : isKnownName && startsWithVerb(rest);
  return isActor ? { actor: word, rest } : { actor: null, rest: line };
}

/** Tries two-word verbs first, so that `commit offset` and `delete records` are not taken for SQL. */
function splitVerb(text: string, hasNoSql = false): { verb: Verb | null; rest: string } {
  const [, first, second, afterTwoWords = ''] = twoWordVerbPattern.exec(text) ?? [];
  const twoWordVerb = verbs.get(`${first}-${second}`.toLowerCase());
  const isSql = /^(?:begin|commit|abort)\s+transaction\b/i.test(text) && !hasNoSql;
  if (twoWordVerb && !isSql) return { verb: twoWordVerb, rest: afterTwoWords.trim() };
  if (sqlStart.test(text) || cursorFetchPattern.test(text)) return { verb: 'sql', rest: text };
  const [, word = '', afterOneWord = ''] = oneWordVerbPattern.exec(text) ?? [];
  const verb = verbs.get(word.toLowerCase());
  return verb ? { verb, rest: afterOneWord.trim() } : { verb: null, rest: text };
}

/** Only a process starts and stops gracefully. For an actor or a broker, these words mean the abrupt steps. */
const abruptVerbs: Partial<Record<Verb, Verb>> = { start: 'restart', stop: 'crash' };

function worldStepYaml(typedVerb: Verb, operand: string, { processes, actors, branches }: Scenario): string {
  const isAbrupt = /^broker\b/.test(operand) || [...actors, { name: guestName }].some(({ name }) => name === operand);
  const verb = (isAbrupt && abruptVerbs[typedVerb]) || typedVerb;
  if (operand === 'broker' && verb === 'crash') return 'broker: down';
  if (operand === 'broker' && verb === 'restart') return 'broker: up';
  const [, node] = /^broker\s+(\d+)$/.exec(operand) ?? [];
  if (node && brokerChangeByVerb.has(verb)) return `broker: { ${brokerChangeByVerb.get(verb)}: ${node} }`;
  const [, change, target] = brokerChangePattern.exec(operand) ?? [];
  if (verb === 'broker' && change) return `broker: { ${change.replace(' ', '-')}: ${target} }`;
  const numberAndShortUnit = '$1$2$3$4$5$6';
  if (verb === 'advance') return `advance: ${operand.replace(durationPattern, numberAndShortUnit)}`;
  const [, name, until, occurrence] = untilPattern.exec(operand) ?? [];
  if (verb === 'run' && until === 'idle' && (name === 'all' || (!name && processes.length > 1)))
    return 'run: { until: idle }';
  if (verb === 'run' && until) {
    const operation = findOperation(until) ?? until;
    const untilYaml = occurrence ? `{ operation: ${operation}, occurrence: ${occurrence} }` : operation;
    return `run: { process: ${name ?? onlyName(processes)}, until: ${untilYaml} }`;
  }
  const [, group, resetTarget] = resetPattern.exec(operand) ?? [];
  if (verb === 'reset-offsets' && resetTarget)
    return `reset-offsets: { group: ${group ?? onlyName(branches[0]?.groups ?? [])}, to: ${resetTarget} }`;
  const groups = verb === 'rebalance' ? (branches[0]?.groups ?? []) : [];
  const candidates = processVerbs.includes(verb) ? processes : groups;
  return `${verb}: ${withBraces(operand) || onlyName(candidates)}`;
}

function operandYaml(verb: Verb, operand: string, { events }: Scenario, defaultPartition: number | null): string {
  if (verb === 'produce' || verb === 'enqueue') {
    const [, event, count] = repeatedEventPattern.exec(operand) ?? [];
    return count ? `{ event: ${event}, count: ${count} }` : withBraces(operand) || onlyName(events);
  }
  const partitionPattern = /,?\s*\(?(?:(?:on|in|from|for)\s+)?partition:?\s+(\d+)\)?,?/;
  const topicPattern = /,?\s*(?:(?:on|in|of|from|for)\s+)?topic:?\s+([\w.-]+),?/;
  const partition = partitionPattern.exec(operand)?.[1];
  const topic = topicPattern.exec(operand)?.[1];
  const remainder = ` ${operand.replace(partitionPattern, '').replace(topicPattern, '')}`;
  const numberMatch = optionalNumberPattern.exec(remainder);
  const number = numberMatch?.[1];

  const isPauseOrResume = verb === 'pause' || verb === 'resume';
  const selectsPartition = verb === 'fetch' || (isPauseOrResume && !number);
  if (selectsPartition && numberMatch && (partition || topic)) return flowMapping({ max: number, partition, topic });
  if (!['commit-offset', 'send-offsets', 'seek'].includes(verb) || !number) return withBraces(operand);
  return flowMapping({ offset: number, partition: partition ?? defaultPartition, topic });
}

/** A YAML mapping on one line, without the empty fields. */
function flowMapping(fields: Readonly<Record<string, string | number | null | undefined>>): string {
  const entries = Object.entries(fields).filter(([, value]) => value != null && value !== '');
  return `{ ${entries.map(([key, value]) => `${key}: ${value}`).join(', ')} }`;
}

function withBraces(operand: string): string {
  const startsWithKey = /^[\w-]+:\s/.test(operand);
  return startsWithKey ? `{ ${operand} }` : operand;
}

function onlyName([only, ...others]: readonly { readonly name: string }[]): string {
  return only && others.length === 0 ? only.name : '';
}
