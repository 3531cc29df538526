import { isObject } from '../../../common/base/is-object.ts';
import { isReadable, replaceValue } from '../../work/unreadable-values.ts';

export interface Draft {
  readonly id: number;
  readonly text: string;
  /** In milliseconds since 1970. Drafts of earlier releases have none. */
  readonly savedAt?: number;
}

/** Removing up to this many lines never starts a new draft. */
const minorEditLines = 3;

/** The user's drafts for one lesson, most recently edited first. All tabs share the list. */
export class Drafts {
  private readonly key: string;
  private readonly storage: () => Pick<Storage, 'getItem' | 'setItem'>;
  /** Supplies the drafts until the first write to `key`. */
  private readonly fallbackKey: string;
  /** False if the browser rejected the last write. That draft then exists only in this tab. */
  isStored = true;
  private current: readonly Draft[] = [];
  private lastRead: readonly Draft[] = [];

  /** `storage` is a function because accessing `localStorage` throws if the browser blocks storage. */
  constructor(key: string, storage: () => Pick<Storage, 'getItem' | 'setItem'>, fallbackKey = key) {
    this.key = key;
    this.storage = storage;
    this.fallbackKey = fallbackKey;
  }

  /** Whether the list omits drafts that cannot be read. The next write copies them aside. */
  get hasUnreadable(): boolean {
    try {
      return !isReadable(this.storage().getItem(this.key), isDraftList);
    } catch {
      return false;
    }
  }

  list(): readonly Draft[] {
    try {
      const stored: unknown[] = JSON.parse(
        this.storage().getItem(this.key) ?? this.storage().getItem(this.fallbackKey) ?? '[]',
      );
      const valid = stored.filter(isDraft);
      if (this.isStored) this.current = valid;
      else this.addFromOtherTabs(valid);
      this.lastRead = valid;
    } catch {
      // The storage is blocked or corrupted. Keep this tab's drafts.
    }
    return this.current;
  }

  /**
   * Saves a draft, replacing `previous`. Keeps both if another tab changed `previous`, or if this edit removes most of
   * its text.
   */
  save(text: string, previous: Draft | null): Draft {
    const drafts = this.list();
    const isSameDraft = previous !== null && !removesMost(previous.text, text);
    const replaced = drafts.find((candidate) =>
      isSameDraft ? candidate.id === previous.id && candidate.text === previous.text : candidate.text === text,
    );
    const draft = { id: replaced?.id ?? nextId(drafts), text, savedAt: Date.now() };
    this.write([draft, ...drafts.filter((stored) => stored !== replaced)]);
    return draft;
  }

  remove(id: number): void {
    this.write(this.list().filter((draft) => draft.id !== id));
  }

  /** Merges in drafts from other tabs, because the next successful write replaces the whole list. */
  private addFromOtherTabs(stored: readonly Draft[]): void {
    for (const draft of stored) {
      const lastSeen = this.lastRead.find(({ id }) => id === draft.id);
      if (lastSeen?.text === draft.text) continue;
      const others = this.current.filter(({ text }) => text !== lastSeen?.text);
      this.current = [
        { ...draft, id: others.some(({ id }) => id === draft.id) ? nextId(others) : draft.id },
        ...others,
      ];
    }
  }

  private write(drafts: readonly Draft[]): void {
    this.current = drafts;
    try {
      replaceValue(this.storage(), this.key, JSON.stringify(drafts), isDraftList);
      this.isStored = true;
    } catch {
      this.isStored = false;
    }
  }
}

function isDraft(stored: unknown): stored is Draft {
  return isObject(stored) && Number.isInteger(stored.id) && typeof stored.text === 'string';
}

function isDraftList(stored: unknown): boolean {
  return Array.isArray(stored) && stored.every(isDraft);
}

function nextId(drafts: readonly Draft[]): number {
  return Math.max(0, ...drafts.map(({ id }) => id)) + 1;
}

/**
 * Whether an edit removes most lines, as when the user opens a file or accidentally types over a selection. Undo would
 * not survive a reload.
 */
function removesMost(before: string, after: string): boolean {
  const lines = before.split('\n');
  const remainingLines = new Set(after.split('\n'));
  return lines.filter((line) => !remainingLines.has(line)).length > Math.max(minorEditLines, lines.length / 2);
}
