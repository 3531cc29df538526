// `npm run test:path`. It grades every challenge of the path twice, so CI takes only the start of the path.

import { expect, test } from 'vitest';
import { LANGUAGES } from '../../../src/common/model/text.ts';
import { inFolder } from '../../support/cli.ts';
import { walkPath } from '../../support/path-walk.ts';

test.each(LANGUAGES)('Enter leads through the path, and nothing scrolls away unread, in %s', (lang) =>
  inFolder(async (cwd) => expect(await walkPath(cwd, lang)).toEqual([])),
);
