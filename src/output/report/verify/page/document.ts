// The file that `verify --format html` writes.

import { LANGUAGES, type Language } from '../../../../common/model/text.js';
import { htmlDocument } from '../../html/markup.js';
import { dataElement, inlineCode } from '../../html/page.js';
import { html } from '../../html/template.js';
import type { VerificationData } from '../../html/verification-data.js';
import { bugsOf } from '../bugs.js';
import { renderSchedulePage } from '../page.js';
import type { Ending } from '../verdict.js';
import type { Subject } from '../view.js';
import { PageView } from './page-view.js';
import { reportMarkup } from './report.js';
import { storiesOf } from './stories.js';

/** Renders the HTML report. A replay of a single schedule shows only the player. */
export function renderEnding(ending: Ending, subject: Subject, lang: Language): string {
  const { clean, played, stoppedBy } = ending;
  const [first] = played;
  if (subject.replay !== null && stoppedBy === null && played.length === 1 && clean && first?.start)
    return renderSchedulePage(first, clean, subject, lang);
  return renderVerificationPage(ending, subject, lang);
}

/**
 * The report is static markup. The script adds the interactive timelines, and loads the other language from a template.
 */
function renderVerificationPage(ending: Ending, subject: Subject, lang: Language): string {
  const bugs = bugsOf(ending.played, ending.clean, subject);
  const stories = storiesOf(ending, bugs, subject);
  const viewIn = (language: Language) => new PageView(subject, language, { ending, bugs, stories });
  const view = viewIn(lang);
  const others = LANGUAGES.filter((each) => each !== lang);
  const body = html`<div id="report">${reportMarkup(view)}</div>
    ${others.map((each) => html`<template>${reportMarkup(viewIn(each))}</template>`)}
    <div id="app"></div>`;
  const data: VerificationData = { lang, stories: [...stories.pictures].map(([id, picture]) => ({ id, picture })) };
  return htmlDocument({
    lang,
    title: view.title,
    body: `${body.text}\n${dataElement(data)}`,
    ...inlineCode('verification'),
  });
}
