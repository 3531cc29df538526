import type { Language } from '../../common/model/text.ts';
import { path as en } from './path.en.ts';
import { path as ru } from './path.ru.ts';

export const pathWordings: Readonly<Record<Language, typeof en>> = { en, ru };
