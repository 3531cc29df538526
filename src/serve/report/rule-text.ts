import { formatDuration } from '../../common/base/time.ts';
import type { FaultRule, PortOperation } from '../../servers/wire/kafka/faults/fault-rule.ts';
import type { CommitRule } from '../../servers/wire/postgres-proxy/commit-rule.ts';

export type ServeRule = FaultRule | CommitRule;

/** Formats a rule in `--fault` syntax. */
export function ruleText(rule: ServeRule): string {
  const { operation, fault, times = 1 } = rule;
  const conditions = listConditions(rule).flatMap(([word, value]) =>
    value === undefined ? [] : ` ${word} ${quoteName(String(value))}`,
  );
  const repetition = times > 1 && times < Infinity ? ` ${times} times` : '';
  return `${operation}${conditions.join('')}: ${faultText(fault)}${repetition}`;
}

function listConditions(rule: ServeRule): [word: string, value: string | number | undefined][] {
  if (rule.operation === 'commit') return [['to', rule.table]];
  const { operation, topic, partition, pastOffset, group, clientId } = rule;
  return [
    [topicWord(operation), topic],
    ['partition', partition],
    ['past', pastOffset],
    ['group', group],
    ['client', clientId],
  ];
}

function topicWord(operation: PortOperation): string {
  if (operation === 'produce') return 'to';
  return operation === 'fetch' ? 'from' : 'of';
}

function faultText(fault: ServeRule['fault']): string {
  if ('code' in fault) return `${fault.kind} ${fault.code}`;
  const milliseconds = 'milliseconds' in fault ? fault.milliseconds : null;
  return milliseconds === null ? fault.kind : `${fault.kind} ${formatDuration(milliseconds)}`;
}

function quoteName(name: string): string {
  const isPlainWord = /^[^\s:"]+$/.test(name);
  return isPlainWord ? name : `"${name.replace(/["\\]/g, '\\$&')}"`;
}
