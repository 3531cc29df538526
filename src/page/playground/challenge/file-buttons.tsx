import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { limits } from '../../../common/base/limits.ts';
import { solutionFileName } from '../../../course/challenge/solution-format.ts';
import type { PageSolution } from '../../../course/playground/load-solution.ts';
import { downloadYaml } from '../write/files.ts';
import type { Game } from './use-challenge.ts';

interface Props {
  readonly game: Game;
  /** The student's work, as a solution file. Null if there are no moves. */
  readonly text: string | null;
  discardsWork(solution: PageSolution): boolean;
  onLoad(solution: PageSolution): void;
}

interface Notice {
  readonly kind: 'loading' | 'loaded' | 'notLoaded' | 'nothingToSave';
  readonly name: string;
  readonly errors?: readonly string[];
}

const noticeStyles = { loading: undefined, loaded: 'done', notLoaded: 'error', nothingToSave: 'warning' };

/** Saves and loads the file that `run --solution` grades. */
export function FileButtons(props: Props) {
  const { id, words } = props.game;
  const picker = useRef<HTMLInputElement>(null);
  const [notice, setNotice] = useState<Notice | null>(null);
  useDismissal(props.game, notice, () => setNotice(null));
  // While the simulator starts, the student may keep working or choose another file.
  const latestProps = useRef(props);
  latestProps.current = props;
  const downloadedText = useRef<string | null>(null);
  useLeavePrompt(() => !props.game.store.flushChallenge(id) && latestProps.current.text !== downloadedText.current);
  const latestFile = useRef<File | null>(null);
  const load = async (file: File) => {
    const { name } = file;
    latestFile.current = file;
    setNotice({ kind: 'loading', name });
    const solution = await readSolution(file, props.game).catch(({ message }: Error) => ({ errors: [message] }));
    if (latestFile.current !== file) return;
    if ('errors' in solution) return setNotice({ kind: 'notLoaded', name, errors: solution.errors });
    const { discardsWork, onLoad } = latestProps.current;
    if (discardsWork(solution) && !confirm(words.confirmLoad(name))) return setNotice(null);
    onLoad(solution);
    setNotice({ kind: 'loaded', name });
  };
  const save = () => {
    if (props.text === null) return setNotice({ kind: 'nothingToSave', name: '' });
    setNotice(null);
    downloadYaml(solutionFileName(id), props.text);
    downloadedText.current = props.text;
  };
  return (
    <>
      <div class="playground-row challenge-links">
        <button type="button" class="link" data-action="save-file" onClick={save}>
          {words.saveFile}
        </button>
        <button type="button" class="link" data-action="load-file" onClick={() => picker.current?.click()}>
          {words.loadFile}
        </button>
        <input
          ref={picker}
          type="file"
          hidden
          onChange={({ currentTarget }) => {
            const file = currentTarget.files?.[0];
            if (file) void load(file);
            // Reset the input, so that the student can choose the same file again.
            currentTarget.value = '';
          }}
        />
      </div>
      {notice && (
        <p
          key={notice.kind}
          ref={notice.errors || notice.kind === 'nothingToSave' ? reveal : null}
          class="playground-notice"
          data-kind={noticeStyles[notice.kind]}
          data-file={notice.kind}
          role="alert"
        >
          {[words[notice.kind](notice.name), ...(notice.errors ?? [])].join('\n')}
        </p>
      )}
    </>
  );
}

/** A notice describes the last save or load, so it goes when the student presses a button or changes the code. */
function useDismissal({ store, id }: Game, notice: Notice | null, dismiss: () => void): void {
  useLayoutEffect(() => {
    if (!notice || notice.kind === 'loading') return undefined;
    const readCode = () => JSON.stringify(store.readChallenge(id).texts);
    const code = readCode();
    const unsubscribe = store.subscribe(() => readCode() !== code && dismiss());
    const onClick = ({ target }: Event) => target instanceof Element && target.closest('button') && dismiss();
    // In the capture phase, so that the button can still show a notice of its own.
    addEventListener('click', onClick, { capture: true });
    return () => {
      unsubscribe();
      removeEventListener('click', onClick, { capture: true });
    };
  }, [notice]);
}

/** Makes the browser ask before it leaves or reloads the page. It calls the `losesWork` of the first render. */
function useLeavePrompt(losesWork: () => boolean): void {
  useLayoutEffect(() => {
    const ask = (event: Event) => {
      if (losesWork()) event.preventDefault();
    };
    addEventListener('beforeunload', ask);
    return () => removeEventListener('beforeunload', ask);
  }, []);
}

const reveal = (element: Element | null) => element?.scrollIntoView({ block: 'nearest' });

async function readSolution(file: File, { client, source, lang }: Game) {
  // One byte over the limit is enough for the simulator to refuse the file.
  const bytes = new Uint8Array(await file.slice(0, limits.loadedSolutionBytes + 1).arrayBuffer());
  return client.call('loadSolution', { source, bytes }, { lang });
}
