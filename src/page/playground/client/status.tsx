import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Language } from '../../../common/model/text.ts';
import type { PlaygroundClient, PlaygroundStatus } from './client.ts';
import { engineLabels } from './labels.ts';
import './status.css';

export function usePlaygroundStatus(client: PlaygroundClient): PlaygroundStatus {
  const [status, setStatus] = useState(client.status);
  useLayoutEffect(() => {
    setStatus(client.status);
    return client.subscribe(setStatus);
  }, [client]);
  return status;
}

/** PostgreSQL's status line, with a button to stop or restart it. */
export function EngineStatus({ client, lang }: { readonly client: PlaygroundClient; readonly lang: Language }) {
  const status = usePlaygroundStatus(client);
  const line = useRef<HTMLDivElement>(null);
  const words = engineLabels[lang];
  const canStart = status.kind === 'ended' && status.reason !== 'file' && status.reason !== 'unsupported';
  const start = () => {
    // The button is about to disappear, so move the keyboard focus to the status line.
    line.current?.focus({ preventScroll: true });
    client.start();
  };
  return (
    <div class="engine-status" data-status={status.kind} ref={line} tabIndex={-1}>
      <span role="status">{describeStatus(status, lang)}</span>
      {status.kind === 'loading' && <progress max={100} value={status.percent} aria-label={words.loading} />}
      {(canStart || status.kind === 'busy') && (
        <button type="button" class="playground-button" onClick={canStart ? start : () => client.end()}>
          {canStart ? words.startAgain : words.stop}
        </button>
      )}
    </div>
  );
}

function describeStatus(status: PlaygroundStatus, lang: Language): string {
  const words = engineLabels[lang];
  if (status.kind === 'loading') return status.percent < 100 ? words.loading : words.starting;
  if (status.kind === 'ended') return words.reasons[status.reason];
  return status.kind === 'idle' ? '' : words[status.kind];
}
