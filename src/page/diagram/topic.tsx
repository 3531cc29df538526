import { useMemo, useState } from 'preact/hooks';
import { sceneAt } from '../../simulator/picture/scene.ts';
import type { OffsetPointer, ScenePartition } from '../../simulator/picture/scene-partition.ts';
import { Prose, Term } from '../popup/terms.tsx';
import { Cell, violationsIn } from './cell.tsx';
import { listOwners } from './owners.ts';
import { ShowAll, scrollableProps, ViolationNote } from './parts.tsx';
import { createValueSummarizer } from './record-value.ts';
import { Replicas } from './replicas.tsx';
import { cellIndex, type LogSpace, logWidth, topicWidth, windowStart } from './reserved-space.ts';
import { countNoteLines, withoutRepeats } from './table-lines.ts';
import { useWidth } from './use-width.ts';
import type { View } from './view.ts';
import './topic.css';

const maxListedCells = 9;
/** If consumers divide up to this many partitions, the empty ones are drawn too. */
const maxDividedLogs = 3;
/** Only the width above this counts when topics share a row. */
const unweightedPixels = 120;

const staysEmpty = ({ cells }: LogSpace) => cells.at(-1) === 0;

/**
 * Draws each log as a row of cells. If the row does not fit, uses a vertical list, whose width does not grow with the
 * records.
 */
export function Topic({ view, name, groups }: { view: View; name: string; groups: readonly string[] }) {
  const { scene, reservedSpace, words } = view;
  const [ref, width] = useWidth();
  const [isOpen, setOpen] = useState(false);
  const logs = reservedSpace.logs.flatMap((log, index) =>
    log.topic === name ? [{ logSpace: log, log: scene.partitions[index] }] : [],
  );
  const isDivided = reservedSpace.dividedTopics.has(name);
  const showsEmptyLogs = isOpen || logs.length === 1 || (isDivided && logs.length <= maxDividedLogs);
  const visibleLogs = logs.filter(({ logSpace }) => showsEmptyLogs || !staysEmpty(logSpace));
  const hiddenEmptyLogs = logs.filter((log) => !visibleLogs.includes(log));
  const emptyPartitionList = hiddenEmptyLogs.flatMap(({ log }) => log?.partition ?? []).join(', ');
  // The consumers and groups of other branches appear only on request.
  const cast = view.picture.cast.filter((member) => member.kind === 'participant');
  const isInDiagram = (consumer: string) => cast.some(({ id }) => id === consumer);
  const activeGroups = cast.flatMap(({ group }) => group ?? []);
  const isActive = (group: string) => activeGroups.length === 0 || activeGroups.includes(group);
  const hasMore =
    hiddenEmptyLogs.length > 0 ||
    !groups.every(isActive) ||
    logs.some((log) => ![...log.logSpace.consumers].every(isInDiagram));
  const longestLogCells = Math.max(2, ...visibleLogs.map((log) => log.logSpace.cells.length));
  const isList = logs.some((log) => logWidth(log.logSpace) > width);
  // The logs of a divided topic stand in one line, whichever consumers have read them.
  const maxConsumers = Math.max(...logs.map(({ logSpace }) => logSpace.consumers.size));
  const settings = settingsOf(view, name);
  const [onlyLog] = logs.length === 1 ? logs : [];
  const maxCells = isList && !isOpen ? maxListedCells : longestLogCells;
  return (
    <div
      class="place-topic"
      ref={ref}
      data-list={isList}
      data-single={logs.length === 1}
      data-divided={isDivided}
      style={{ '--weight': String(topicWidth(reservedSpace, name) - unweightedPixels) }}
    >
      <div class="place-caption">
        <b title={name}>{name}</b>
        {isList && onlyLog?.log && <span class="place-count">{words.records(onlyLog.log.records.length)}</span>}
        {settings?.compacted && (
          <span class="place-count">
            <Term term="compaction">compact</Term>
          </span>
        )}
        {(isOpen || maxCells < longestLogCells || hasMore) && (
          <ShowAll name={name} isOpen={isOpen} words={words} onChange={setOpen} />
        )}
      </div>
      <div class="place-logs" {...(isOpen && scrollableProps(name))}>
        {visibleLogs.map(({ logSpace, log }) => {
          const visibleGroups = [...new Set([...groups, ...logSpace.groups])].filter(
            (group) => isOpen || isActive(group),
          );
          const consumers = [...logSpace.consumers].filter((consumer) => isOpen || isInDiagram(consumer));
          const size = isList ? Math.min(maxCells, logSpace.cells.length) : Math.max(2, logSpace.cells.length);
          const style = {
            '--least': `${isList ? 0 : logWidth(logSpace)}px`,
            '--cells': String(size),
            '--positions': String((isDivided ? maxConsumers : consumers.length) + Number(logSpace.hasLastStable)),
            '--groups': String(visibleGroups.length + logSpace.pendingGroups.size),
            '--notes': String(countNoteLines(withoutRepeats(violationsIn(reservedSpace.finalScene, logSpace)))),
            '--group-lines': visibleGroups.length > 1 ? '2' : '1',
          };
          return (
            <div
              key={logSpace.partition}
              class="place-copies"
              style={style}
              data-topic={log?.topic}
              data-partition={log?.partition}
            >
              {log?.replicas && (
                <Replicas
                  view={view}
                  log={log}
                  logSpace={logSpace}
                  state={log.replicas}
                  minInSync={settings?.minInSync ?? 1}
                />
              )}
              <div class="place-log">
                {log && (
                  <Log
                    view={view}
                    log={log}
                    logSpace={logSpace}
                    groups={visibleGroups}
                    consumers={consumers}
                    from={windowStart(log, logSpace, size)}
                    size={size}
                  />
                )}
              </div>
            </div>
          );
        })}
      </div>
      {hiddenEmptyLogs.length > 0 && (
        <div class="place-note">{emptyPartitionList && words.emptyPartitions(emptyPartitionList)}</div>
      )}
    </div>
  );
}

interface LogWindow {
  readonly view: View;
  readonly logSpace: LogSpace;
  /** The index of the first cell. */
  readonly from: number;
  readonly size: number;
}

function Log({
  log,
  groups,
  consumers,
  ...logWindow
}: LogWindow & { log: ScenePartition; consumers: string[]; groups: readonly string[] }) {
  const { view, logSpace, from, size } = logWindow;
  const { words, scene } = view;
  const recordCount = log.records.length;
  const isPaused = (consumer: string) => scene.paused.get(consumer)?.get(log.topic)?.includes(log.partition) ?? false;
  const summarizeValue = useMemo(() => createValueSummarizer(logSpace.values), [logSpace]);
  const offsets = logSpace.cells.slice(from, from + size).filter((offset) => offset <= log.end || log.lost.has(offset));
  const visibleRecordCount = offsets.filter((offset) => log.at(offset)).length;
  const isCut = visibleRecordCount < recordCount;
  return (
    <>
      <div class="place-note place-partition">
        <span>
          <Prose text={words.partition(log.partition)} />
          {(isCut || logSpace.owners.size === 0) &&
            ` · ${isCut ? words.someRecords(visibleRecordCount, recordCount) : words.records(recordCount)}`}
        </span>
        {logSpace.owners.size > 0 && <Owners view={view} log={log} />}
      </div>
      <div class="place-positions">
        {[...log.positions]
          .filter(([owner]) => consumers.includes(owner))
          .map(([owner, pin]) => (
            <PinMark
              key={owner}
              {...logWindow}
              kind="position"
              owner={owner}
              pin={pin}
              isPaused={isPaused(owner)}
              text={words[isPaused(owner) ? 'pausedAt' : positionKind(view, log, owner)](owner, pin.offset)}
            />
          ))}
        {log.lastStable && (
          <PinMark
            {...logWindow}
            kind="last-stable"
            pin={log.lastStable}
            text={`last stable offset: ${log.lastStable.offset}`}
          />
        )}
      </div>
      <ol aria-label={`${log.topic}, ${words.partition(log.partition)}`}>
        {offsets.map((offset, index) => (
          <Cell
            key={offset}
            view={view}
            log={log}
            offset={offset}
            summarizeValue={summarizeValue}
            lastOffset={Math.min(logSpace.cells[from + index + 1] ?? log.end, log.end) - 1}
            order={2 * index + 1}
          />
        ))}
      </ol>
      {groups.map((owner) => {
        const pin = log.committed.get(owner);
        const text =
          (pin ? words.committed(pin.offset) : words.noCommitted) +
          (groups.length > 1 ? `\n${words.group(owner)}` : '');
        return pin ? (
          <PinMark key={owner} {...logWindow} kind="committed" owner={owner} pin={pin} text={text} />
        ) : (
          <div key={owner} class="place-pin" data-new={hasExpired(view, log, owner)}>
            <div>
              <Term term="committed offset">{text}</Term>
            </div>
          </div>
        );
      })}
      {[...log.pending].map(([owner, pin]) => (
        <PinMark
          key={owner}
          {...logWindow}
          kind="pending"
          owner={owner}
          pin={pin}
          text={words.pendingOffset(pin.offset)}
        />
      ))}
      {withoutRepeats(violationsIn(scene, log)).map((violation) => (
        <ViolationNote view={view} violation={violation} />
      ))}
    </>
  );
}

function Owners({ view: { picture, scene, words, moment }, log }: { view: View; log: ScenePartition }) {
  const owners = listOwners(picture, scene, log);
  const before = useMemo(() => listOwners(picture, sceneAt(picture, scene.at - 1), log), [picture, scene, log]);
  return (
    <b class="place-owner" data-owned={owners.length > 0} data-new={Boolean(moment) && before.join() !== owners.join()}>
      {owners.length > 0 ? words.ownedBy(owners.join(', ')) : words.noOwner}
    </b>
  );
}

/** A consumer has skipped the log if it starts at the end, and no committed offset has put it there. */
function positionKind({ picture }: View, log: ScenePartition, consumer: string): 'position' | 'skippedTo' {
  const { offset = 0, before, at = 0 } = log.positions.get(consumer) ?? {};
  const member = picture.cast.find(({ id }) => id === consumer);
  const group = member?.kind === 'participant' ? member.group : null;
  const hasFetched = picture.moments[at - 1]?.message?.operation === 'fetch';
  const isPlaced = before === null && !hasFetched && !log.committed.has(group ?? '');
  return isPlaced && offset === log.end && offset > log.start ? 'skippedTo' : 'position';
}

function settingsOf({ picture }: View, topic: string) {
  return picture.cast.find((member) => member.kind === 'broker')?.topics?.find(({ name }) => name === topic);
}

function hasExpired({ moment }: View, { topic, partition }: ScenePartition, group: string): boolean {
  return (moment?.changes ?? []).some(
    (change) =>
      change.kind === 'committed' && change.group === group && change.topic === topic && change.partition === partition,
  );
}

const pinTerms = {
  position: 'position',
  committed: 'committed offset',
  pending: 'kafka transaction',
  'last-stable': 'last stable offset',
};

interface PinProps extends LogWindow {
  readonly kind: keyof typeof pinTerms;
  readonly owner?: string;
  readonly pin: OffsetPointer;
  readonly text: string;
  readonly isPaused?: boolean;
}

/**
 * Draws an offset pin. In a list, it appears before its record, or at the edge of the window if that record is hidden.
 */
function PinMark({ view, logSpace, from, size, kind, owner, pin, text, isPaused }: PinProps) {
  const index = cellIndex(logSpace, pin.offset) - from;
  const relativeX = (index + 0.5) / size;
  return (
    <div
      class="place-pin"
      style={{
        '--x': `${100 * Math.max(0, Math.min(1, relativeX))}%`,
        '--order': String(2 * Math.max(0, Math.min(size, index))),
      }}
      data-pin={kind}
      data-owner={owner}
      data-offset={pin.offset}
      data-paused={isPaused}
      data-outside={outsideSide(relativeX)}
      data-new={pin.at > 0 && pin.at === view.scene.at}
    >
      <div title={text}>
        <Term term={pinTerms[kind]}>{text}</Term>
      </div>
    </div>
  );
}

function outsideSide(relativeX: number): 'before' | 'after' | undefined {
  if (relativeX < 0) return 'before';
  return relativeX > 1 ? 'after' : undefined;
}
