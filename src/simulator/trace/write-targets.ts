import type { TraceEvent } from './event.ts';

/** A place where work takes effect. */
export type WriteTarget =
  { readonly database: string; readonly table: string } | { readonly effect: string } | { readonly output: string };

function targetKey(target: WriteTarget): string {
  if ('table' in target) return `table ${target.database}.${target.table}`;
  return 'effect' in target ? `effect ${target.effect}` : `topic ${target.output}`;
}

/** The tables, external systems and topics that each participant has written to. */
export class WriteTargets {
  /** Each participant's targets, by {@link targetKey}. */
  readonly #targetsByActor = new Map<string, Map<string, WriteTarget>>();
  /** A commit names no participant, but its operation follows it in the trace. */
  #committedTables: WriteTarget[] = [];

  apply(event: TraceEvent): void {
    if (event.kind === 'step-began') this.#committedTables = [];
    else if (event.kind === 'effect-done') this.#add(event.actor, { effect: event.effect });
    else if (event.kind === 'rows-committed')
      for (const table of new Set(event.changes.map((change) => change.table)))
        this.#committedTables.push({ database: event.database, table });
    if (event.kind !== 'operation') return;
    const { actor, name, result, sql } = event;
    for (const table of this.#committedTables.splice(0)) if (sql) this.#add(actor, table);
    if (name === 'produce' && result?.kind === 'record' && result.record)
      this.#add(actor, { output: result.record.topic });
  }

  /** Whether the participant has written to `target`, or to anything if that is omitted. */
  hasWritten(actor: string, target?: WriteTarget): boolean {
    const targets = this.#targetsByActor.get(actor);
    return targets !== undefined && (!target || targets.has(targetKey(target)));
  }

  list(actor: string): WriteTarget[] {
    return [...(this.#targetsByActor.get(actor)?.values() ?? [])];
  }

  #add(actor: string, target: WriteTarget): void {
    const targets = this.#targetsByActor.get(actor) ?? new Map<string, WriteTarget>();
    this.#targetsByActor.set(actor, targets.set(targetKey(target), target));
  }
}
