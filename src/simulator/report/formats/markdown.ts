import { isSqlOperation } from '../../../common/model/names.ts';
import type { Language, LocalText } from '../../../common/model/text.ts';
import type { Message, Moment, Picture, PictureEnd, PictureQuestion } from '../../picture/picture.ts';
import { advance, sceneAt } from '../../picture/scene.ts';
import { stateBlocks } from './markdown-state.ts';
import { codeBlock, escapeInline, table } from './markdown-text.ts';
import { formatMessages } from './messages.ts';
import { repeatsHeading } from './repeats.ts';

/** The report as GitHub Flavored Markdown, for the text of a lesson. */
export function renderMarkdown(pictures: readonly Picture[], lang: Language): string {
  const ends = pictures.map(({ end }) => end);
  const suggestions = new Map(ends.flatMap((end) => end.next.map(({ command, text }) => [command, text] as const)));
  const blocks = [
    `# ${escapeInline(pictures[0]?.title[lang] ?? '')}`,
    escapeInline(pictures[0]?.intro?.[lang] ?? ''),
    ...pictures.flatMap((picture) => branchBlocks(picture, lang)),
    ...new Set(ends.flatMap(({ teaches }) => quote(teaches, lang))),
    ...(suggestions.size > 0 ? [`## ${formatMessages[lang].next}`] : []),
    ...[...suggestions].flatMap(([command, text]) => [escapeInline(text[lang]), codeBlock('sh', command)]),
  ];
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}

function branchBlocks(picture: Picture, lang: Language): string[] {
  const { branchTitle, variantSummary, initial, steps, moments, end } = picture;
  const words = formatMessages[lang];
  const headingMarker = branchTitle ? '###' : '##';
  const scene = sceneAt(picture, 0);
  const initialBlocks = stateBlocks(picture, scene, words, { since: 0, changes: initial });
  const stepBlocks = steps.flatMap(({ index, heading }) => {
    const stepMoments = moments.filter(({ step }) => step === index);
    const since = scene.at;
    for (const moment of stepMoments) advance(scene, moment);
    return [
      `${headingMarker} ${words.step} ${index}. ${escapeInline(heading[lang])}`,
      ...stepMoments
        .flatMap((moment) => momentBlocks(moment, lang))
        .filter((block) => !repeatsHeading(block, escapeInline(heading[lang]))),
      ...stateBlocks(picture, scene, words, { since, changes: stepMoments.flatMap(({ changes }) => changes) }),
    ];
  });
  return [
    branchTitle ? `## ${escapeInline(branchTitle[lang])}` : '',
    escapeInline(variantSummary?.[lang] ?? ''),
    ...(initialBlocks.length > 0 ? [`${headingMarker} ${words.start}`, ...initialBlocks] : []),
    ...stepBlocks,
    `${headingMarker} ${words.end}`,
    ...stateBlocks(picture, scene, words),
    ...verdictBlocks(end, lang),
  ];
}

function momentBlocks({ actor, question, text, message, notes = [], say }: Moment, lang: Language): string[] {
  return [
    ...(question ? questionBlocks(question, lang) : []),
    escapeInline(text[lang]),
    ...(message ? messageBlocks(actor ?? '', message, lang) : []),
    ...notes.map((note) => escapeInline(note[lang])),
    ...quote(say, lang),
  ];
}

function messageBlocks(actor: string, message: Message, lang: Language): string[] {
  const { operation, late, client, request, differs, clientKnows, serverHas } = message;
  const words = formatMessages[lang];
  const views = [escapeInline(clientKnows[lang]), '≠', escapeInline(serverHas[lang])];
  return [
    isSqlOperation(operation) && !late && client !== 'not-sent' ? codeBlock('sql', request) : '',
    differs ? table([escapeInline(words.knows(actor)), '', words.serverHas], [views]) : '',
  ];
}

function questionBlocks({ text, quiz }: PictureQuestion, lang: Language): string[] {
  const words = formatMessages[lang];
  const question = `**${words.question}.** ${escapeInline(text[lang])}`;
  if (!quiz) return [question];
  return [
    question,
    quiz.answers.map((answer, index) => `${index + 1}. ${escapeInline(answer[lang])}`).join('\n'),
    `<details>\n<summary>${words.answer}</summary>`,
    `**${quiz.right + 1}.** ${escapeInline(quiz.answers[quiz.right]?.[lang] ?? '')}`,
    escapeInline(quiz.because?.[lang] ?? ''),
    '</details>',
  ];
}

function verdictBlocks({ invariants, problems, differences = [], summary }: PictureEnd, lang: Language): string[] {
  const items = invariants.flatMap(({ verdict, text, evidence }) => [
    `- ${verdictMark(verdict)} ${escapeInline(text[lang])}`,
    ...evidence.map((line) => `  - ${escapeInline(line[lang])}`),
  ]);
  return [
    items.join('\n'),
    ...problems.map((problem) => `✗ ${escapeInline(problem[lang])}`),
    ...differences.map((difference) => escapeInline(difference[lang])),
    escapeInline(summary[lang]),
  ];
}

function verdictMark(verdict: PictureEnd['invariants'][number]['verdict']): string {
  if (verdict === 'holds') return '✓';
  return verdict === 'violated' ? '✗' : '○';
}

function quote(text: LocalText | null | undefined, lang: Language): string[] {
  if (!text) return [];
  const paragraphs = text[lang].trim().split(/\n\s*\n/);
  return [paragraphs.map((paragraph) => `> ${escapeInline(paragraph)}`).join('\n>\n')];
}
