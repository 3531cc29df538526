import { type Entry, type Leaf, sinkKey } from './entries.ts';

/**
 * A segment of a value. `shape` is its text, or a placeholder if it is generated. Two parts match if their shapes are
 * equal and their ids map to each other consistently across the whole state.
 */
export interface ValuePart {
  readonly kind: 'text' | 'id' | 'sequence' | 'offset' | 'time' | 'varies';
  readonly text: string;
  readonly shape: string;
  readonly id: string | null;
  /** Set for a time that is compared relative to its own run. */
  readonly instant?: number;
}

export interface Cell {
  readonly leaf: Leaf;
  readonly parts: readonly ValuePart[];
}

/** An entry (a row, record or call), normalized for comparison. */
export interface Fact {
  readonly entry: Entry;
  readonly cells: readonly Cell[];
  /** How many equal events, or deliveries of one event, were merged into this fact. */
  readonly copies: number;
}

/** The prefix of the placeholder for a generated value, so that it cannot equal literal text. */
const PLACEHOLDER = '\u0000';

export const literalPart = (text: string): ValuePart => ({ kind: 'text', text, shape: text, id: null });
export const idPart = (kind: 'id' | 'sequence' | 'offset', text: string, id: string): ValuePart => ({
  kind,
  text,
  shape: `${PLACEHOLDER}id`,
  id,
});
export const wildcardPart = (text: string): ValuePart => ({
  kind: 'varies',
  text,
  shape: `${PLACEHOLDER}any`,
  id: null,
});
export const anyTimePart = (text: string): ValuePart => ({ kind: 'time', text, shape: `${PLACEHOLDER}time`, id: null });

export const normalizeCell = ({ parts }: Pick<Cell, 'parts'>): string => parts.map(({ shape }) => shape).join('');
export const normalizeFact = ({ entry, cells }: Fact): string =>
  `${sinkKey(entry.sink)}\n${cells.map((cell) => `${cell.leaf.path}${PLACEHOLDER}=${normalizeCell(cell)}`).join('\n')}`;
export const cellIds = ({ parts }: Pick<Cell, 'parts'>): string[] => parts.flatMap(({ id }) => id ?? []);
