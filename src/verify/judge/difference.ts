/** A table, a topic or a stub. */
export interface Place {
  readonly kind: 'table' | 'topic' | 'stub';
  readonly name: string;
}

/** A row, a record or a call, as its fields: columns, or `key`, `value` and headers, or `request` and `body`. */
export type Item = readonly (readonly [field: string, value: string | null])[];

/** One way in which a state differs from the state without faults. An expected id is written as in the found state. */
export type Difference = { readonly place: Place } & (
  | { readonly kind: 'missing'; readonly item: Item }
  /** `isCopy`: the run without faults has such an item too, but fewer of them. */
  | { readonly kind: 'extra'; readonly item: Item; readonly isCopy: boolean }
  /** An event has overtaken another event with the same key. */
  | { readonly kind: 'early'; readonly item: Item; readonly before: Item }
  | {
      readonly kind: 'changed';
      /** The fields that identify the item. */
      readonly item: Item;
      readonly fields: readonly {
        readonly field: string;
        readonly found: string | null;
        readonly expected: string | null;
      }[];
    }
) & {
    /** How many items the place has. Allowed duplicates count once. */
    readonly count: { readonly found: number; readonly expected: number };
  };

/**
 * - `half-done`: the tables and the events disagree, because an event is lost or is a phantom;
 * - `parked`: the service has given up by design, and has kept the work;
 * - `reordered`: all work is done, but events of one key have changed places;
 * - `interleaved`: inputs that take several transactions have overlapped, and have ended as no order of them does;
 * - `different`: none of the others fits.
 */
export type Diagnosis =
  | { readonly name: 'lost' | 'doubled' | 'different' | 'interleaved' }
  | { readonly name: 'half-done'; readonly event: 'lost' | 'phantom' }
  | { readonly name: 'reordered'; readonly isForbidden: boolean }
  | { readonly name: 'parked'; readonly place: Place };

/**
 * A difference that the clean runs cannot decide. Only a name or a shape suggests that it is harmless, so the user is
 * asked.
 */
export interface Question {
  /** The entry that the user adds to `ignore` or `compare` to answer the question. */
  readonly entry: string;
  /** Whether a name suggests that the difference is harmless. If false, the shape of the table or event does. */
  readonly isByName: boolean;
  /** The difference has appeared in a backlog, and may only mean that the service handled several inputs as one batch. */
  readonly isOfGrouping?: boolean;
  /** The index of a command that has failed between its changes. Its key `atomic` settles the question. */
  readonly command?: number;
  readonly differences: readonly Difference[];
}

/** A place or a field that the judge renames or leaves out on evidence. `field` is null for the whole place. */
export interface SetAside {
  readonly place: Place;
  readonly field: string | null;
  /** `id`, `sequence` and `time` are renamed; the others are left out. `varies` differs between the clean runs. */
  readonly why:
    | 'id'
    | 'sequence'
    | 'time'
    | 'varies'
    | 'offset'
    | 'bookkeeping'
    | 'cleanup'
    | 'transport'
    | 'retries'
    | 'tooling'
    | 'background'
    | 'login'
    | 'read'
    | 'ignored';
}
