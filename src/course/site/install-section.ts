import { escapeHtml } from '../../common/html/markup.ts';
import { LANGUAGES, type LocalText } from '../../common/model/text.ts';

/** The inbox-sim package tarball, stored next to the site's pages. */
export const tarballFileName = 'inbox-sim.tgz';

const labels = {
  title: { en: 'Install inbox-sim', ru: 'Как установить inbox-sim' },
  needs: {
    en: 'The lessons here need no installation, but commands that begin with inbox-sim do. You need Node.js 26 or newer.',
    ru: 'Для уроков на сайте ничего ставить не нужно, а для команд inbox-sim нужно. Понадобится Node.js 26 или новее.',
  },
  download: { en: `Download ${tarballFileName}`, ru: `Скачайте ${tarballFileName}` },
  run: { en: 'and run this in the folder with the file:', ru: 'и выполните в папке с этим файлом:' },
  noRights: {
    en: 'If npm reports a permission error, omit -g, work in that folder, and put npx before each inbox-sim.',
    ru: 'Если npm не хватает прав, уберите -g, работайте в этой же папке и пишите npx перед inbox-sim.',
  },
} satisfies Record<string, LocalText>;

/** Renders the installation section of the table of contents in both languages, styled like a homework task. */
export function installSection(): string {
  const label = (name: keyof typeof labels) =>
    LANGUAGES.map((lang) => `<span lang="${lang}">${escapeHtml(labels[name][lang])}</span>`).join('');
  return `<section id="install_tool" class="homework">
<h2>${label('title')}</h2>
<ol><li>
<p>${label('needs')}</p>
<p><a href="${tarballFileName}" download>${label('download')}</a> ${label('run')}</p>
<pre><code>npm install -g ./${tarballFileName}</code>
<code>inbox-sim --version</code></pre>
<p>${label('noRights')}</p>
</li></ol>
</section>`;
}
