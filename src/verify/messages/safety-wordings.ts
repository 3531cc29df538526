import type { Language } from '../../common/model/text.js';
import { safety as en, type SafetyWording } from './safety.en.js';
import { safety as ru } from './safety.ru.js';

export const safetyWordings: Readonly<Record<Language, SafetyWording>> = { en, ru };
