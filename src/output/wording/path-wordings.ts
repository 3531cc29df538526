import type { Language } from '../../common/model/text.js';
import { path as en } from './en/path.js';
import { path as ru } from './ru/path.js';

export const pathWordings: Readonly<Record<Language, typeof en>> = { en, ru };
