import { launchCommand } from '../../common/api/launcher.ts';
import { setLanguage } from '../../common/messages/language.ts';
import type { Language } from '../../common/model/text.ts';
import { quoteArgument } from '../../common/text/shell.ts';
import { reportChangedLessons } from '../../course/commands/changed-lessons.ts';
import { rememberLanguage } from '../../course/commands/chosen-language.ts';
import { defaultTerminalRows, listOptions } from '../../course/commands/list.ts';
import { runMenuChild } from '../../course/commands/menu-child.ts';
import {
  chapterChoices,
  lessonChoice,
  localizedLine,
  nextLabel,
  pathChoices,
} from '../../course/commands/menu-choices.ts';
import { askName } from '../../course/commands/personal-results.ts';
import {
  changeProgress,
  inMemoryProgress,
  openProgressFile,
  type ProgressStore,
  progressIn,
} from '../../course/commands/progress-store.ts';
import { courseCommandMessages } from '../../course/messages/course-command-messages.ts';
import { pathWordings } from '../../course/messages/path-wordings.ts';
import { findPathPosition, totalMinutes } from '../../course/path.ts';
import { computeScore, withDone } from '../../course/progress.ts';
import { renderHomework } from '../../course/report/lesson-list.ts';
import { renderRecap } from '../../course/report/path-list.ts';
import { resultsFileName } from '../../course/results-file.ts';
import { searchLessons } from '../../explain/lesson-search.ts';
import { courseLessonTexts } from '../../explain/lesson-texts.ts';
import {
  type CatalogEntry,
  type Chapter,
  chapterEntries,
  courseLessons,
  findPathSuccessor,
  isChallenge,
  pathStops,
} from '../../simulator/catalog/course.ts';
import { currentCourse } from '../../simulator/catalog/current-course.ts';
import { exitCodes } from '../../terminal/exit-codes.ts';
import { Pager, pagerPrompt } from '../../terminal/interactive/pager.ts';
import { PromptCancelled, unlessDismissed } from '../../terminal/interactive/prompt-cancelled.ts';
import { type Choice, createPrompter, menuLines, type Prompter } from '../../terminal/interactive/prompter.ts';
import { resolveLanguage } from '../../terminal/terminal.ts';

export interface MenuFlags {
  readonly lang?: string;
  readonly plain?: boolean;
  /** False with `--no-progress`. */
  readonly progress: boolean;
  readonly course?: string;
}

/** Runs the interactive menu. With `start`, it follows the learning path from there first. Returns the exit code. */
export async function menu(flags: MenuFlags, start?: CatalogEntry | 'recap'): Promise<number> {
  const progress = flags.progress ? openProgressFile(process.env) : inMemoryProgress();
  const lang = resolveLanguage(flags.lang, process.stdout, process.env, progress);
  setLanguage(lang);
  rememberLanguage(flags);
  const course = currentCourse();
  reportChangedLessons(progressIn(progress.read(), course.id), courseLessons(course), flags);
  const session = new Menu(createPrompter(flags.plain === true), progress, lang, flags);
  try {
    if (start) await unlessDismissed(session.followPath(start));
    let isRunning = true;
    while (isRunning) isRunning = await session.runNextAction();
    return exitCodes.success;
  } catch (error) {
    if (error instanceof PromptCancelled) return error.exitCode;
    throw error;
  }
}

type LessonMode = 'run' | 'predict' | 'step' | 'explore' | 'open';

/** Returns false to quit. */
type Action = () => Promise<unknown> | false;

class Menu {
  readonly prompter: Prompter;
  readonly progress: ProgressStore;
  private lang: Language;
  readonly flags: MenuFlags;
  readonly #course = currentCourse();
  readonly #lessons = courseLessons(this.#course);

  constructor(prompter: Prompter, progress: ProgressStore, lang: Language, flags: MenuFlags) {
    this.prompter = prompter;
    this.progress = progress;
    this.lang = lang;
    this.flags = flags;
  }

  /** Shows the main menu and runs the chosen action. Returns false if the user quits. */
  async runNextAction(): Promise<boolean> {
    const texts = courseCommandMessages().menu;
    const { done } = this.#progress();
    const nextLesson = this.#coursePosition().next ?? this.#lessons.find(({ id }) => !done.includes(id));
    const homeworkChoice = this.#course.homework.length > 0 && {
      value: () => this.#showHomework(),
      name: texts.homework,
    };
    const hasRecap = this.#course.recap && !this.#coursePosition().next;
    const choices: Choice<Action>[] = [];
    if (hasRecap) choices.push({ value: () => this.#showRecap(), name: pathWordings[this.lang].menu.recap });
    if (nextLesson) choices.push({ value: () => this.followPath(nextLesson), name: nextLabel(nextLesson, this.lang) });
    else if (homeworkChoice) choices.push(homeworkChoice);
    choices.push(
      ...this.#browseChoices(),
      { value: () => this.#search(), name: texts.search },
      { value: () => this.#spawnCommand(['play']), name: texts.sandbox },
      { value: () => this.#explore(), name: texts.explore },
    );
    if (nextLesson && homeworkChoice) choices.push(homeworkChoice);
    if (this.flags.progress) choices.push({ value: () => this.#saveResults(), name: texts.results });
    choices.push(
      { value: async () => this.#switchLanguage(this.lang === 'en' ? 'ru' : 'en'), name: texts.language },
      { value: () => false, name: texts.quit },
    );
    const action = await this.prompter.choose(`${texts.mainPrompt} (${this.#status()})`, choices);
    return (await unlessDismissed(Promise.resolve(action()))) !== false;
  }

  /** Runs `entry`, and then each one that follows it on the learning path, until the student leaves. */
  async followPath(entry: CatalogEntry | 'recap', mode?: LessonMode): Promise<void> {
    if (entry === 'recap') return this.#showRecap();
    // A challenge saves its own win, and asks whether to go on.
    const goesOn = isChallenge(entry)
      ? (await this.#spawnCommand(['run', entry.id])) === exitCodes.success
      : await this.#takeLesson(entry, mode ?? this.#defaultMode(entry));
    const next = findPathSuccessor(this.#course, entry.id);
    if (goesOn && next) await this.followPath(next);
  }

  #progress() {
    return progressIn(this.progress.read(), this.#course.id);
  }

  #coursePosition() {
    return findPathPosition(pathStops(this.#course), this.#progress());
  }

  /** Describes how many lessons are done, counting only the learning path if the course has one. */
  #status(): string {
    const { path } = this.#course;
    const { next, minutesLeft } = this.#coursePosition();
    if (path && !next) return pathWordings[this.lang].finished;
    const { done } = this.#progress();
    const lessons = path?.map(({ lesson }) => lesson) ?? this.#lessons;
    const count = courseCommandMessages().menu.done(
      lessons.filter(({ id }) => done.includes(id)).length,
      lessons.length,
    );
    return path ? `${count}, ${pathWordings[this.lang].remainingTime(minutesLeft)}` : count;
  }

  #browseChoices(): Choice<Action>[] {
    const { path, chapters } = this.#course;
    if (!path)
      return [
        { value: () => this.#browse(chapters.flatMap(chapterEntries)), name: courseCommandMessages().menu.course },
      ];
    const { menu, size } = pathWordings[this.lang];
    return [
      { value: () => this.#browsePath(), name: menu.path(size(path.length, totalMinutes(pathStops(this.#course)))) },
      ...(chapters.length > 0 ? [{ value: () => this.#browseChapters(), name: menu.deeper }] : []),
    ];
  }

  /** Uses the pager, because the next menu would push the start of the text off a small screen. */
  async #showHomework(): Promise<void> {
    const pager = this.#createPager(menuLines);
    const homework = `\n${renderHomework(this.#course, listOptions(this.flags))}\n`;
    const beforeBlankLine = /(?<=\n)(?=\n.)/;
    const paragraphs = homework.split(beforeBlankLine);
    for (const paragraph of paragraphs) pager.add(paragraph);
    await pager.finish();
  }

  /** The recap fills the screen, so the menu returns only after a keypress. */
  async #showRecap(): Promise<void> {
    const pager = this.#createPager(1);
    const rowsAbovePrompt = (process.stdout.rows || defaultTerminalRows) - 1;
    const pausesAfter = true;
    pager.add(renderRecap(this.#course, listOptions(this.flags), rowsAbovePrompt), pausesAfter);
    pager.add('\n');
    await pager.finish();
  }

  #createPager(freeRows: number): Pager {
    const prompt = pagerPrompt({ pager: true, format: 'text', plain: this.flags.plain === true }, this.lang);
    return new Pager((text) => process.stdout.write(text), prompt, freeRows);
  }

  async #saveResults(): Promise<void> {
    const { done, answers, wins, check } = this.#progress();
    const hasNothingToSave = done.length === 0 && !answers && !wins && !check;
    if (hasNothingToSave) return void (await this.#spawnCommand(['results']));
    const name = await askName(this.prompter);
    await this.#spawnCommand(['results', '--save', resultsFileName({ course: this.#course.id, name }), '--name', name]);
  }

  #switchLanguage(lang: Language): void {
    this.lang = lang;
    setLanguage(lang);
    this.progress.write({ ...this.progress.read(), lang });
  }

  async #browse(lessons: readonly CatalogEntry[]): Promise<void> {
    const entry = await this.#chooseLesson(lessons);
    if (entry) await this.#openLesson(entry);
  }

  async #browsePath(): Promise<void> {
    const chosen = await this.prompter.choose<CatalogEntry | 'homework' | 'recap' | null>(
      pathWordings[this.lang].menu.whichLessonOrChallenge,
      [
        ...pathChoices(this.#course, this.#progress(), this.lang),
        { value: null, name: courseCommandMessages().menu.back },
      ],
      this.#coursePosition().next ?? this.#lessons[0],
    );
    if (chosen === 'homework') await this.#showHomework();
    else if (chosen === 'recap') await this.#showRecap();
    else if (chosen) await this.#openLesson(chosen);
  }

  async #browseChapters(): Promise<void> {
    const progress = this.#progress();
    const chapter = await this.prompter.choose<Chapter | null>(
      pathWordings[this.lang].menu.whichChapter,
      [...chapterChoices(this.#course, progress, this.lang), { value: null, name: courseCommandMessages().menu.back }],
      this.#course.chapters.find(({ lessons }) => lessons.some(({ id }) => id === progress.last)),
    );
    if (chapter) await this.#browse(chapterEntries(chapter));
  }

  async #explore(): Promise<void> {
    const entry = await this.#chooseLesson(this.#lessons);
    if (entry) await this.#spawnCommand(['explore', entry.id]);
  }

  async #search(): Promise<void> {
    const { wordToSearch, nothingFound } = courseCommandMessages().menu;
    const texts = courseLessonTexts();
    const find = (query: string) =>
      searchLessons(query, texts).flatMap((id) => this.#lessons.filter((lesson) => lesson.id === id));
    const query = await this.prompter.input(wordToSearch, undefined, (text) =>
      find(text).length > 0 ? null : nothingFound,
    );
    await this.#browse(find(query));
  }

  /** Returns null if the user goes back. */
  #chooseLesson(entries: readonly CatalogEntry[]): Promise<CatalogEntry | null> {
    const { back, whichLesson } = courseCommandMessages().menu;
    const progress = this.#progress();
    const choices = entries.map((entry) => lessonChoice(this.#course, entry, progress, this.lang));
    const lastChosen = entries.find(({ id }) => id === progress.last) ?? null;
    return this.prompter.choose<CatalogEntry | null>(
      whichLesson,
      [...choices, { value: null, name: back }],
      lastChosen,
    );
  }

  async #openLesson(entry: CatalogEntry): Promise<void> {
    if (isChallenge(entry)) return this.followPath(entry);
    const { whichMode, modes, back } = courseCommandMessages().menu;
    const modeChoices = (Object.keys(modes) as LessonMode[]).map((mode) => ({ value: mode, name: modes[mode] }));
    const mode = await this.prompter.choose<LessonMode | null>(
      whichMode(localizedLine(entry.title, this.lang)),
      [...modeChoices, { value: null, name: back }],
      this.#defaultMode(entry),
    );
    if (mode !== null) await this.followPath(entry, mode);
  }

  /** The quiz while questions remain, because a plain run reveals the answers. */
  #defaultMode(lesson: CatalogEntry): LessonMode {
    const { answered, questions } = computeScore(this.#progress(), lesson.questions);
    return answered < questions ? 'predict' : 'run';
  }

  /** Returns whether the student goes on along the learning path. */
  async #takeLesson({ id }: CatalogEntry, mode: LessonMode): Promise<boolean> {
    changeProgress(this.progress, this.#course.id, (progress) => ({ ...progress, last: id }));
    const code = await this.#spawnCommand(
      mode === 'predict' || mode === 'step' ? ['run', id, `--${mode}`] : [mode, id],
    );
    if (mode === 'explore' || code !== exitCodes.success) return false;
    changeProgress(this.progress, this.#course.id, (progress) => withDone(progress, id));
    const next = findPathSuccessor(this.#course, id);
    if (!next && this.flags.plain) return false;
    // The main menu would push the lesson's summary off a small screen.
    const { whatNext, toMainMenu } = courseCommandMessages().menu;
    return this.prompter.choose(whatNext, [
      ...(next ? [{ value: true, name: nextLabel(next, this.lang) }] : []),
      { value: false, name: toMainMenu },
    ]);
  }

  /** Prints the command line, so that the user learns it, and runs it in a child process. */
  async #spawnCommand(args: readonly string[]): Promise<number> {
    const { course, plain, progress } = this.flags;
    const [command] = args;
    const allArgs = [...args];
    if (course !== undefined) allArgs.push('--course', course);
    allArgs.push('--lang', this.lang);
    if (plain && (command === 'run' || command === 'play')) allArgs.push('--plain');
    if (plain && command === 'explore') allArgs.push('--no-pager');
    if (!progress && command === 'run') allArgs.push('--no-progress');
    process.stdout.write(`\n$ ${launchCommand()} ${allArgs.map(quoteArgument).join(' ')}\n\n`);
    const code = await runMenuChild(allArgs);
    process.stdout.write('\n');
    return code;
  }
}
