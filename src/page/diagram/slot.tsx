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

function toneOf({ room }: View, moment: Moment | undefined, tone: Tone): Tone {
  return tone === 'done' && moment && room.harmful.has(moment) ? 'harm' : tone;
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
  readonly fact: SlotStatus | undefined;
  /** Every fact that the slot shows during the run. */
  readonly facts: readonly (SlotStatus | undefined)[];
  readonly volume: 'past' | 'now' | 'loud';
}

export function Slot({ label, fact, facts, volume }: SlotProps) {
  return (
    <div class="place-slot" data-tone={fact?.tone} data-volume={fact ? volume : 'past'}>
      <div class="place-note">{fact ? label : '\u00a0'}</div>
      <StableHeight
        class="place-fact"
        texts={facts.flatMap((status) =>
          status ? `${signs[status.tone]} ${splitAtBreaks(status.text).join('\u200b')}` : [],
        )}
      >
        <span aria-hidden="true">{fact && signs[fact.tone]}</span>{' '}
        {splitAtBreaks(fact?.text ?? '').flatMap((part) => [part, <wbr />])}
      </StableHeight>
    </div>
  );
}
