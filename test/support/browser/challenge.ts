// Drives a challenge page as a student would.

import type { Locator, Page } from 'playwright-core';
import type { ChallengeMove } from '../../../src/simulator/scenario/challenge.ts';
import { readStore } from './storage.ts';

export const readers = {
  laptop: { viewport: { width: 1366, height: 768 } },
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
};

const timeout = 120_000;

export class Student {
  readonly page: Page;
  readonly device: keyof typeof readers;

  constructor(page: Page, device: keyof typeof readers) {
    this.page = page;
    this.device = device;
  }

  get result(): Locator {
    return this.page.locator('[data-result]');
  }

  action(name: string): Locator {
    return this.page.locator(`[data-action=${name}]`);
  }

  editor(part: string): Locator {
    return this.page.locator(`[data-part="${part}"] .cm-content`);
  }

  async textOf(part: string): Promise<string> {
    await this.editor(part).waitFor();
    return (await this.editor(part).locator('.cm-line').allTextContents()).join('\n');
  }

  wrongLines(): Promise<(string | undefined)[]> {
    return this.page.locator('[data-wrong]').evaluateAll((lines) => lines.map(({ dataset }) => dataset.wrong));
  }

  /** The actions of the visible buttons that are filled with the accent color, which the task's heading also has. */
  async primaryActions(): Promise<(string | undefined)[]> {
    const accent = await this.page.evaluate('getComputedStyle(document.querySelector(".challenge-goal h2")).color');
    return this.page
      .locator(':is(button, a):visible')
      .evaluateAll(
        (buttons, color) =>
          buttons
            .filter((button) => button.ownerDocument.defaultView?.getComputedStyle(button).backgroundColor === color)
            .map(({ dataset }) => dataset.action),
        accent,
      );
  }

  /** The boxes that a result must not move on a laptop. */
  async layout() {
    const parts = await this.page.locator('.challenge-task, .challenge-goal, .editor-text, [data-action=attack]').all();
    return Promise.all(parts.map((part) => part.boundingBox()));
  }

  press(target: Locator): Promise<void> {
    return this.device === 'phone' ? target.tap() : target.click();
  }

  async waitForPostgres(): Promise<void> {
    await this.page.locator('.engine-status[data-status=ready]').waitFor({ state: 'attached', timeout });
  }

  async write(part: string, text: string): Promise<void> {
    await this.press(this.editor(part));
    await this.page.keyboard.press('ControlOrMeta+a');
    await this.page.keyboard.type(text);
  }

  async attack(): Promise<string | null> {
    await this.press(this.action('attack'));
    return this.end();
  }

  async move({ step, actor, operation, occurrence, fault }: ChallengeMove): Promise<string | null> {
    await this.press(this.page.locator(`[data-operation="${step} ${actor} ${operation} ${occurrence}"]`));
    await this.press(this.page.locator(`[data-fault=${fault}]`));
    await this.page.locator('.challenge-faults').waitFor({ state: 'detached', timeout });
    return this.end();
  }

  /** Runs one line of each process in turn, without waiting in between. */
  async runLines(schedule: readonly string[]): Promise<void> {
    const before = Number(await this.page.locator('[data-turns]').getAttribute('data-turns'));
    for (const process of schedule) await this.press(this.page.locator(`[data-turn=${process}]`));
    await this.waitForTurns(before + schedule.length);
  }

  waitForTurns(count: number): Promise<void> {
    return this.page.locator(`[data-turns="${count}"]`).waitFor({ timeout });
  }

  end(): Promise<string | null> {
    return this.result.getAttribute('data-result', { timeout });
  }

  async storedWins(): Promise<string[]> {
    return [...((await readStore(this.page)).readProgress().wins ?? [])];
  }
}
