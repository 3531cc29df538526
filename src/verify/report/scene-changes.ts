// Maps a side effect to its target server in a picture, and to the changes shown there.

import { extractEventId, guessEventIdPath } from '../../common/model/event-id.ts';
import type { Row } from '../../common/model/sql.ts';
import { toLogRecord } from '../../servers/kafka/protocol/record-text.ts';
import { brokerId, databaseId, externalSystemId } from '../../simulator/picture/nodes.ts';
import type { PictureChange } from '../../simulator/picture/picture.ts';
import type { SideEffect } from '../model/schedule.ts';
import type { TimelineEvent } from '../model/timeline.ts';
import type { Service } from '../service-file/service.ts';
import { picturedTable } from './pictured-databases.ts';
import { ellipsize } from './view.ts';

export type SideEffectEvent = Extract<TimelineEvent, { kind: 'broker' | 'commit' | 'call' | 'confirm' }>;

export const pictureLimits = { moments: 300, rows: 50, value: 200 };

const truncateValue = (value: string | null) => value && ellipsize(value, pictureLimits.value);
export const truncateRow = (row: Row): Row => row.map(truncateValue);

export function targetServerId(sideEffect: SideEffect, service: Service): string {
  if (sideEffect.kind === 'commit')
    return databaseId(picturedTable(sideEffect.writes[0]?.table ?? '', service).database);
  if (sideEffect.kind === 'confirm') return databaseId(picturedTable(sideEffect.source, service).database);
  return sideEffect.kind === 'call' ? externalSystemId : brokerId;
}

export function sceneChanges(timelineEvent: SideEffectEvent, actor: string, service: Service): PictureChange[] {
  if (timelineEvent.kind === 'confirm') return [];
  if (timelineEvent.kind === 'call') {
    const { stub, method, path } = timelineEvent.call;
    return [
      { kind: 'effect', effect: ellipsize(`${stub}: ${method} ${path}`, pictureLimits.value), event: null, actor },
    ];
  }
  if (timelineEvent.kind === 'commit') {
    return timelineEvent.rows.slice(0, pictureLimits.rows).map(({ table, kind, before, after }) => ({
      kind: 'row',
      ...picturedTable(table, service),
      change: kind,
      before: before && truncateRow(before),
      after: after && truncateRow(after),
    }));
  }
  const { event } = timelineEvent;
  if (event.kind === 'offset-committed')
    return [
      { kind: 'committed', group: event.group, topic: event.topic, partition: event.partition, offset: event.offset },
    ];
  if (event.kind !== 'batch-appended') return [];
  const { topic, partition, batch } = event;
  return batch.records.slice(0, pictureLimits.rows).map((batchRecord) => {
    const record = toLogRecord(topic, partition, batch, batchRecord);
    const idPath = guessEventIdPath(record);
    const eventId = idPath && extractEventId(record, [idPath]);
    return {
      kind: 'record',
      topic,
      partition,
      offset: record.offset,
      key: truncateValue(record.key),
      event: truncateValue(eventId),
    };
  });
}
