/** A table, a topic or a stub. */
export interface Place {
  readonly kind: 'table' | 'topic' | 'stub';
  readonly name: string;
}

/** A row, a record or a call, as its fields: columns, or `key`, `value` and headers, or `request` and `body`. */
export type Item = readonly (readonly [field: string, value: string | null])[];

/** One way in which a state differs from the one without faults. Values are the real ones; an expected id is the found state's. */
export type Difference = { readonly place: Place } & (
  | { readonly kind: 'missing'; readonly item: Item }
  /** `isCopy`: the run without faults has such an item too, but fewer of them. */
  | { readonly kind: 'extra'; readonly item: Item; readonly isCopy: boolean }
  /** An event has come before one with the same key that it follows without faults. */
  | { readonly kind: 'early'; readonly item: Item; readonly before: Item }
  | {
      readonly kind: 'changed';
      /** The fields that tell which item it is. */
      readonly item: Item;
      readonly fields: readonly {
        readonly field: string;
        readonly found: string | null;
        readonly expected: string | null;
      }[];
    }
) & {
    /** How many items the place has, without the copies that count once. */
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

/** A difference that observation cannot judge, and that only advice speaks for leaving out. */
export interface Question {
  /** It settles the question in `ignore` or in `compare`. */
  readonly entry: string;
  /** Otherwise only the shape of the table or of the event speaks for it. */
  readonly isByName: boolean;
  /** It has come in a backlog, and may only show that several inputs were handled in one go. */
  readonly isOfGrouping?: boolean;
  /** The index of a command that has failed between its changes. Its key `atomic` settles the question. */
  readonly command?: number;
  readonly differences: readonly Difference[];
}

/** Something that is not compared as it stands, on evidence. `field` is null for the whole place. */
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
