import type { Language } from '../model/text.ts';

/** A process uses one language at a time: English, until a command sets it. */
let language: Language = 'en';

export function setLanguage(wanted: Language): void {
  language = wanted;
}

export function currentLanguage(): Language {
  return language;
}
