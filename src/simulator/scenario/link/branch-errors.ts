import { type Diagnostic, isWarning, type Span } from '../../../common/model/diagnostic.ts';
import type { Reader } from '../../../common/yaml/reader.ts';

/** Shared steps are linked once per branch. This finds their errors that arise in only some branches. */
export class BranchErrors {
  readonly reader: Reader;
  readonly #branches = new Set<string>();
  /** The branch in which each error arose, if the error lies outside the branch's own text. */
  readonly #sharedErrors = new Map<Diagnostic, string>();

  constructor(reader: Reader) {
    this.reader = reader;
  }

  record<T>(branch: string, ownText: Span, link: () => T): T {
    const { diagnostics } = this.reader;
    const countBefore = diagnostics.length;
    const linked = link();
    this.#branches.add(branch);
    for (const error of diagnostics.slice(countBefore)) {
      const isShared = error.span.start < ownText.start || error.span.start >= ownText.end;
      if (isShared && !isWarning(error.code)) this.#sharedErrors.set(error, branch);
    }
    return linked;
  }

  /** Adds the names of the branches to the errors. Call it after the last branch. */
  nameBranches(): void {
    const { diagnostics } = this.reader;
    // Beyond the limit, the errors of the later branches are missing.
    if (this.#sharedErrors.size === 0 || this.reader.isAtLimit('wrong-value')) return;
    const branchesByError = new Map<string, ReadonlySet<string>>();
    for (const error of diagnostics) {
      const key = identify(error);
      const branch = this.#sharedErrors.get(error);
      // An error that also arises in the setup holds for all branches.
      branchesByError.set(key, branch === undefined ? this.#branches : new Set(branchesByError.get(key)).add(branch));
    }
    for (const [index, error] of diagnostics.entries()) {
      const branches = branchesByError.get(identify(error)) ?? this.#branches;
      if (branches.size < this.#branches.size) diagnostics[index] = { ...error, branches: [...branches] };
    }
  }
}

/** An unknown name is the same error in all branches, even if they have different names to suggest. */
function identify({ code, span, args }: Diagnostic): string {
  return JSON.stringify([code, span, code === 'unknown-name' ? args.name : args]);
}
