// Chromium for any page of this project. Every test fails on an error in the page or a request to another address.

import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import axe from 'axe-core';
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished } from 'vitest';

export const phone = { width: 360, height: 740 };
export const laptop = { width: 1366, height: 768 };
export const wide = { width: 2560, height: 1440 };

function findChromium(): string {
  const { INBOX_SIM_CHROMIUM: chosen, PATH = '' } = process.env;
  // The headless shell has no browser UI to set up, so it opens a profile faster.
  const names = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];
  const found =
    chosen || names.flatMap((name) => PATH.split(delimiter).map((folder) => join(folder, name))).find(existsSync);
  if (found && existsSync(found)) return found;
  throw new Error(
    `Cannot find ${chosen || 'chromium in PATH'}. Install Chromium, or set INBOX_SIM_CHROMIUM to its path.`,
  );
}

/**
 * Starts Chromium for a test file, and returns a function that opens an address in a fresh profile. A standalone
 * file may load nothing else. A site's page may load only from its own folder, and gets a service worker only with
 * `serviceWorkers: 'allow'`.
 */
export function useBrowser(...flags: string[]): (address: string, options?: BrowserContextOptions) => Promise<Page> {
  let browser: Browser;
  beforeAll(async () => {
    const args = ['--disable-background-networking', '--disable-component-update', ...flags];
    browser = await chromium.launch({ executablePath: findChromium(), args });
  });
  afterAll(() => browser?.close());

  return async (address, options) => {
    const { serviceWorkers, ...rest } = options ?? {};
    const context = await browser.newContext({ reducedMotion: 'reduce', locale: 'en-US', ...rest });
    // As on a host without https. Playwright's own blocking throws in a sandboxed frame.
    if (serviceWorkers !== 'allow') await context.addInitScript('delete Navigator.prototype.serviceWorker');
    const isStandalone = address.startsWith('file:') && !address.endsWith('/index.html');
    const allowed = new URL(isStandalone ? '' : '.', address).href;
    const errors: string[] = [];
    onTestFinished(async () => {
      await context.close();
      expect(errors).toEqual([]);
    });
    context.on('weberror', (error) => errors.push(String(error.error().stack)));
    // A missing file and a request that the page's policy blocks are console errors too.
    context.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    await context.route(
      ({ href }) => !href.startsWith(allowed),
      (route) => {
        errors.push(`The page asked for ${route.request().url()}`);
        return route.abort();
      },
    );
    const page = await context.newPage();
    await page.goto(address);
    return page;
  };
}

/** Returns the current axe-core violations, one line per element. */
export async function axeFindings(page: Page): Promise<string[]> {
  if (!(await page.evaluate('"axe" in window'))) await page.evaluate(axe.source);
  // Preloading would fetch the style sheets, which the page's policy forbids.
  const found = await page.evaluate<axe.Result[]>(
    'axe.run({ preload: false, resultTypes: ["violations"] }).then((result) => result.violations)',
  );
  return found.flatMap(({ id, nodes }) => nodes.map((node) => `${id} at ${node.target}: ${node.failureSummary}`));
}

/** How many pixels the page scrolls sideways. */
export function sidewaysScroll(page: Page): Promise<number> {
  return page.evaluate('Math.max(0, document.documentElement.scrollWidth - document.documentElement.clientWidth)');
}
