import { FaultInjection } from '../diagram/fault-menu.js';
import { PlayerView } from '../player/player.js';
import { buildUrl } from '../player/use-address.js';
import { createLineInjector } from './break/line-faults.js';
import { EngineStatus } from './client/status.js';
import { Notices } from './notices.js';
import { OpeningScreen } from './opening.js';
import { PanelButtons } from './panel-buttons.js';
import { PanelSlot } from './panel-slot.js';
import type { PlaygroundData } from './state/run-set.js';
import { type Playground, usePlayground } from './use-playground.js';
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
