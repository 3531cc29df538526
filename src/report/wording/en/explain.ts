import type { ExplainWording } from '../explain.js';
import { diagnostics } from './explain-diagnostics.js';
import { identifiers } from './explain-identifiers.js';
import { words } from './explain-words.js';

export const en: ExplainWording = {
  kinds: {
    word: { one: 'word', many: 'words' },
    identifier: { one: 'name in the code of the lessons', many: 'names in the code of the lessons' },
    outcome: { one: 'outcome', many: 'outcomes' },
    program: { one: 'program', many: 'programs' },
    knob: { one: 'knob, a setting of a process', many: 'knobs of programs' },
    fault: { one: 'fault', many: 'faults' },
    invariant: { one: 'invariant', many: 'invariants' },
    diagnostic: { one: 'error in a scenario', many: 'errors in a scenario' },
    warning: { one: 'warning about a scenario', many: 'warnings about a scenario' },
    refusal: { one: 'reason for refusing a statement', many: 'reasons for refusing a statement' },
  },
  wrong: 'Wrong:',
  right: 'Right:',
  example: 'Example:',
  restLeftOut: '(The rest of the scenario is left out.)',
  shownBy: (scenario) => `Watch it: inbox-sim run ${scenario}`,
  refused: (why, instead) => `The statement is refused because ${why}. What to do: ${instead}.`,
  heading: 'inbox-sim explain <term or code> explains:',
  unknown: (term, nearest) =>
    `unknown term "${term}"; ${nearest.length > 0 ? `did you mean ${nearest.join(', ')}?` : '"inbox-sim explain" lists all terms.'}`,
  diagnostics,
  outcomes: {
    applied:
      "The database confirmed the handler's commit, so this delivery stored the data of the event. The record counts as processed. In Go code this is OutcomeApplied.",
    'already-applied':
      'The handler found the marker, so an earlier delivery stored the data of the event. INSERT ... ON CONFLICT DO NOTHING returns no row in this case, which is not an error. The record counts as processed. In Go code this is OutcomeAlreadyApplied.',
    unknown:
      'The handler got an error and does not know whether the data is stored: a COMMIT without a reply may have succeeded or failed. The record does not count as processed and blocks the checkpoint. A redelivery shows what happened. In Go code this is OutcomeUnknown.',
  },
  words,
  identifiers,
};
