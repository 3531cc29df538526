import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { assertDefined } from '../../../common/base/assert.ts';
import { computeStarterVersion } from '../../../simulator/catalog/starter-version.ts';
import type { PageChallenge } from '../../../simulator/json-trace/page-challenge.ts';
import type { Picture } from '../../../simulator/picture/picture.ts';
import { useAddress } from '../../player/use-address.ts';
import { usePlayback } from '../../player/use-playback.ts';
import { isEmbeddedPage } from '../../site/embedding.ts';
import { useStore } from '../../work/use-store.ts';
import type { ChallengeWork } from '../../work/work-store.ts';
import { PlaygroundClient } from '../client/client.ts';
import type { PlaygroundData } from '../state/run-set.ts';
import { labels } from './labels.ts';
import { type Caption, shownRun } from './shown-run.ts';

/** The state and actions shared by the components of a challenge page. */
export type Game = ReturnType<typeof useChallenge>;

export function useChallenge(data: PlaygroundData, challenge: PageChallenge) {
  // `lab` is the stored name of the playground's data.
  const { course, traces, lang, lab: playground } = data;
  const [client] = useState(() => new PlaygroundClient(new URL(playground.assets, location.href)));
  const isEmbedded = isEmbeddedPage();
  useEffect(() => {
    if (!isEmbedded) client.start();
  }, []);
  const start = assertDefined(traces[0]?.picture, 'picture');
  const initialCaption: Caption = challenge.kind === 'break' ? 'start' : 'startCode';
  const [run, setRun] = useState(() => shownRun(start, initialCaption));
  const [at, setAt] = useState('0');
  const [view, setView] = useState<'task' | 'picture'>('task');
  // The URL stores only the language, so the displayed run cannot be linked to.
  const [address, update] = useAddress();
  const { id } = assertDefined(traces[0], 'trace').scenario;
  const { store, progress, revision } = useStore(course?.id);
  const { work, orphanedTexts } = useMemo(() => splitOrphans(store.readChallenge(id), challenge), [revision]);
  const starterVersion = course?.starterVersion ?? computeStarterVersion(challenge.parts);
  useLayoutEffect(() => store.trackStarter(id, starterVersion), [revision]);
  const acceptStarter = () => store.acceptStarter(id, starterVersion);
  const isWon = progress.wins?.includes(id) === true;
  const hasSeenSolution = progress.solutions.includes(id);
  // Only a course records a win, and only until the student opens the solution.
  const isScored = course !== undefined && !isWon;
  const [hasWonHere, setWonHere] = useState(false);
  // Omit the course, so that the end of a run does not link away from an unsolved challenge.
  const playback = usePlayback(
    { traces, lang },
    {
      runs: useMemo(() => [run], [run]),
      wonCourse: isWon || hasWonHere ? course : undefined,
      address: { lang: address.lang ?? lang, at },
      update(change) {
        if (change.at) setAt(change.at);
        if (change.lang) update({ lang: change.lang });
      },
    },
  );
  return {
    challenge,
    id,
    course,
    client,
    isEmbedded,
    playback,
    start,
    view,
    setView,
    winStatus: { isWon, hasSeenSolution, isScored },
    goTo: setAt,
    store,
    work,
    orphanedTexts,
    hasChangedStarter: store.hasChangedStarter(id, starterVersion),
    acceptStarter,
    lang: playback.lang,
    words: labels[playback.lang],
    source: playground.source,
    show(picture: Picture, caption: Caption, screen: string | number) {
      setRun(shownRun(picture, caption, start));
      setAt(String(screen));
    },
    win() {
      if (course) store.recordWin(id);
      acceptStarter();
      setWonHere(true);
    },
  };
}

/** Separates the texts of parts that the author has since renamed, removed or made read-only. */
function splitOrphans(stored: ChallengeWork, { parts }: PageChallenge) {
  const isEditable = (id: string) => parts.some((part) => part.id === id && part.solution !== null);
  const texts = Object.entries(stored.texts);
  return {
    work: { ...stored, texts: Object.fromEntries(texts.filter(([id]) => isEditable(id))) },
    orphanedTexts: texts.filter(([id]) => !isEditable(id)).map(([id, text]) => ({ id, text })),
  };
}
