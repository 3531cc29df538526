// Formats the full timeline of one schedule.

import { faultTexts } from '../../common/model/fault-descriptions.ts';
import { recordText } from '../../common/model/place-text.ts';
import { recordName } from '../../common/model/record.ts';
import type { RowChange } from '../../common/model/sql.ts';
import { wrapValue } from '../../common/text/layout.ts';
import { describeBrokerEvent, type LogEntry } from '../../serve/report/broker-lines.ts';
import { MemberNames } from '../../serve/report/member-names.ts';
import { serveWordings } from '../../serve/report/port-narrator.ts';
import { renderServeLine } from '../../serve/report/serve-line.ts';
import { findOperation, withOperation } from '../model/call-operation.ts';
import type { ScheduleResult } from '../model/result.ts';
import { isInput, toCommitEffect } from '../model/side-effect.ts';
import type { State } from '../model/state.ts';
import type { TimelineEvent } from '../model/timeline.ts';
import { itemText } from './differences.ts';
import { faultTargetText, inputText, serverNames, sideEffectText, statementText } from './phrases.ts';
import { ellipsize, type ReportView } from './view.ts';

const displayLimits = { lines: 400, stressLines: 80, rows: 6, call: 160, updatedValue: 28 };
const signByRowChange = { insert: '+', update: '~', delete: '-', truncate: '-' };

/** Describes the timeline events of one schedule. Events must be passed in order. */
export class TimelineNarrator {
  readonly start: State | null;
  readonly view: ReportView;
  readonly #memberNames = new MemberNames();
  readonly #fetchedRecords = new Set<string>();

  constructor(start: State | null, view: ReportView) {
    this.start = start;
    this.view = view;
  }

  /**
   * Returns a line that describes the event, followed by any detail lines. Returns nothing for an unimportant event.
   */
  describe(timelineEvent: TimelineEvent): LogEntry[] {
    const { view } = this;
    const { narration } = view.words;
    switch (timelineEvent.kind) {
      case 'input': {
        const input = inputText(timelineEvent.index, view);
        const text = narration.inputArrives(
          timelineEvent.copy ? view.words.stress.copy(input, timelineEvent.copy) : input,
          timelineEvent.isRepeat,
          timelineEvent.toSecond === true,
        );
        return [['>', text, 'heading']];
      }
      case 'aged': {
        const describe = timelineEvent.isDowntime ? narration.agedInDowntime : narration.aged;
        return [['…', describe(timelineEvent.columns.join(', ')), 'warning']];
      }
      case 'fetch-fault':
        return [['✗', narration.fetchFault(timelineEvent.topic, timelineEvent.code), 'bad']];
      case 'retention':
        return [['✗', narration.expired(timelineEvent.topic), 'bad']];
      case 'garbage': {
        const record = narration.badRecords[timelineEvent.content ?? 'malformed'];
        return [['>', narration.badRecordArrives(record, timelineEvent.topic), 'heading']];
      }
      case 'backlog': {
        const { topic, what } = timelineEvent;
        if (topic !== undefined) return [['…', narration.lag[what](topic), 'warning']];
        const text = what === 'grows' ? narration.backlogBuildsUp : narration.backlogReleased;
        return [['…', text, 'warning']];
      }
      case 'server': {
        const text = narration.server[timelineEvent.what](serverNames[timelineEvent.server]);
        return [timelineEvent.what === 'back' ? ['·', text, 'warning'] : ['✗', text, 'bad']];
      }
      case 'statement-fault': {
        const { shape, code } = timelineEvent;
        const failure = code === null ? narration.connectionBreaks : narration.injectedError(code);
        return [['✗', `${statementText(shape, view)}: ${failure}`, 'bad']];
      }
      case 'response': {
        const { isCommand, status, index } = timelineEvent;
        const text = isCommand ? narration.commandEnds(status, index + 1) : narration.responds(status, index + 1);
        return [['<', text, 'plain']];
      }
      case 'broker': {
        const { event } = timelineEvent;
        // verify removes dead members immediately, so do not report a session timeout.
        if (event.kind === 'member-removed' && event.cause === 'session-timeout')
          return [['-', narration.removed(this.#memberNames.remove(event), event.group), 'plain']];
        const eventToReport = event.kind === 'batch-appended' && isInput(event) ? { ...event, clientId: '' } : event;
        const buildEntries = describeBrokerEvent(eventToReport, this.#memberNames, serveWordings[view.lang]);
        return buildEntries ? buildEntries() : [];
      }
      case 'fetched': {
        const record = recordName(timelineEvent);
        const isRepeat = this.#fetchedRecords.has(record);
        this.#fetchedRecords.add(record);
        return [['·', narration.fetched(recordText(timelineEvent, view.lang), isRepeat), 'plain']];
      }
      case 'commit':
        return this.#describeCommit(timelineEvent);
      case 'call': {
        const { stub, method, path, body } = timelineEvent.call;
        const request = withOperation(`${method} ${path}`, findOperation(timelineEvent.call));
        return [['+', narration.calls(stub, ellipsize(`${request} ${body}`.trim(), displayLimits.call)), 'added']];
      }
      case 'decoded':
        return [['·', narration.receivedFromSlot(timelineEvent.source), 'plain']];
      case 'confirm':
        return [['✓', narration.confirms(timelineEvent.source), 'added']];
      case 'fault':
        return [this.#describeFault(timelineEvent)];
      case 'service': {
        const { what, process } = timelineEvent;
        const text = process === undefined ? narration.service[what] : narration.process(process, what === 'killed');
        return [what === 'killed' ? ['✗', text, 'bad'] : ['·', text, 'warning']];
      }
      case 'exited':
        return [['✗', narration.exited(timelineEvent.process, timelineEvent.status), 'bad']];
    }
  }

  /** Like {@link describe}, but returns only the text of the first line. */
  headline(timelineEvent: TimelineEvent): string | undefined {
    const [firstLine] = this.describe(timelineEvent);
    if (!firstLine) return undefined;
    const [, text] = firstLine;
    return text;
  }

  #describeCommit({ rows, backgroundCount }: TimelineEvent & { readonly kind: 'commit' }): LogEntry[] {
    const { view } = this;
    const { narration } = view.words;
    const sentence = narration.commits(sideEffectText(toCommitEffect(rows), view));
    if (backgroundCount) return [['·', narration.inBackground(sentence, backgroundCount), 'quiet']];
    const texts = rows.slice(0, displayLimits.rows).map((row) => this.#rowText(row));
    if (rows.length > displayLimits.rows) texts.push(view.words.more(rows.length - displayLimits.rows));
    return [['✓', sentence, 'added'], ...texts.map((text): LogEntry => [' ', text, 'quiet'])];
  }

  #describeFault(timelineEvent: TimelineEvent & { readonly kind: 'fault' }): LogEntry {
    const { view } = this;
    const { narration } = view.words;
    const toEntry = (sign: string, note: string | undefined): LogEntry => [
      sign,
      `${faultTargetText(timelineEvent, view)}: ${note}`,
      sign === '✗' ? 'bad' : 'warning',
    ];
    if (timelineEvent.fault === 'error') return toEntry('✗', narration.injectedError(timelineEvent.code));
    if (timelineEvent.fault === 'released') return toEntry('…', narration.released);
    if (timelineEvent.fault === 'held') return toEntry('…', faultTexts.delay.note?.[view.lang]);
    if (timelineEvent.fault === 'lost-request' || timelineEvent.fault === 'lost-reply')
      return toEntry('✗', faultTexts[timelineEvent.fault].note?.[view.lang]);
    return toEntry(timelineEvent.fault === 'timed-out' ? '✗' : '…', narration.lateReply[timelineEvent.fault]);
  }

  /** Formats a row change. An update shows only the key and the changed columns. */
  #rowText({ table, kind, before, after }: RowChange): string {
    const columns = this.start?.tables.find(({ name }) => name === table)?.columns ?? [];
    const shorten = (value: string | null) => ellipsize(value ?? 'NULL', displayLimits.updatedValue);
    const row = after ?? before;
    const fields = (row ?? []).flatMap((value, columnIndex) => {
      const name = columns[columnIndex]?.name ?? String(columnIndex + 1);
      const oldValue = before?.[columnIndex] ?? null;
      if (!before || !after) return [[name, value] as const];
      if (oldValue !== value) return [[name, `${shorten(oldValue)} → ${shorten(value)}`] as const];
      return columns[columnIndex]?.isKey ? [[name, value] as const] : [];
    });
    return `${signByRowChange[kind]} ${table}: ${itemText(fields) || kind.toUpperCase()}`;
  }
}

/** A long timeline loses its middle, because the ending shows how the service recovered. */
export function timelineLines({ schedule, start, timeline }: ScheduleResult, view: ReportView): string[] {
  const narrator = new TimelineNarrator(start, view);
  const formatTime = (milliseconds: number) => (milliseconds / 1000).toFixed(3);
  const width = formatTime(timeline.at(-1)?.at ?? 0).length;
  const wrap = (text: string, indent: number) => wrapValue(text, view.columns - indent);
  const blocks = timeline.map((timelineEvent) =>
    narrator.describe(timelineEvent).flatMap(([sign, text, tone], lineIndex) => {
      const time = (lineIndex === 0 ? formatTime(timelineEvent.at) : '').padStart(width);
      return renderServeLine({ stamp: { time, sign }, text, tone }, view.paint, wrap);
    }),
  );
  const limit = schedule.workload.way === 'stress' ? displayLimits.stressLines : displayLimits.lines;
  if (view.subject.isVerbose || blocks.flat().length <= limit) return blocks.flat();
  const headEnd = countFitting(blocks, limit / 2);
  const tailStart = blocks.length - countFitting(blocks.toReversed(), limit / 2);
  return [
    ...blocks.slice(0, headEnd).flat(),
    ...view.prose(view.words.narration.omittedEvents(tailStart - headEnd)),
    ...blocks.slice(tailStart).flat(),
  ];
}

function countFitting(blocks: readonly (readonly string[])[], maxLines: number): number {
  let lineCount = 0;
  return blocks.findIndex(({ length }) => {
    lineCount += length;
    return lineCount > maxLines;
  });
}
