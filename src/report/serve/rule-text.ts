import { formatDuration } from '../../base/time.js';
import type { KafkaOperation } from '../../model/names.js';
import type { FaultRule, LinkFault } from '../../wire/kafka/faults/fault-rule.js';

/** A rule as `--fault` takes it. */
export function ruleText(rule: FaultRule): string {
  const { operation, topic, partition, pastOffset, group, clientId, fault, times = 1 } = rule;
  const conditions = [
    [topicWord(operation), topic],
    ['partition', partition],
    ['past', pastOffset],
    ['group', group],
    ['client', clientId],
  ].flatMap(([word, value]) => (value === undefined ? [] : ` ${word} ${quoted(String(value))}`));
  return `${operation}${conditions.join('')}: ${faultText(fault)}${times > 1 ? ` ${times} times` : ''}`;
}

function topicWord(operation: KafkaOperation): string {
  if (operation === 'produce') return 'to';
  return operation === 'fetch' ? 'from' : 'of';
}

function faultText(fault: LinkFault): string {
  if (fault.kind === 'error') return `error ${fault.code}`;
  const milliseconds = 'milliseconds' in fault ? fault.milliseconds : null;
  return milliseconds === null ? fault.kind : `${fault.kind} ${formatDuration(milliseconds)}`;
}

function quoted(name: string): string {
  return /^[^\s:"]+$/.test(name) ? name : `"${name.replace(/["\\]/g, '\\$&')}"`;
}
