import type { Language } from '../../model/text.js';
import { en } from './en/report.js';
import { ru } from './ru/report.js';
import type { Wording } from './wording.js';

export const wordings: Readonly<Record<Language, Wording>> = { en, ru };
