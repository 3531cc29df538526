import type { PictureChange } from '../../picture/picture.ts';
import type { Canvas } from './canvas.ts';
import { LEG_WIDTH } from './messages.ts';

/** Separates two state changes of one participant in the same column, such as a stop and a start. */
const RESTART_SHIFT = 12;

/** The horizontal gap between the stop mark and the restart mark of a running process. */
const STOP_TO_RESTART_GAP = 18;
/** The vertical distance between concurrent transactions on one lane. */
const TRANSACTION_GAP = 11;
/** Vertical offsets from a lane to the spans that run alongside it. */
const SPAN_OFFSET = { above: 5, below: 4 };

export const laneKey = (id: string) => `lane ${id}`;

/** Draws what the changes of one moment do to the lanes: crashes, restarts, freezes, pauses, outages and transactions. */
export function drawChanges(
  canvas: Canvas,
  changes: readonly PictureChange[],
  laneYs: ReadonlyMap<string, number>,
  { hasMessage }: { readonly hasMessage: boolean },
): void {
  const { middle } = canvas.column;
  for (const change of changes) {
    if (change.kind === 'participant') {
      const y = laneYs.get(change.name);
      const participantChanges = changes.filter((other) => other.kind === 'participant' && other.name === change.name);
      // A line starts before the moment's message and ends after it.
      let shift = 0;
      if (participantChanges.length > 1) shift = participantChanges[0] === change ? -RESTART_SHIFT : RESTART_SHIFT;
      else if (hasMessage) shift = change.state === 'running' ? -LEG_WIDTH : LEG_WIDTH;
      if (y !== undefined) drawState(canvas, change, middle + shift, y);
    } else if (change.kind === 'eviction') {
      const key = `eviction ${change.consumer}`;
      const y = laneYs.get(change.consumer);
      if (change.isEvicted && y !== undefined) canvas.open(key, 'evicted', [middle, y + SPAN_OFFSET.below]);
      else canvas.close(key, middle);
    } else if (change.kind === 'broker') {
      const y = laneYs.get(':kafka');
      if (y !== undefined) canvas.open(laneKey(':kafka'), change.isUp ? 'running' : 'outage', [middle, y]);
    } else if (change.kind === 'transaction') {
      const y = laneYs.get(`db:${change.database}`);
      if (y !== undefined)
        drawTransaction(canvas, JSON.stringify([change.database, change.session]), change.rows !== null, y);
    } else if (change.kind === 'kafka-transaction') {
      const y = laneYs.get(':kafka');
      if (y !== undefined) drawTransaction(canvas, `transaction ${change.transaction}`, change.state === 'open', y);
      const fencedY = laneYs.get(change.fenced ?? '');
      if (change.state === 'ready') canvas.close(`of ${change.producer} fenced`, middle);
      if (fencedY !== undefined)
        canvas.open(`of ${change.fenced} fenced`, 'fenced', [middle, fencedY - SPAN_OFFSET.above]);
    } else if (change.kind === 'paused') {
      const key = `of ${change.consumer} paused ${change.topic}`;
      const y = laneYs.get(change.consumer);
      if (change.partitions.length > 0 && y !== undefined) canvas.open(key, 'paused', [middle, y + SPAN_OFFSET.below]);
      else canvas.close(key, middle);
    }
  }
}

function drawTransaction(canvas: Canvas, key: string, isOpen: boolean, y: number): void {
  const { middle } = canvas.column;
  if (!isOpen) canvas.close(key, middle);
  else if (!canvas.openSpans.has(key)) {
    const candidateYs = [y, y + TRANSACTION_GAP, y + 2 * TRANSACTION_GAP, y - TRANSACTION_GAP] as const;
    canvas.open(key, 'transaction', [middle, canvas.findFreeY('transaction', candidateYs)]);
  }
}

function drawState(
  canvas: Canvas,
  { name, state }: Extract<PictureChange, { kind: 'participant' }>,
  x: number,
  y: number,
): void {
  const key = laneKey(name);
  const isInitialState = canvas.column.at === 0;
  if (state === 'crashed' || state === 'stopped') {
    if (canvas.close(key, x) && !isInitialState) canvas.mark(state, [x, y]);
    for (const spanKey of canvas.openSpans.keys()) if (spanKey.startsWith(`of ${name} `)) canvas.close(spanKey, x);
    return;
  }
  const wasFrozen = canvas.openSpans.get(key)?.stroke === 'frozen';
  if (state === 'running' && !wasFrozen && !isInitialState) {
    // Restarting a running process also ends its previous lifeline.
    const end = canvas.close(key, x - STOP_TO_RESTART_GAP);
    if (end) canvas.mark('stopped', end);
    canvas.mark('restart', [x, y]);
  }
  canvas.open(key, state, [x, y]);
}
