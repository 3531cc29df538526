import type { OutsideCalls } from '../model/outside-calls.ts';
import type { Language } from '../model/text.ts';
import { isolation as en } from './isolation.en.ts';
import { isolation as ru } from './isolation.ru.ts';

export const isolationMessages: Readonly<Record<Language, typeof en>> = { en, ru };

/** Names what a program tried to reach. `shownHosts` are the hosts to list. */
export function describeTargets(calls: OutsideCalls, texts: typeof en, shownHosts = calls.hosts): string {
  const targets = [...shownHosts];
  if (calls.hasRemoteAddress) targets.push(texts.remoteAddress);
  if (calls.hasLocalPort) targets.push(texts.localPort);
  return targets.join('; ');
}
