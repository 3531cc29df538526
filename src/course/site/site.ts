// The files of a site. `inbox-sim site` writes them and `inbox-sim open` serves them.

import { platform } from '#platform';
import { plainCode, playgroundCode } from '../../common/html/markup.ts';
import type { Language } from '../../common/model/text.ts';
import { type Course, courseEntries, courseLessons, stopEntries } from '../../simulator/catalog/course.ts';
import {
  lessonAfterChallenge,
  nextInCourse,
  nextOnPath,
  type Suggestion,
} from '../../simulator/catalog/course-suggestions.ts';
import type { PageCourse, PageData } from '../../simulator/json-trace/page-data.ts';
import { readBundle, renderPage } from '../../simulator/report/html/page.ts';
import { localText, sentence } from '../../simulator/report/picture/local-text.ts';
import { pathWordings } from '../messages/path-wordings.ts';
import { renderCourseIndex } from './course-index.ts';
import { lessonUrl } from './course-markup.ts';
import { installSection, tarballFileName } from './install-section.ts';
import { serviceWorkerAddress } from './offline.ts';
import { type Content, renderServiceWorker, trackRevisions } from './site-version.ts';

export type { Content };

/** Maps the relative path of each file to a function that makes its content. */
export type Site = ReadonlyMap<string, () => Content | Promise<Content>>;

export interface PlaygroundAssets {
  /** The directory name, which ends with a content hash and a slash. */
  readonly folder: string;
  /** The files, keyed by path within the directory, in the order in which the browser caches them. */
  readonly files: Site;
}

/** The scenario-specific data of a playground page. */
export type PlaygroundScenario = Pick<PageData, 'traces'> & Omit<NonNullable<PageData['lab']>, 'assets'>;

export interface CourseOptions {
  readonly lang: Language;
  /** Whether the reader's language takes priority over `lang`. */
  readonly detectsLanguage?: boolean;
  readonly assets: PlaygroundAssets;
  /**
   * Whether the browser precaches all lessons for offline use. Otherwise it caches only the lessons that the reader
   * opens.
   */
  readonly storesAllLessons: boolean;
  /** Builds the installable package linked from the table of contents. It is not cached for offline use. */
  readonly pack?: () => Promise<Uint8Array>;
}

export const indexAddress = 'index.html';

/** Builds the index and a page for each lesson and challenge. A lesson is run only when its page is requested. */
export function courseSite(
  contents: Course,
  { lang, detectsLanguage = false, assets, storesAllLessons, pack }: CourseOptions,
  runLesson: (lesson: string) => Promise<PlaygroundScenario>,
): Site {
  const playground = buildPlayground(assets);
  const indexCode = sharedCode('course', { isStoredOffline: true });
  const lessons = courseEntries(contents).map(({ id, title, challenge }) => ({
    id,
    title,
    address: lessonUrl(id),
    ...(challenge && { challenge }),
  }));
  const site = new Map([...playground.files, ...indexCode.files]);
  for (const { id, questions, starterVersion } of courseEntries(contents)) {
    const buildPageCourse = (): PageCourse => ({
      id: contents.id,
      index: indexAddress,
      lessons,
      lesson: id,
      questions: questions.map(({ key, signature }) => ({ key, signature })),
      ...(starterVersion && { starterVersion }),
      position: localText(({ language }) => describePosition(contents, id, language)),
      next: suggestNext(contents, id),
      ...(nextOnPath(contents, id, lang).length > 0 && { isOnPath: true }),
      ...(contents.path?.[0]?.lesson.id === id && { startsPath: true }),
    });
    site.set(lessonUrl(id), async () =>
      playground.render(await runLesson(id), { lang, detectsLanguage, course: buildPageCourse() }),
    );
  }
  if (pack) site.set(tarballFileName, pack);
  site.set(indexAddress, () =>
    renderCourseIndex(contents, lang, plainCode(indexCode.code), {
      installHtml: pack && installSection(),
      detectsLanguage,
      offlineRelease: storesAllLessons ? assets.folder : undefined,
    }),
  );
  const pages = [indexAddress, ...lessons.map(({ address }) => address)];
  const offline = {
    release: assets.folder,
    assets: [...indexCode.files.keys(), ...playground.addresses],
    pages,
    pagesAhead: storesAllLessons ? pages : [indexAddress],
  };
  const makeWorker = storesAllLessons ? trackRevisions(site, offline) : () => renderServiceWorker(offline);
  return site.set(serviceWorkerAddress, makeWorker);
}

function describePosition(course: Course, id: string, language: Language): string {
  const { path = [], chapters } = course;
  const { position, final } = pathWordings[language];
  const hasId = (entry: { readonly id: string }) => entry.id === id;
  if (course.final?.challenges.some(hasId)) return final;
  const stopIndex = path.findIndex((candidate) => stopEntries(candidate).some(hasId));
  if (stopIndex >= 0) {
    const describe = path[stopIndex]?.lesson.id === id ? position.lesson : position.challenge;
    return describe(stopIndex + 1, path.length);
  }
  const challengeChapterIndex = chapters.findIndex(({ challenges }) => challenges?.some(hasId));
  if (challengeChapterIndex >= 0) return position.chapterChallenge(challengeChapterIndex + 1);
  const chapter = course.path && chapters.find(({ lessons }) => lessons.some(hasId));
  const lessons = chapter?.lessons ?? courseLessons(course);
  const number = lessons.findIndex(hasId) + 1;
  return chapter
    ? position.chapter(chapters.indexOf(chapter) + 1, number, lessons.length)
    : position.lesson(number, lessons.length);
}

function suggestNext(course: Course, id: string): PageCourse['next'] {
  const suggestionsIn = (language: Language) => {
    const suggestions = nextInCourse(course, id, language);
    const skipping = lessonAfterChallenge(course, id, language);
    const isNew = ({ command }: Suggestion) => !suggestions.some((other) => other.command === command);
    return [...suggestions, ...skipping.filter(isNew)];
  };
  return suggestionsIn('en').map(({ command }, index) => ({
    text: sentence(({ language }) => suggestionsIn(language)[index]?.why ?? ''),
    command: `inbox-sim ${command}`,
    ...(command.startsWith('run ') && { lesson: command.slice('run '.length) }),
  }));
}

/** Builds a playground site for one scenario. */
export function scenarioSite(scenario: PlaygroundScenario, lang: Language, assets: PlaygroundAssets): Site {
  const { files, addresses, render } = buildPlayground(assets);
  const offline = { release: assets.folder, assets: addresses, pages: [indexAddress], pagesAhead: [] };
  return files
    .set(indexAddress, () => render(scenario, { lang }))
    .set(serviceWorkerAddress, () => renderServiceWorker(offline));
}

/** Builds a site with only the player, for traces whose scenario is not available. */
export function playerSite(data: PageData): Site {
  const { files, code } = sharedCode('player');
  const page = renderPage(data, plainCode(code));
  return files.set(indexAddress, () => page);
}

function buildPlayground({ folder, files }: PlaygroundAssets) {
  const player = sharedCode('player');
  const code = playgroundCode(readBundle('lab/loader.js'), folder, player.code);
  const inFolder = new Map([...files].map(([name, makeContent]) => [folder + name, makeContent]));
  return {
    files: new Map([...player.files, ...inFolder]),
    addresses: [...inFolder.keys()],
    render: (
      { traces, ...scenario }: PlaygroundScenario,
      pageOptions: Pick<PageData, 'lang' | 'detectsLanguage' | 'course'>,
    ) => renderPage({ traces, ...pageOptions, lab: { ...scenario, assets: folder } }, code),
  };
}

function sharedCode(bundle: string, { isStoredOffline = false } = {}) {
  const files = new Map<string, () => Content | Promise<Content>>();
  const add = (name: string) => {
    const text = readBundle(`page/${name}`);
    // With the hash, a browser never runs cached code of an earlier release on a new page.
    const hash = platform.sha256(text).slice(0, 8);
    // A host ignores the query, so during an upload the service worker could store the old code under the new URL.
    const path = isStoredOffline ? `assets/${name.replace('.', `-${hash}.`)}` : `assets/${name}`;
    files.set(path, () => text);
    return { address: isStoredOffline ? path : `${path}?${hash}` };
  };
  return { files, code: { style: add(`${bundle}.css`), script: add(`${bundle}.js`) } };
}
