// The search interrupts a statement only at a lock wait. This file finds the statements for which that may hide a race.

import { codeTokens, functionNameAt } from '../../servers/postgres/sql/code.ts';
import { readsBeforeNonblockingLock } from '../../servers/postgres/sql/nonblocking-locks.ts';
import { isOperator, isWord, splitStatements } from '../../servers/postgres/sql/split.ts';
import { listFunctions } from '../../simulator/engine/operations/autocommit-writes.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';

/** Inspects the statements that runs have sent to a database with several participants. */
export class InnerRaceDetector {
  /** Whether one of them runs a function or a trigger, or takes a nonblocking lock after its snapshot. */
  found = false;
  readonly #inspected = new Set<string>();
  readonly #functions: readonly string[];
  readonly #triggerTables: readonly string[];

  constructor({ databases }: Scenario) {
    const schemas = databases.flatMap(({ schema }) => (schema.kind === 'custom' ? schema.sql : []));
    this.#functions = schemas.flatMap(listFunctions);
    this.#triggerTables = schemas.flatMap(listTriggerTables);
  }

  inspect(world: World): void {
    for (const event of world.recorder.events) {
      if (this.found) return;
      if (event.kind !== 'operation' || !event.sql || this.#inspected.has(event.sql.text)) continue;
      const { actor, sql } = event;
      if (this.#hasInnerSteps(sql.text))
        this.found = [...world.participant(actor).databases.keys()].some((name) => world.sharesDatabase(actor, name));
      else this.#inspected.add(sql.text);
    }
  }

  #hasInnerSteps(statement: string): boolean {
    const tokens = codeTokens(statement);
    const isWrite = tokens.some((token) => isWord(token, 'insert', 'update', 'delete'));
    const runsCode = tokens.some(
      ({ value }, index) =>
        this.#functions.includes(functionNameAt(tokens, index)) || (isWrite && this.#triggerTables.includes(value)),
    );
    return runsCode || isWord(tokens[0], 'call', 'do') || readsBeforeNonblockingLock(tokens);
  }
}

function listTriggerTables(schema: string): string[] {
  return splitStatements(schema).flatMap(({ tokens }) => {
    // The object type is within the three words after CREATE, as in CREATE OR REPLACE TRIGGER.
    if (!tokens.slice(1, 4).some((token) => isWord(token, 'trigger'))) return [];
    const onIndex = tokens.findIndex((token) => isWord(token, 'on'));
    const [name, separator, qualifiedName] = tokens.slice(onIndex + 1);
    const table = isOperator(separator, '.') ? qualifiedName : name;
    return table?.value ?? [];
  });
}
