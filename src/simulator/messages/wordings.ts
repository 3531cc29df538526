import type { Language } from '../../common/model/text.js';
import { en } from './report.en.js';
import { ru } from './report.ru.js';

/** The report messages. The English files define the keys; each Russian file `satisfies` its English original. */
export type Wording = typeof en;

export const wordings: Readonly<Record<Language, Wording>> = { en, ru };
