import type { HostReply } from '../../../common/model/external-handler.js';
import type { Language, LocalText } from '../../../common/model/text.js';
import type { EngineRefusal } from '../../../servers/postgres/database.js';

export type ErrorReply = HostReply<never> & { readonly kind: 'error' };

/** The SQL error that a program gets for a refusal. The run then stops with the full explanation. */
export function refusalReply(refusal: EngineRefusal, language: Language = 'en'): ErrorReply {
  const message = { en: 'inbox-sim cannot run this statement', ru: 'inbox-sim не может выполнить этот запрос' };
  const failure = { code: '0A000', constraint: null, position: null, message: message[language] };
  return { kind: 'error', failure, hint: refusalHint(refusal)[language] };
}

function refusalHint({ reason, sessions: [, detail] }: EngineRefusal): LocalText {
  switch (reason) {
    case 'refused-sql':
      return anyServerHint(`does not support ${detail}`, `не поддерживает ${detail}`);
    case 'setting':
      return anyServerHint(`does not let a program change ${detail}`, `не позволяет менять ${detail}`);
    case 'own-schema':
      return anyServerHint(`does not support the schema prefix ${detail}`, `не поддерживает префикс схемы ${detail}`);
    case 'server-only':
      return embeddedHint(
        `run ${detail}, which needs a dedicated backend`,
        `выполнить ${detail} без отдельного бэкенда`,
      );
    case 'isolation':
      return embeddedHint(
        'run a statement while another transaction above READ COMMITTED is open',
        'выполнить запрос, пока открыта другая транзакция с изоляцией выше READ COMMITTED',
      );
    case 'deferred':
      return embeddedHint(
        'run a statement while another transaction has deferred constraints',
        'выполнить запрос, пока открыта другая транзакция с отложенными ограничениями',
      );
    case 'waits':
    case 'lock-waits':
      return embeddedHint('make this statement wait for a lock', 'воспроизвести ожидание блокировки для этого запроса');
    case 'too-many':
      return embeddedHint('keep this many transactions open', 'держать столько открытых транзакций');
    case 'views':
      return embeddedHint('show the state of other sessions', 'показать состояние других сессий');
    default:
      return embeddedHint(
        'keep all the state of a transaction while another session runs',
        'сохранить всё состояние транзакции, пока работает другая сессия',
      );
  }
}

function embeddedHint(en: string, ru: string): LocalText {
  return {
    en: `The embedded PostgreSQL cannot ${en}. Use a real server: --postgres local.`,
    ru: `Встроенный PostgreSQL не может ${ru}. Запустите на настоящем сервере: --postgres local.`,
  };
}

function anyServerHint(en: string, ru: string): LocalText {
  return { en: `The simulator ${en}, even with --postgres.`, ru: `Симулятор ${ru}, даже с --postgres.` };
}
