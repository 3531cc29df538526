import { PlayerView } from '../player/player.js';
import { addressUrl } from '../player/use-address.js';
import { EngineStatus } from './client/status.js';
import { Entries } from './entries.js';
import { Notices } from './notices.js';
import { Opening } from './opening.js';
import { PanelSlot } from './panel-slot.js';
import type { LabData } from './state/run-set.js';
import { type Lab, useLab } from './use-lab.js';
import './laboratory.css';

/** The player with the four panels around it. */
export function Laboratory(data: LabData) {
  const lab = useLab(data);
  const { opening, isOutdated } = lab.store.state;
  if (opening) return <Opening lab={lab} />;
  return (
    <div
      class="lab"
      data-open={lab.panel}
      data-embedded={lab.isEmbedded}
      data-outdated={isOutdated}
      data-playing={lab.isPlaying}
    >
      <PlayerView
        playback={lab.playback}
        home={lab.isEmbedded ? <FullPageLink lab={lab} /> : undefined}
        tools={
          <>
            {!lab.panel && <EngineStatus client={lab.client} lang={lab.lang} />}
            <Entries lab={lab} />
          </>
        }
      >
        <PanelSlot lab={lab} />
        <Notices lab={lab} />
      </PlayerView>
    </div>
  );
}

function FullPageLink({ lab: { store, words } }: { lab: Lab }) {
  const url = addressUrl(store.state.address);
  url.searchParams.delete('embed');
  return (
    <a class="link" href={url.href} target="_blank" rel="noopener">
      {words.fullPage} <span aria-hidden="true">↗</span>
    </a>
  );
}
