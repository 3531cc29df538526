import { type Entry, type Leaf, placeKey } from './entries.js';

/**
 * A segment of a value. `shape` is its text, or a placeholder if it is generated. Two parts match if their shapes are
 * equal and their ids map to each other consistently across the whole state.
 */
export interface Part {
  readonly kind: 'text' | 'id' | 'sequence' | 'offset' | 'time' | 'varies';
  readonly text: string;
  readonly shape: string;
  readonly id: string | null;
  /** Set for a time that is compared relative to its own run. */
  readonly instant?: number;
}

export interface Cell {
  readonly leaf: Leaf;
  readonly parts: readonly Part[];
}

/** An entry (a row, record or call), normalized for comparison. */
export interface Fact {
  readonly entry: Entry;
  readonly cells: readonly Cell[];
  /** How many equal events, or deliveries of one event, were merged into this fact. */
  readonly copies: number;
}

/** The prefix of the placeholder for a generated value, so that it cannot equal literal text. */
const MARK = '\u0000';

export const literal = (text: string): Part => ({ kind: 'text', text, shape: text, id: null });
export const idPart = (kind: 'id' | 'sequence' | 'offset', text: string, id: string): Part => ({
  kind,
  text,
  shape: `${MARK}id`,
  id,
});
export const wildcardPart = (text: string): Part => ({ kind: 'varies', text, shape: `${MARK}any`, id: null });
export const anyTime = (text: string): Part => ({ kind: 'time', text, shape: `${MARK}time`, id: null });

export const normalizeCell = ({ parts }: Pick<Cell, 'parts'>): string => parts.map(({ shape }) => shape).join('');
export const normalizeFact = ({ entry, cells }: Fact): string =>
  `${placeKey(entry.place)}\n${cells.map((cell) => `${cell.leaf.path}${MARK}=${normalizeCell(cell)}`).join('\n')}`;
export const cellIds = ({ parts }: Pick<Cell, 'parts'>): string[] => parts.flatMap(({ id }) => id ?? []);
