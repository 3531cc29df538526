import type { PlaygroundRunResult } from '../../../course/playground/play.ts';
import type { RunSpec, Source } from '../../../course/playground/run-spec.ts';
import { sharedLength } from '../../player/align.ts';
import type { UrlState } from '../../player/use-address.ts';
import { type Draft, Drafts } from './drafts.ts';
import { LinkError, packRun, TOO_LONG, unpackRun } from './link.ts';
import {
  addRun,
  changedRun,
  type ExecuteRun,
  findRun,
  hasRun,
  isSameSource,
  lacksChangedRun,
  missingVariants,
  type PlaygroundData,
  type PlaygroundRun,
  type RunSet,
  storedRuns,
  textOf,
  withoutChange,
} from './run-set.ts';
import type { Origin, Tab } from './tab.ts';

/** The origin of the displayed scenario, and the user's edits since it was run. */
export interface TextState {
  readonly origin: Origin;
  /** The text in the editor, if the user has changed it. It may have errors. */
  readonly draft: Draft | null;
  /** Whether the diagram shows an older version of the text than the editor. */
  readonly isOutdated: boolean;
}

export interface PlaygroundState extends TextState {
  readonly address: UrlState;
  readonly set: RunSet;
  /** Set while the URL refers to a run that is not loaded. The page then shows no run. */
  readonly opening: { readonly source?: Source } | null;
  /** The edited run that the user's text replaced. */
  readonly discarded: { readonly spec: RunSpec; readonly origin: Origin } | null;
  readonly isPlaying: boolean;
  readonly error: Error | null;
}

/** A screen's id, or a function that finds it in the new run. */
export type Target = string | ((runResult: PlaygroundRunResult) => string | undefined);

const maxEarlierTexts = 50;

/** Keeps the displayed runs, the URL and the user's draft in sync. */
export class PlaygroundStore {
  private readonly tab: Tab;
  private readonly play: (spec: RunSpec, signal: AbortSignal) => Promise<PlaygroundRunResult>;
  state: PlaygroundState;
  readonly drafts: Drafts;
  readonly runResults = new WeakMap<PlaygroundRun, PlaygroundRunResult>();
  onChange = () => {};
  private readonly embeddedRuns: RunSet;
  private abortController = new AbortController();
  /** Recently typed texts. The editor may ask to run a text that the user has since changed again. */
  private recentTexts: readonly string[] = [];
  /** The text to put in a link, by scenario text, where the two differ. */
  private readonly publicTexts = new Map<string | null, string>();

  constructor(
    data: PlaygroundData,
    tab: Tab,
    play: (spec: RunSpec, signal: AbortSignal) => Promise<PlaygroundRunResult>,
  ) {
    this.tab = tab;
    this.play = play;
    const scenario = data.traces[0]?.scenario;
    this.embeddedRuns = storedRuns(data);
    // Courses on one host share the storage. Earlier releases stored every draft without its course.
    const lessonKey = `inbox-sim:texts:${scenario?.id}`;
    this.drafts = new Drafts(data.course ? `${lessonKey}:${data.course.id}` : lessonKey, tab.storage, lessonKey);
    this.state = this.initialStateAt({});
  }

  get run(): PlaygroundRun {
    return findRun(this.state.set, this.state.address.run);
  }

  /** Loads the run that the URL refers to: on page load, after Back, and for a pasted link. */
  async open(): Promise<void> {
    const { address, state } = this.tab.read();
    const draft = this.drafts.list().find(({ id }) => id === state.draft) ?? null;
    const ids = [address.run ?? '', address.vs ?? ''];
    const needsRun =
      'own' in address || lacksChangedRun(this.embeddedRuns, ids) || missingVariants(this.embeddedRuns, ids).length > 0;
    this.cancel();
    this.setState({
      ...this.initialStateAt(address),
      draft,
      isOutdated: draft !== null,
      opening: needsRun ? {} : null,
    });
    if (!needsRun) return;
    await this.runCancellable(async (play, signal) => {
      const spec = address.own === undefined ? null : (state.spec ?? (await this.unpack(address.own)));
      signal.throwIfAborted();
      if (spec) this.setState({ opening: { source: spec.source } });
      let { set, run } = spec ? await this.add(this.embeddedRuns, spec, play) : { set: this.embeddedRuns, run: null };
      for (const variant of missingVariants(set, ids))
        ({ set } = await this.add(set, { source: set.source, variant, branch: null, edits: [] }, play));
      signal.throwIfAborted();
      if (lacksChangedRun(set, ids) && !spec?.edits.length) throw new LinkError('damaged');
      // A link truncated inside `run` still identifies its run through `own`.
      const addressNamesRun = address.at !== undefined && hasRun(set, address.run);
      const resolvedAddress = { ...this.state.address, ...(run && !addressNamesRun && { run: run.id }) };
      const origin = this.isLesson(set.source) ? 'page' : (state.origin ?? 'link');
      const isOutdated = draft !== null && draft.text !== textOf(set.source);
      this.setState({ address: resolvedAddress, set, origin, isOutdated, opening: null });
    });
  }

  /**
   * Executes a run, then displays it and updates the URL. Returns false if it fails or a newer call supersedes it.
   * Without `textState`, a new text is treated as written by the user.
   */
  show(change: Partial<RunSpec>, target?: Target, textState?: TextState): Promise<boolean> {
    const previousRun = this.run;
    const wanted = { ...previousRun.spec, ...change };
    const isNewSource = !isSameSource(wanted.source, previousRun.spec.source);
    const keepsEdits = !isNewSource && wanted.branch === previousRun.spec.branch;
    const spec = { ...wanted, edits: change.edits ?? (keepsEdits ? wanted.edits : []) };
    const isTyped =
      !textState && change.source !== undefined && this.recentTexts.some((text) => text === textOf(spec.source));
    const editedOrigin = isNewSource ? 'own' : this.state.origin;
    const origin = this.isLesson(spec.source) ? 'page' : editedOrigin;
    return this.runCancellable(async (play, signal) => {
      const loadedSet = withoutChange(isNewSource ? this.embeddedRuns : this.state.set);
      const { set, run, runResult } = await this.add(loadedSet, spec, play).catch((error) => {
        // The new text may no longer have the variant or branch.
        const namesVariantOrBranch = spec.variant !== null || spec.branch !== null;
        if (!isTyped || error.kind !== 'scenario' || !namesVariantOrBranch) throw error;
        return this.add(loadedSet, { ...spec, variant: null, branch: null }, play).catch(() => Promise.reject(error));
      });
      const packedRun = await this.pack(run.spec);
      signal.throwIfAborted();
      const at = (typeof target === 'function' ? target(runResult) : target) ?? this.lastSharedScreen(run);
      const leavesDraft = isNewSource && !isTyped;
      if (leavesDraft) this.recentTexts = [];
      const address = { ...this.state.address, own: packedRun, run: run.id, vs: '', at };
      this.setState({
        address,
        set,
        origin,
        discarded: isTyped && !run.original ? this.discardedRun() : null,
        ...(leavesDraft && { draft: null }),
        ...(change.source && { isOutdated: false }),
        ...textState,
      });
      const togglesEdits = Boolean(previousRun.original) !== Boolean(run.original);
      // For a typed text, `setDraft` has added the history entry.
      this.saveToHistory({ isNewEntry: !isTyped && (isNewSource || togglesEdits) });
    });
  }

  /** Handles navigation in the player. Leaving an edited run discards it, but the browser's Back button restores it. */
  update(change: UrlState): void {
    const address = { ...this.state.address, ...change };
    const editedRun = changedRun(this.state.set);
    if (change.run !== undefined) this.cancel();
    if (editedRun && address.run !== editedRun.id && address.vs !== editedRun.id) void this.dropChange(address);
    else {
      this.setState({ address });
      this.saveToHistory({ isNewEntry: false });
    }
  }

  /** Runs the current branch with another variant, without displaying it. */
  async loadVariant(variant: string): Promise<PlaygroundRun | undefined> {
    let loaded: PlaygroundRun | undefined;
    await this.runCancellable(async (play, signal) => {
      const { set, run } = await this.add(this.state.set, { ...this.run.spec, variant, edits: [] }, play);
      signal.throwIfAborted();
      this.setState({ set });
      loaded = run;
    });
    return loaded;
  }

  /** Reruns the current run, because a stored trace lacks data that the panels need, such as fault targets. */
  async replay(): Promise<void> {
    const { run } = this;
    await this.runCancellable(async (play) => void this.runResults.set(run, await play(run.spec)));
  }

  /** Returns to the page's original scenario. The user's text remains in `drafts`. */
  reset(): void {
    const { run, state } = this;
    const set = state.origin === 'page' ? withoutChange(state.set) : this.embeddedRuns;
    const lesson = findRun(set, run.original?.id ?? run.id);
    const at = state.opening ? '0' : this.lastSharedScreen(lesson);
    this.cancel();
    this.recentTexts = [];
    this.setState({ ...this.initialStateAt({ ...state.address, own: '', run: lesson.id, vs: '', at }), set });
    this.saveToHistory({ isNewEntry: true });
  }

  setDraft(text: string): void {
    const { draft: previous, set } = this.state;
    const dropsEdits = changedRun(set) !== undefined && previous?.text === textOf(set.source);
    // Back must restore the edits. If their history entry referred to the draft, the editor would run it and discard
    // them again.
    if (dropsEdits) this.saveToHistory({ isNewEntry: false, draft: null });
    this.recentTexts = [text, ...this.recentTexts.slice(0, maxEarlierTexts)];
    const draft = this.drafts.save(text, previous);
    this.setState({ draft });
    if (dropsEdits || draft.id !== previous?.id) this.saveToHistory({ isNewEntry: dropsEdits || previous === null });
  }

  /** Stores the editor's text again if another tab changed or deleted its draft, because a reload would lose it. */
  keepDraft(): void {
    const { draft: previous } = this.state;
    const draft =
      previous &&
      (this.drafts.list().find(({ text }) => text === previous.text) ?? this.drafts.save(previous.text, null));
    this.setState({ draft });
    if (draft?.id !== previous?.id) this.saveToHistory({ isNewEntry: false });
  }

  /** Shows the edited run that typing replaced. The typed text remains in `drafts`. */
  async restoreEdits(): Promise<void> {
    const { discarded } = this.state;
    if (discarded)
      await this.show(discarded.spec, undefined, { origin: discarded.origin, draft: null, isOutdated: false });
  }

  setOutdated(isOutdated: boolean): void {
    if (isOutdated !== this.state.isOutdated) this.setState({ isOutdated });
  }

  dismissError(): void {
    this.setState({ error: null });
  }

  /** Opens a text in the editor. `source` gives the files that it may include. */
  edit(text: string, source = this.embeddedRuns.source): Promise<boolean> {
    if (this.state.opening) this.reset();
    this.setState({ draft: null, isOutdated: true, address: { ...this.state.address, panel: 'write' } });
    this.setDraft(text);
    const editedSource = 'text' in source ? { ...source, text } : { text };
    return this.show({ source: editedSource, variant: null, branch: null }, '0');
  }

  /** Opens the scenario that was exported from the edited run, and so contains its edits. */
  async editExported(text: string): Promise<void> {
    await this.edit(text);
    this.setState({ discarded: null });
  }

  private discardedRun(): PlaygroundState['discarded'] {
    const { set, origin, discarded } = this.state;
    const editedRun = changedRun(set);
    return editedRun ? { spec: editedRun.spec, origin } : discarded;
  }

  private setState(change: Partial<PlaygroundState>): void {
    this.state = { ...this.state, ...change };
    if (change.draft && !this.recentTexts.includes(change.draft.text)) this.recentTexts = [change.draft.text];
    this.onChange();
  }

  private async dropChange(address: UrlState): Promise<void> {
    const set = withoutChange(this.state.set);
    await this.runCancellable(async (_, signal) => {
      const packedRun = await this.pack(findRun(set, address.run).spec);
      signal.throwIfAborted();
      this.setState({ set, address: { ...address, own: packedRun } });
      this.saveToHistory({ isNewEntry: true });
    });
  }

  private async runCancellable(work: (play: ExecuteRun, signal: AbortSignal) => Promise<void>): Promise<boolean> {
    this.cancel();
    const { signal } = this.abortController;
    this.setState({ isPlaying: true });
    try {
      await work((spec) => (signal.aborted ? Promise.reject(signal.reason) : this.play(spec, signal)), signal);
      return true;
    } catch (error) {
      if (!signal.aborted) this.setState({ error: error as Error });
      return false;
    } finally {
      if (!signal.aborted) this.setState({ isPlaying: false });
    }
  }

  private cancel(): void {
    if (this.state.isPlaying) this.abortController.abort();
    this.abortController = new AbortController();
    this.setState({ isPlaying: false, error: null });
  }

  private async add(loadedSet: RunSet, spec: RunSpec, play: ExecuteRun) {
    const added = await addRun(loadedSet, spec, play);
    this.runResults.set(added.run, added.runResult);
    if (added.runResult.publicText) this.publicTexts.set(textOf(spec.source), added.runResult.publicText);
    return added;
  }

  /** Returns the last screen, up to the current one, that `run` shares with the current run. */
  private lastSharedScreen({ picture }: PlaygroundRun): string {
    const { at = '0' } = this.state.address;
    const sharedMoments = sharedLength(this.run.picture.moments, picture.moments);
    if (at === 'end') return at;
    // A question's screen, such as `6a`, comes before its moment.
    const isQuestion = /\D$/.test(at);
    const momentsShown = Number.parseInt(at, 10) - (isQuestion ? 1 : 0);
    return String(Math.min(sharedMoments, momentsShown || 0));
  }

  private async pack({ source, ...rest }: RunSpec): Promise<string> {
    const text = this.publicTexts.get(textOf(source));
    if (!this.isLesson(source)) return packRun({ source: text ? { ...source, text } : source, ...rest });
    return rest.edits.length > 0 ? packRun(rest) : '';
  }

  private async unpack(packedRun: string): Promise<RunSpec> {
    return { source: this.embeddedRuns.source, ...(await unpackRun(packedRun)) };
  }

  private saveToHistory({ isNewEntry, draft = this.state.draft }: { isNewEntry: boolean; draft?: Draft | null }): void {
    const { address, origin, opening, set } = this.state;
    const isLinkPartial = address.own === TOO_LONG || this.publicTexts.has(textOf(set.source));
    const spec = isLinkPartial ? (changedRun(set) ?? this.run).spec : undefined;
    const state = { ...(origin !== 'page' && { origin }), draft: draft?.id, spec };
    this.tab.write(address, opening ? this.tab.read().state : state, isNewEntry);
  }

  private isLesson(source: Source): boolean {
    return isSameSource(source, this.embeddedRuns.source);
  }

  private initialStateAt(address: UrlState): PlaygroundState {
    const idle = { opening: null, discarded: null, isPlaying: false, error: null };
    return { address, set: this.embeddedRuns, origin: 'page', draft: null, isOutdated: false, ...idle };
  }
}
