// The geometry of a timeline, for the page and for `--format svg`. Time runs to the right.

import type { Language } from '../../../common/model/text.ts';
import { activeNodes, brokerId, databaseId, externalSystemId, findReplication } from '../../picture/nodes.ts';
import type { Message, Moment, Picture } from '../../picture/picture.ts';
import { findViolatingMoments } from '../../picture/violating-moments.ts';
import { Canvas, type Column, type Span } from './canvas.ts';
import { type LegendSymbol, laneTitle, symbolLabels } from './labels.ts';
import { drawChanges, laneKey } from './lifelines.ts';
import { fitText, textWidth } from './measure.ts';
import { drawMessage, LEG_WIDTH, messageKey } from './messages.ts';
import { label, line, type Tone } from './shapes.ts';

/** The height of the step header row. */
export const HEADER = 26;
const FIRST_LANE_Y = HEADER + 28;
const LANE_GAP = { min: 32, max: 44 };
/** The vertical distance from a lane to the baseline of a label. */
const LABEL_OFFSET = { above: 13, below: 20 };
const MIN_COLUMN_WIDTH = 52;
const MAX_LABEL_WIDTH = 170;

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly lanes: readonly {
    readonly id: string;
    readonly name: string;
    readonly detail: string;
    readonly y: number;
  }[];
  readonly columns: readonly Column[];
  readonly spans: readonly Span[];
  readonly brackets: readonly Bracket[];
  /** The symbols used, each with the column where it first appears. */
  readonly legend: readonly { readonly sign: LegendSymbol; readonly at: number }[];
}

/** The columns of one step. */
interface Bracket {
  readonly step: number;
  readonly heading: string;
  /**
   * The column from which the heading is visible. The heading summarizes the step, so it is hidden until the step's
   * last question is answered.
   */
  headingFrom: number;
  readonly first: Column;
  last: Column;
}

/**
 * Lays out a timeline. Lane spacing shrinks, as far as the labels allow, to keep the first and last lanes within
 * `maxLaneDistance` of each other.
 */
export function layOut(picture: Picture, lang: Language, maxLaneDistance = Infinity): Layout {
  const cast = activeNodes(picture);
  const fittingGap = Math.floor(maxLaneDistance / (cast.length - 1));
  const gap = Math.max(LANE_GAP.min, Math.min(LANE_GAP.max, fittingGap));
  const violatingMoments = findViolatingMoments(picture.moments);
  const lanes = cast.map((node, index) => ({
    id: node.id,
    ...laneTitle(node, lang),
    y: FIRST_LANE_Y + index * gap,
  }));
  const laneYs = new Map(lanes.map(({ id, y }) => [id, y]));
  const height = (lanes.at(-1)?.y ?? HEADER) + 32;
  const headings = new Map(picture.steps.map(({ index, heading }) => [index, heading[lang]]));
  const abandonedWaitsByMoment = abandonedWaits(picture.moments);
  const earlierMessages = new Map<number, Message>();
  const brackets: Bracket[] = [];
  const canvas = new Canvas(gap);
  for (const { id, y } of lanes) canvas.open(laneKey(id), 'running', [0, y]);
  drawChanges(canvas, picture.initial, laneYs, { hasMessage: false });

  for (const moment of picture.moments) {
    const { step, actor, message } = moment;
    const text = fitText(moment.label[lang], MAX_LABEL_WIDTH);
    canvas.addColumn(Math.max(MIN_COLUMN_WIDTH, textWidth(text) + 10));
    const { column } = canvas;
    const actorY = laneYs.get(actor ?? '');
    const serverY = laneYs.get(message?.to ?? '');
    const eventY = actorY ?? laneYs.get(findAffectedServer(moment)) ?? FIRST_LANE_Y;
    let labelY = eventY - LABEL_OFFSET.above;
    if (message && actorY !== undefined && serverY !== undefined) {
      drawMessage(canvas, message, earlierMessages.get(message.id), { clientY: actorY, serverY });
      earlierMessages.set(message.id, message);
      if (serverY < actorY) labelY = actorY + LABEL_OFFSET.below;
    }
    const primaryY = laneYs.get(findReplication(picture, moment)?.from ?? '');
    if (primaryY !== undefined && actorY !== undefined) {
      canvas.arrow('replication', [column.middle - LEG_WIDTH, primaryY], [column.middle, actorY]);
      if (primaryY < actorY) labelY = actorY + LABEL_OFFSET.below;
    }
    for (const wait of abandonedWaitsByMoment.get(moment) ?? [])
      canvas.close(messageKey(wait), column.middle + LEG_WIDTH);
    drawChanges(canvas, moment.changes, laneYs, { hasMessage: message !== undefined });
    const isViolating = violatingMoments.has(moment);
    const isViolatingOutcome = isViolating && moment.outcome;
    if (!message && !isViolatingOutcome) drawEvent(canvas, moment, actorY, height);
    if (moment.breaches) canvas.mark('breach', [column.middle, serverY ?? eventY]);
    else if (isViolating && actorY !== undefined) canvas.mark('event', [column.middle, actorY]);
    column.shapes.push(
      label(text, [column.middle, labelY], isViolating ? 'lost' : chooseTone(moment), { 'text-anchor': 'middle' }),
    );

    const bracket = brackets.at(-1);
    if (bracket?.step === step) {
      bracket.last = column;
      if (moment.question) bracket.headingFrom = column.at;
    } else
      brackets.push({ step, heading: headings.get(step) ?? '', headingFrom: column.at, first: column, last: column });
  }

  const legend = (Object.keys(symbolLabels) as LegendSymbol[]).flatMap((sign) => {
    const at = canvas.firstUse.get(sign);
    return at === undefined ? [] : [{ sign, at }];
  });
  return { width: canvas.column.right, height, lanes, columns: canvas.columns, spans: canvas.spans, brackets, legend };
}

/** Returns the id of the server that holds the first row, record or call in the moment's violations. */
function findAffectedServer({ breaches }: Moment): string {
  const subject = breaches?.[0]?.subjects[0];
  if (subject?.kind === 'row') return databaseId(subject.database);
  return subject ? { record: brokerId, call: externalSystemId }[subject.kind] : '';
}

/** Finds blocked statements that never get a result, keyed by the moment in which their client gives up or crashes. */
function abandonedWaits(moments: readonly Moment[]): Map<Moment, Message[]> {
  const waits = new Map<Moment, Message[]>();
  const seenMessageIds = new Set<number>();
  const nextStopByActor = new Map<string | null, Moment>();
  for (const moment of moments.toReversed()) {
    const { actor, message, changes } = moment;
    if (message?.server === 'blocked' && !seenMessageIds.has(message.id)) {
      const endMoment = message.client === 'waiting' ? nextStopByActor.get(actor) : moment;
      if (endMoment) waits.set(endMoment, [...(waits.get(endMoment) ?? []), message]);
    }
    if (message) seenMessageIds.add(message.id);
    for (const change of changes) {
      if (change.kind === 'participant' && ['crashed', 'stopped'].includes(change.state))
        nextStopByActor.set(change.name, moment);
    }
  }
  return waits;
}

function drawEvent(canvas: Canvas, { outcome, changes }: Moment, y: number | undefined, height: number): void {
  const { middle, shapes } = canvas.column;
  if (y !== undefined) {
    if (outcome) canvas.mark(outcome === 'unknown' ? 'unknown' : 'handled', [middle, y]);
    else if (shapes.length === 0) canvas.mark('event', [middle, y]);
  } else if (changes.some(({ kind }) => kind === 'clock')) {
    canvas.add('clock', line('clock', [middle, HEADER + 20], [middle, height - 12]));
    canvas.mark('clock', [middle, FIRST_LANE_Y]);
  }
}

function chooseTone({ message, outcome }: Moment): Tone {
  // Red would say that the operation failed, which a client without a reply cannot know.
  if (message?.client === 'waiting' || message?.client === 'no-reply') return 'unknown';
  if (message) return message.client === 'ok' ? 'ink' : 'lost';
  if (outcome) return outcome === 'unknown' ? 'unknown' : 'done';
  return 'soft';
}
