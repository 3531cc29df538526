import { rmSync } from 'node:fs';
import type { ChallengePart } from '../../../simulator/scenario/challenge.ts';
import { tryStateChange, writeState } from '../../../terminal/files/state-folder.ts';
import type { PartTexts } from '../../challenge/edited-challenge.ts';
import type { DraftFile } from './draft-file.ts';

/**
 * A student's edits. Each change is saved immediately, so Ctrl-C loses nothing. Without a file, they stay in memory.
 */
export class Draft {
  private readonly parts: readonly ChallengePart[];
  readonly file: DraftFile | null;
  /** The parts that differ from the starter code. */
  texts: PartTexts;
  /** The stored texts of parts that the author has since renamed, removed or made read-only. */
  readonly orphanedTexts: PartTexts;
  /** Whether the texts were changed after the solution had been shown. */
  followsSolution: boolean;
  /** Why the last change could not be saved. */
  saveFailure: string | null = null;

  constructor(parts: readonly ChallengePart[], file: DraftFile | null) {
    this.parts = parts;
    this.file = file;
    const storedTexts = (file?.data.texts ?? {}) as PartTexts;
    this.texts = this.#onlyChanged(storedTexts);
    this.orphanedTexts = Object.fromEntries(
      Object.entries(storedTexts).filter(([id]) => !parts.some((part) => part.id === id)),
    );
    this.followsSolution = this.isChanged && file?.data.followsSolution === true;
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
    this.save();
  }

  save(): void {
    if (!this.file) return;
    const { data, failure, course, earlierPath, isCarriedOver } = this.file;
    // The earlier file keeps the orphaned texts of a draft that was carried over.
    const texts = { ...(isCarriedOver ? {} : this.orphanedTexts), ...this.texts };
    // Without a file, the earlier draft would be carried over again.
    const needsFile = Object.keys(texts).length > 0 || earlierPath !== null;
    const draft = { version: 1, ...data, texts, followsSolution: this.followsSolution, ...(course && { course }) };
    this.saveFailure =
      failure ??
      tryStateChange(this.file.path, (path) => (needsFile ? writeState(path, draft) : rmSync(path, { force: true })));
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
