import { spawn } from 'node:child_process';
import { courseLessonTexts } from '../../app/lesson-texts.js';
import { setLanguage, words } from '../../app/words.js';
import { type CatalogueEntry, lessonsOf } from '../../course/course.js';
import { currentCourse } from '../../course/current-course.js';
import { scoreOf, withDone } from '../../course/progress.js';
import { resultsFileName } from '../../course/results-file.js';
import { searchLessons } from '../../explain/lesson-search.js';
import type { Language } from '../../model/text.js';
import { toOneLine } from '../../model/text.js';
import { renderHomework } from '../../report/listing/lesson-list.js';
import { shellWord, visible } from '../../text/visible.js';
import { exitCodes } from '../exit-codes.js';
import { ignoreCtrlCDuring } from '../interrupt.js';
import { launcher } from '../launcher.js';
import { changeProgress, inMemoryProgress, openProgressFile, type ProgressStore, progressIn } from '../progress.js';
import { PromptCancelled, unlessLeft } from '../terminal/prompt-cancelled.js';
import { type Choice, createPrompter, type Prompter } from '../terminal/prompter.js';
import { languageOf } from '../terminal/terminal.js';
import { listOptions } from './course/list.js';
import { askName } from './course/own-results.js';

export interface MenuFlags {
  readonly lang?: string;
  readonly plain?: boolean;
  /** False with `--no-progress`. */
  readonly progress: boolean;
  readonly course?: string;
}

/** Runs the interactive menu. Returns the exit code. */
export async function menu(flags: MenuFlags): Promise<number> {
  const progress = flags.progress ? openProgressFile(process.env) : inMemoryProgress();
  const lang = languageOf(flags.lang, process.stdout, process.env, progress);
  setLanguage(lang);
  const session = new Menu(createPrompter(flags.plain === true), progress, lang, flags);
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
  readonly #course = currentCourse();
  readonly #lessons = lessonsOf(this.#course);

  constructor(
    readonly prompter: Prompter,
    readonly progress: ProgressStore,
    private lang: Language,
    readonly flags: MenuFlags,
  ) {}

  /** Shows the main menu and runs the chosen action. Returns false if the user quits. */
  async runNextAction(): Promise<boolean> {
    const texts = words().menu;
    const { done } = this.#progress();
    const next = this.#lessons.find(({ id }) => !done.includes(id));
    const homework =
      this.#course.homework.length > 0 ? [{ value: async () => this.#showHomework(), name: texts.homework }] : [];
    const choices: Choice<() => Promise<unknown> | false>[] = [
      ...(next ? [{ value: () => this.#openLesson(next), name: texts.next(this.#titleOf(next)) }] : homework),
      { value: () => this.#browseCourse(), name: texts.course },
      { value: () => this.#search(), name: texts.search },
      { value: () => this.#spawnCommand(['play']), name: texts.sandbox },
      { value: () => this.#explore(), name: texts.explore },
      ...(next ? homework : []),
      ...(this.flags.progress ? [{ value: () => this.#saveResults(), name: texts.results }] : []),
      { value: async () => this.#switchLanguage(this.lang === 'en' ? 'ru' : 'en'), name: texts.language },
      { value: () => false, name: texts.quit },
    ];
    const message = `${texts.mainPrompt} (${texts.done(this.#lessons.filter(({ id }) => done.includes(id)).length, this.#lessons.length)})`;
    const action = await this.prompter.choose(message, choices);
    return (await unlessLeft(Promise.resolve(action()))) !== false;
  }

  #progress() {
    return progressIn(this.progress.read(), this.#course.id);
  }

  #titleOf({ title }: CatalogueEntry): string {
    return visible(toOneLine(title[this.lang]));
  }

  /** Such as 2.3. The id is not shown, because some ids give the lesson's answer away. */
  #numberOf(entry: CatalogueEntry): string {
    const { chapters } = this.#course;
    const at = chapters.findIndex(({ lessons }) => lessons.includes(entry));
    return `${at + 1}.${(chapters[at]?.lessons.indexOf(entry) ?? 0) + 1}`;
  }

  #showHomework(): void {
    process.stdout.write(`\n${renderHomework(this.#course, listOptions(this.flags))}\n`);
  }

  async #saveResults(): Promise<void> {
    const { done, answers } = this.#progress();
    if (done.length === 0 && !answers) return void (await this.#spawnCommand(['results']));
    const name = await askName(this.prompter);
    await this.#spawnCommand(['results', '--save', resultsFileName({ course: this.#course.id, name }), '--name', name]);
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
    const texts = courseLessonTexts();
    const find = (query: string) =>
      searchLessons(query, texts).flatMap((id) => this.#lessons.filter((each) => each.id === id));
    const query = await this.prompter.input(wordToSearch, undefined, (text) =>
      find(text).length > 0 ? null : nothingFound,
    );
    const entry = await this.#chooseLesson(find(query));
    if (entry) await this.#openLesson(entry);
  }

  /** Returns null if the user goes back. */
  #chooseLesson(entries: readonly CatalogueEntry[]): Promise<CatalogueEntry | null> {
    const { back, whichLesson } = words().menu;
    const { done, last } = this.#progress();
    const choices = entries.map((entry) => ({
      value: entry,
      name: `${done.includes(entry.id) ? '✓' : ' '} ${this.#numberOf(entry)} ${this.#titleOf(entry)}`,
    }));
    const lastChosen = entries.find(({ id }) => id === last) ?? null;
    return this.prompter.choose<CatalogueEntry | null>(
      whichLesson,
      [...choices, { value: null, name: back }],
      lastChosen,
    );
  }

  async #openLesson(entry: CatalogueEntry): Promise<void> {
    const { id } = entry;
    const { whichMode, modes, back } = words().menu;
    const all = (Object.keys(modes) as LessonMode[]).map((mode) => ({ value: mode, name: modes[mode] }));
    const { answered, questions } = scoreOf(this.#progress(), entry.questions);
    const mode = await this.prompter.choose<LessonMode | null>(
      whichMode(this.#titleOf(entry)),
      [...all, { value: null, name: back }],
      // Watching prints the answers without asking.
      answered < questions ? 'predict' : 'run',
    );
    if (mode === null) return;
    changeProgress(this.progress, this.#course.id, (progress) => ({ ...progress, last: id }));
    const code = await this.#spawnCommand(
      mode === 'predict' || mode === 'step' ? ['run', id, `--${mode}`] : [mode, id],
    );
    if (mode !== 'explore' && code === exitCodes.success)
      changeProgress(this.progress, this.#course.id, (progress) => withDone(progress, id));
  }

  /** Prints the command line, so that the user learns it, and runs it in a child process. */
  async #spawnCommand(args: readonly string[]): Promise<number> {
    const { course, plain, progress } = this.flags;
    const [command] = args;
    const all = [
      ...args,
      ...(course === undefined ? [] : ['--course', course]),
      '--lang',
      this.lang,
      ...(plain && (command === 'run' || command === 'play') ? ['--plain'] : []),
      ...(plain && command === 'explore' ? ['--no-pager'] : []),
      ...(!progress && command === 'run' ? ['--no-progress'] : []),
    ];
    process.stdout.write(`\n$ ${launcher()} ${all.map(shellWord).join(' ')}\n\n`);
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
