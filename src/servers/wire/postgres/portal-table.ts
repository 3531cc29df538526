import type { Command } from './command.ts';
import type { Portal } from './portal.ts';

interface DeclaredCursor {
  readonly isBinary: boolean;
  readonly isHeld: boolean;
}

/** The portals of a connection. Each ends with the transaction or the savepoint in which it was opened. */
export class PortalTable {
  /**
   * The latest DECLARE for each name. The host owns these cursors, and only the host knows whether they are still open.
   */
  readonly declaredCursors = new Map<string, DeclaredCursor>();
  private readonly openPortals = new Map<string, { readonly portal: Portal; readonly number: number }>();
  private savepoints: { readonly name: string | undefined; readonly lastPortalNumber: number }[] = [];
  private lastPortalNumber = 0;

  get(name: string): Portal | undefined {
    return this.openPortals.get(name)?.portal;
  }

  all(): Portal[] {
    return [...this.openPortals.values()].map(({ portal }) => portal);
  }

  add(portal: Portal): void {
    this.openPortals.set(portal.name, { portal, number: ++this.lastPortalNumber });
  }

  close(name: string): void {
    this.openPortals.delete(name);
  }

  closeAll(): void {
    this.openPortals.clear();
    this.declaredCursors.clear();
  }

  endTransaction(): void {
    this.openPortals.clear();
    this.savepoints = [];
    for (const [name, { isHeld }] of this.declaredCursors) if (!isHeld) this.declaredCursors.delete(name);
  }

  /** Call it after the host has run `command`. */
  track({ kind, tokens, cursor }: Command): void {
    if (cursor?.kind === 'declare') this.declaredCursors.set(cursor.name, cursor);
    if (cursor?.kind === 'close-all') this.closeAll();
    if (kind === 'end') this.endTransaction();
    if (kind !== 'savepoint' && kind !== 'rollback-to') return;
    const name = tokens.at(-1)?.value;
    if (tokens[0]?.value === 'savepoint') {
      this.savepoints.push({ name, lastPortalNumber: this.lastPortalNumber });
      return;
    }
    const savepointIndex = this.savepoints.findLastIndex((savepoint) => savepoint.name === name);
    const savepoint = this.savepoints[savepointIndex];
    if (!savepoint) return;
    if (kind !== 'rollback-to') {
      // RELEASE removes the savepoint and all later ones.
      this.savepoints.length = savepointIndex;
      return;
    }
    this.savepoints.length = savepointIndex + 1;
    for (const [portalName, { number }] of this.openPortals)
      if (number > savepoint.lastPortalNumber) this.openPortals.delete(portalName);
  }
}
