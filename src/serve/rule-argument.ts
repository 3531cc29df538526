// Reads the argument of `inject()`: a rule string, as in `serve`, or a rule object.

import { UsageError } from '../common/model/errors.ts';
import { escapeControlChars } from '../common/text/visible.ts';
import type { FaultRule } from '../servers/wire/kafka/faults/fault-rule.ts';
import type { CommitRule } from '../servers/wire/postgres-proxy/commit-rule.ts';
import {
  checkChoice,
  checkFields,
  checkInteger,
  checkMilliseconds,
  checkObject,
  checkString,
  invalidArgument,
} from './checks.ts';
import { serve as words } from './messages/serve.en.ts';
import type { ServeRule } from './report/rule-text.ts';
import {
  conditionForms,
  errorSqlState,
  LINK_FAULTS,
  maxHoldMilliseconds,
  normalizeTable,
  OPERATIONS,
  parseRule,
  resolveErrorAlias,
  ruleErrors,
  selectsPartitions,
  tokenize,
} from './rule-parser.ts';

type Operation = ServeRule['operation'];

const produceFaults = [...LINK_FAULTS, 'partition-error'] as const;
const faultsByOption = { code: ['error', 'partition-error'], duration: ['delay', 'late-reply'] };

export function readKafkaRule(rule: unknown): FaultRule {
  const operations = OPERATIONS.filter((operation) => operation !== 'commit');
  return readRule(rule, operations) as FaultRule;
}

export function readPostgresRule(rule: unknown): CommitRule {
  return readRule(rule, ['commit']) as CommitRule;
}

function readRule(rule: unknown, operations: readonly Operation[]): ServeRule {
  if (typeof rule !== 'string')
    return readRuleObject(checkObject('rule', rule, 'a rule string or an object'), operations);
  const [firstWord = ''] = tokenize(rule);
  checkChoice("the rule's operation", firstWord, operations);
  try {
    return parseRule(rule, words.wrongRule);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new RangeError(escapeControlChars(`the rule "${rule}" is invalid. ${error.message}`));
  }
}

function readRuleObject(rule: Readonly<Record<string, unknown>>, operations: readonly Operation[]): ServeRule {
  const operation = checkChoice('rule.operation', rule.operation, operations);
  const kind = checkChoice('rule.fault', rule.fault, operation === 'produce' ? produceFaults : LINK_FAULTS);
  if (kind === 'partition-error' && !selectsPartitions(rule))
    throw new TypeError('a partition-error needs rule.topic or rule.partition');
  const conditionNames = operation === 'commit' ? ['table'] : Object.keys(conditionForms[operation]);
  const faultOptions: string[] = [];
  for (const [name, kinds] of Object.entries(faultsByOption)) {
    if (kinds.includes(kind)) faultOptions.push(name);
    else if (name in rule)
      throw new TypeError(`rule.${name} applies only to ${kinds.join(' and ')}, but rule.fault is "${kind}"`);
  }
  checkFields(`a rule for ${operation}`, rule, ['operation', ...conditionNames, 'fault', ...faultOptions, 'times']);
  const conditions = conditionNames
    .filter((name) => rule[name] !== undefined)
    .map((name) => [name, readCondition(name, rule[name])]);
  const { times = 1 } = rule;
  return {
    operation,
    ...Object.fromEntries(conditions),
    fault: readFault(operation, kind, rule),
    times: times === Infinity ? times : checkInteger('rule.times', times, 1),
  };
}

function readCondition(name: string, value: unknown): string | number {
  if (name === 'partition' || name === 'pastOffset') return checkInteger(`rule.${name}`, value, 0);
  const text = checkString(`rule.${name}`, value);
  return name === 'table' ? normalizeTable(text) : text;
}

function readFault(
  operation: Operation,
  kind: ServeRule['fault']['kind'],
  { code, duration }: Readonly<Record<string, unknown>>,
): ServeRule['fault'] {
  if (kind === 'delay' || kind === 'late-reply') {
    const milliseconds =
      duration === undefined ? null : checkMilliseconds('rule.duration', duration, maxHoldMilliseconds);
    return { kind, milliseconds };
  }
  if (kind === 'partition-error') return { kind, code: checkChoice('rule.code', code, ruleErrors.produce) };
  if (kind !== 'error') return { kind };
  if (operation !== 'commit')
    return { kind, code: checkChoice('rule.code', resolveErrorAlias(operation, code), ruleErrors[operation]) };
  if (typeof code === 'string' && errorSqlState.test(code)) return { kind, code };
  throw invalidArgument('rule.code', code, "the SQLSTATE of an error, such as '40001'", 'string');
}
