import { isObject } from '../../../simulator/course/progress.js';

export interface ChallengeWork {
  /** The edited texts, by part id. A missing part still has its starter text. */
  readonly texts: Readonly<Record<string, string>>;
  /** The number of hints revealed. */
  readonly hints: number;
}

/** A student's saved work on one challenge. */
export class StoredWork {
  /** `storage` is a function because accessing `localStorage` throws if the browser blocks storage. */
  constructor(
    private readonly key: string,
    private readonly storage: () => Pick<Storage, 'getItem' | 'setItem'> = () => localStorage,
  ) {}

  /** Reads the saved work. Returns empty work if the storage is blocked or corrupted. */
  read(): ChallengeWork {
    try {
      const { texts, hints } = JSON.parse(this.storage().getItem(this.key) ?? '{}');
      const valid = Object.entries(isObject(texts) ? texts : {}).filter(
        (entry): entry is [string, string] => typeof entry[1] === 'string',
      );
      return { texts: Object.fromEntries(valid), hints: Number.isInteger(hints) && hints > 0 ? hints : 0 };
    } catch {
      return { texts: {}, hints: 0 };
    }
  }

  /** Saves the work. Returns false if the browser rejects the write. */
  write(work: ChallengeWork): boolean {
    try {
      this.storage().setItem(this.key, JSON.stringify(work));
      return true;
    } catch {
      return false;
    }
  }
}
