import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { Language } from '../../common/model/text.ts';
import type { Picture } from '../../simulator/picture/picture.ts';
import type { VerificationData } from '../../verify/report/page/verification-data.ts';
import { PlayerView } from '../player/player.tsx';
import { type UrlState, useAddress } from '../player/use-address.ts';
import { resolveLanguage, usePlayback } from '../player/use-playback.ts';
import type { Report } from './report.ts';

const backLabels = { en: 'All results', ru: 'Все результаты' };

/** A timeline replaces the report while it is open, because the player needs the whole window and the arrow keys. */
export function Verification({ data, report }: { data: VerificationData; report: Report }) {
  const [address, update] = useAddress();
  // Remember the language, because the report's links do not include it.
  const lastLanguage = useRef(data.lang);
  const lang = resolveLanguage(address, { traces: [], lang: lastLanguage.current });
  lastLanguage.current = lang;
  const timeline = data.timelines.find(({ id }) => id === address.run);
  useLayoutEffect(() => (timeline ? report.hide() : report.show(lang)), [timeline, lang]);
  return timeline ? (
    <TimelinePlayer key={timeline.id} {...timeline} lang={lang} address={address} update={update} />
  ) : null;
}

interface TimelinePlayerProps {
  readonly id: string;
  readonly picture: Picture;
  readonly lang: Language;
  readonly address: UrlState;
  update(change: UrlState): void;
}

function TimelinePlayer({ id, picture, lang, address, update }: TimelinePlayerProps) {
  const runs = useMemo(() => [{ id, lesson: id, variant: '', branch: '', picture }], [picture]);
  const playback = usePlayback({ traces: [], lang }, { runs, address, update });
  useLayoutEffect(
    () => document.querySelector<HTMLElement>('[data-action="next"]')?.focus({ preventScroll: true }),
    [],
  );
  const home = (
    <a class="link" href={`#lang=${lang}`} data-action="report">
      <span aria-hidden="true">←</span> {backLabels[lang]}
    </a>
  );
  return <PlayerView playback={playback} home={home} />;
}
