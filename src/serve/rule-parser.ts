// Reads `OPERATION [CONDITION ...]: FAULT [N times]`. `ruleText` in src/serve/report writes the same form.

import { formatDuration, parseDuration } from '../common/base/time.ts';
import { UsageError } from '../common/model/errors.ts';
import { KAFKA_OPERATIONS, TRANSACTION_OPERATIONS } from '../common/model/names.ts';
import { injectableErrors } from '../servers/kafka/errors.ts';
import type { WireFault } from '../servers/wire/armed-faults.ts';
import type { FaultRule, PortOperation } from '../servers/wire/kafka/faults/fault-rule.ts';
import type { ServeWording } from './messages/serve.en.ts';
import type { ServeRule } from './report/rule-text.ts';

type RuleMessages = ServeWording['wrongRule'];
type Condition = Exclude<
  keyof FaultRule,
  'operation' | 'fault' | 'times' | 'shouldInject' | 'readsRecords' | 'refusesRecord'
>;

export const LINK_FAULTS = ['lost-request', 'lost-reply', 'error', 'delay', 'late-reply'] as const;

export const OPERATIONS = [...KAFKA_OPERATIONS, ...TRANSACTION_OPERATIONS, 'commit'] as const;

/** A rule can also inject the errors of a leader change into a fetch, which a scenario causes by stopping a broker. */
export const ruleErrors = {
  ...injectableErrors,
  fetch: [
    ...injectableErrors.fetch.filter((code) => code !== 'GROUP_AUTHORIZATION_FAILED'),
    'FENCED_LEADER_EPOCH',
    'NOT_LEADER_OR_FOLLOWER',
    'UNKNOWN_LEADER_EPOCH',
    'UNKNOWN_TOPIC_OR_PARTITION',
  ],
} as const;

/**
 * A scenario's `fetch` is a whole poll, which also asks the group coordinator. A Fetch request names no group, so its
 * only authorization error is that of the topic.
 */
export function resolveErrorAlias(operation: PortOperation, name: unknown): unknown {
  return operation === 'fetch' && name === 'GROUP_AUTHORIZATION_FAILED' ? 'TOPIC_AUTHORIZATION_FAILED' : name;
}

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

const tokenPattern = /"(?:[^"\\]|\\.)*"|:|[^\s:]+/g;
const wholeNumber = /^\d{1,15}$/;
const quotedWord = /^".*"$/s;
const escapedCharacter = /\\(["\\])/g;

/** Splits at spaces and around colons. A double-quoted name is one token. */
export function tokenize(text: string): string[] {
  return text.match(tokenPattern) ?? [];
}

export function unquote(word: string): string {
  return quotedWord.test(word) ? word.slice(1, -1).replace(escapedCharacter, '$1') : word;
}

/** @throws UsageError that explains the problem and shows the correct syntax. The caller must escape the message. */
export function parseRule(text: string, messages: RuleMessages): ServeRule {
  const [first = '', ...rest] = tokenize(text);
  const operation = OPERATIONS.find((operation) => operation === first);
  if (!operation) throw new UsageError(messages.operation(OPERATIONS.join(', ')));
  const colonIndex = rest.indexOf(':');
  if (colonIndex < 0) throw new UsageError(messages.colon(ruleSyntax(operation)));
  const conditionWords = rest.slice(0, colonIndex);
  const { faultWords, times } = splitRepeatCount(rest.slice(colonIndex + 1));
  if (!times) throw new UsageError(messages.times);
  const timesField = times > 1 ? { times } : {};
  if (operation === 'commit') {
    const table = parseTable(conditionWords, messages);
    const fault = parseFault(faultWords, (code) => parseSqlState(code, messages), messages);
    return { operation, ...table, fault, ...timesField };
  }
  const conditions = parseConditions(operation, conditionWords, messages);
  const parseCode = (name: string | undefined) => parseKafkaError(operation, name, messages);
  const [kind, errorName, ...extra] = faultWords;
  if (kind !== 'partition-error')
    return { operation, ...conditions, fault: parseFault(faultWords, parseCode, messages), ...timesField };
  if (!selectsPartitions({ operation, ...conditions })) throw new UsageError(messages.partitionError);
  if (extra.length > 0) throw new UsageError(messages.fault);
  return { operation, ...conditions, fault: { kind, code: parseCode(errorName) }, ...timesField };
}

/** Splits off a trailing `N times`. `times` is null if N is not a whole number. */
function splitRepeatCount(tokens: readonly string[]): { faultWords: readonly string[]; times: number | null } {
  const lastWord = tokens.at(-1);
  if (lastWord !== 'times' && lastWord !== 'time') return { faultWords: tokens, times: 1 };
  return { faultWords: tokens.slice(0, -2), times: parseWholeNumber(tokens.at(-2)) };
}

/** Whether a rule with these conditions can have a `partition-error`. */
export function selectsPartitions({ operation, topic, partition }: Readonly<Record<string, unknown>>): boolean {
  return operation === 'produce' && (topic !== undefined || partition !== undefined);
}

function ruleSyntax(operation: ServeRule['operation']): string {
  if (operation === 'commit') return 'commit [to TABLE]: FAULT [N times]';
  const conditions = Object.values(conditionForms[operation]).map((syntax) => `[${syntax}]`);
  return `${operation} ${conditions.join(' ')}: FAULT [N times]`;
}

function parseConditions(operation: PortOperation, conditionWords: readonly string[], messages: RuleMessages) {
  const conditions: { -readonly [Name in Condition]?: FaultRule[Name] } = {};
  const syntax = ruleSyntax(operation);
  for (let pairStart = 0; pairStart < conditionWords.length; pairStart += 2) {
    const [word = '', value] = conditionWords.slice(pairStart, pairStart + 2);
    const name = conditionsByWord.get(word);
    if (!name || !conditionForms[operation][name]) throw new UsageError(messages.condition(operation, word, syntax));
    if (name in conditions) throw new UsageError(messages.twice(word, syntax));
    if (name === 'partition' || name === 'pastOffset') {
      const number = parseWholeNumber(value);
      if (number === null) throw new UsageError(messages.needsNumber(word, syntax));
      conditions[name] = number;
    } else if (value === undefined) throw new UsageError(messages.needsName(word, syntax));
    else conditions[name] = unquote(value);
  }
  return conditions;
}

function parseTable([word, name, extra]: readonly string[], messages: RuleMessages): { table?: string } {
  const syntax = ruleSyntax('commit');
  if (word === undefined) return {};
  if (word !== 'to') throw new UsageError(messages.condition('commit', word, syntax));
  if (name === undefined) throw new UsageError(messages.needsName(word, syntax));
  if (extra === undefined) return { table: normalizeTable(unquote(name)) };
  throw new UsageError(extra === word ? messages.twice(word, syntax) : messages.condition('commit', extra, syntax));
}

export function normalizeTable(name: string): string {
  return name.replace(/^public\./, '');
}

function parseSqlState(code: string | undefined, messages: RuleMessages): string {
  if (code !== undefined && errorSqlState.test(code)) return code;
  throw new UsageError(messages.sqlState);
}

function parseKafkaError(operation: PortOperation, name: string | undefined, messages: RuleMessages) {
  const code = ruleErrors[operation].find((error) => error === resolveErrorAlias(operation, name));
  if (code) return code;
  throw new UsageError(messages.error(operation, ruleErrors[operation].join(', ')));
}

function parseFault<Code>(
  [name, value, ...extra]: readonly string[],
  parseCode: (word: string | undefined) => Code,
  messages: RuleMessages,
): WireFault<Code> {
  if (name === 'partition-error') throw new UsageError(messages.partitionError);
  const kind = LINK_FAULTS.find((fault) => fault === name);
  if (!kind || extra.length > 0) throw new UsageError(messages.fault);
  if (kind === 'error') return { kind, code: parseCode(value) };
  if (kind === 'lost-request' || kind === 'lost-reply') {
    if (value === undefined) return { kind };
    throw new UsageError(messages.fault);
  }
  if (value === undefined) return { kind, milliseconds: null };
  const milliseconds = parseDuration(value);
  if (milliseconds && milliseconds <= maxHoldMilliseconds) return { kind, milliseconds };
  throw new UsageError(messages.duration(kind, formatDuration(maxHoldMilliseconds)));
}

function parseWholeNumber(word: string | undefined): number | null {
  return wholeNumber.test(word ?? '') ? Number(word) : null;
}
