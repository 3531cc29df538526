import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { limits } from '../../../common/base/limits.ts';
import { UsageError } from '../../../common/model/errors.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { openNamedOutput } from '../../../simulator/commands/files/named-output.ts';
import { detectProtection } from '../../../simulator/commands/files/protection.ts';
import { scenarioInputPaths } from '../../../simulator/commands/scenario-inputs.ts';
import { isFolder } from '../../../terminal/files/file-names.ts';
import { isYaml } from '../../../terminal/files/yaml-name.ts';
import type { Choice } from '../../../terminal/interactive/prompter.ts';
import { resolveDestination, withWriteError } from '../../../terminal/output.ts';
import type { InvalidSolution, SolutionFile } from '../../challenge/solution-file.ts';
import { solutionFileName } from '../../challenge/solution-format.ts';
import { describeSolutionError } from '../../challenge/solution-texts.ts';
import { readSolutionFile } from '../read-solution.ts';
import type { GameContext } from './game.ts';
import type { Action } from './screen.ts';

/** A valid file that has not replaced the student's work yet. */
export interface PendingLoad {
  readonly discardsWork: boolean;
  apply(): Promise<void> | void;
}

interface StudentWork {
  format(): string;
  /** Whether the student has made no move. A reopened challenge starts that way, even after a win. */
  hasNoMoves?(): boolean;
  prepareLoad(file: SolutionFile): Promise<PendingLoad | InvalidSolution> | PendingLoad;
}

/** Saves and loads a solution file. It replaces neither a file nor the student's work without asking. */
export class FileMenu {
  private readonly context: GameContext;
  private readonly work: StudentWork;
  #suggestedPath: string;

  constructor(context: GameContext, work: StudentWork) {
    this.context = context;
    this.work = work;
    this.#suggestedPath = solutionFileName(context.loaded.scenario.id);
  }

  choice(): Choice<Action> {
    return { value: () => this.#saveOrLoad(), name: this.context.screen.texts.files.saveOrLoad };
  }

  async #saveOrLoad(): Promise<undefined> {
    const { screen } = this.context;
    const { menu, files } = screen.texts;
    const action = await screen.choose(menu.question, [
      { value: 'save', name: files.save },
      { value: 'load', name: files.load },
      { value: 'back', name: menu.back },
    ]);
    if (action === 'save') await this.save();
    if (action === 'load') await this.#load();
  }

  /** No shell expands the answer, and a terminal puts quotes around a dropped file. */
  async #askPath(): Promise<string> {
    const { screen } = this.context;
    const answer = await screen.edit(screen.texts.files.name, this.#suggestedPath);
    const unquoted = answer.trim().replace(/^(["'])(.*)\1$/, '$2');
    return unquoted.replace(/^~(?=[/\\]|$)/, () => homedir()) || this.#suggestedPath;
  }

  async save(): Promise<string> {
    const { screen, loaded } = this.context;
    const { format, texts } = screen;
    for (;;) {
      const path = this.#completePath(await this.#askPath());
      try {
        if (!(await this.#mayWrite(path))) continue;
        const output = openNamedOutput('--save', path, { inputs: scenarioInputPaths(loaded), force: true });
        output.write(this.work.format());
        await output.finish().finally(output.abandon);
        this.#suggestedPath = path;
        screen.say(`✓ ${texts.files.saved(escapeControlChars(resolve(path)))}`, format.paint.good);
        if (this.work.hasNoMoves?.()) screen.say(texts.files.noMoves, format.paint.warning);
        return path;
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        screen.say(`✗ ${error.message}`, format.paint.bad);
      }
    }
  }

  /** Adds the file name to a folder, and the extension to a bare name: class grading skips a file without it. */
  #completePath(path: string): string {
    if (/[/\\]$/.test(path) || isFolder(path)) return join(path, solutionFileName(this.context.loaded.scenario.id));
    return isYaml(path) ? path : `${path}.yaml`;
  }

  /** @throws UsageError if the file must not be replaced even with consent. */
  async #mayWrite(path: string): Promise<boolean> {
    if (!existsSync(path)) return true;
    const { screen } = this.context;
    const { isProtected, confirmOverwrite, otherName, replace } = screen.texts.files;
    const name = escapeControlChars(path);
    const { names, file } = withWriteError(path, () => resolveDestination(path));
    // Any YAML file that is not a scenario counts as a project file.
    const isReplaceable = file !== null && [null, 'project', 'unreadable'].includes(detectProtection(names, file));
    if (!isReplaceable) throw new UsageError(isProtected(name));
    return screen.confirm(confirmOverwrite(name), otherName, replace);
  }

  async #load(): Promise<void> {
    const { screen, loaded } = this.context;
    const { files } = screen.texts;
    const answer = await this.#askPath();
    const completedPath = this.#completePath(answer);
    const isFile = existsSync(answer) && !isFolder(answer);
    const path = !isFile && existsSync(completedPath) ? completedPath : answer;
    const file = readSolutionFile(path, loaded, limits.loadedSolutionBytes);
    const pending = 'errors' in file ? file : await this.work.prepareLoad(file);
    if ('errors' in pending) {
      screen.say(`✗ ${files.notLoaded(escapeControlChars(path))}`, screen.format.paint.bad);
      for (const error of pending.errors.slice(0, limits.loadedSolutionErrors))
        screen.say(describeSolutionError(error, loaded.lang));
      return;
    }
    if (pending.discardsWork && !(await screen.confirm(files.confirmLoad, files.keepWork, files.replace))) return;
    this.#suggestedPath = path;
    screen.say(files.loaded(escapeControlChars(path)));
    await pending.apply();
  }
}
