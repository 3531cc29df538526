import { POSTGRES_STATES, type PostgresState } from '../../../../common/model/names.ts';
import type { LocalText } from '../../../../common/model/text.ts';
import { described, oneOf } from '../../../../common/yaml/rules.ts';
import { defineWorldStep } from '../step-type.ts';

const headings: Readonly<Record<PostgresState, LocalText>> = {
  down: {
    en: 'PostgreSQL stops: every session ends, and connections are refused',
    ru: 'PostgreSQL останавливается: все сессии завершены, соединения отклоняются',
  },
  starting: {
    en: 'PostgreSQL is starting up, and rejects connections with 57P03',
    ru: 'PostgreSQL запускается и отклоняет соединения с ошибкой 57P03',
  },
  up: { en: 'PostgreSQL accepts connections again', ru: 'PostgreSQL снова принимает соединения' },
};

export const postgres = defineWorldStep({
  grammar: described(
    'Stops PostgreSQL ("down"), begins its startup ("starting"), or lets it accept connections ("up").',
    oneOf('postgres-state', POSTGRES_STATES),
  ),
  link: ({ value: state }) => ({ state }),
  expectKeys: ['resumed'],
  formatScriptLine: ({ state }) => `postgres ${state}`,
  subject: ({ state }) => ({ text: state }),
  heading: ({ text }) => headings[text],
});
