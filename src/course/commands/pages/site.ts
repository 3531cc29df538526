import { join } from 'node:path';
import { currentLanguage } from '../../../common/messages/language.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { courseLessons } from '../../../simulator/catalog/course.ts';
import { currentCourse } from '../../../simulator/catalog/current-course.ts';
import { startEngine } from '../../../terminal/engine.ts';
import { exitCodes } from '../../../terminal/exit-codes.ts';
import { standardOutput } from '../../../terminal/output.ts';
import { writeStderr } from '../../../terminal/stderr.ts';
import { courseCommandMessages } from '../../messages/course-command-messages.ts';
import { currentCourseSite } from '../../site/course-site.ts';
import { indexAddress } from '../../site/site.ts';
import { buildTarball } from './packed-package.ts';
import { hasExplicitLanguage, type SiteFlags } from './page-flags.ts';
import { playgroundAssets } from './playground-assets.ts';
import { writeSite } from './site-folder.ts';
import { describeWithheld } from './withheld-report.ts';

/** Runs the whole course and writes its pages. Returns the exit code. */
export async function site(folder: string, flags: SiteFlags): Promise<number> {
  const options = {
    lang: currentLanguage(),
    detectsLanguage: !hasExplicitLanguage(flags),
    assets: playgroundAssets(),
    storesAllLessons: true,
    pack: buildTarball,
    withholdsSolutions: !flags.solutions,
  };
  const files = currentCourseSite(startEngine({}), options, writeStderr);
  const pages = [...files.keys()].filter((path) => path.endsWith('.html'));
  await writeSite(files, folder, flags, (path) => {
    const pageNumber = pages.indexOf(path) + 1;
    if (pageNumber > 0) writeStderr(`${String(pageNumber).padStart(3)}/${pages.length} ${path}\n`);
  });
  const notes = flags.solutions ? [] : describeWithheld();
  const { nothingWithheld, bundledArePublic } = courseCommandMessages().pages;
  if (flags.solutions === false && notes.length === 0) notes.push(nothingWithheld, bundledArePublic);
  for (const note of notes) writeStderr(`${note}\n`);
  const output = standardOutput(process.stdout);
  output.write(
    `${courseCommandMessages().pages.written(courseLessons(currentCourse()).length, escapeControlChars(join(folder, indexAddress)))}\n`,
  );
  await output.finish();
  return exitCodes.success;
}
