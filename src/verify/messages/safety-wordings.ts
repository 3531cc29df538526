import type { Language } from '../../common/model/text.ts';
import { safety as en, type SafetyWording } from './safety.en.ts';
import { safety as ru } from './safety.ru.ts';

export const safetyWordings: Readonly<Record<Language, SafetyWording>> = { en, ru };
