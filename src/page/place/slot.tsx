// What a client knows and what a server has.

import type { Moment } from '../../trace/picture.js';
import { Steady } from './parts.js';
import type { View } from './view.js';

type Tone = 'done' | 'lost' | 'unknown' | 'waiting';

export interface Fact {
  readonly tone: Tone;
  readonly text: string;
}

const signs = { done: '✓', lost: '✕', unknown: '?', waiting: '…' };
const clientTones = {
  ok: 'done',
  error: 'lost',
  'no-reply': 'unknown',
  crashed: 'lost',
  'not-sent': 'lost',
  waiting: 'waiting',
} as const;
const serverTones = { done: 'done', nothing: 'lost', refused: 'lost', pending: 'waiting', blocked: 'waiting' } as const;

export function clientFact({ lang, words }: View, moment: Moment | undefined): Fact | undefined {
  const { message, outcome } = moment ?? {};
  if (message) return { tone: clientTones[message.client], text: message.clientKnows[lang] };
  return outcome && { tone: outcome === 'unknown' ? 'unknown' : 'done', text: words.outcomes[outcome] };
}

export function serverFact({ lang }: View, moment: Moment | undefined): Fact | undefined {
  const message = moment?.message;
  return message && { tone: serverTones[message.server], text: message.serverHas[lang] };
}

interface SlotProps {
  readonly label: string;
  readonly fact: Fact | undefined;
  /** Every fact that the slot shows during the run. */
  readonly facts: readonly (Fact | undefined)[];
  readonly volume: 'past' | 'now' | 'loud';
}

export function Slot({ label, fact, facts, volume }: SlotProps) {
  return (
    <div class="place-slot" data-tone={fact?.tone} data-volume={fact ? volume : 'past'}>
      <div class="place-note">{label}</div>
      <Steady class="place-fact" texts={facts.flatMap((each) => (each ? `${signs[each.tone]} ${each.text}` : []))}>
        <span aria-hidden="true">{fact ? signs[fact.tone] : '—'}</span> {fact?.text}
      </Steady>
    </div>
  );
}
