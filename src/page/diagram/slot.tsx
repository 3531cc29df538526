// Status slots that show what the client knows and what happened on the server.

import { isApplied } from '../../common/model/names.js';
import type { Moment } from '../../output/picture/picture.js';
import { StableHeight } from './parts.js';
import { shortenIds } from './short-id.js';
import type { View } from './view.js';

/** `harm` marks a successful operation that violates an invariant. */
type Tone = 'done' | 'harm' | 'lost' | 'unknown' | 'waiting';

export interface SlotStatus {
  readonly tone: Tone;
  readonly text: string;
}

const signs = { done: '✓', harm: '!', lost: '✕', unknown: '?', waiting: '…' };
const clientTones = {
  ok: 'done',
  error: 'lost',
  'no-reply': 'unknown',
  crashed: 'lost',
  'not-sent': 'lost',
  waiting: 'waiting',
} as const;
const serverTones = { done: 'done', nothing: 'lost', refused: 'lost', pending: 'waiting', blocked: 'waiting' } as const;

function toneOf({ reservedSpace }: View, moment: Moment | undefined, tone: Tone): Tone {
  return tone === 'done' && moment && reservedSpace.violatingMoments.has(moment) ? 'harm' : tone;
}

export function clientStatus(view: View, moment: Moment | undefined): SlotStatus | undefined {
  const { lang, words } = view;
  const { message, outcome } = moment ?? {};
  if (message)
    return {
      tone: message.oneWay ? 'unknown' : toneOf(view, moment, clientTones[message.client]),
      text: shortenIds(message.clientKnows[lang]),
    };
  return (
    outcome && { tone: isApplied(outcome) ? toneOf(view, moment, 'done') : 'unknown', text: words.outcomes[outcome] }
  );
}

export function serverStatus(view: View, moment: Moment | undefined): SlotStatus | undefined {
  const message = moment?.message;
  return (
    message && {
      tone: toneOf(view, moment, serverTones[message.server]),
      text: shortenIds(message.serverHas[view.lang]),
    }
  );
}

/** Splits a long name, such as `unique_violation` or `TimeoutException`, at its possible line breaks. */
const splitAtBreaks = (text: string) => text.split(/(?<=_)|(?<=[a-z]{4})(?=[A-Z])/);

interface SlotProps {
  readonly label: string;
  readonly status: SlotStatus | undefined;
  /** Every status that the slot shows during the run. */
  readonly allStatuses: readonly (SlotStatus | undefined)[];
  /** `loud` is for a current message whose outcome the client does not know. */
  readonly emphasis: 'past' | 'now' | 'loud';
}

export function Slot({ label, status, allStatuses, emphasis }: SlotProps) {
  return (
    <div class="place-slot" data-tone={status?.tone} data-volume={status ? emphasis : 'past'}>
      <div class="place-note">{status ? label : '\u00a0'}</div>
      <StableHeight
        class="place-fact"
        texts={allStatuses.flatMap((candidate) =>
          candidate ? `${signs[candidate.tone]} ${splitAtBreaks(candidate.text).join('\u200b')}` : [],
        )}
      >
        <span aria-hidden="true">{status && signs[status.tone]}</span>{' '}
        {splitAtBreaks(status?.text ?? '').flatMap((part) => [part, <wbr />])}
      </StableHeight>
    </div>
  );
}
