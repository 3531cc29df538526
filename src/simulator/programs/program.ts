import type { InvariantName, Operation, StatementName } from '../../common/model/names.ts';
import type { OperationDescription, StatementKind } from '../../common/model/operations.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { OptionValues, ProgramOption } from './option.ts';
import type { Ports } from './ports.ts';
import type { SchemaAddition, SchemaDefinition } from './schemas.ts';

/**
 * The ports that a program can declare. Some add YAML keys to its processes: `database` adds `database`, `consumer`
 * adds `group` and the consumer settings, and `producer` adds `topic` and the producer settings. With `producerTo`, the
 * program names its topics, and `topic` is optional.
 */
export type PortName = 'database' | 'consumer' | 'producer' | 'producerTo' | 'requests' | 'changes' | 'effects';

/** How a unit of work ended: it handled something, it found no work, or the program has stopped taking work. */
export type WorkResult = 'handled' | 'idle' | 'stopped';

/** The maximum count of each operation in one unit of work. Null means unlimited; a missing key means never. */
export type OperationCounts = Partial<Record<Operation, number | null>>;

/** A named SQL statement. Programs that use the same name must declare it identically. */
interface NamedStatement extends Pick<OperationDescription, 'isFollowUp'> {
  readonly kind: StatementKind;
}

/** How a variant changes the database schema of its process. */
interface VariantSchema {
  /** Replaces the schema that the scenario names. */
  readonly schema?: SchemaDefinition;
  /** Adds tables to the schema or changes its roles. */
  readonly addition?: SchemaAddition;
}

/**
 * One implementation of a program. A process calls `unit` once for each unit of work. `Memory` is the state between
 * units: plain data that the engine stores and a crash erases. `run --step` prints it, keys included.
 */
export interface ProgramVariant<Memory = unknown> extends VariantSchema {
  readonly name: string;
  readonly correct: boolean;
  readonly summary: LocalText;
  /** The opt-in invariants that this variant guarantees, such as `repository-contract`. */
  readonly claims: readonly InvariantName[];
  /** Invariants that even a correct variant cannot guarantee, such as `effect-once` for billing. */
  readonly exemptFrom?: readonly InvariantName[];
  /** The option values that select this variant. Absent for the default and for variants that differ in code. */
  readonly programOptions?: OptionValues;
  /** Overrides entries of `Program.sends`. */
  readonly sends?: OperationCounts;
  /** The lines of inline code that does the same, if the language can express it. They are shown, and never run. */
  listing?(programOptions: OptionValues, topic: string | null): readonly string[] | undefined;
  newMemory(): Memory;
  /** Present if the program stops polling only so that a run can end. It undoes that stop. */
  keepPolling?(memory: Memory): void;
  /** Whether the simulator has stopped the program although it may have more work. */
  hasReachedLimit?(memory: Memory): boolean;
  unit(ports: Ports, memory: Memory, programOptions: OptionValues): Promise<WorkResult>;
}

/** Two options with incompatible values. */
export interface OptionConflict {
  /** The option that the user should change. */
  readonly option: string;
  readonly otherOption: string;
  readonly why: LocalText;
}

export interface Program {
  readonly name: string;
  readonly summary: LocalText;
  readonly ports: readonly PortName[];
  readonly programOptions: readonly ProgramOption[];
  /** The program's named statements. Faults, `until` and reports use these names. */
  readonly statements: Readonly<Record<StatementName, NamedStatement>>;
  readonly sends: OperationCounts;
  /** The fields of a client request. Empty if any fields are accepted; absent if the program takes no requests. */
  readonly request?: readonly string[];
  readonly defaultVariant: string;
  readonly variants: readonly ProgramVariant[];
  /** Finds two conflicting options, or returns null. `explicitOptions` names those that the scenario sets. */
  conflict?(programOptions: OptionValues, explicitOptions: readonly string[]): OptionConflict | null;
  /**
   * Returns SQL that stores initial values in the process's database, keyed by the option that sets each value. It runs
   * after the schema.
   */
  startSql?(programOptions: OptionValues): Readonly<Record<string, string>>;
}

/** Erases the memory type. This is safe because the engine passes a memory only to the variant that created it. */
export function asVariant<Memory>(variant: ProgramVariant<Memory>): ProgramVariant {
  return variant as ProgramVariant;
}
