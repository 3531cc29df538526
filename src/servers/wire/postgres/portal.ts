import type { HostResult, StatementDescription } from '../../../common/model/external-handler.ts';
import type { Row } from '../../../common/model/sql.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import type { Command } from './command.ts';
import type { Direction } from './cursor-command.ts';
import type { BoundValues } from './host-calls.ts';
import { sqlError } from './wire-error.ts';

/** A statement with its parameters and result formats. */
export interface BoundStatement extends Pick<StatementDescription, 'columns'> {
  /** Null for an empty query. */
  readonly command: Command | null;
  readonly values: BoundValues;
  /** The format of each result column. */
  readonly isBinary: readonly boolean[];
}

export interface StoredResult extends HostResult {
  /** The columns whose values are in the binary format, as hexadecimal text. */
  readonly binaryColumns?: readonly boolean[];
}

/** A cursor opened by Bind. Its first use runs the whole statement; it then moves forward through the rows. */
export class Portal {
  readonly name: string;
  readonly statement: BoundStatement;
  result: StoredResult | null = null;
  /** False while the portal is running, after an error, and after it ran a statement that returns no rows. */
  isReady = true;
  /** 0 before the first row, and one more than the number of rows after the last. */
  private position = 0;

  constructor(name: string, statement: BoundStatement) {
    this.name = name;
    this.statement = statement;
  }

  /** Returns the rows that a NO SCROLL cursor gives to FETCH, or counts for MOVE. */
  move({ kind, count }: Direction, command: 'fetch' | 'move'): readonly Row[] {
    const { position } = this;
    const rows = this.result?.rows ?? [];
    const currentRow = position > 0 ? rows.slice(position - 1, position) : [];
    const movesForward = kind === 'backward' ? count < 0 : count > 0;
    if (kind === 'absolute') {
      if (count > position) return this.skipTo(count);
      if (count === 0 && position === 0) return [];
    } else if (count === 0) {
      // FETCH steps back to read the current row again.
      const stepsBack = command === 'fetch' && (currentRow.length > 0 || kind === 'backward');
      if (!stepsBack) return currentRow;
    } else if (movesForward) {
      return kind === 'relative' ? this.skipTo(position + count) : this.take(Math.abs(count));
    } else if (command === 'move' && count === Number.POSITIVE_INFINITY && position === 0) {
      // MOVE BACKWARD ALL is allowed before the first row.
      return [];
    }
    throw sqlError(
      sqlState.objectNotInPrerequisiteState,
      'cursor can only scan forward',
      'Declare it with SCROLL option to enable backward scan.',
    );
  }

  take(count: number): readonly Row[] {
    const rows = this.result?.rows ?? [];
    const taken = rows.slice(this.position, this.position + count);
    this.position = Math.min(this.position + count, rows.length + 1);
    return taken;
  }

  private skipTo(position: number): readonly Row[] {
    this.position = position - 1;
    return this.take(1);
  }
}
