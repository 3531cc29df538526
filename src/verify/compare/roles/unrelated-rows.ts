import { createHash } from 'node:crypto';
import type { State, Table } from '../../model/state.ts';
import type { Sink } from '../difference.ts';
import { type Leaf, rowEntry } from '../entries.ts';
import type { ComparisonRules } from './comparison-rules.ts';
import { isIdName } from './names.ts';
import type { RoleFilter, SinkRole } from './role.ts';
import type { RoleEvidence } from './role-evidence.ts';

interface TableRoles {
  readonly evidence: RoleEvidence;
  sinkRole(sink: Sink, table: Table): SinkRole;
  tablesWithRole(...kinds: SinkRole['kind'][]): string[];
}

/**
 * Finds the rows that belong to no input, such as metrics that are flushed every minute. Such a row is in a table that
 * the baseline leaves empty, has no input data, and refers to no business row.
 */
export class UnrelatedRows {
  private readonly roles: TableRoles;
  private readonly compare: ComparisonRules;
  /** By a hash of the table and the business keys. Parsing these rows at every poll could take longer than the poll. */
  private readonly indexesByContent = new Map<string, ReadonlySet<number>>();
  private readonly indexesByTable = new WeakMap<Table, ReadonlySet<number>>();

  constructor(roles: TableRoles, compare: ComparisonRules) {
    this.roles = roles;
    this.compare = compare;
  }

  existIn(state: State): boolean {
    return state.tables.some((table) => this.findIndexes(table, state).size > 0);
  }

  removeFrom(state: State, isTrustedRole: RoleFilter = () => true): State {
    if (!this.existIn(state)) return state;
    const tables = state.tables.map((table) => {
      const indexes = this.findIndexes(table, state);
      if (indexes.size === 0 || !isTrustedRole({ kind: 'unrelated', source: 'likeness', entry: table.name }))
        return table;
      return { ...table, rows: table.rows.filter((_, index) => !indexes.has(index)) };
    });
    return { ...state, tables };
  }

  private findIndexes(table: Table, state: State): ReadonlySet<number> {
    const indexes =
      this.indexesByTable.get(table) ?? (this.isCandidate(table) ? this.classify(table, state) : new Set<number>());
    this.indexesByTable.set(table, indexes);
    return indexes;
  }

  private isCandidate(table: Table): boolean {
    const hasBaseline = this.roles.evidence.observed.entries.length > 0;
    if (!hasBaseline || table.rows.length === 0 || this.isUsed(table.name)) return false;
    const { kind, source } = this.roles.sinkRole({ kind: 'table', name: table.name }, table);
    return kind === 'work' && source !== 'user';
  }

  private isUsed(name: string): boolean {
    const { writtenSinks, tables } = this.roles.evidence.observed;
    return writtenSinks.has(`table ${name}`) || tables.some((table) => table.name === name && table.rows.length > 0);
  }

  private classify(table: Table, state: State): ReadonlySet<number> {
    const backgroundTables = this.roles.tablesWithRole('background', 'tooling');
    const workTables = state.tables.filter(({ name }) => this.isUsed(name) && !backgroundTables.includes(name));
    const keys = new Set(
      workTables.flatMap(({ columns, rows }) =>
        rows.flatMap((row) => row.filter((_, index) => columns[index]?.isKey || columns[index]?.isUnique)),
      ),
    );
    const hash = createHash('sha256')
      .update(JSON.stringify([table, [...keys].sort()]))
      .digest('hex');
    const knownIndexes = this.indexesByContent.get(hash);
    if (knownIndexes) return knownIndexes;
    const indexes = new Set<number>();
    for (const [index, row] of table.rows.entries()) {
      const entry = rowEntry(table, row);
      const isRelated = entry.leaves.some((leaf) => this.isRelated(leaf, workTables, keys));
      if (!isRelated && !this.compare.matchesValue(entry)) indexes.add(index);
    }
    this.indexesByContent.set(hash, indexes);
    return indexes;
  }

  private isRelated(
    { name, text, type, column }: Leaf,
    workTables: readonly Table[],
    keys: ReadonlySet<string | null>,
  ): boolean {
    const { knownValues } = this.roles.evidence.observed;
    if (text === null || column?.sequence || column?.type.includes('timestamp')) return false;
    if (column?.references) return workTables.some((workTable) => workTable.name === column.references?.table);
    // A count may equal an input number or a key by chance.
    const isArrayOfCounts = /^_(?:int|float|numeric)/.test(column?.type ?? '');
    if (type !== 'text' || isArrayOfCounts) return isIdName(name) || knownValues.isInputAs(name, text);
    // A plain word inside a text may equal a key by chance too.
    const isReference = (word: string) => knownValues.isInput(word) || (/\d/.test(word) && keys.has(word));
    return keys.has(text) || [text, ...text.split(/[^\p{L}\d_-]+/u)].filter(Boolean).some(isReference);
  }
}
