import type { ComponentChildren } from 'preact';
import { durationText } from '../../common/text/duration.ts';
import type { PictureViolation } from '../../simulator/picture/picture.ts';
import { elapsedAt, type Scene } from '../../simulator/picture/scene.ts';
import type { ScenePartition, SceneRecord } from '../../simulator/picture/scene-partition.ts';
import { useOpenPopup } from '../popup/popup.tsx';
import { Term } from '../popup/terms.tsx';
import { prettyPrintValue } from './record-value.ts';
import { shortenIds } from './short-id.ts';
import type { View } from './view.ts';
import './cell.css';

interface LogProps {
  readonly view: View;
  readonly log: ScenePartition;
}

interface CellProps extends LogProps {
  readonly offset: number;
  /** The last offset of a gap. */
  readonly lastOffset: number;
  readonly order: number;
  summarizeValue(record: SceneRecord): string;
}

/** Returns the violations that refer to any record in the log, or only to the record at `offset`. */
export function violationsIn(
  { breaches: violations }: Scene,
  log: { topic: string; partition: number },
  offset?: number,
): PictureViolation[] {
  return violations.filter(({ subjects }) =>
    subjects.some(
      (subject) =>
        subject.kind === 'record' &&
        subject.topic === log.topic &&
        subject.partition === log.partition &&
        (offset === undefined || subject.offset === offset),
    ),
  );
}

/** Returns the status that hides the record from some consumers, if any. */
function statusOf(log: ScenePartition, record: SceneRecord) {
  const state = log.transactionState(record);
  if (state === 'open' || state === 'aborted') return state;
  return log.replicas && record.offset >= log.replicas.highWatermark ? 'unreplicated' : undefined;
}

/** Whether the partition already has the same event. A retry of an aborted record is not a duplicate. */
function isDuplicate(log: ScenePartition, { offset, event, value }: SceneRecord): boolean {
  const isOriginal = (other: SceneRecord) => other.offset < offset && other.event === event && other.value === value;
  return event !== null && log.records.some((other) => isOriginal(other) && log.transactionState(other) !== 'aborted');
}

export const recordName = ({ event, key }: SceneRecord) => shortenIds(event ?? key ?? '');

/** Draws one log offset or a gap. Clicking a record shows its details. */
export function Cell({ view, log, offset, lastOffset, order, summarizeValue }: CellProps) {
  const { scene, words } = view;
  const openPopup = useOpenPopup();
  const record = log.at(offset);
  const marker = log.markers.get(offset);
  const compacted = log.compacted.get(offset);
  const status = record && statusOf(log, record);
  // After an election, another record may have the offset of a lost one.
  const violation = violationsIn(scene, log, offset).find(
    (candidate) => !record || record.at <= (scene.brokenAt.get(candidate) ?? 0),
  );
  const position = log.positions.get(view.moment?.actor ?? '');
  const isJustRead =
    view.moment?.message?.operation === 'fetch' &&
    Boolean(view.moment.message.record) &&
    position?.at === scene.at &&
    position.offset === offset + 1;
  const head = (
    <div class="place-offset">
      <b>{lastOffset > offset ? `${offset}–${lastOffset}` : offset}</b>
      {violation && (
        <b role="img" aria-label={words.signs['✗']}>
          ✗
        </b>
      )}
      {status && <em>{words.recordStates[status]}</em>}
    </div>
  );
  const openDetails = (anchor: Element, shown: SceneRecord) =>
    openPopup({
      anchor,
      title: words.recordAt(offset),
      content: () => <Details view={view} log={log} record={shown} />,
    });
  return (
    <li
      style={{ '--order': String(order) }}
      data-record={record?.offset}
      data-event={record?.event}
      data-color={view.events.colorOf(record?.event)}
      data-read={isJustRead}
      data-status={status}
      data-marker={marker?.outcome}
      data-lost={log.lost.get(offset)?.offset}
      data-compacted={compacted && offset}
      data-new={scene.at > 0 && (record ?? marker ?? compacted)?.at === scene.at}
      data-log-end={offset === log.end}
      data-deleted={offset < log.start}
      data-breach={violation?.invariant}
    >
      {record ? (
        <button
          type="button"
          aria-haspopup="dialog"
          onClick={({ currentTarget }) => openDetails(currentTarget, record)}
        >
          {head}
          <span>{recordName(record)}</span>
          <small>{summarizeValue(record)}</small>
          {isDuplicate(log, record) && <mark>{words.duplicate}</mark>}
        </button>
      ) : (
        <div>
          {head}
          {describeEmptyCell({ view, log }, offset)}
        </div>
      )}
    </li>
  );
}

function describeEmptyCell({ view: { words, picture, lang }, log }: LogProps, offset: number): ComponentChildren {
  const marker = log.markers.get(offset);
  const compacted = log.compacted.get(offset);
  const lost = log.lost.get(offset);
  if (marker)
    return (
      <span>
        <Term term="transaction marker">{words.markers[marker.outcome]}</Term>
      </span>
    );
  const deleted = log.deleted.get(offset);
  if (!compacted && !lost && !deleted) {
    if (offset < log.start) return <span>{words.deletedRecord}</span>;
    return <span>{offset < log.end ? words.gap : words.endOfLog}</span>;
  }
  const record = lost ?? (deleted ?? compacted)?.record;
  const age = deleted ? elapsedAt(picture, deleted.at) - elapsedAt(picture, deleted.record.at) : 0;
  const deletion = age > 0 ? words.deletedAfter(durationText(age, lang)) : words.deletedRecord;
  const removal = deleted ? deletion : <Term term="compaction">{words.compacted}</Term>;
  return (
    <>
      <span>
        <s>{record && recordName(record)}</s>
      </span>
      <small>{lost ? words.lostRecord : removal}</small>
    </>
  );
}

function Details({ view: { words }, log, record }: LogProps & { readonly record: SceneRecord }) {
  const { event, key, value, transaction } = record;
  const state = log.transactionState(record);
  const facts = [
    [words.place, `${log.topic}, ${words.partition(log.partition)}`],
    [words.event, event],
    [words.transaction, state && `${transaction}: ${words.transactionStates[state]}`],
    [words.key, key ?? 'null'],
    [words.value, value === null ? 'null (tombstone)' : value && prettyPrintValue(value)],
  ];
  return (
    <dl class="place-details">
      {facts.flatMap(([name, text]) =>
        typeof text === 'string'
          ? [
              <dt>{name}</dt>,
              <dd>
                <pre>{text}</pre>
              </dd>,
            ]
          : [],
      )}
    </dl>
  );
}
