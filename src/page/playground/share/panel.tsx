import { useRef, useState } from 'preact/hooks';
import { buildUrl } from '../../player/use-address.ts';
import { TOO_LONG } from '../state/link.ts';
import type { Playground } from '../use-playground.ts';
import { classifyHost, frameCode } from './addresses.ts';
import { labels } from './labels.ts';

const LONG_LINK_CHARS = 2000;

export function SharePanel({ playground: { store, lang, playback } }: { playground: Playground }) {
  const [isFromStart, setFromStart] = useState(false);
  const words = labels[lang];
  const { run, other, screen } = playback;
  const { own: packedRun = '' } = store.state.address;
  if (packedRun === TOO_LONG)
    return (
      <p class="playground-notice" data-kind="warning">
        {words.tooLong}
      </p>
    );
  const link = buildUrl({ own: packedRun, run: run.id, vs: other?.id ?? '', at: isFromStart ? '0' : screen.id, lang });
  link.searchParams.delete('embed');
  const hostScope = classifyHost(link);
  return (
    <div class="playground-stack">
      {store.state.isOutdated && (
        <p class="playground-notice" data-kind="warning">
          {words.outdated}
        </p>
      )}
      <CopyField kind="link" text={link.href} words={words} />
      {hostScope && (
        <p class="playground-notice" data-kind="warning">
          <b>{words.local[hostScope]}</b> {words.publish}
          {'\n'}
          <code class="playground-code">inbox-sim site public</code>
        </p>
      )}
      {link.href.length > LONG_LINK_CHARS && <p class="playground-hint">{words.long(link.href.length)}</p>}
      <label>
        <input type="checkbox" checked={isFromStart} onChange={() => setFromStart(!isFromStart)} /> {words.fromStart}
      </label>
      <p class="playground-hint">{words.linkContents}</p>
      <CopyField kind="frame" text={frameCode(link, run.picture.title[lang])} words={words} />
    </div>
  );
}

function CopyField({ kind, text, words }: { kind: 'link' | 'frame'; text: string; words: typeof labels.en }) {
  const field = useRef<HTMLInputElement>(null);
  const [lastCopy, setLastCopy] = useState({ text: '', isCopied: false });
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      setLastCopy({ text, isCopied: true });
    } catch {
      // Plain http and most frames have no clipboard API.
      field.current?.select();
      setLastCopy({ text, isCopied: document.execCommand('copy') });
    }
  };
  return (
    <>
      <label class="playground-label">
        <span class="playground-heading">{words[kind]}</span>
        <input
          ref={field}
          class="playground-field playground-code"
          name={kind}
          readOnly
          value={text}
          onFocus={(event) => event.currentTarget.select()}
        />
      </label>
      <div class="playground-row">
        <button
          type="button"
          class={kind === 'link' ? 'playground-button playground-primary' : 'playground-button'}
          onClick={copy}
        >
          {kind === 'link' ? words.copyLink : words.copyFrame}
        </button>
        <span role="status">
          {lastCopy.text === text && (lastCopy.isCopied ? `✓ ${words.copied}` : words.copyByHand)}
        </span>
      </div>
    </>
  );
}
