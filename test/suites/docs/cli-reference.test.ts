import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../support/pages.ts';
import { writeCliReference } from './cli-reference.ts';

test.each([
  ['docs/reference/cli.md', 'en'],
  ['docs/ru/reference/cli.md', 'ru'],
] as const)('%s matches the help; `npm run test:update` regenerates it', async (page, language) => {
  await expect(writeCliReference(language)).toMatchFileSnapshot(join(root, page));
});
