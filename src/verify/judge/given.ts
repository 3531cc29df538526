import { leavesOfText } from './entries.js';
import { wordsOf } from './names.js';
import { epochOf, scan } from './scan.js';
import type { Seed } from './seed.js';

export const DAY = 86_400_000;

/** The values that the input, the stubs' answers and the seed rows have given to the service. */
export class Given {
  private readonly input = new Set<string>();
  private readonly inputByName = new Set<string>();
  private readonly seeded = new Set<string>();
  private readonly instants = new Set<number>();
  private readonly seconds = new Set([0]);

  constructor(texts: readonly string[], seed: Seed, now: number) {
    for (const { name, text } of texts.flatMap(leavesOfText)) {
      if (text === null) continue;
      this.inputByName.add(`${wordsOf(name).join('')} ${text}`);
      this.input.add(text);
      for (const word of text.split(/[\s/?&=]+/)) {
        this.input.add(word);
        if (word !== text) this.inputByName.add(` ${word}`);
      }
      for (const token of scan(text)) {
        if (token.kind === 'id') this.input.add(token.id);
        const instant = token.kind === 'time' ? token.instant : token.kind === 'digits' ? epochOf(token.text) : null;
        if (instant !== null && !Number.isNaN(instant)) this.instants.add(instant);
      }
    }
    for (const table of seed.tables.values()) {
      for (const text of new Set(table.rows.flat())) {
        if (text === null || text.length < 6) continue;
        this.seeded.add(text);
        for (const token of scan(text)) {
          if (token.kind === 'id') this.seeded.add(token.id);
          // A seed row's `now()` is a reading of the clock, which two runs may share by chance.
          if (token.kind === 'time' && Math.abs(token.instant - now) > DAY) this.instants.add(token.instant);
        }
      }
    }
    for (const instant of this.instants) this.seconds.add(instant % 60_000);
  }

  has(text: string): boolean {
    return this.input.has(text) || this.seeded.has(text);
  }

  isInput(text: string): boolean {
    return this.input.has(text);
  }

  /** Whether the input has the value in a field of this name, in any style of writing. Outside JSON the name is empty. */
  isInputAs(name: string, text: string): boolean {
    return this.inputByName.has(`${wordsOf(name).join('')} ${text}`);
  }

  /** Whether the time is a whole number of minutes away from a given one, or from midnight. */
  hasSecondOf(instant: number): boolean {
    return this.seconds.has(instant % 60_000);
  }

  hasInstant(instant: number): boolean {
    return this.instants.has(instant);
  }
}
