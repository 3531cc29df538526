// Tells the author what `site` left out, and where the same code is public anyway.

import { isUtf8 } from 'node:buffer';
import { dirname, join } from 'node:path';
import { currentLanguage } from '../../../common/messages/language.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { customCourse } from '../../../simulator/catalog/current-course.ts';
import { filesToAttach } from '../../../simulator/load/attached-files.ts';
import { type LoadedScenario, loadFile } from '../../../simulator/load/load.ts';
import { readScenario } from '../../../simulator/load/scenario-files.ts';
import { withoutSolutions } from '../../challenge/public-source.ts';
import { createSolutionFinder, hasHint, toWords } from '../../challenge/solution-leaks.ts';
import { courseCommandMessages } from '../../messages/course-command-messages.ts';
import { tarballFileName } from '../../site/install-section.ts';
import { readPackageFiles } from './packed-package.ts';

interface PublishedText {
  readonly name: string;
  readonly words: string;
}

/** Returns no lines if the course has no challenges of its own. */
export function describeWithheld(): string[] {
  const texts = courseCommandMessages().pages;
  const ownIds = [...(customCourse()?.lessonPaths.keys() ?? [])];
  const ownScenarios = ownIds.map((id) => loadFile(readScenario(id), currentLanguage()));
  const challenges = ownScenarios.flatMap(({ scenario: { id, challenge } }) => (challenge ? { id, challenge } : []));
  if (challenges.length === 0) return [];
  const ownTexts = ownScenarios.flatMap(listPublishedTexts);
  const packageTexts = readPackageFiles()
    .filter(({ content }) => isUtf8(content))
    .map(({ path, content }) => ({ name: path, words: toWords(content.toString()) }));
  const warnings = challenges.flatMap(({ id, challenge }) => {
    const hasSolution = createSolutionFinder(challenge);
    const inCourse = listNames(ownTexts, hasSolution);
    const inPackage = listNames(packageTexts, hasSolution);
    const withHints = listNames(ownTexts, (words) => hasHint(challenge, words));
    return [
      ...(inCourse ? [texts.solutionInCourse(id, inCourse)] : []),
      ...(inPackage ? [texts.solutionInPackage(id, tarballFileName, inPackage)] : []),
      ...(withHints ? [texts.hintInCourse(id, withHints)] : []),
    ];
  });
  const ids = challenges.map(({ id }) => id).join(', ');
  return [texts.withheld(ids), texts.bundledArePublic, ...warnings].map(escapeControlChars);
}

function listPublishedTexts({ file, scenario }: LoadedScenario): PublishedText[] {
  const text = scenario.challenge ? withoutSolutions(file.text, scenario.challenge) : file.text;
  const attached = Object.entries(filesToAttach({ ...file, text }));
  return [
    { name: file.path, words: toWords(text) },
    ...attached.map(([name, content]) => ({ name: join(dirname(file.path), name), words: toWords(content) })),
  ];
}

function listNames(texts: readonly PublishedText[], matches: (words: string) => boolean): string {
  return [...new Set(texts.flatMap(({ name, words }) => (matches(words) ? name : [])))].join(', ');
}
