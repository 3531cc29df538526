// Runs linked ES modules in the order that the language defines, also in cycles and with top-level `await`.

/** Among the modules that become ready together, the one that began to wait first runs first. */
let waitCount = 0;

/** One depth-first walk. A `require()` of an ES module starts another in the middle of it. */
interface Walk {
  /** The visited modules whose cycle is not complete yet. */
  readonly open: ModuleEvaluation[];
}

export class ModuleEvaluation {
  readonly run: () => unknown;
  readonly hasAwait: boolean;
  readonly dependencies: ModuleEvaluation[] = [];
  #isVisited = false;
  #failure: { readonly error: unknown } | null = null;
  /** The lowest position in `Walk.open` that this module leads back to. */
  #earliest = 0;
  /** The module through which the walk entered this one's cycle. It finishes last, so an importer waits for it. */
  #cycleRoot: ModuleEvaluation | null = null;
  /** Null unless the module waits, in its own code or for a dependency. */
  #waitOrder: number | null = null;
  #awaitedCount = 0;
  readonly #waiting: ModuleEvaluation[] = [];
  readonly #onSettled: (() => void)[] = [];

  /** `run` returns a promise if the module has a top-level `await`. */
  constructor(run: () => unknown, hasAwait: boolean) {
    this.run = run;
    this.hasAwait = hasAwait;
  }

  /** Whether the module, or a dependency that has not finished, has a top-level `await`. */
  mayWait(): boolean {
    const modules = new Set<ModuleEvaluation>([this]);
    for (const module of modules) {
      if (module.hasAwait || module.#waitOrder !== null) return true;
      if (!module.#isVisited) for (const dependency of module.dependencies) modules.add(dependency);
    }
    return false;
  }

  /** Runs the module and its dependencies once. Returns a promise only if they have to wait. */
  evaluate(): Promise<void> | undefined {
    const walk: Walk = { open: [] };
    try {
      this.#visit(walk);
    } catch (error) {
      for (const module of walk.open) module.fail(error);
      throw error;
    }
    const root = this.#cycleRoot ?? this;
    root.#throwFailure();
    if (root.#waitOrder === null) return undefined;
    return new Promise<void>((resolve) => root.#onSettled.push(resolve)).then(() => root.#throwFailure());
  }

  /** Every later import of the module throws the same error. */
  fail(error: unknown): void {
    if (this.#failure) return;
    this.#failure = { error };
    for (const module of this.#waiting) module.fail(error);
    this.#settle();
  }

  #throwFailure(): void {
    if (this.#failure) throw this.#failure.error;
  }

  #settle(): void {
    this.#waitOrder = null;
    for (const notify of this.#onSettled) notify();
  }

  #visit(walk: Walk): void {
    this.#throwFailure();
    if (this.#isVisited) return;
    this.#isVisited = true;
    const position = walk.open.push(this) - 1;
    this.#earliest = position;
    for (const dependency of this.dependencies) {
      dependency.#visit(walk);
      if (!dependency.#cycleRoot && walk.open.includes(dependency))
        this.#earliest = Math.min(this.#earliest, dependency.#earliest);
      const awaited = dependency.#cycleRoot ?? dependency;
      awaited.#throwFailure();
      if (awaited.#waitOrder === null) continue;
      this.#awaitedCount++;
      awaited.#waiting.push(this);
    }
    if (this.#awaitedCount > 0 || this.hasAwait) this.#waitOrder = waitCount++;
    if (this.#waitOrder === null) this.run();
    else if (this.#awaitedCount === 0) this.#start();
    if (this.#earliest === position) for (const module of walk.open.splice(position)) module.#cycleRoot = this;
  }

  #start(): void {
    Promise.resolve(this.run()).then(
      () => this.#resumeImporters(),
      (error) => this.fail(error),
    );
  }

  #resumeImporters(): void {
    if (this.#failure) return;
    this.#settle();
    const ready = this.#releaseImporters().sort((one, other) => Number(one.#waitOrder) - Number(other.#waitOrder));
    for (const module of ready) if (!module.#failure) module.#resume();
  }

  /** An importer without its own `await` finishes at once, so it releases its importers too. */
  #releaseImporters(): ModuleEvaluation[] {
    return this.#waiting.flatMap((module) => {
      if ((module.#cycleRoot ?? module).#failure || --module.#awaitedCount > 0) return [];
      return module.hasAwait ? [module] : [module, ...module.#releaseImporters()];
    });
  }

  #resume(): void {
    if (this.hasAwait) {
      this.#start();
      return;
    }
    try {
      this.run();
      this.#settle();
    } catch (error) {
      this.fail(error);
    }
  }
}
