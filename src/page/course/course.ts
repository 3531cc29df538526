// Switches the language of the course's index, and passes it on to the lessons.

import { LANGUAGES } from '../../common/model/text.ts';
import { toWindowsExample } from '../../common/text/windows-shell.ts';
import { storeForOffline } from '../site/store-offline.ts';
import { showProgress, watchProgress } from './contents-progress.ts';
import { entryLanguage, readerLanguage, rememberLanguage } from './language.ts';
import './course.css';
import './path.css';
import './recap.css';
import './duplicate-picture.css';

// The playground is unavailable from `file://` and in a sandboxed frame.
if (!origin.startsWith('http')) document.querySelector('.invitation')?.remove();

const release = document.querySelector<HTMLElement>('.offline')?.dataset.release;
if (release) void storeForOffline(release);

// The site is static, so adapt the commands for Windows here. The .cmd shims also run where PowerShell blocks scripts.
if (navigator.userAgent.includes('Windows'))
  for (const code of document.querySelectorAll('.homework pre code'))
    code.textContent = toWindowsExample(code.textContent ?? '').replace(/^(?:npm|npx|inbox-sim)(?= )/, '$&.cmd');

const buttons = document.querySelectorAll<HTMLElement>('header button');

function showLanguage(lang: string): void {
  document.documentElement.lang = lang;
  const heading = document.querySelector(`h1 [lang=${lang}]`) ?? document.querySelector('h1');
  document.title = `${heading?.textContent} · inbox-sim`;
  for (const button of buttons) button.setAttribute('aria-pressed', String(button.lang === lang));
  showProgress();
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[data-lesson]')) {
    const state = new URLSearchParams(link.hash.slice(1));
    state.set('lang', lang);
    link.hash = String(state);
  }
}

for (const button of buttons) {
  button.addEventListener('click', () => {
    rememberLanguage(button.lang);
    showLanguage(button.lang);
    location.replace(`#lang=${button.lang}`);
  });
}

// A chapter link overwrites the language in the URL fragment, so save it in the history state for Back.
addEventListener('hashchange', () => history.replaceState(document.documentElement.lang, ''));

// Back may restore the page from the browser's cache, after the user chose a language on another page.
addEventListener('pageshow', ({ persisted }) => {
  if (persisted) showLanguage(entryLanguage(undefined) ?? document.documentElement.lang);
});

watchProgress(() => showLanguage(document.documentElement.lang));

const address = new URLSearchParams(location.hash.slice(1));
const requested: unknown = entryLanguage(address.get('lang') ?? undefined) ?? history.state;
const detected = document.querySelector('[data-detects-language]') && readerLanguage();
showLanguage(LANGUAGES.find((lang) => lang === requested) ?? detected ?? document.documentElement.lang);
showSection(address.get('to') ?? (location.hash === '#recap' ? 'recap' : ''));
for (const link of document.querySelectorAll('nav a[href="#recap"]'))
  link.addEventListener('click', () => showSection('recap'));

function showSection(id: string): void {
  const section = document.getElementById(id);
  if (section instanceof HTMLDetailsElement) section.open = true;
  section?.scrollIntoView();
}
