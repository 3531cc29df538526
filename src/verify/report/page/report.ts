// The verdict, and the order of the sections below it.

import { html, type Markup } from '../../../common/html/template.ts';
import { LANGUAGES } from '../../../common/model/text.ts';
import { overallVerdict } from '../closing.ts';
import { severityStyle } from '../outcome.ts';
import { setupErrorSentence } from '../setup-error.ts';
import { deadLetterNotes } from '../unworkable-baseline.ts';
import { explainIncompleteRun, verificationStatus } from '../verdict.ts';
import { bugCards } from './bug-cards.ts';
import { mapMarkup } from './map.ts';
import { type PageView, pageWordings } from './page-view.ts';
import {
  coverageMarkup,
  ignoredItemsMarkup,
  inputsMarkup,
  questionsMarkup,
  setupErrorMarkup,
  warningsMarkup,
} from './remarks.ts';

export function reportMarkup(view: PageView): Markup {
  const { page, lang, title } = view;
  const { baselineSummary } = view.results.verification;
  const contents = {
    // The keys are the sections' anchors. `obstacle` is the setup error.
    obstacle: setupErrorMarkup(view),
    bugs: baselineSummary ? bugCards(baselineSummary, view) : [],
    inputs: inputsMarkup(view),
    map: baselineSummary ? mapMarkup(baselineSummary, view) : [],
    questions: questionsMarkup(view),
    warnings: warningsMarkup(view),
    tried: coverageMarkup(view),
    compared: ignoredItemsMarkup(view),
  };
  const sections = (Object.keys(contents) as (keyof typeof contents)[]).filter(
    (section) => contents[section].length > 0,
  );
  const languages = LANGUAGES.filter((language) => language !== lang).map(
    (language) =>
      html`<a href="#lang=${language}" lang="${language}" data-language>${pageWordings[language].languageName}</a>`,
  );
  const links = sections.map((section) => html`<a href="#${section}">${page.headings[section]}</a>`);
  return html`<main class="report" lang="${lang}">
    <header class="report-title"><h1>${title}</h1>${languages}</header>
    ${verdictMarkup(view)}
    ${sections.includes('map') && html`<p class="report-aside">${page.methodSummary}</p>`}
    ${links.length > 1 && html`<nav aria-label="${page.contents}">${links}</nav>`}
    ${sections.map((section) => html`<section id="${section}"><h2>${page.headings[section]}</h2>${contents[section]}</section>`)}
  </main>`;
}

function verdictMarkup(view: PageView): Markup {
  const { words, page, subject } = view;
  const { verification, bugs } = view.results;
  const { stoppedBy, schedules } = verification;
  const { severity, text } = overallVerdict(verification, bugs, view);
  const isStopped = stoppedBy !== null && stoppedBy !== 'interrupt';
  const hasKnownBugs = severity === 'warning' && bugs.some(({ known }) => known);
  const verdictIfValid = hasKnownBugs ? 'known' : severity;
  const verdictName = verificationStatus(verification, subject) === 'invalid' ? 'invalid' : verdictIfValid;
  const caveats = [
    isStopped ? setupErrorSentence(stoppedBy, view) : explainIncompleteRun(verification, view),
    ...(verification.baselineSummary ? deadLetterNotes(verification.baselineSummary, view) : []),
    subject.part && words.parts[subject.part],
    subject.shard && words.shard(subject.shard.index, subject.shard.count),
    subject.replay && page.replayed(subject.replay.join(', ')),
  ];
  return html`<div class="report-verdict" data-weight="${severity}">
    <h2><span aria-hidden="true">${severityStyle(severity, view).sign}</span> ${page.verdicts[verdictName]}</h2>
    ${schedules.length > 0 && html`<p>${text}</p>`}
    ${caveats.map((caveat) => caveat && html`<p><b>${caveat}</b></p>`)}
  </div>`;
}
