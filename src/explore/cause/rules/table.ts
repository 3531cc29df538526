// The rules that name a cause from a trace. Their names, lessons and fixes are those of `verify`.

import type { CauseRule } from '../../../common/model/cause-rules.ts';
import type { CauseName } from '../../../common/model/causes.ts';
import { faultTexts } from '../../../common/model/fault-descriptions.ts';
import { nameWithSource } from '../units.ts';
import { duplicateFacts } from './duplicates.ts';
import type { Fact } from './history.ts';
import { lossFacts } from './losses.ts';

const generalFacts = {
  inConsumer: ({ attempts }) => attempts.length > 0 && attempts.every(({ record }) => record),
  inRequest: ({ process }) => process.program === 'endpoint',
  inRelay: ({ process }) => process.program === 'poller',
  interrupted: ({ interruption }) => {
    if (!interruption?.failure.operation.fault) return false;
    const { actor, fault } = interruption.failure.operation;
    const name = nameWithSource(interruption.failure.operation);
    if (!interruption.isRestart) return faultTexts[fault.kind].sentence(actor, name);
    return { en: `${actor} is restarted after ${name}`, ru: `${actor} перезапускается после ${name}` };
  },
} satisfies Record<string, Fact>;

export const facts = { ...generalFacts, ...duplicateFacts, ...lossFacts };
export type FactName = keyof typeof facts;

const inHandler = ['inConsumer', 'inRequest'] as const;

export const rules = {
  'no-inbox': { shows: ['inConsumer', 'repeatedWrite'], unless: ['mayCheck', 'skippedInsert'] },
  'repeated-request': { shows: ['inRequest', 'repeatedWrite'], unless: ['mayCheck', 'skippedInsert'] },
  'partly-deduplicated': { shows: [inHandler, 'repeatedWrite', 'skippedInsert'] },
  'select-then-insert': { shows: [inHandler, 'repeatedWrite', 'checkedBeforeCommit'], unless: ['skippedInsert'] },
  'marker-last': {
    shows: [inHandler, 'interrupted', 'repeatedWrite', 'markedLater'],
    unless: ['checkedBeforeCommit'],
  },
  'new-idempotency-key': { shows: ['repeatedCallWithNewKey'] },
  'offset-first': {
    shows: ['inConsumer', ['interrupted', 'offsetBeforeWrite'], ['offsetBeforeWork', 'offsetBeforeWrite']],
  },
  skipped: { shows: ['inConsumer', 'interrupted', 'offsetAfterFailure'] },
  'split-transaction': { shows: [inHandler, 'interrupted', 'committedPart', 'retriedOrRequested', 'neverWritten'] },
  'dual-write': {
    shows: [inHandler, 'interrupted', 'committedPart', 'retriedOrRequested', 'neverSent'],
    unless: ['hasReader'],
  },
  'marks-first': { shows: ['inRelay', 'interrupted', 'markedBeforeSend', 'neverSent'] },
  'no-ack': { shows: ['inRelay', 'interrupted', 'markedAfterFailedSend', 'neverSent'] },
  cursor: { shows: ['inRelay', 'passedCursor'] },
} as const satisfies Partial<Record<CauseName, CauseRule<FactName>>>;
