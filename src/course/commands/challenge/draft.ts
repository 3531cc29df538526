import { createHash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { readState, type StateData, statePath, tryStateChange, writeState } from '../../../cli/files/state-folder.ts';
import type { ChallengePart } from '../../../simulator/scenario/challenge.ts';
import type { PartTexts } from '../../challenge/edited-challenge.ts';
import { isObject } from '../../progress.ts';

/**
 * Returns the draft's path. It includes a hash of the starter code, because two courses may share a challenge id and an
 * author may change that code.
 */
export function draftPath(id: string, parts: readonly ChallengePart[]): string | null {
  const starterCode = parts.map((part) => [part.id, part.start]);
  const hash = createHash('sha256').update(JSON.stringify([id, starterCode]));
  const safeId = id.replace(/[^\w-]/g, '_').slice(0, 60);
  const shortHash = hash.digest('hex').slice(0, 8);
  return statePath(process.env, 'challenges', `${safeId}-${shortHash}.json`);
}

/**
 * A student's edits. Each change is saved immediately, so Ctrl-C loses nothing. With a null path, they stay in memory.
 */
export class Draft {
  private readonly parts: readonly ChallengePart[];
  readonly path: string | null;
  /** The parts that differ from the starter code. */
  texts: PartTexts = {};
  /** Whether the texts were changed after the solution had been shown. */
  followsSolution = false;
  /** Why the last change could not be saved. */
  saveFailure: string | null = null;
  /** Why the stored draft cannot be read. It then stays as it is, and no change is saved. */
  readonly loadFailure: string | null;
  /** A later release may have added keys. */
  readonly #stored: StateData;

  constructor(parts: readonly ChallengePart[], path: string | null) {
    this.parts = parts;
    this.path = path;
    const { data, failure } = readState(path, isValidDraft);
    this.loadFailure = failure;
    this.#stored = data;
    this.texts = this.#onlyChanged((data.texts ?? {}) as PartTexts);
    this.followsSolution = this.isChanged && data.followsSolution === true;
  }

  get isChanged(): boolean {
    return Object.keys(this.texts).length > 0;
  }

  textOf({ id, start }: ChallengePart): string {
    return this.texts[id] ?? start;
  }

  change(texts: PartTexts, hasSeenSolution: boolean): void {
    this.texts = this.#onlyChanged({ ...this.texts, ...texts });
    this.followsSolution = this.isChanged && (this.followsSolution || hasSeenSolution);
    this.saveFailure =
      this.loadFailure ??
      tryStateChange(this.path, (path) => {
        if (this.isChanged)
          writeState(path, { version: 1, ...this.#stored, texts: this.texts, followsSolution: this.followsSolution });
        else rmSync(path, { force: true });
      });
  }

  #onlyChanged(texts: PartTexts): PartTexts {
    return Object.fromEntries(
      this.parts.flatMap(({ id, start }) => {
        const text = texts[id];
        return text !== undefined && text.trimEnd() !== start.trimEnd() ? [[id, text]] : [];
      }),
    );
  }
}

function isValidDraft({ texts }: StateData): boolean {
  return isObject(texts) && Object.values(texts).every((text) => typeof text === 'string');
}
