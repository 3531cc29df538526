import type { BrowserStorage } from '../../../src/page/work/field-storage.ts';
import { WorkStore } from '../../../src/page/work/work-store.ts';

/** Opens a copy of what the page has stored. */
export async function readStore(
  page: { evaluate(script: string): Promise<unknown> },
  course = 'inbox-sim',
): Promise<WorkStore> {
  const storage = new MemoryStorage(JSON.parse(String(await page.evaluate('JSON.stringify(localStorage)'))));
  return new WorkStore(course, () => storage);
}

/** Stands in for `localStorage`. */
export class MemoryStorage implements BrowserStorage {
  readonly items: Map<string, string>;
  isFull = false;

  constructor(items: Readonly<Record<string, string>> = {}) {
    this.items = new Map(Object.entries(items));
  }

  get length(): number {
    return this.items.size;
  }

  key(index: number): string | null {
    return [...this.items.keys()][index] ?? null;
  }

  getItem(key: string): string | null {
    return this.items.get(key) ?? null;
  }

  setItem(key: string, value: string): void {
    if (this.isFull) throw new DOMException('The quota has been exceeded.', 'QuotaExceededError');
    this.items.set(key, value);
  }

  removeItem(key: string): void {
    this.items.delete(key);
  }
}
