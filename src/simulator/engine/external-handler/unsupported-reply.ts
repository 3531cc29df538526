import type { HostReply } from '../../../common/model/external-handler.ts';
import type { Language, LocalText } from '../../../common/model/text.ts';
import type { UnsupportedError } from '../../../servers/postgres/database.ts';

export type ErrorReply = HostReply<never> & { readonly kind: 'error' };

const featureNotSupported = '0A000';

/** The SQL error that a program gets for unsupported SQL. The run then stops with the full explanation. */
export function unsupportedReply(unsupported: UnsupportedError, language: Language = 'en'): ErrorReply {
  const message = { en: 'inbox-sim cannot run this statement', ru: 'inbox-sim не может выполнить этот запрос' };
  const failure = { code: featureNotSupported, constraint: null, position: null, message: message[language] };
  return { kind: 'error', failure, hint: unsupportedHint(unsupported)[language] };
}

function unsupportedHint({ reason, sessions }: UnsupportedError): LocalText {
  // For the reasons below, `sessions` holds the session name, followed by what was refused.
  const [, detail] = sessions;
  switch (reason) {
    case 'refused-sql':
      return anyServerHint({ en: `does not support ${detail}`, ru: `не поддерживает ${detail}` });
    case 'setting':
      return anyServerHint({ en: `does not let a program change ${detail}`, ru: `не позволяет менять ${detail}` });
    case 'renamed-schema':
      return anyServerHint({
        en: `does not support the schema ${detail} in dynamic SQL`,
        ru: `не поддерживает схему ${detail} в динамическом SQL`,
      });
    case 'timeout-order':
    case 'server-timeout':
      return {
        en: 'The simulator cannot reproduce this timeout.',
        ru: 'Симулятор не может воспроизвести этот таймаут.',
      };
    default:
      return {
        en: 'The embedded PostgreSQL has no free backend. Use a real server: --postgres local.',
        ru: 'У встроенного PostgreSQL нет свободного backend. Запустите на настоящем сервере: --postgres local.',
      };
  }
}

function anyServerHint({ en, ru }: LocalText): LocalText {
  return { en: `The simulator ${en}, even with --postgres.`, ru: `Симулятор ${ru}, даже с --postgres.` };
}
