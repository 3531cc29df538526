import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli } from '../../support/cli.ts';
import { root } from '../../support/pages.ts';

test.each([
  ['docs/reference/courses', 'en'],
  ['docs/ru/reference/courses', 'ru'],
])('the diagram in %s matches the lesson; `npm run test:update` regenerates it', async (folder, lang) => {
  const { code, out } = await cli(['run', 'commit-lost-in-network', '--format', 'svg', '--lang', lang]);
  expect(code).toBe(0);
  await expect(out).toMatchFileSnapshot(join(root, folder, 'commit-lost-in-network.svg'));
});
