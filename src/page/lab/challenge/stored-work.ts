import { isObject } from '../../../simulator/course/progress.js';

export interface Work {
  /** By the id of a part. One that is missing is as at the start. */
  readonly texts: Readonly<Record<string, string>>;
  /** How many are open. */
  readonly hints: number;
}

/** What a student has done in one challenge. */
export class StoredWork {
  /** `storage` is a function, because a browser that forbids storage throws at the mere mention of it. */
  constructor(
    private readonly key: string,
    private readonly storage: () => Pick<Storage, 'getItem' | 'setItem'> = () => localStorage,
  ) {}

  /** Empty if the storage is forbidden or damaged. */
  read(): Work {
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

  /** False if the browser refuses. */
  write(work: Work): boolean {
    try {
      this.storage().setItem(this.key, JSON.stringify(work));
      return true;
    } catch {
      return false;
    }
  }
}
