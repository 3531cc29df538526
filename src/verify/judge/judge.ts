import { createHash } from 'node:crypto';
import { compareStrings } from '../../base/compare.js';
import type { State, Table } from '../state.js';
import { Bookkeeping, tellsOfDuplicate } from './bookkeeping.js';
import { isRead, mergeCopies } from './copies.js';
import { diagnose } from './diagnose.js';
import type { Diagnosis, Difference, Place, SetAside } from './difference.js';
import { type Entry, type Leaf, placeKey } from './entries.js';
import { Given } from './given.js';
import { groupBy } from './groups.js';
import { IgnoreList } from './ignore.js';
import { type Matching, match } from './matching.js';
import { counterpartsOf, differenceOf, type Mismatch, mismatchesOf } from './mismatches.js';
import { type Fact, Renaming, shapeOf, whyOf } from './renaming.js';
import { Seed } from './seed.js';
import { compareWithSequences } from './sequences.js';

export interface JudgeOptions {
  /** The checkpoints of each clean run; index 0 is before the first input. Empty before anything is learnt. */
  readonly runs: readonly (readonly State[])[];
  /** The texts of the input and of the stubs' answers. */
  readonly given: readonly string[];
  readonly ignore: readonly string[];
  /** The tables that the idle service keeps writing. */
  readonly background: readonly string[];
  /** Milliseconds since 1970. It tells a recent epoch from an amount, and whether midnight has passed. */
  readonly clock?: () => number;
}

interface Comparison {
  readonly expected: readonly Fact[];
  readonly found: readonly Fact[];
  readonly matching: Matching;
  readonly mismatches: readonly Mismatch[];
}

/** A service that loads so many rows at its start would make each fingerprint slow, so they become the origin. */
const LARGE_TABLE = 1000;
const KINDS: readonly Place['kind'][] = ['table', 'topic', 'stub'];
const comparePlaces = (one: Place, other: Place): number =>
  KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind) || compareStrings(one.name, other.name);

/** A row by its primary key; any other entry only equals itself. */
function rowKey(entry: Entry): string | Entry {
  const key = entry.leaves.filter(({ column }) => column?.isKey && column.sequence === null).map(({ text }) => text);
  return key.length > 0 ? JSON.stringify([entry.place.name, key]) : entry;
}

/** Says whether a service has ended where it ends without a fault, and names the difference. */
export class Judge {
  private readonly runs: JudgeOptions['runs'];
  private readonly seed: Seed;
  private readonly given: Given;
  private readonly ignore: IgnoreList;
  private readonly bookkeeping: Bookkeeping;
  private readonly renaming: Renaming;
  private readonly leftOut = new Map<string, SetAside['why'] | null>();
  private readonly noted = new Map<string, SetAside>();
  /** What a fingerprint is relative to: the seed, or without clean runs the first state that got one. */
  private origin: Seed | null;
  private origins = 0;

  constructor({ runs, given, ignore, background, clock = Date.now }: JudgeOptions) {
    this.runs = runs;
    this.seed = new Seed(runs.flatMap((run) => run.slice(0, 1)));
    this.origin = runs.length > 0 ? this.seed : null;
    this.given = new Given(given, this.seed, clock());
    this.ignore = new IgnoreList(ignore);
    const clean = runs.map((run) => distinctEntries(run, this.seed));
    this.bookkeeping = new Bookkeeping(runs, clean.flat(), this.given, background);
    this.renaming = new Renaming(this.given, clock);
    this.renaming.learn(clean.map((entries) => mergeSends(entries)));
  }

  /** Empty if the states are the same. */
  compare(expected: State, found: State): Difference[] {
    const comparison = this.comparison(expected, found);
    const { mismatches } = comparison;
    if (mismatches.length === 0) return [];
    const counterparts = counterpartsOf(comparison.matching);
    const ofPlace = ({ entry }: Fact) => placeKey(entry.place);
    const facts = groupBy(comparison.expected, ofPlace);
    return [...groupBy(mismatches, ({ fact }) => ofPlace(fact))]
      .flatMap(([key, group]) => {
        const table = expected.tables.find(({ name }) => key === `table ${name}`);
        const count = table?.rows.length ?? (facts.get(key) ?? []).reduce((sum, { copies }) => sum + copies, 0);
        const surplus = group.reduce((sum, { kind }) => sum + Number(kind === 'extra') - Number(kind === 'missing'), 0);
        return group.map((mismatch) =>
          differenceOf(mismatch, { found: count + surplus, expected: count }, counterparts),
        );
      })
      .sort((one, other) => comparePlaces(one.place, other.place));
  }

  /** Equal as long as only things that are set aside change. */
  fingerprint(state: State): string {
    const isNewAndLarge = ({ name, rows }: Table) =>
      rows.length > LARGE_TABLE + 2 * (this.origin?.tables.get(name)?.rows.length ?? 0);
    if (this.origin === null || (this.runs.length === 0 && state.tables.some(isNewAndLarge))) {
      this.origin = new Seed([state]);
      this.origins++;
    }
    const counts = new Map<string, number>();
    const add = (entries: readonly Entry[], step: number) => {
      const facts = mergeCopies(this.factsOf(entries)).filter((fact) => !isRead(fact));
      for (const shape of facts.map(shapeOf)) counts.set(shape, (counts.get(shape) ?? 0) + step);
    };
    add(this.origin.entries(state, [], this.isCompared), 1);
    add(this.origin.gone(state, this.isCompared), -1);
    const lines = [...counts].filter(([, count]) => count !== 0).map(([shape, count]) => `${count} ${shape}`);
    return createHash('sha256')
      .update(JSON.stringify([this.origins, lines.sort()]))
      .digest('hex');
  }

  /** `before` is the checkpoint before the input that met the fault, from the same clean run as `expected`. */
  diagnose({ before, expected, found }: { before: State; expected: State; found: State }): Diagnosis {
    const run = this.runs.find((each) => each.includes(before));
    const next = run?.[run.indexOf(before) + 1];
    const changesUpTo = (after: State) => this.comparison(before, after).mismatches.map(({ fact }) => fact.entry.place);
    const after = next !== undefined && changesUpTo(next).length > 0 ? next : expected;
    const touched = [...new Map(changesUpTo(after).map((place) => [placeKey(place), place])).values()];
    const notes = this.seed.entries(found, [], this.isCompared).filter((entry) => this.bookkeeping.isNote(entry));
    // Half of a request that should have left nothing is named by what it lacks.
    const whole = before === expected ? after : expected;
    return diagnose({ ...this.comparison(whole, found), notes, before, after, touched });
  }

  /** All that any comparison so far has renamed or left out. */
  setAside(): SetAside[] {
    return [...this.noted.values()].sort(
      (one, other) => comparePlaces(one.place, other.place) || compareStrings(one.field ?? '', other.field ?? ''),
    );
  }

  /** The entries of `ignore` that have matched nothing so far. */
  unusedIgnores(): string[] {
    for (const table of this.runs[0]?.at(-1)?.tables ?? []) {
      const place = { kind: 'table', name: table.name } as const;
      this.ignore.hasPlace(place);
      for (const { name } of table.columns) this.ignore.hasField(place, name);
    }
    return this.ignore.unused();
  }

  private comparison(expectedState: State, foundState: State): Comparison {
    const states = [expectedState, foundState];
    const entries = states.map((state) => this.seed.entries(state, states, this.isCompared));
    const sides = entries.map((each) => this.factsOf(each));
    // An inbox may note the duplicate in the row of the first delivery.
    const noted = new Set(
      entries[1]?.filter((entry) => this.bookkeeping.isNote(entry) && tellsOfDuplicate(entry)).map(rowKey),
    );
    const known = { tables: expectedState.tables, seed: this.seed, given: this.given };
    const comparison = compareWithSequences(sides, known, (renamed) => {
      const [expected = [], found = []] = renamed.map(mergeCopies);
      const matching = match(expected, found);
      const mismatches = mismatchesOf(matching, expected).filter(
        ({ kind, fact }) => kind !== 'missing' || !noted.has(rowKey(fact.entry)),
      );
      const cost = mismatches.reduce(
        (sum, each) => sum + (each.kind === 'changed' ? each.changes : each.fact.entry.leaves).length,
        0,
      );
      return { expected, found, matching, mismatches, cost };
    });
    // A number in an entry that only one state has fits any sequence, and hides nothing.
    const isNoted = (why: SetAside['why'] | null) => why !== 'sequence' || comparison.mismatches.length === 0;
    for (const { entry, cells } of [...comparison.expected, ...comparison.found]) {
      for (const { leaf, parts } of cells)
        for (const why of parts.map(whyOf).filter(isNoted)) this.note(entry.place, leaf.field, why);
    }
    return comparison;
  }

  private readonly isCompared = (table: Table): boolean => {
    const place = { kind: 'table', name: table.name } as const;
    const why = this.ignore.hasPlace(place) ? 'ignored' : this.bookkeeping.ofTable(table);
    this.note(place, null, why);
    return why === null;
  };

  private factsOf(entries: readonly Entry[]): Fact[] {
    return entries.flatMap((entry) => {
      const why = this.ignore.hasPlace(entry.place) ? 'ignored' : this.bookkeeping.isNote(entry) ? 'bookkeeping' : null;
      this.note(entry.place, null, why);
      if (why !== null) return [];
      // A null is the same as no field, so that a field that is left out takes its object with it.
      const leaves = entry.leaves.filter(
        (leaf) => !this.isLeftOut(entry, leaf) && leaf.text !== null && leaf.text !== '{}',
      );
      return [{ entry, cells: leaves.map((leaf) => ({ leaf, parts: this.renaming.partsOf(entry, leaf) })), copies: 1 }];
    });
  }

  private isLeftOut(entry: Entry, leaf: Leaf): boolean {
    const key = `${placeKey(entry.place)} ${leaf.field}`;
    let why = this.leftOut.get(key);
    if (why === undefined) {
      why = this.ignore.hasField(entry.place, leaf.field) ? 'ignored' : this.bookkeeping.ofField(entry, leaf);
      this.leftOut.set(key, why);
      this.note(entry.place, leaf.field, why);
    }
    return why !== null;
  }

  private note(place: Place, field: string | null, why: SetAside['why'] | null): void {
    if (why !== null) this.noted.set(`${placeKey(place)} ${field} ${why}`, { place, field, why });
  }
}

/** Each version of each row, and each record and call, that a run has had at a checkpoint. */
function distinctEntries(run: readonly State[], seed: Seed): Entry[] {
  const rows = new Map<string, Entry>();
  const last = run.at(-1);
  for (const state of run) {
    for (const entry of seed.entries({ ...state, records: [], calls: [] }, [], () => true)) {
      rows.set(JSON.stringify([entry.place.name, entry.item]), entry);
    }
  }
  return last === undefined ? [] : [...rows.values(), ...seed.entries({ ...last, tables: [] }, [], () => true)];
}

/** A relay may send an event twice in one clean run only, which must not keep its fields from being learnt. */
function mergeSends(entries: readonly Entry[]): Entry[] {
  return [
    ...new Map(
      entries.map((entry, index) => [
        entry.place.kind === 'topic' ? JSON.stringify([entry.place.name, entry.item]) : index,
        entry,
      ]),
    ).values(),
  ];
}
