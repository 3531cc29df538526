// A module always has another timer, and each firing multiplies the states. The search for the condition `pauses` therefore
// treats timers differently from one with an ordinary `advance` step:
// - The pause is the only time that passes while operations are pending. After a fault, it comes before the next timer.
// - After it, every overdue timer fires once. The clock then moves only for unfinished records and requests, and the drain
//   runs the other timers.
// - One module, the straggler, may stay frozen until the others are idle, because they may need several timers to take over.

import type { ModuleLoop } from './module-loop.ts';

export class ModulePause {
  readonly loops: ReadonlyMap<string, ModuleLoop>;
  #hasBegun = false;
  /** The modules that have had an operation to send ever since the pause, and have sent none. */
  readonly #unmoved = new Set<string>();
  #straggler: ModuleLoop | null = null;

  constructor(loops: ReadonlyMap<string, ModuleLoop>) {
    this.loops = loops;
  }

  get straggler(): string | null {
    return this.#straggler?.process.name ?? null;
  }

  get isOver(): boolean {
    return this.#hasBegun && !this.#straggler;
  }

  /** Call it after the clock has moved. */
  begin(): void {
    this.#hasBegun = true;
    // Nobody could overtake a single module.
    if (this.loops.size < 2) return;
    for (const [name, { choices, awaitsServer, hasFoundWork }] of this.loops) {
      const hasOperation = choices.some(({ action }) => action !== 'fetch' && action !== 'start');
      // A fingerprint does not include the messages that arrive for a frozen process.
      if (hasOperation && hasFoundWork && !awaitsServer) this.#unmoved.add(name);
    }
  }

  mayStraggle(name: string): boolean {
    return this.#unmoved.has(name);
  }

  markMoved(name: string): void {
    this.#unmoved.delete(name);
  }

  freeze(name: string): void {
    this.#unmoved.clear();
    this.#straggler = this.loops.get(name) ?? null;
    this.#straggler?.process.freeze();
  }

  async thaw(): Promise<void> {
    await this.#straggler?.process.thaw();
    this.#straggler = null;
  }
}
