import { actorStepTraits, canStandAlone } from '../../../common/model/actor-step-traits.js';
import { ACTOR_STEPS, type ActorStep, WORLD_STEPS, type WorldStep } from '../../../common/model/names.js';
import { toCurrentName } from '../../../simulator/scenario/former-names.js';
import { guestName } from '../../../simulator/scenario/generate/scenario-yaml.js';
import type { Scenario } from '../../../simulator/scenario/scenario.js';
import { findOperation, splitModifiers } from './typed-modifiers.js';

export type Verb = WorldStep | ActorStep;

export interface TypedStep {
  /** The line in the scenario language. */
  readonly yaml: string;
  /** Null if the line has no known verb; `yaml` is then the line itself. */
  readonly verb: Verb | null;
}

/** The partition to use if the user gives only an offset; null if it is ambiguous. */
export type DefaultPartition = (consumer: string) => number | null;

const synonyms: readonly (readonly [Verb, ...string[]])[] = [
  ['run', 'step', 'process', 'handle'],
  ['crash', 'kill', 'stop'],
  ['restart', 'start', 'reboot'],
  ['thaw', 'unfreeze'],
  ['kill-session', 'disconnect'],
  ['advance', 'wait', 'sleep'],
  ['produce', 'send', 'publish'],
  ['fetch', 'poll', 'consume', 'read'],
];

export const verbs: ReadonlyMap<string, Verb> = new Map([
  ...[...WORLD_STEPS, ...ACTOR_STEPS].map((verb) => [verb, verb] as const),
  ...synonyms.flatMap(([verb, ...others]) => others.map((word) => [word, verb] as const)),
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
const nodeChanges = new Map(Object.entries({ crash: 'stop', restart: 'start', freeze: 'stall', thaw: 'catch-up' }));

/**
 * Translates a typed line, `[actor] verb [object][, modifiers]` or SQL, into a step. The scenario grammar validates the
 * result later.
 */
export function readStep(typed: string, scenario: Scenario, partitionOf: DefaultPartition): TypedStep {
  const line = typed.replace(/^-\s+/, '').replace(/^[\w-]+/, (word) => toCurrentName(word, scenario));
  const [actor, rest] = splitActor(line, scenario);
  const [written, text] = splitVerb(rest, actor !== null && onlyProduces(actor, scenario));
  const processVerb = written === 'pause' ? 'freeze' : 'thaw';
  const verb = targetsProcess(written, actor, text, scenario) ? processVerb : written;
  if (verb === null && actor === null) return { yaml: line, verb };
  if (verb === 'say') return { yaml: splitModifiers(`say: ${text}`, false).join('\n'), verb };
  const [action, ...modifiers] = splitModifiers(` ${text}`, verb === 'sql' || (verb === null && !text.startsWith('{')));
  const step = (yaml: string) => ({ yaml: [yaml, ...modifiers].join('\n'), verb });
  if (verb === null) return step(`${actor}:${action}`);
  if (verb === 'sql') return step(`${actor ?? guestName}: ${JSON.stringify(action.trim())}`);
  // Drop a trailing semicolon, and the `-9` of `kill -9 history`.
  const object = action
    .trim()
    .replace(/;$/, '')
    .replace(/^-9 (?=[a-z][\w.-]*$)/i, '');
  if (WORLD_STEPS.some((stepName) => stepName === verb))
    return step(worldStepYaml(verb, toCurrentName(`${actor ?? ''} ${object}`.trim(), scenario), scenario));
  const name = actor ?? defaultActor(verb, scenario);
  if (object === '' && canStandAlone(verb)) return step(`${name}: ${verb}`);
  return step(`${name}: { ${verb}: ${operandYaml(verb, object, scenario, partitionOf(name))} }`);
}

/**
 * `pause history` and `history: pause` freeze the process. For an actor or a partition, `pause` is the Kafka consumer
 * operation.
 */
function targetsProcess(verb: Verb | null, actor: string | null, object: string, { processes }: Scenario): boolean {
  const isActor = actor !== null && !processes.some(({ name }) => name === actor);
  return (verb === 'pause' || verb === 'resume') && !isActor && !/^(?:\{|partition\b|topic\b)/.test(object);
}

/** Whether `commit transaction` can only mean Kafka's transaction. */
function onlyProduces(name: string, { actors }: Scenario): boolean {
  const actor = actors.find((candidate) => candidate.name === name);
  return actor?.producer['transactional.id'] !== undefined && Object.keys(actor.sessions).length === 0;
}

export function transactionalActors({ actors }: Scenario): Scenario['actors'] {
  return actors.filter(({ producer }) => producer['transactional.id'] !== undefined);
}

function defaultActor(verb: Verb, scenario: Scenario): string {
  if (consumerVerbs.includes(verb)) return guestName;
  return (transactionVerbs.includes(verb) && transactionalActors(scenario)[0]?.name) || 'publisher';
}

function splitActor(line: string, { processes, actors }: Scenario): [actor: string | null, rest: string] {
  const [, word = '', colon, rest = ''] = /^([\w.-]+)(?:(:)\s*|\s+)(.+)$/s.exec(line) ?? [];
  const isName = [...processes, ...actors, { name: guestName }, { name: 'publisher' }].some(
    ({ name }) => name === word.split('.')[0],
  );
  const isVerb = splitVerb(line)[0] !== null;
  // A producer needs no definition, so any word may be its name.
  const isActor = colon ? isName || !isVerb || /^\{\s*produce\b/.test(rest) : isName && splitVerb(rest)[0] !== null;
  return isActor ? [word, rest] : [null, line];
}

/** Tries two-word verbs first, so that `commit offset` and `delete records` are not taken for SQL. */
function splitVerb(text: string, hasNoSql = false): [verb: Verb | null, rest: string] {
  const [, first, second, afterTwo = ''] = /^([a-z]+)[\s_-]+([a-z]+)(?![\w-]):?(.*)$/is.exec(text) ?? [];
  const twoWordVerb = verbs.get(`${first}-${second}`.toLowerCase());
  const isSql = /^(?:begin|commit|abort)\s+transaction\b/i.test(text) && !hasNoSql;
  if (twoWordVerb && !isSql) return [twoWordVerb, afterTwo.trim()];
  if (sqlStart.test(text) || /^fetch\s.*\b(?:from|in)\s+\w+;?$/i.test(text)) return ['sql', text];
  const [, word = '', afterOne = ''] = /^([a-z]+)(?![\w-]):?(.*)$/is.exec(text) ?? [];
  const verb = verbs.get(word.toLowerCase());
  return verb ? [verb, afterOne.trim()] : [null, text];
}

function worldStepYaml(verb: Verb, object: string, { processes, branches }: Scenario): string {
  if (object === 'broker' && verb === 'crash') return 'broker: down';
  if (object === 'broker' && verb === 'restart') return 'broker: up';
  const [, node] = /^broker\s+(\d+)$/.exec(object) ?? [];
  if (node && nodeChanges.has(verb)) return `broker: { ${nodeChanges.get(verb)}: ${node} }`;
  const [, change, target] = /^([a-z]+(?:[ -][a-z]+)??)\s+([\w.-]+)$/.exec(object) ?? [];
  if (verb === 'broker' && change) return `broker: { ${change.replace(' ', '-')}: ${target} }`;
  if (verb === 'advance')
    return `advance: ${object.replace(/^(\d+)\s*(?:(ms)|(s)(?:ec(?:ond)?s?)?|(m)(?:in(?:ute)?s?)?|(h)(?:ours?)?|(d)(?:ays?)?)$/, '$1$2$3$4$5$6')}`;
  const [, name, until, occurrence] = /^(?:([\w.-]+),?\s+)?until:?\s+([a-z -]+?)(?:\s+(\d+))?$/i.exec(object) ?? [];
  if (verb === 'run' && until) {
    const operation = findOperation(until) ?? until;
    const untilYaml = occurrence ? `{ operation: ${operation}, occurrence: ${occurrence} }` : operation;
    return `run: { process: ${name ?? onlyName(processes)}, until: ${untilYaml} }`;
  }
  const groups = verb === 'rebalance' ? (branches[0]?.groups ?? []) : [];
  const candidates = processVerbs.includes(verb) ? processes : groups;
  return `${verb}: ${withBraces(object) || onlyName(candidates)}`;
}

function operandYaml(verb: Verb, object: string, { events }: Scenario, defaultPartition: number | null): string {
  if (verb === 'produce' || verb === 'enqueue') {
    const [, event, count] = /^(\S+)\s+(?:x\s*)?(\d+)(?: times)?$/.exec(object) ?? [];
    return count ? `{ event: ${event}, count: ${count} }` : withBraces(object) || onlyName(events);
  }
  const partitionPattern = /,?\s*\(?(?:(?:on|in|from|for)\s+)?partition:?\s+(\d+)\)?,?/;
  const topicPattern = /,?\s*(?:(?:on|in|of|from|for)\s+)?topic:?\s+([\w.-]+),?/;
  const partition = partitionPattern.exec(object)?.[1];
  const topic = topicPattern.exec(object)?.[1];
  const [isPlain, number] =
    /^\s*(?:to\s+)?(?:offset:?\s+)?(-?\d*)\s*$/.exec(
      ` ${object.replace(partitionPattern, '').replace(topicPattern, '')}`,
    ) ?? [];
  const mapping = (fields: Readonly<Record<string, string | number | null | undefined>>) =>
    `{ ${Object.entries(fields)
      .flatMap(([key, value]) => (value == null || value === '' ? [] : `${key}: ${value}`))
      .join(', ')} }`;
  const selects = verb === 'fetch' || ((verb === 'pause' || verb === 'resume') && !number);
  if (selects && isPlain && (partition || topic)) return mapping({ max: number, partition, topic });
  if (!['commit-offset', 'send-offsets', 'seek'].includes(verb) || !number) return withBraces(object);
  return mapping({ offset: number, partition: partition ?? defaultPartition, topic });
}

function withBraces(object: string): string {
  return /^[\w-]+:\s/.test(object) ? `{ ${object} }` : object;
}

function onlyName([only, ...others]: readonly { readonly name: string }[]): string {
  return only && others.length === 0 ? only.name : '';
}
