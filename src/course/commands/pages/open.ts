import { once } from 'node:events';
import { currentLanguage } from '../../../common/messages/language.ts';
import { UsageError } from '../../../common/model/errors.ts';
import { courseEntries } from '../../../simulator/catalog/course.ts';
import { currentCourse } from '../../../simulator/catalog/current-course.ts';
import { loadAndWarn } from '../../../simulator/commands/load.ts';
import { withCommand } from '../../../simulator/commands/scenario-command.ts';
import { checkVariant } from '../../../simulator/load/variants.ts';
import { renderNotes, renderRunWarnings } from '../../../simulator/run/run-branches.ts';
import { declaredVariants, runVariants } from '../../../simulator/run/run-variants.ts';
import { startEngine } from '../../../terminal/engine.ts';
import { exitCodes } from '../../../terminal/exit-codes.ts';
import { writeStderr } from '../../../terminal/stderr.ts';
import { courseCommandMessages } from '../../messages/course-command-messages.ts';
import { lessonUrl } from '../../site/course-markup.ts';
import { currentCourseSite, toPlaygroundScenario } from '../../site/course-site.ts';
import { playerSite, type Site, scenarioSite } from '../../site/site.ts';
import { readTraceFile } from '../../site/trace-file.ts';
import { openBrowser } from './browser.ts';
import { hasExplicitLanguage, type OpenFlags } from './page-flags.ts';
import { playgroundAssets } from './playground-assets.ts';
import { serveSite } from './site-server.ts';

/** Serves the course, a scenario or a stored trace until a signal ends the process. */
export async function open(target: string | undefined, flags: OpenFlags): Promise<number> {
  const isTrace = target !== undefined && /\.json$/i.test(target);
  if (flags.variant && (isTrace || target === undefined))
    throw new UsageError(courseCommandMessages().pages.variantNeedsScenario);
  if (target === undefined) return openCourse(flags);
  if (isTrace) return serve(playerSite({ traces: [readTraceFile(target)], lang: currentLanguage() }), flags);
  const isInCourse = courseEntries(currentCourse()).some(({ id }) => id === target);
  if (isInCourse && !flags.variant) return openCourse(flags, lessonUrl(target));
  return withCommand(target, flags, async ({ file, lang, engine }) => {
    const loaded = await loadAndWarn(file, lang);
    for (const variant of flags.variant ?? []) checkVariant(loaded.scenario, variant);
    const reports = await runVariants(loaded, await engine, flags.variant ?? declaredVariants(loaded.scenario));
    for (const { runs, unsupported } of reports)
      writeStderr(
        renderRunWarnings(loaded, runs) + renderNotes(loaded, runs) + (unsupported ? `${unsupported.message}\n` : ''),
      );
    const scenario = toPlaygroundScenario(loaded, reports, !flags.variant);
    return serve(scenarioSite(scenario, lang, playgroundAssets()), flags);
  });
}

async function openCourse(flags: OpenFlags, page = ''): Promise<number> {
  const engine = startEngine(flags);
  // An invalid --postgres must fail immediately, but PGlite can start in parallel with the browser.
  const externalEngine = flags.postgres === undefined ? null : await engine;
  try {
    const lang = currentLanguage();
    // English is only the default, whereas another language comes from the reader's own locale or menu choice.
    const detectsLanguage = lang === 'en' && !hasExplicitLanguage(flags);
    const options = { lang, detectsLanguage, assets: playgroundAssets(), storesAllLessons: false };
    return await serve(currentCourseSite(engine, options, writeStderr), flags, page);
  } finally {
    await externalEngine?.close();
  }
}

async function serve(site: Site, flags: OpenFlags, page = ''): Promise<number> {
  const texts = courseCommandMessages().pages;
  const { server, address } = await serveSite(site, flags.port);
  process.stdout.write(`${address}${page}\n`);
  writeStderr(`${texts.serving}\n`);
  if (flags.open) openBrowser(address + page, () => writeStderr(`${texts.noBrowser}\n`));
  await once(server, 'close');
  return exitCodes.success;
}
