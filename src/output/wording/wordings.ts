import type { Language } from '../../common/model/text.js';
import { en } from './en/report.js';
import { ru } from './ru/report.js';

/** The report messages. The English files define the keys; each Russian file `satisfies` its English original. */
export type Wording = typeof en;

export const wordings: Readonly<Record<Language, Wording>> = { en, ru };
