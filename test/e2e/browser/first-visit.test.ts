import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { useBrowser } from '../../support/browser/browser.ts';
import { courseFiles, servePlayground } from '../../support/browser/files.ts';
import { loseReply } from '../../support/browser/small-site.ts';

const open = useBrowser();

it('loads at most 150 KB of code from the index to the first diagram, and can then inject a fault', async ({
  annotate,
}) => {
  const page = await open(await servePlayground('index'));
  const code: string[] = [];
  const held: (() => Promise<void>)[] = [];
  let hasPicture = false;
  // The simulator's files are delayed to prove that the diagram renders without them.
  await page.route('**/assets/**', (route, request) => {
    if (request.resourceType() !== 'fetch') code.push(new URL(request.url()).pathname.slice(1));
    return hasPicture || request.resourceType() !== 'fetch' ? route.continue() : held.push(() => route.continue());
  });
  await page.getByRole('link', { name: 'Cause a failure yourself' }).click();
  await page.locator('.playground .place').waitFor();
  await page.getByText('Loading PostgreSQL').first().waitFor();
  hasPicture = true;
  await Promise.all(held.map((resume) => resume()));
  expect(await loseReply(page)).toBe('holds');

  const loader = await page.locator('script[data-lab]').textContent();
  const files = [loader!, ...(await Promise.all(code.map((path) => courseFiles().get(path)!())))];
  const bytes = files.reduce((sum, file) => sum + gzipSync(file).length, 0);
  await annotate(`${bytes} bytes of compressed code in ${files.length} files`);
  expect(bytes).toBeLessThanOrEqual(150_000);
  expect(
    files.some((file) => String(file).includes('cm-scroller')),
    'the editor is loaded',
  ).toBe(false);
});
