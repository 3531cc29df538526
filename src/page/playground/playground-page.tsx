import { FaultInjection } from '../diagram/fault-menu.tsx';
import { PlayerView } from '../player/player.tsx';
import { buildUrl } from '../player/use-address.ts';
import { createLineInjector } from './break/line-faults.ts';
import { EngineStatus } from './client/status.tsx';
import { Notices } from './notices.tsx';
import { OpeningScreen } from './opening.tsx';
import { PanelButtons } from './panel-buttons.tsx';
import { PanelSlot } from './panel-slot.tsx';
import type { PlaygroundData } from './state/run-set.ts';
import { type Playground, usePlayground } from './use-playground.ts';
import './playground-page.css';

/** The player with the four panels around it. */
export function PlaygroundPage(data: PlaygroundData) {
  const playground = usePlayground(data);
  const { opening, isOutdated } = playground.store.state;
  const { other, isFirstReading } = playground.playback;
  if (opening) return <OpeningScreen playground={playground} />;
  return (
    <div
      class="playground"
      data-open={playground.panel}
      data-embedded={playground.isEmbedded}
      data-outdated={isOutdated}
      data-playing={playground.isPlaying}
    >
      <FaultInjection.Provider value={other || isFirstReading ? null : createLineInjector(playground)}>
        <PlayerView
          playback={playground.playback}
          home={playground.isEmbedded ? <FullPageLink playground={playground} /> : undefined}
          tools={
            <>
              {!playground.panel && <EngineStatus client={playground.client} lang={playground.lang} />}
              <PanelButtons playground={playground} />
            </>
          }
        >
          <PanelSlot playground={playground} />
          <Notices playground={playground} />
        </PlayerView>
      </FaultInjection.Provider>
    </div>
  );
}

function FullPageLink({ playground: { store, words } }: { playground: Playground }) {
  const url = buildUrl(store.state.address);
  url.searchParams.delete('embed');
  return (
    <a class="link" href={url.href} target="_blank" rel="noopener">
      {words.fullPage} <span aria-hidden="true">↗</span>
    </a>
  );
}
