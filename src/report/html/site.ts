// The files of a site. `inbox-sim site` writes them and `inbox-sim open` serves them.

import { platform } from '#platform';
import type { Language } from '../../model/text.js';
import type { TraceDocument } from '../../trace/document.js';
import type { PageData } from '../../trace/page-data.js';
import type { CatalogueEntry } from '../course/lesson-list.js';
import { chaptersOf } from '../course/lesson-order.js';
import { lessonAddress, renderCourseIndex } from './course-index.js';
import { readBundle, renderPage } from './page.js';

/** Maps the relative path of each file to a function that makes its content. */
export type Site = ReadonlyMap<string, () => string | Promise<string>>;

export const indexAddress = 'index.html';

/** The index and a page for each lesson. A lesson is played only when its page is asked for. */
export function courseSite(
  entries: readonly CatalogueEntry[],
  lang: Language,
  play: (lesson: string) => Promise<readonly TraceDocument[]>,
): Site {
  const [player, index] = [sharedCode('player'), sharedCode('course')];
  const chapters = chaptersOf(entries);
  const lessons = chapters
    .flatMap((chapter) => chapter.entries)
    .map(({ id, title }) => ({ id, title, address: lessonAddress(id) }));
  const course = { index: indexAddress, lessons };
  const site = new Map([...player.files, ...index.files]);
  for (const { id, address } of lessons)
    site.set(address, async () => renderPage({ traces: await play(id), lang, course }, player.code));
  return site.set(indexAddress, () => renderCourseIndex(chapters, lang, index.code));
}

export function onePageSite(data: PageData): Site {
  const { files, code } = sharedCode('player');
  const page = renderPage(data, code);
  return new Map(files).set(indexAddress, () => page);
}

function sharedCode(bundle: string) {
  const files = new Map<string, () => string | Promise<string>>();
  const add = (name: string) => {
    const text = readBundle(name);
    files.set(`assets/${name}`, () => text);
    // With the hash, a browser never runs cached code of an earlier release on a new page.
    return { address: `assets/${name}?${platform.sha256(text).slice(0, 8)}` };
  };
  return { files, code: { style: add(`${bundle}.css`), script: add(`${bundle}.js`) } };
}
