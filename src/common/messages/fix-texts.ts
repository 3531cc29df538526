import { fixes as en } from './fixes.en.ts';
import { fixes as ru } from './fixes.ru.ts';

export const fixTexts = { en, ru };
