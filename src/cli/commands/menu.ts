import { spawn } from 'node:child_process';
import { setLanguage, words } from '../../app/words.js';
import { type CatalogueEntry, lessonsOf } from '../../course/course.js';
import { bundledCourse } from '../../course/current-course.js';
import type { Language } from '../../model/text.js';
import { exitCodes } from '../exit-codes.js';
import { ignoreCtrlCDuring } from '../interrupt.js';
import { launcher } from '../launcher.js';
import { inMemoryProgress, openProgressFile, type ProgressStore } from '../progress.js';
import { PromptCancelled } from '../terminal/prompt-cancelled.js';
import { type Choice, createPrompter, type Prompter } from '../terminal/prompter.js';
import { languageOf } from '../terminal/terminal.js';

export interface MenuFlags {
  readonly lang?: string;
  readonly plain?: boolean;
  /** False with `--no-progress`. */
  readonly progress: boolean;
}

/** Runs the interactive menu. Returns the exit code. */
export async function menu(flags: MenuFlags): Promise<number> {
  const progress = flags.progress ? openProgressFile(process.env) : inMemoryProgress();
  const lang = languageOf(flags.lang, process.stdout, process.env, progress);
  setLanguage(lang);
  const plain = flags.plain === true;
  const session = new Menu(createPrompter(plain), progress, lang, plain);
  try {
    while (await session.runNextAction());
    return exitCodes.success;
  } catch (error) {
    if (error instanceof PromptCancelled) return error.exitCode;
    throw error;
  }
}

type LessonMode = 'run' | 'predict' | 'step' | 'explore' | 'open';

class Menu {
  readonly #lessons: readonly CatalogueEntry[];

  constructor(
    readonly prompter: Prompter,
    readonly progress: ProgressStore,
    private lang: Language,
    readonly plain: boolean,
  ) {
    this.#lessons = lessonsOf(bundledCourse());
  }

  /** Shows the main menu and runs the chosen action. Returns false if the user quits. */
  async runNextAction(): Promise<boolean> {
    const texts = words().menu;
    const { done } = this.progress.read();
    const next = this.#lessons.find(({ id }) => !done.includes(id));
    const choices: Choice<() => Promise<unknown> | false>[] = [
      ...(next ? [{ value: () => this.#openLesson(next), name: texts.next(next.title[this.lang]) }] : []),
      { value: () => this.#browseCourse(), name: texts.course },
      { value: () => this.#search(), name: texts.search },
      { value: () => this.#spawnCommand(['play']), name: texts.sandbox },
      { value: () => this.#explore(), name: texts.explore },
      { value: async () => this.#switchLanguage(this.lang === 'en' ? 'ru' : 'en'), name: texts.language },
      { value: () => false, name: texts.quit },
    ];
    const message = `${texts.mainPrompt} (${texts.done(this.#lessons.filter(({ id }) => done.includes(id)).length, this.#lessons.length)})`;
    const action = await this.prompter.choose(message, choices);
    return (await action()) !== false;
  }

  #switchLanguage(lang: Language): void {
    this.lang = lang;
    setLanguage(lang);
    this.progress.write({ ...this.progress.read(), lang });
  }

  async #browseCourse(): Promise<void> {
    const entry = await this.#chooseLesson(this.#lessons);
    if (entry) await this.#openLesson(entry);
  }

  async #explore(): Promise<void> {
    const entry = await this.#chooseLesson(this.#lessons);
    if (entry) await this.#spawnCommand(['explore', entry.id]);
  }

  async #search(): Promise<void> {
    const { wordToSearch, nothingFound } = words().menu;
    const contains = (word: string) => (entry: CatalogueEntry) =>
      JSON.stringify(entry).toLowerCase().includes(word.toLowerCase());
    const word = await this.prompter.input(wordToSearch, undefined, (text) =>
      this.#lessons.some(contains(text)) ? null : nothingFound,
    );
    const entry = await this.#chooseLesson(this.#lessons.filter(contains(word)));
    if (entry) await this.#openLesson(entry);
  }

  /** Returns null if the user goes back. */
  #chooseLesson(entries: readonly CatalogueEntry[]): Promise<CatalogueEntry | null> {
    const { back, whichLesson } = words().menu;
    const { done, last } = this.progress.read();
    const choices = entries.map((entry) => ({
      value: entry,
      name: `${done.includes(entry.id) ? '✓' : ' '} ${entry.title[this.lang]} (${entry.id})`,
    }));
    const lastChosen = entries.find(({ id }) => id === last) ?? null;
    return this.prompter.choose<CatalogueEntry | null>(
      whichLesson,
      [...choices, { value: null, name: back }],
      lastChosen,
    );
  }

  async #openLesson({ id, title }: CatalogueEntry): Promise<void> {
    const { whichMode, modes, back } = words().menu;
    const all = (Object.keys(modes) as LessonMode[]).map((mode) => ({ value: mode, name: modes[mode] }));
    const mode = await this.prompter.choose<LessonMode | null>(whichMode(title[this.lang]), [
      ...all,
      { value: null, name: back },
    ]);
    if (mode === null) return;
    const progress = { ...this.progress.read(), last: id };
    const { done } = progress;
    this.progress.write(progress);
    const code = await this.#spawnCommand(
      mode === 'predict' || mode === 'step' ? ['run', id, `--${mode}`] : [mode, id],
    );
    if (mode !== 'explore' && code === exitCodes.success && !done.includes(id)) {
      this.progress.write({ ...progress, done: [...done, id] });
    }
  }

  /** Prints the command line, so that the user learns it, and runs it in a child process. */
  async #spawnCommand(args: readonly string[]): Promise<number> {
    const all = [
      ...args,
      '--lang',
      this.lang,
      ...(this.plain && args[0] !== 'open' ? [args[0] === 'explore' ? '--no-pager' : '--plain'] : []),
    ];
    process.stdout.write(`\n$ ${launcher()} ${all.join(' ')}\n\n`);
    // Leave the input to the child process.
    process.stdin.pause();
    const code = await ignoreCtrlCDuring(
      () =>
        new Promise<number>((resolve, reject) => {
          const child = spawn(process.execPath, [process.argv[1] ?? '', ...all], {
            stdio: 'inherit',
            env: { ...process.env, INBOX_SIM_MENU: '1' },
          });
          child.on('error', reject);
          child.on('close', (exitCode) => resolve(exitCode ?? exitCodes.interrupted));
        }),
    );
    process.stdin.resume();
    process.stdout.write('\n');
    return code;
  }
}
