import { unpackJson } from '../../common/html/packed-json.ts';
import type { PageData } from '../../simulator/json-trace/page-data.ts';
import { readerLanguage } from '../course/language.ts';

/** Reads the data embedded in the page, with `lang` set to the initial language. */
export function readPageData(): PageData {
  const data = unpackJson(JSON.parse(document.getElementById('data')?.textContent ?? '')) as PageData;
  return data.detectsLanguage ? { ...data, lang: readerLanguage() ?? data.lang } : data;
}
