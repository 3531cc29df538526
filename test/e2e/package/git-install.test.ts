// @module-tag slow

import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { test } from 'vitest';
import { inFolder } from '../../support/cli.ts';
import { root } from '../../support/pages.ts';
import { User } from '../../support/user.ts';
import { expectLessonAndSite } from './command-jobs.ts';

test('the git URL installs a package that runs a lesson and writes a site', () =>
  inFolder(async (folder) => {
    // A repository of the working tree, so that the test sees uncommitted changes.
    const maintainer = new User(join(folder, 'repository'));
    const files = await maintainer.run(`git -C "${root}" ls-files -z --cached --others --exclude-standard`);
    for (const file of files.split('\0'))
      if (file !== '' && existsSync(join(root, file)))
        cpSync(join(root, file), maintainer.path(file), { verbatimSymlinks: true });
    const settings = '-c user.name=test -c user.email=test@example.com -c commit.gpgsign=false';
    await maintainer.run(`git init -q && git add -A && git ${settings} commit -qm test`);
    await expectLessonAndSite(await User.install(join(folder, 'from git'), `git+${pathToFileURL(maintainer.cwd)}`));
  }));
