// @module-tag slow

import { expect, it } from 'vitest';
import { loadSource } from '../../../src/course/playground/source.ts';
import { catalog } from '../../../src/simulator/catalog/catalog.ts';
import { listVariantNames } from '../../../src/simulator/suite/cases.ts';
import { useBrowser } from '../../support/browser/browser.ts';
import { cli } from '../../support/cli.ts';
import { plainEnv, report, serveEngine } from './engine-page.ts';
import { lessonTags } from './sample.ts';

const open = useBrowser();
const lessons = catalog().map(({ id }) => id);

for (const lesson of lessons) {
  it(`the browser prints the same reports as the CLI for ${lesson}`, { tags: lessonTags(lesson) }, async () => {
    const page = await open((await serveEngine()).address);
    const source = { lesson };
    const { scenario } = loadSource(source, 'en');
    const variants = [null, ...listVariantNames(scenario)];
    const cases = [
      // Without --branch, the CLI plays a challenge instead of printing its report.
      { variant: null, lang: 'ru' as const, allBranches: Boolean(scenario.challenge) },
      ...variants.map((variant) => ({ variant, lang: 'en' as const, allBranches: true })),
    ];
    for (const { variant, lang, allBranches } of cases) {
      const args = [
        'run',
        lesson,
        ...(variant ? ['--variant', variant] : []),
        ...(allBranches ? ['--branch', 'all'] : []),
      ];
      const [actual, { out }] = await Promise.all([
        report(page, { source, variant, allBranches }, lang),
        cli(args, { env: plainEnv(lang) }),
      ]);
      expect(actual, `${args.join(' ')} (${lang})`).toBe(out);
    }
  });
}
