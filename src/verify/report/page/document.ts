// The file that `verify --format html` writes.

import { htmlDocument } from '../../../common/html/markup.ts';
import { html } from '../../../common/html/template.ts';
import { LANGUAGES, type Language } from '../../../common/model/text.ts';
import { dataElement, inlineCode } from '../../../simulator/report/html/page.ts';
import { groupIntoBugs } from '../../verdict/bugs.ts';
import { renderSchedulePage } from '../page.ts';
import type { ReportedVerification } from '../verdict.ts';
import type { ReportSubject } from '../view.ts';
import { PageView } from './page-view.ts';
import { reportMarkup } from './report.ts';
import { selectTimelines } from './timelines.ts';
import type { VerificationData } from './verification-data.ts';

/** Renders the HTML report. A replay of a single schedule shows only the player. */
export function renderVerificationHtml(
  verification: ReportedVerification,
  subject: ReportSubject,
  lang: Language,
): string {
  const { baselineSummary, results, stoppedBy } = verification;
  const [first] = results;
  const isSingleReplay = subject.replay !== null && stoppedBy === null && results.length === 1;
  if (isSingleReplay && baselineSummary && first?.start)
    return renderSchedulePage(first, baselineSummary, subject, lang);
  return renderVerificationPage(verification, subject, lang);
}

/**
 * The report is static markup. The script adds the interactive timelines, and loads the other language from a template.
 */
function renderVerificationPage(verification: ReportedVerification, subject: ReportSubject, lang: Language): string {
  const bugs = groupIntoBugs(verification.results, verification.baselineSummary, subject.service);
  const timelines = selectTimelines(verification, bugs, subject);
  const viewIn = (language: Language) => new PageView(subject, language, { verification, bugs, timelines });
  const view = viewIn(lang);
  const otherLanguages = LANGUAGES.filter((language) => language !== lang);
  const body = html`<div id="report">${reportMarkup(view)}</div>
    ${otherLanguages.map((language) => html`<template>${reportMarkup(viewIn(language))}</template>`)}
    <div id="app"></div>`;
  const data: VerificationData = { lang, timelines: [...timelines.pictures].map(([id, picture]) => ({ id, picture })) };
  return htmlDocument({
    lang,
    title: view.title,
    body: `${body.text}\n${dataElement(data)}`,
    ...inlineCode('verification'),
  });
}
