import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Language } from '../../../common/model/text.js';
import type { LabClient, LabStatus } from './client.js';
import { engineLabels } from './labels.js';
import './status.css';

export function useLabStatus(client: LabClient): LabStatus {
  const [status, setStatus] = useState(client.status);
  useLayoutEffect(() => {
    setStatus(client.status);
    return client.subscribe(setStatus);
  }, [client]);
  return status;
}

/** PostgreSQL's status line, with a button to stop or restart it. */
export function EngineStatus({ client, lang }: { readonly client: LabClient; readonly lang: Language }) {
  const status = useLabStatus(client);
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
      <span role="status">{sentenceOf(status, lang)}</span>
      {status.kind === 'loading' && <progress max={100} value={status.percent} aria-label={words.loading} />}
      {(canStart || status.kind === 'busy') && (
        <button type="button" class="lab-button" onClick={canStart ? start : () => client.end()}>
          {canStart ? words.startAgain : words.stop}
        </button>
      )}
    </div>
  );
}

function sentenceOf(status: LabStatus, lang: Language): string {
  const words = engineLabels[lang];
  if (status.kind === 'loading') return status.percent < 100 ? words.loading : words.starting;
  if (status.kind === 'ended') return words.reasons[status.reason];
  return status.kind === 'idle' ? '' : words[status.kind];
}
