// What a teacher must know about the files that `results` did not count, or counted with doubt.

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { escapeControlChars } from '../../common/text/visible.ts';
import { pathArgument, suggestCommand } from '../../simulator/api/suggest-command.ts';
import type { Course } from '../../simulator/catalog/course.ts';
import type { SubmittedSolution } from '../gradebook/class-files.ts';
import { outdatedLessons } from '../gradebook/class-results.ts';
import type { Gradebook } from '../gradebook/gradebook.ts';
import { wordsKey } from '../gradebook/path-names.ts';
import { courseMessages } from '../messages/course-messages.ts';
import { listChallengeIds } from './class-file.ts';
import type { CourseFlags } from './course-flags.ts';

const maxListedFiles = 5;

export function collectQuizWarnings(course: Course, { students, identities }: Gradebook): string[] {
  const texts = courseMessages().results;
  const warnings = students
    .filter(({ conflicts }) => conflicts > 0)
    .map(({ name, conflicts, files }) => texts.conflicts(name, conflicts, files.join(', ')));
  const withOutdatedAnswers = students.filter(({ outdated }) => outdated > 0);
  const outdatedCount = withOutdatedAnswers.reduce((sum, student) => sum + student.outdated, 0);
  if (outdatedCount > 0) {
    const resultsFiles = identities.flatMap(({ results }) => results);
    const lessonList = outdatedLessons(course, resultsFiles).join(', ');
    warnings.push(texts.outdated(outdatedCount, withOutdatedAnswers.length, lessonList));
  }
  return warnings.map(escapeControlChars);
}

/** These hold with and without a roster. */
export function collectReportWarnings(gradebook: Gradebook, flags: CourseFlags): string[] {
  const { olderGrades, notReached, submittedReport } = courseMessages().results;
  const byAssignment = Map.groupBy(gradebook.grades, ({ work }) => work.assignment);
  const regradeWarnings = [...byAssignment].flatMap(([id, grades]) => {
    const outdated = grades.flatMap(({ work }) => (work.isOutdated ? work.file : []));
    const interrupted = grades.flatMap(({ work }) => (work.isInterrupted && !work.isOutdated ? work.file : []));
    return [
      ...(outdated.length > 0 ? [olderGrades(id, outdated.join(', '))] : []),
      ...(interrupted.length > 0 ? [notReached(id, interrupted.join(', '))] : []),
    ];
  });
  return [
    ...[...gradebook.submittedReports.map(submittedReport), ...regradeWarnings].map(escapeControlChars),
    ...collectUngradedWarnings(gradebook, flags),
  ];
}

function collectUngradedWarnings({ ungraded, trustedReports }: Gradebook, { course, lang }: CourseFlags): string[] {
  const texts = courseMessages().results;
  const courseIds = listChallengeIds();
  const unassigned = new Set(trustedReports.flatMap((report) => report.unassigned ?? []));
  const classify = ({ file, challenge }: SubmittedSolution) => {
    if (challenge === null) return unassigned.has(file) ? 'unknown' : 'own';
    return courseIds.includes(challenge) ? 'own' : 'foreign';
  };
  const {
    own = [],
    foreign = [],
    unknown = [],
  } = Object.groupBy(
    ungraded.map(({ work }) => work),
    classify,
  );
  const warnings = [
    ...[...Map.groupBy(foreign, ({ challenge }) => challenge ?? '')].map(([id, solutions]) =>
      texts.foreignSolutions(id, listFiles(solutions)),
    ),
    ...(unknown.length > 0 ? [texts.unknownChallenge(listFiles(unknown))] : []),
  ].map(escapeControlChars);
  if (own.length === 0) return warnings;
  const folder = findCommonFolder(own.map(({ file }) => file));
  const report = chooseReportPath();
  const command = suggestCommand(`run --solution ${pathArgument(folder)} --out ${report}`, { course, lang });
  const lines = [texts.ungraded(listFiles(own), report), `  ${command}`];
  return [...warnings, lines.map(escapeControlChars).join('\n')];
}

function listFiles(solutions: readonly { readonly file: string }[]): string {
  const listed = solutions.slice(0, maxListedFiles).map(({ file }) => file);
  const restCount = solutions.length - listed.length;
  return [...listed, ...(restCount > 0 ? [courseMessages().results.moreFiles(restCount)] : [])].join(', ');
}

function findCommonFolder([first = '', ...files]: readonly string[]): string {
  let folder = dirname(first);
  const isInFolder = (file: string) => join(file).startsWith(join(folder, '/'));
  while (folder !== dirname(folder) && !files.every(isInFolder)) folder = dirname(folder);
  return folder;
}

/** An existing report may have the only grades of other files. */
function chooseReportPath(): string {
  let path = 'reports/grades.json';
  for (let number = 2; existsSync(path); number++) path = `reports/grades-${number}.json`;
  return path;
}

/** A roster has warnings of its own about these. */
export function collectMatchingWarnings({ students, identities, grades, unmatchedResults }: Gradebook): string[] {
  const texts = courseMessages().results;
  const warnings: string[] = [];
  const hasResultsFiles = identities.some(({ results }) => results.length > 0);
  for (const [index, { name, folders, results }] of identities.entries()) {
    const ownGrades = students[index]?.grades ?? [];
    // Without results files, every name comes from a path, which needs no warning.
    if (hasResultsFiles && results.length + folders.length === 0 && ownGrades.length > 0)
      warnings.push(texts.ownRow(name, ownGrades.map(({ file }) => file).join(', ')));
    for (const { file, results: typed } of results)
      if (wordsKey(typed.name) !== wordsKey(name)) warnings.push(texts.otherName(file, typed.name, name));
    for (const { assignment, file, otherFiles } of ownGrades)
      if (otherFiles.length > 0) warnings.push(texts.severalFiles(name, assignment, file, otherFiles.join(', ')));
  }
  for (const namesakes of Map.groupBy(identities, ({ name }) => wordsKey(name)).values()) {
    const labels = namesakes.map(({ name, folders }) => [`"${name}"`, ...folders.map((path) => `(${path})`)].join(' '));
    if (namesakes.length > 1) warnings.push(texts.similarNames(labels));
  }
  for (const { file, names } of unmatchedResults) warnings.push(texts.namesake(file, names));
  for (const { work, owner } of grades) {
    const { file, assignment } = work;
    if (owner.kind === 'nameless') warnings.push(texts.nameless(file, assignment));
    if (owner.kind !== 'ambiguous') continue;
    warnings.push(
      owner.sharedName === undefined
        ? texts.ambiguous(file, assignment, owner.names)
        : texts.namesake(`${file} (${assignment})`, owner.names),
    );
  }
  return warnings.map(escapeControlChars);
}
