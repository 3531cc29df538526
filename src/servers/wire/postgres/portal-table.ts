import type { Command } from './command.js';
import type { Portal } from './portal.js';

interface DeclaredCursor {
  readonly isBinary: boolean;
  readonly isHeld: boolean;
}

/** The portals of a connection. Each ends with the transaction or the savepoint in which it was opened. */
export class PortalTable {
  /**
   * The latest DECLARE for each name. The host owns these cursors, and only the host knows whether they are still open.
   */
  readonly declared = new Map<string, DeclaredCursor>();
  private readonly open = new Map<string, { readonly portal: Portal; readonly number: number }>();
  private savepoints: { readonly name: string | undefined; readonly lastPortal: number }[] = [];
  private lastPortal = 0;

  get(name: string): Portal | undefined {
    return this.open.get(name)?.portal;
  }

  all(): Portal[] {
    return [...this.open.values()].map(({ portal }) => portal);
  }

  add(portal: Portal): void {
    this.open.set(portal.name, { portal, number: ++this.lastPortal });
  }

  close(name: string): void {
    this.open.delete(name);
  }

  closeAll(): void {
    this.open.clear();
    this.declared.clear();
  }

  endTransaction(): void {
    this.open.clear();
    this.savepoints = [];
    for (const [name, { isHeld }] of this.declared) if (!isHeld) this.declared.delete(name);
  }

  /** Call it after the host has run `command`. */
  track({ kind, tokens, cursor }: Command): void {
    if (cursor?.kind === 'declare') this.declared.set(cursor.name, cursor);
    if (cursor?.kind === 'close-all') this.closeAll();
    if (kind === 'end') this.endTransaction();
    if (kind !== 'savepoint' && kind !== 'rollback-to') return;
    const name = tokens.at(-1)?.value;
    if (tokens[0]?.value === 'savepoint') {
      this.savepoints.push({ name, lastPortal: this.lastPortal });
      return;
    }
    const at = this.savepoints.findLastIndex((savepoint) => savepoint.name === name);
    const savepoint = this.savepoints[at];
    if (!savepoint) return;
    this.savepoints.length = kind === 'rollback-to' ? at + 1 : at;
    if (kind !== 'rollback-to') return;
    for (const [portal, { number }] of this.open) if (number > savepoint.lastPortal) this.open.delete(portal);
  }
}
