import type { Language } from '../../common/model/text.ts';

/** Controls the report that is embedded in the HTML file, once per language. */
export class Report {
  readonly root: HTMLElement;
  readonly #versions: readonly HTMLElement[];
  /** The position from which the user opened a timeline. */
  #returnPosition: { readonly top: number; readonly control: HTMLElement } | null = null;

  constructor(root: HTMLElement) {
    this.root = root;
    const containers = [root, ...[...document.querySelectorAll('template')].map(({ content }) => content)];
    this.#versions = containers.flatMap((container) => container.querySelector('main') ?? []);
    root.dataset.scripted = '';
    root.addEventListener('click', ({ target }) => {
      const link = (target as Element).closest('a');
      // `data-story` marks a link to a timeline.
      if (link?.dataset.story) this.#savePosition(link);
      else if (link?.dataset.schedule) this.#highlight(link.dataset.schedule);
    });
  }

  show(lang: Language): void {
    const { root } = this;
    const version = this.#versions.find((candidate) => candidate.lang === lang);
    const hadFocus = root.contains(document.activeElement);
    if (version && !root.contains(version)) {
      root.replaceChildren(version);
      if (hadFocus) version.querySelector<HTMLElement>('[data-language]')?.focus({ preventScroll: true });
    }
    document.documentElement.lang = lang;
    document.title = `${root.querySelector('h1')?.textContent} · inbox-sim`;
    if (!root.hidden) return;
    root.hidden = false;
    scrollTo(0, this.#returnPosition?.top ?? 0);
    this.#returnPosition?.control.focus({ preventScroll: true });
  }

  hide(): void {
    if (this.root.hidden) return;
    this.root.hidden = true;
    scrollTo(0, 0);
  }

  #savePosition(link: HTMLElement): void {
    const note = link.closest<HTMLElement>('[popover]');
    note?.hidePopover?.();
    this.#returnPosition = { top: scrollY, control: note ? (note.previousElementSibling as HTMLElement) : link };
  }

  /** Highlights a schedule in the list for its bug. */
  #highlight(id: string): void {
    for (const item of this.root.querySelectorAll<HTMLElement>('[data-shown]')) {
      const isChosen = item.dataset.shown === id;
      item.setAttribute('aria-current', String(isChosen));
      if (isChosen) item.closest('details')?.setAttribute('open', '');
    }
  }
}
