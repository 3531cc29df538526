// Reads `OPERATION [CONDITION ...]: FAULT [N times]`. `ruleText` in src/output/report/serve writes the same form.

import { UsageError } from '../../app/errors.js';
import { formatDuration, parseDuration } from '../../common/base/time.js';
import { KAFKA_OPERATIONS, TRANSACTION_OPERATIONS } from '../../common/model/names.js';
import type { ServeRule } from '../../output/report/serve/rule-text.js';
import type { ServeWording } from '../../output/wording/en/serve.js';
import { injectableErrors } from '../../servers/kafka/errors.js';
import type { WireFault } from '../../servers/wire/armed-faults.js';
import type { FaultRule, PortOperation } from '../../servers/wire/kafka/faults/fault-rule.js';

type RuleMessages = ServeWording['wrongRule'];
type Condition = Exclude<keyof FaultRule, 'operation' | 'fault' | 'times' | 'picks'>;

export const LINK_FAULTS = ['lost-request', 'lost-reply', 'error', 'delay', 'late-reply'] as const;

export const OPERATIONS = [...KAFKA_OPERATIONS, ...TRANSACTION_OPERATIONS, 'commit'] as const;

/** A rule can also inject the errors of a leader change into a fetch, which a scenario causes by stopping a broker. */
export const ruleErrors = {
  ...injectableErrors,
  fetch: [
    ...injectableErrors.fetch,
    'FENCED_LEADER_EPOCH',
    'NOT_LEADER_OR_FOLLOWER',
    'UNKNOWN_LEADER_EPOCH',
    'UNKNOWN_TOPIC_OR_PARTITION',
  ],
} as const;

export const maxHoldMilliseconds = 3_600_000;

/** Classes 00 to 02 are not errors. */
export const errorSqlState = /^(?!0[0-2])[0-9A-Z]{5}$/;

const conditionsByWord = new Map<string, Condition>([
  ['to', 'topic'],
  ['from', 'topic'],
  ['of', 'topic'],
  ['topic', 'topic'],
  ['partition', 'partition'],
  ['past', 'pastOffset'],
  ['group', 'group'],
  ['client', 'clientId'],
]);

const offsetConditions = {
  topic: 'of TOPIC',
  partition: 'partition N',
  pastOffset: 'past OFFSET',
  group: 'group ID',
  clientId: 'client ID',
};

/** The conditions that each operation supports, with their syntax. */
export const conditionForms: Readonly<Record<PortOperation, Partial<Record<Condition, string>>>> = {
  produce: { topic: 'to TOPIC', partition: 'partition N', clientId: 'client ID' },
  fetch: { topic: 'from TOPIC', partition: 'partition N', pastOffset: 'past OFFSET', clientId: 'client ID' },
  'commit-offset': offsetConditions,
  join: { group: 'group ID', clientId: 'client ID' },
  leave: { group: 'group ID', clientId: 'client ID' },
  'init-transactions': { clientId: 'client ID' },
  'send-offsets': offsetConditions,
  'commit-transaction': { clientId: 'client ID' },
  'abort-transaction': { clientId: 'client ID' },
};

/** Splits at spaces and around colons. A double-quoted name is one token. */
export function tokenize(text: string): string[] {
  return text.match(/"(?:[^"\\]|\\.)*"|:|[^\s:]+/g) ?? [];
}

export function unquote(word: string): string {
  return /^".*"$/s.test(word) ? word.slice(1, -1).replace(/\\(["\\])/g, '$1') : word;
}

/** @throws UsageError that explains the problem and shows the correct syntax. The caller must escape the message. */
export function parseRule(text: string, words: RuleMessages): ServeRule {
  const [first = '', ...rest] = tokenize(text);
  const operation = OPERATIONS.find((operation) => operation === first);
  if (!operation) throw new UsageError(words.operation(OPERATIONS.join(', ')));
  const colon = rest.indexOf(':');
  if (colon < 0) throw new UsageError(words.colon(ruleSyntax(operation)));
  const faultWords = rest.slice(colon + 1);
  const isRepeated = ['times', 'time'].includes(faultWords.at(-1) ?? '');
  const times = isRepeated ? parseWholeNumber(faultWords.at(-2)) : 1;
  if (!times) throw new UsageError(words.times);
  const given = rest.slice(0, colon);
  const fault = isRepeated ? faultWords.slice(0, -2) : faultWords;
  const repeats = times > 1 && { times };
  if (operation === 'commit') {
    const table = parseTable(given, words);
    return { operation, ...table, fault: parseFault(fault, (code) => parseSqlState(code, words), words), ...repeats };
  }
  const conditions = parseConditions(operation, given, words);
  const codeOf = (name: string | undefined) => parseKafkaError(operation, name, words);
  if (fault[0] !== 'partition-error')
    return { operation, ...conditions, fault: parseFault(fault, codeOf, words), ...repeats };
  if (!selectsPartitions({ operation, ...conditions })) throw new UsageError(words.partitionError);
  if (fault.length > 2) throw new UsageError(words.fault);
  return { operation, ...conditions, fault: { kind: fault[0], code: codeOf(fault[1]) }, ...repeats };
}

/** Whether a rule with these conditions can have a `partition-error`. */
export function selectsPartitions({ operation, topic, partition }: Readonly<Record<string, unknown>>): boolean {
  return operation === 'produce' && (topic !== undefined || partition !== undefined);
}

function ruleSyntax(operation: ServeRule['operation']): string {
  if (operation === 'commit') return 'commit [to TABLE]: FAULT [N times]';
  const conditions = Object.values(conditionForms[operation]).map((form) => `[${form}]`);
  return `${operation} ${conditions.join(' ')}: FAULT [N times]`;
}

function parseConditions(operation: PortOperation, given: readonly string[], words: RuleMessages) {
  const conditions: { -readonly [Name in Condition]?: FaultRule[Name] } = {};
  const form = ruleSyntax(operation);
  for (let at = 0; at < given.length; at += 2) {
    const [word = '', value] = given.slice(at, at + 2);
    const name = conditionsByWord.get(word);
    if (!name || !conditionForms[operation][name]) throw new UsageError(words.condition(operation, word, form));
    if (name in conditions) throw new UsageError(words.twice(word, form));
    if (name === 'partition' || name === 'pastOffset') {
      const number = parseWholeNumber(value);
      if (number === null) throw new UsageError(words.needsNumber(word, form));
      conditions[name] = number;
    } else if (value === undefined) throw new UsageError(words.needsName(word, form));
    else conditions[name] = unquote(value);
  }
  return conditions;
}

function parseTable([word, name, extra]: readonly string[], words: RuleMessages): { table?: string } {
  const form = ruleSyntax('commit');
  if (word === undefined) return {};
  if (word !== 'to') throw new UsageError(words.condition('commit', word, form));
  if (name === undefined) throw new UsageError(words.needsName(word, form));
  if (extra === undefined) return { table: normalizeTable(unquote(name)) };
  throw new UsageError(extra === word ? words.twice(word, form) : words.condition('commit', extra, form));
}

export function normalizeTable(name: string): string {
  return name.replace(/^public\./, '');
}

function parseSqlState(code: string | undefined, words: RuleMessages): string {
  if (code !== undefined && errorSqlState.test(code)) return code;
  throw new UsageError(words.sqlState);
}

function parseKafkaError(operation: PortOperation, name: string | undefined, words: RuleMessages) {
  const code = ruleErrors[operation].find((error) => error === name);
  if (code) return code;
  throw new UsageError(words.error(operation, ruleErrors[operation].join(', ')));
}

function parseFault<Code>(
  [name, value, ...extra]: readonly string[],
  codeOf: (word: string | undefined) => Code,
  words: RuleMessages,
): WireFault<Code> {
  if (name === 'partition-error') throw new UsageError(words.partitionError);
  const kind = LINK_FAULTS.find((fault) => fault === name);
  if (!kind || extra.length > 0) throw new UsageError(words.fault);
  if (kind === 'error') return { kind, code: codeOf(value) };
  if (kind === 'lost-request' || kind === 'lost-reply') {
    if (value === undefined) return { kind };
    throw new UsageError(words.fault);
  }
  if (value === undefined) return { kind, milliseconds: null };
  const milliseconds = parseDuration(value);
  if (milliseconds && milliseconds <= maxHoldMilliseconds) return { kind, milliseconds };
  throw new UsageError(words.duration(kind, formatDuration(maxHoldMilliseconds)));
}

function parseWholeNumber(word: string | undefined): number | null {
  return /^\d{1,15}$/.test(word ?? '') ? Number(word) : null;
}
