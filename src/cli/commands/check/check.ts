import { catalogue } from '../../../app/catalogue.js';
import { UsageError } from '../../../app/errors.js';
import { words } from '../../../app/words.js';
import { gradedLessons } from '../../../grade/lessons.js';
import { shellWord, visible } from '../../../report/text/visible.js';
import { nearest } from '../../../scenario/yaml/nearest.js';
import { advisedCommand, pathWord } from '../../advised-command.js';
import { startEngines } from '../../engine.js';
import { isYaml } from '../../scenario-paths.js';
import { languageOf } from '../../terminal/terminal.js';
import type { CheckFlags } from './check-flags.js';

/** Grades the program that `command` starts. Returns the exit code. */
export async function check(command: string, named: readonly string[], flags: CheckFlags): Promise<number> {
  const lang = languageOf(flags.lang, process.stdout, process.env);
  if (command.trim() === '' || isLesson(command)) throw new UsageError(words().grade.noCommand);
  const unknown = named.find((id) => !gradedLessons.includes(id));
  if (unknown !== undefined) throw new UsageError(whyNotGraded(unknown, command, named, flags));
  const lessons = named.length > 0 ? [...new Set(named)] : gradedLessons;
  const engines = startEngines(flags, Math.min(flags.workers, lessons.length));
  try {
    const { checkLessons } = await import('./check-lessons.js');
    return await checkLessons({ command, lessons, flags, lang }, engines);
  } finally {
    await Promise.allSettled(engines.map(async (engine) => (await engine).close()));
  }
}

function isLesson(word: string): boolean {
  return catalogue().some(({ id }) => id === word);
}

function whyNotGraded(word: string, command: string, named: readonly string[], flags: CheckFlags): string {
  const { notGraded, isFile, misspelt, unquoted } = words().grade;
  if (isLesson(word)) return [notGraded(word), ...gradedLessons].join('\n  ');
  if (isYaml(word)) return isFile(advisedCommand(`test ${pathWord(word)}`, { ...flags, program: [command] }));
  const near = nearest(word, gradedLessons);
  if (near.length > 0) return misspelt(visible(word), near.join(', '));
  const whole = shellWord([command, ...named.filter((each) => !isLesson(each)).map(shellWord)].join(' '));
  return unquoted(visible(word), advisedCommand(['check', whole, ...named.filter(isLesson)].join(' '), flags));
}
