import { spawn } from 'node:child_process';
import { catalogue } from '../../app/catalogue.js';
import { setLanguage, words } from '../../app/words.js';
import type { Language } from '../../model/text.js';
import type { CatalogueEntry } from '../../report/catalogue.js';
import { course } from '../../report/lesson-order.js';
import { exitCodes } from '../exit.js';
import { leavingInterrupts } from '../interrupt.js';
import { noProgress, type ProgressFile, progressFile } from '../progress.js';
import { PromptCancelled } from '../terminal/prompt-cancelled.js';
import { type Choice, type Talk, talk } from '../terminal/talk.js';
import { languageOf } from '../terminal/terminal.js';

export interface MenuFlags {
  readonly lang?: string;
  readonly plain?: boolean;
  /** False with `--no-progress`. */
  readonly progress: boolean;
}

/** Leads through the course and to all that the command line can do. Returns the exit code. */
export async function menu(flags: MenuFlags): Promise<number> {
  const progress = flags.progress ? progressFile(process.env) : noProgress();
  const lang = languageOf(flags.lang, process.stdout, process.env, progress);
  setLanguage(lang);
  const plain = flags.plain === true;
  const visit = new Visit(talk(plain), progress, lang, plain);
  try {
    while (await visit.choose());
    return exitCodes.asAnnounced;
  } catch (error) {
    if (error instanceof PromptCancelled) return error.code;
    throw error;
  }
}

type Way = 'run' | 'predict' | 'step' | 'explore';

class Visit {
  readonly #lessons: readonly CatalogueEntry[];

  constructor(
    readonly asking: Talk,
    readonly progress: ProgressFile,
    private lang: Language,
    readonly plain: boolean,
  ) {
    const all = catalogue();
    this.#lessons = course.flatMap(({ scenarios }) =>
      scenarios.flatMap((id) => all.find((entry) => entry.id === id) ?? []),
    );
  }

  /** One thing to do. Returns whether there is to be another one. */
  async choose(): Promise<boolean> {
    const texts = words().menu;
    const { done } = this.progress.read();
    const next = this.#lessons.find(({ id }) => !done.includes(id));
    const choices: Choice<() => Promise<unknown> | false>[] = [
      ...(next ? [{ value: () => this.#lesson(next), name: texts.next(next.title[this.lang]) }] : []),
      { value: () => this.#course(), name: texts.course },
      { value: () => this.#search(), name: texts.search },
      { value: () => this.#start(['play']), name: texts.sandbox },
      { value: () => this.#explore(), name: texts.explore },
      { value: async () => this.#speak(this.lang === 'en' ? 'ru' : 'en'), name: texts.language },
      { value: () => false, name: texts.quit },
    ];
    const message = `${texts.what} (${texts.done(this.#lessons.filter(({ id }) => done.includes(id)).length, this.#lessons.length)})`;
    const deed = await this.asking.choose(message, choices);
    return (await deed()) !== false;
  }

  #speak(lang: Language): void {
    this.lang = lang;
    setLanguage(lang);
    this.progress.write({ ...this.progress.read(), lang });
  }

  async #course(): Promise<void> {
    const entry = await this.#oneOf(this.#lessons);
    if (entry) await this.#lesson(entry);
  }

  async #explore(): Promise<void> {
    const entry = await this.#oneOf(this.#lessons);
    if (entry) await this.#start(['explore', entry.id]);
  }

  async #search(): Promise<void> {
    const { wordToSearch, nothingFound } = words().menu;
    const isIn = (word: string) => (entry: CatalogueEntry) =>
      JSON.stringify(entry).toLowerCase().includes(word.toLowerCase());
    const word = await this.asking.enter(wordToSearch, undefined, (text) =>
      this.#lessons.some(isIn(text)) ? null : nothingFound,
    );
    const entry = await this.#oneOf(this.#lessons.filter(isIn(word)));
    if (entry) await this.#lesson(entry);
  }

  /** Null for none of them. */
  #oneOf(entries: readonly CatalogueEntry[]): Promise<CatalogueEntry | null> {
    const { back, whichLesson } = words().menu;
    const { done, last } = this.progress.read();
    const choices = entries.map((entry) => ({
      value: entry,
      name: `${done.includes(entry.id) ? '✓' : ' '} ${entry.title[this.lang]} (${entry.id})`,
    }));
    const place = entries.find(({ id }) => id === last) ?? null;
    return this.asking.choose<CatalogueEntry | null>(whichLesson, [...choices, { value: null, name: back }], place);
  }

  async #lesson({ id, title }: CatalogueEntry): Promise<void> {
    const { how, ways, back } = words().menu;
    const all = (Object.keys(ways) as Way[]).map((way) => ({ value: way, name: ways[way] }));
    const way = await this.asking.choose<Way | null>(how(title[this.lang]), [...all, { value: null, name: back }]);
    if (way === null) return;
    const progress = { ...this.progress.read(), last: id };
    const { done } = progress;
    this.progress.write(progress);
    const code = await this.#start(way === 'explore' || way === 'run' ? [way, id] : ['run', id, `--${way}`]);
    if (way !== 'explore' && code === exitCodes.asAnnounced && !done.includes(id)) {
      this.progress.write({ ...progress, done: [...done, id] });
    }
  }

  /** Runs another command as somebody would who types it, and says how. */
  async #start(args: readonly string[]): Promise<number> {
    const all = [
      ...args,
      '--lang',
      this.lang,
      ...(this.plain ? [args[0] === 'explore' ? '--no-pager' : '--plain'] : []),
    ];
    process.stdout.write(`\n$ inbox-sim ${all.join(' ')}\n\n`);
    // What is typed now is for the other process.
    process.stdin.pause();
    const code = await leavingInterrupts(
      () =>
        new Promise<number>((resolve, reject) => {
          const child = spawn(process.execPath, [process.argv[1] ?? '', ...all], {
            stdio: 'inherit',
            env: { ...process.env, INBOX_SIM_MENU: '1' },
          });
          child.on('error', reject);
          child.on('close', (ended) => resolve(ended ?? exitCodes.interrupted));
        }),
    );
    process.stdin.resume();
    process.stdout.write('\n');
    return code;
  }
}
