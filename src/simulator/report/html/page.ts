import { platform } from '#platform';
import { htmlDocument, type PageCode, plainCode } from '../../../common/html/markup.ts';
import { packJson } from '../../../common/html/packed-json.ts';
import { toEscapedJson } from '../../../common/text/escaped-json.ts';
import type { PageData } from '../../json-trace/page-data.ts';
import { extractPictures } from '../../json-trace/pictures.ts';

/** Reads a file that the build has bundled from `src/page`, by its path in `dist`. */
export function readBundle(name: string): string {
  const { files } = platform;
  return new TextDecoder().decode(files.read(files.packagePath(`dist/${name}`)));
}

/** Inlines the script and style sheet of a bundle in `dist/page`. */
export function inlineCode(bundle: string): PageCode {
  return plainCode({
    style: { text: readBundle(`page/${bundle}.css`) },
    script: { text: readBundle(`page/${bundle}.js`) },
  });
}

/** Renders a self-contained page with the runs and the player. */
export function renderHtml(data: PageData): string {
  return renderPage(data, inlineCode('player'));
}

export function renderPage(data: PageData, code: PageCode): string {
  const { lang, traces } = data;
  const body = `<div id="app"></div>
<noscript>This page needs JavaScript. <span lang="ru">Для этой страницы нужен JavaScript.</span></noscript>
${dataElement(data)}`;
  return htmlDocument({ lang, title: traces.flatMap(extractPictures)[0]?.title[lang] ?? '', body, ...code });
}

export function dataElement(data: unknown): string {
  // `<` could close the element. `##[` starts a CI log command, and our stdout escaping for it would produce invalid
  // JSON.
  const json = toEscapedJson(packJson(data)).replaceAll('<', '\\u003c').replaceAll('##[', '##\\u005b');
  return `<script type="application/json" id="data">${json}</script>`;
}
