import type { Language } from '../../common/model/text.js';
import { path as en } from './path.en.js';
import { path as ru } from './path.ru.js';

export const pathWordings: Readonly<Record<Language, typeof en>> = { en, ru };
