// The verdict, and the order of the sections below it.

import { LANGUAGES } from '../../../../common/model/text.js';
import { html, type Markup } from '../../html/template.js';
import { overallVerdict } from '../closing.js';
import { severityStyle } from '../outcome.js';
import { setupErrorSentence } from '../setup-error.js';
import { explainIncompleteRun, verificationStatus } from '../verdict.js';
import { bugCards } from './bug-cards.js';
import { mapMarkup } from './map.js';
import { type PageView, pageWordings } from './page-view.js';
import {
  coverageMarkup,
  ignoredItemsMarkup,
  inputsMarkup,
  questionsMarkup,
  setupErrorMarkup,
  warningsMarkup,
} from './remarks.js';

export function reportMarkup(view: PageView): Markup {
  const { page, lang, title } = view;
  const { baselineSummary } = view.results.ending;
  const contents = {
    obstacle: setupErrorMarkup(view),
    bugs: baselineSummary ? bugCards(baselineSummary, view) : [],
    inputs: inputsMarkup(view),
    map: baselineSummary ? mapMarkup(baselineSummary, view) : [],
    questions: questionsMarkup(view),
    warnings: warningsMarkup(view),
    tried: coverageMarkup(view),
    compared: ignoredItemsMarkup(view),
  };
  const names = (Object.keys(contents) as (keyof typeof contents)[]).filter((name) => contents[name].length > 0);
  const languages = LANGUAGES.filter((language) => language !== lang).map(
    (language) =>
      html`<a href="#lang=${language}" lang="${language}" data-language>${pageWordings[language].languageName}</a>`,
  );
  const links = names.map((name) => html`<a href="#${name}">${page.headings[name]}</a>`);
  return html`<main class="report" lang="${lang}">
    <header class="report-title"><h1>${title}</h1>${languages}</header>
    ${verdictMarkup(view)}
    ${names.includes('map') && html`<p class="report-aside">${page.method}</p>`}
    ${links.length > 1 && html`<nav aria-label="${page.contents}">${links}</nav>`}
    ${names.map((name) => html`<section id="${name}"><h2>${page.headings[name]}</h2>${contents[name]}</section>`)}
  </main>`;
}

function verdictMarkup(view: PageView): Markup {
  const { words, page, subject } = view;
  const { ending, bugs } = view.results;
  const { stoppedBy, schedules } = ending;
  const { severity, text } = overallVerdict(ending, bugs, view);
  const isStopped = stoppedBy !== null && stoppedBy !== 'interrupt';
  const hasKnown = severity === 'warning' && bugs.some(({ known }) => known);
  const validName = hasKnown ? 'known' : severity;
  const name = verificationStatus(ending, subject) === 'invalid' ? 'invalid' : validName;
  const limits = [
    isStopped ? setupErrorSentence(stoppedBy, view) : explainIncompleteRun(ending, view),
    subject.part && words.parts[subject.part],
    subject.shard && words.shard(subject.shard.index, subject.shard.count),
    subject.replay && page.replayed(subject.replay.join(', ')),
  ];
  return html`<div class="report-verdict" data-weight="${severity}">
    <h2><span aria-hidden="true">${severityStyle(severity, view).sign}</span> ${page.verdicts[name]}</h2>
    ${schedules.length > 0 && html`<p>${text}</p>`}
    ${limits.map((limit) => limit && html`<p><b>${limit}</b></p>`)}
  </div>`;
}
