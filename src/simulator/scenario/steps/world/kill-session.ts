import { parseSessionName, sessionName } from '../../../../common/model/session-name.ts';
import { described, text } from '../../../../common/yaml/rules.ts';
import { defineWorldStep, REQUEST_KEYS } from '../step-type.ts';

export const killSession = defineWorldStep({
  grammar: described('The server ends a database session. The client does not know yet.', text),
  link(name, { symbols, reader }) {
    if (!symbols.isSession(name.value)) return reader.unknownName('session', name, symbols.sessionNames());
    return parseSessionName(symbols.resolveName(name.value));
  },
  expectKeys: REQUEST_KEYS,
  formatScriptLine: ({ actor, session }) => `kill-session ${sessionName(actor, session)}`,
  subject: ({ session }) => (session === '' ? {} : { session }),
  heading: () => ({ en: 'loses its database session', ru: 'теряет сессию в базе' }),
});
