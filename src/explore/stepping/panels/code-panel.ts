import { IMPLICIT_COMMIT } from '../../../common/model/names.ts';
import { widthOf } from '../../../common/text/layout.ts';
import { withoutColors } from '../../../common/text/paint.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { findCodePosition } from '../../../simulator/engine/listings/trace-code.ts';
import type { Run } from '../../../simulator/engine/run.ts';
import type { Formatter } from '../../../simulator/report/formatter.ts';
import { codeLine, listingTexts, splitListing } from '../../../simulator/report/listing/code-lines.ts';
import { describeLineResult } from '../../../simulator/report/narration/code-position.ts';
import { operationName } from '../../../simulator/report/narration/reply.ts';
import { sqlText } from '../../../simulator/report/narration/sql.ts';
import type { OperationDone, TraceEvent } from '../../../simulator/trace/event.ts';
import { fetchedRecords } from '../../../simulator/trace/fetched-records.ts';
import { eventsOf, isRequest } from '../../../simulator/trace/steps.ts';
import type { Stop } from '../stops.ts';

const minCodeRows = 3;
const resultColumn = 80;

interface PanelLine {
  readonly gutter: string;
  readonly text: string;
  /** The latest operation that this line has sent. */
  readonly sent: OperationDone | undefined;
  readonly isNext: boolean;
}

/**
 * The code of the participant that acts at `stop`, with the results so far and an arrow at the next line. A unit of work
 * that departs from the listing shows its statements. Only the lines near the arrow are kept if `maxRows` is too few.
 */
export function codePanelLines({ trace, code }: Run, stop: Stop, maxRows: number, format: Formatter): string[] {
  const listing = code?.listings.get(stop.actor ?? '');
  if (!listing) return [];
  const ownOperations = (events: readonly TraceEvent[]) =>
    eventsOf(events, 'operation').filter(({ actor }) => actor === stop.actor);
  const earlier = ownOperations(trace.slice(0, stop.at));
  const next = stop.next
    ? ownOperations(trace.slice(stop.at)).find((operation) => !operation.arrived && isRequest(operation))
    : undefined;
  const current = next ?? earlier.at(-1);
  const position = current && findCodePosition(code, current);
  const sentInUnit = earlier.filter(
    (operation) => findCodePosition(code, operation)?.unit === position?.unit && operation.name !== IMPLICIT_COMMIT,
  );
  const lines: PanelLine[] =
    position?.isListed === false
      ? listStatements(sentInUnit, next)
      : splitListing(listing).map((text, index) => ({
          gutter: String(index + 1),
          text,
          sent: sentInUnit.findLast((operation) => findCodePosition(code, operation)?.line === index + 1),
          isNext: next !== undefined && position?.line === index + 1,
        }));
  const records = sentInUnit.flatMap((operation) => (operation.client === 'ok' ? fetchedRecords(operation) : []));
  const title = [
    listingTexts[format.language].title(stop.actor ?? ''),
    ...records.slice(0, 1).map((record) => format.record(record)),
  ];
  const focus = Math.max(
    0,
    lines.findLastIndex(({ sent }) => sent),
  );
  const arrow = lines.findIndex(({ isNext }) => isNext);
  const rendered = lines.map((line) => renderLine(line, format));
  const heading = format.item(title.join(' · '), 0).map(format.paint.heading);
  return [
    ...heading,
    ...windowAround(rendered, arrow < 0 ? focus : arrow, Math.max(minCodeRows, maxRows - heading.length)),
  ];
}

function listStatements(sent: readonly OperationDone[], next: OperationDone | undefined): PanelLine[] {
  const latestEvents = new Map(sent.map((operation) => [operation.id, operation]));
  return [...latestEvents.values(), ...(next ? [next] : [])].map((operation) => ({
    gutter: '',
    text: operation.sql ? sqlText(operation.sql) : operationName(operation),
    sent: operation === next ? undefined : operation,
    isNext: operation === next,
  }));
}

function renderLine({ gutter, text, sent, isNext }: PanelLine, format: Formatter): string[] {
  const { paint } = format;
  const rows = codeLine(
    `${isNext ? '▶' : ' '}${gutter.padStart(3)}`,
    text,
    format,
    isNext ? paint.heading : paint.code,
  );
  if (!sent || isNext) return rows;
  const result = escapeControlChars(describeLineResult(sent, format)) || '✓';
  const end = Math.min(format.columns, resultColumn) - widthOf(result);
  const lastWidth = widthOf(withoutColors(rows.at(-1) ?? ''));
  const painted = (sent.client === 'ok' ? paint.good : paint.bad)(result);
  if (lastWidth < end) return rows.with(-1, rows.at(-1) + ' '.repeat(end - lastWidth) + painted);
  return [...rows, ' '.repeat(Math.max(0, end)) + painted];
}

function windowAround(lines: readonly string[][], focus: number, height: number): string[] {
  const rows = lines.flat();
  const centered = lines.slice(0, focus).flat().length - Math.floor(height / 2);
  const start = Math.max(0, Math.min(centered, rows.length - height));
  return rows.slice(start, start + height);
}
