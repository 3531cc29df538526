// The objects of `serve --format json`. Scripts depend on their types and keys, so only add to them.

import type { RowChange } from '../../common/model/sql.ts';
import type { BrokerEvent } from '../../servers/kafka/broker/broker-event.ts';
import { toLogRecord } from '../../servers/kafka/protocol/record-text.ts';
import type { PortEvent } from '../../servers/wire/kafka/port-event.ts';
import type { ProxyEvent } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import { ruleText } from './rule-text.ts';
import type { JsonEvent, ServeLine } from './serve-line.ts';

/** Attaches an event's JSON form to its log lines. It is built only if the output is JSON. */
export function withJson(lines: readonly ServeLine[], convert: (message: string) => JsonEvent[]): ServeLine[] {
  const json = () => convert(lines.map(({ text }) => text).join('; '));
  return lines.map((line, index) => ({ ...line, json: index === 0 ? json : () => [] }));
}

export function lineToJson({ json, text }: ServeLine): readonly JsonEvent[] {
  return json?.() ?? [{ type: 'log', message: text }];
}

export function kafkaEventToJson(event: PortEvent, message: string): JsonEvent[] {
  switch (event.kind) {
    case 'broker':
      return brokerEventToJson(event.event, message);
    case 'fault':
    case 'released': {
      const { operation, clientId } = event.request;
      const applied = event.broker.did === 'applied';
      return [{ type: event.kind, rule: ruleText(event.rule), operation, applied, clientId, message }];
    }
    default:
      return [{ type: 'warning', message }];
  }
}

export function postgresEventToJson(event: ProxyEvent, message: string): JsonEvent[] {
  switch (event.kind) {
    case 'committed':
      return [{ type: 'commit', tables: listTables(event.rows), message }];
    case 'fault':
    case 'released': {
      const { kind: type, rule, committed: applied, rows } = event;
      return [{ type, rule: ruleText(rule), operation: rule.operation, applied, tables: listTables(rows), message }];
    }
    default:
      return [{ type: event.kind === 'refused' ? 'warning' : 'log', message }];
  }
}

function brokerEventToJson(event: BrokerEvent, message: string): JsonEvent[] {
  switch (event.kind) {
    case 'batch-appended': {
      const { topic, partition, batch, clientId, transactionalId = null } = event;
      return batch.records.map((record) => {
        const { offset, key, value, headers } = toLogRecord(topic, partition, batch, record);
        const content = { key, value, headers: Object.fromEntries(headers) };
        return { type: 'record', topic, partition, offset, ...content, clientId, transactionalId };
      });
    }
    case 'offset-committed': {
      const { group, topic, partition, offset, clientId } = event;
      return [{ type: 'commit-offset', group, topic, partition, offset, clientId, message }];
    }
    case 'group-changed': {
      const { group, generation, members } = event;
      return [{ type: 'rebalance', group, generation, clientIds: members.map(({ clientId }) => clientId), message }];
    }
    case 'transaction-ended':
      return [{ type: 'transaction', transactionalId: event.transactionalId, outcome: event.outcome, message }];
    default:
      return [{ type: 'log', message }];
  }
}

function listTables(rows: readonly RowChange[]): string[] {
  return [...new Set(rows.map(({ table }) => table))];
}
