// Maps a side effect to its target server in a picture, and to the changes shown there.

import { eventIdOf, guessEventIdPlace } from '../../../common/model/event-id.js';
import type { Row } from '../../../common/model/sql.js';
import { logRecordOf } from '../../../servers/kafka/protocol/record-text.js';
import type { Happening } from '../../../verify/result.js';
import type { LastingChange } from '../../../verify/schedule.js';
import type { Service } from '../../../verify/service-file/service.js';
import { brokerId, databaseId, outsideId } from '../../picture/cast.js';
import type { PictureChange } from '../../picture/picture.js';
import { picturedTable } from './pictured-databases.js';
import { cut } from './view.js';

export type Lasting = Extract<Happening, { kind: 'broker' | 'commit' | 'call' | 'confirm' }>;

export const most = { moments: 300, rows: 50, value: 200 };

export const shownRow = (row: Row): Row => row.map((value) => value && cut(value, most.value));

export function serverOf(change: LastingChange, service: Service): string {
  if (change.kind === 'commit') return databaseId(picturedTable(change.writes[0]?.table ?? '', service).database);
  if (change.kind === 'confirm') return databaseId(picturedTable(change.source, service).database);
  return change.kind === 'call' ? outsideId : brokerId;
}

export function sceneChanges(happening: Lasting, actor: string, service: Service): PictureChange[] {
  if (happening.kind === 'confirm') return [];
  if (happening.kind === 'call') {
    const { stub, method, path } = happening.call;
    return [{ kind: 'effect', effect: cut(`${stub}: ${method} ${path}`, most.value), event: null, actor }];
  }
  if (happening.kind === 'commit') {
    return happening.rows.slice(0, most.rows).map(({ table, kind, before, after }) => ({
      ...{ kind: 'row', ...picturedTable(table, service), change: kind },
      ...{ before: before && shownRow(before), after: after && shownRow(after) },
    }));
  }
  const { event } = happening;
  if (event.kind === 'offset-committed')
    return [
      { kind: 'committed', group: event.group, topic: event.topic, partition: event.partition, offset: event.offset },
    ];
  if (event.kind !== 'batch-appended') return [];
  const { topic, partition, batch } = event;
  return batch.records.slice(0, most.rows).map((each) => {
    const record = logRecordOf(topic, partition, batch, each);
    const place = guessEventIdPlace(record);
    const [key = null, id = null] = shownRow([record.key, place && eventIdOf(record, [place])]);
    return { kind: 'record', topic, partition, offset: record.offset, key, event: id };
  });
}
