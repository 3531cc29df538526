import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { PlaygroundRunResult } from '../../../course/playground/play.ts';
import { extractPictures } from '../../../simulator/json-trace/pictures.ts';
import { changedRun } from '../state/run-set.ts';
import type { Playground } from '../use-playground.ts';
import { Editor } from './editor.ts';
import { readScenarioFile } from './files.ts';
import { labels, type Notice } from './labels.ts';
import { matchingScreen, type RunWithLines, shownLine } from './place.ts';
import { ProblemList } from './problem-list.tsx';
import { Toolbar } from './toolbar.tsx';
import { useLiveRun } from './use-live-run.ts';
import { type ScenarioTexts, useTexts } from './use-texts.ts';
import './write.css';

export function WritePanel({ playground }: { playground: Playground }) {
  const texts = useTexts(playground);
  return texts ? (
    <Workspace playground={playground} texts={texts} />
  ) : (
    <p class="playground-hint">{playground.words.loading}</p>
  );
}

function Workspace({ playground, texts }: { playground: Playground; texts: ScenarioTexts }) {
  const { lang, playback, runResult, spec } = playground;
  const words = labels[lang];
  const { host, editor, notice, openFile } = useEditor(playground, texts.inEditor);
  // The steps of a manually edited run do not match the text.
  const lines = runResult && spec.edits.length === 0 ? findBranch(runResult, spec.branch).lines : [];
  const shownRun = { moments: playback.run.picture.moments, lines };
  const { status, problems, retry } = useLiveRun(playground, texts, (newResult) =>
    matchingScreen(playback.screen, shownRun, findBranch(newResult, spec.branch), editor?.markedLine ?? null),
  );
  useStepMark(editor, shownLine(shownRun, playback.screen), texts, playground.panel === 'write');
  useFirstScroll(editor, shownLine(shownRun, playback.screen) ?? lines[0] ?? null);
  const variant = status === 'surprised' && playground.draft === null && spec.variant;
  return (
    <div class="write" data-status={status} data-checked={problems !== null}>
      {editor && <Toolbar playground={playground} editor={editor} onFile={openFile} />}
      {notice && (
        <p class="playground-notice" data-kind="warning" role="alert">
          {words.notices[notice]}
        </p>
      )}
      {!playground.store.drafts.isStored && (
        <p class="playground-notice" data-kind="warning" role="alert">
          {playground.words.notStored}
        </p>
      )}
      {playground.store.drafts.hasUnreadable && (
        <p class="playground-notice" data-kind="warning" role="alert">
          {playground.words.unreadableWork}
        </p>
      )}
      <EditsNotice playground={playground} />
      <div class="write-text" ref={host} />
      {editor && <ProblemList editor={editor} problems={problems} lang={lang} />}
      <p class="write-status playground-hint">
        <span role="status">{variant ? words.variantDiffers(variant) : words.status[status]}</span>{' '}
        {retry && (
          <button type="button" class="link" onClick={retry}>
            {words.retry}
          </button>
        )}
        <span class="write-keys">{words.keys}</span>
      </p>
    </div>
  );
}

/** The edits from "Break it" name the steps of one text, so they do not apply to another. */
function EditsNotice({ playground: { store, lang } }: { playground: Playground }) {
  const words = labels[lang];
  const { set, discarded } = store.state;
  if (!discarded && !changedRun(set)) return null;
  return (
    <p class="playground-notice" data-kind="warning" role="status">
      {discarded ? `${words.editsDiscarded} ` : words.discardsEdits}
      {discarded && (
        <button type="button" class="link" onClick={() => store.restoreEdits()}>
          {words.restoreEdits}
        </button>
      )}
    </p>
  );
}

function useEditor(playground: Playground, text: string) {
  const host = useRef<HTMLDivElement>(null);
  const [editor, setEditor] = useState<Editor | null>(null);
  const [notice, setNotice] = useState<Notice | null>(null);
  const latest = useRef({ playground, editor });
  latest.current = { playground, editor };
  const openFile = async (file: File) => {
    const fileOrNotice = await readScenarioFile(file);
    setNotice(typeof fileOrNotice === 'string' ? fileOrNotice : null);
    if (typeof fileOrNotice !== 'string') latest.current.editor?.replace(fileOrNotice.text, 'reader');
  };
  useLayoutEffect(() => {
    const created = new Editor(host.current as HTMLElement, text, {
      complete: (typed, offset) =>
        playground.client.call('complete', { text: typed, offset }, { lang: latest.current.playground.lang }),
      onChange: (typed) => latest.current.playground.setDraft(typed),
      onNotice: setNotice,
      onFile: openFile,
    });
    setEditor(created);
    return () => created.destroy();
  }, []);
  useLayoutEffect(() => {
    editor?.replace(text, 'page');
    setNotice(null);
  }, [editor, text]);
  useLayoutEffect(() => editor?.setLanguage(playground.lang), [editor, playground.lang]);
  return { host, editor, notice, openFile };
}

/**
 * Highlights the current step. `line` refers to the text shown in the diagram. While the editor's text differs, the
 * highlight only follows the edits.
 */
function useStepMark(editor: Editor | null, line: number | null, texts: ScenarioTexts, isOpen: boolean): void {
  const isCurrent = texts.inEditor === texts.inPicture;
  const lastMark = useRef({ line, text: texts.inPicture });
  useLayoutEffect(() => {
    if (isCurrent) editor?.markStep(line);
    else if (line !== lastMark.current.line && texts.inPicture === lastMark.current.text) editor?.markStep(null);
    lastMark.current = { line, text: texts.inPicture };
  }, [editor, line, isCurrent, texts.inPicture]);
  useLayoutEffect(() => {
    if (line !== null && isCurrent && isOpen && !editor?.view.hasFocus) editor?.reveal(line);
  }, [editor, line, isOpen]);
}

/** Scrolls past the titles and declarations to the steps when the editor first opens. */
function useFirstScroll(editor: Editor | null, line: number | null): void {
  const isDone = useRef(false);
  useLayoutEffect(() => {
    if (!editor || line === null || isDone.current) return;
    isDone.current = true;
    if (!editor.view.hasFocus && editor.view.scrollDOM.scrollTop === 0) editor.reveal(line);
  }, [editor, line]);
}

/** Finds a branch by name. Falls back to the first branch if the text no longer has it. */
function findBranch({ trace, marks }: PlaygroundRunResult, name: string | null): RunWithLines {
  const index = Math.max(
    0,
    marks.steps.findIndex(({ branch }) => branch === name),
  );
  return { moments: extractPictures(trace)[index]?.moments ?? [], lines: marks.steps[index]?.lines ?? [] };
}
