import type { Language } from '../../common/model/text.ts';
import { en } from './report.en.ts';
import { ru } from './report.ru.ts';

/** The report messages. The English files define the keys; each Russian file `satisfies` its English original. */
export type Wording = typeof en;

export const wordings: Readonly<Record<Language, Wording>> = { en, ru };
