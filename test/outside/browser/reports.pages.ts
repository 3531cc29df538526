import { expect, it } from 'vitest';
import { catalogue } from '../../../src/app/catalogue.js';
import { loadSource } from '../../../src/app/lab/source.js';
import { declaredVariants } from '../../../src/app/play-variants.js';
import { variantsOf } from '../../../src/simulator/suite/cases.js';
import { cli } from '../../support/cli.js';
import { useBrowser } from './browser.js';
import { plainEnv, report, serveEngine } from './engine-page.js';

const open = useBrowser();
/** `.ci/run` has time only for the variants that a lesson names. */
const isShort = process.env.INBOX_SIM_VARIANTS === 'declared';
const lessons = process.env.INBOX_SIM_LESSONS?.split(',') ?? catalogue().map(({ id }) => id);

it('the browser writes the same report as the command line for every lesson and variant', async () => {
  const page = await open((await serveEngine()).address);
  for (const lesson of lessons) {
    const source = { lesson };
    const { scenario } = loadSource(source, 'en');
    const variants = isShort ? declaredVariants(scenario) : [null, ...variantsOf(scenario)];
    const cases = [
      { variant: null, lang: 'ru' as const, allBranches: false },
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
    console.log(`${lesson}: ${cases.length} equal reports`);
  }
}, 3_600_000);
