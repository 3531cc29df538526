import type { Language } from '../../../common/model/text.ts';

const maxTitleLength = 80;

/** Returns the `title` of a scenario, or else its `id`. It parses no YAML, because a draft may have errors. */
export function findDraftTitle(text: string, lang: Language): string | undefined {
  const title = /^title:(.*(?:\r?\n[ \t].*)*)/m.exec(text)?.[1]?.slice(0, 10 * maxTitleLength) ?? '';
  const translations = title.replace(/^\s*\{|\}\s*$/g, '').split(/(?:^|[,\n])\s*(en|ru):/);
  const translation = translations[translations.indexOf(lang) + 1] || translations[2];
  const name = plainText(translation ?? '') || plainText(/^id:(.*)/m.exec(text)?.[1] ?? '');
  return [...name].slice(0, maxTitleLength).join('') || undefined;
}

function plainText(scalar: string): string {
  const quoted = /^\s*(["'])(.*)\1/s.exec(scalar)?.[2];
  return (quoted ?? scalar.replace(/\s#.*|^\s*[|>][+-]?/g, '')).replace(/\s+/g, ' ').trim();
}
