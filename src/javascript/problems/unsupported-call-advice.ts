import type { LocalText } from '../../common/model/text.ts';
import { adviseOnTransactionId } from '../../simulator/messages/transaction-id-advice.ts';

const adviceByCode: Readonly<Record<string, LocalText>> = {
  sleep: { en: 'Use a timer instead.', ru: 'Используйте вместо этого таймер.' },
  'server-file': { en: 'It reads files on the server.', ru: 'Эта функция читает файлы на сервере.' },
  'other-server': {
    en: 'One database cannot connect to another.',
    ru: 'Одна база не может подключиться к другой.',
  },
};

/** For a function that is refused in the "schema" too, so that moving the SQL there would not help. Otherwise null. */
export function adviseOnRefusedCall(name: string, code: string): LocalText | null {
  return code === 'transaction-id' ? adviseOnTransactionId(name) : (adviceByCode[code] ?? null);
}
