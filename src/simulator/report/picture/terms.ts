import { LANGUAGES, type LocalText } from '../../../common/model/text.ts';
import { GLOSSARY_TERMS, type GlossaryTerm, glossaries, termsInSentence } from '../../messages/glossary.ts';
import type { Picture, PictureChange, PictureNode, PictureTerm } from '../../picture/picture.ts';

type Role = Extract<PictureNode, { kind: 'participant' }>['role'];

/** The glossary terms in the page's labels for each change kind and participant role. */
const drawnTerms: Partial<Record<PictureChange['kind'] | Role, readonly GlossaryTerm[]>> = {
  partitions: ['broker', 'topic', 'partition', 'offset'],
  position: ['position'],
  consumer: ['consumer', 'committed offset'],
  producer: ['producer'],
  relay: ['outbox', 'relay'],
  'kafka-transaction': ['kafka transaction'],
  'transaction-marker': ['transaction marker'],
  'last-stable': ['last stable offset'],
  compacted: ['compaction'],
  replicas: ['in-sync replicas'],
};

/** The glossary's entries that the picture's texts and labels use, in the glossary's order. */
export function collectTerms({ intro, variantSummary, cast, initial, moments, end }: Picture): PictureTerm[] {
  const texts = [
    intro,
    variantSummary,
    end.teaches,
    ...end.invariants.map(({ text }) => text),
    ...moments.flatMap(({ text, notes = [], say, question, breaches = [] }) => [
      text,
      ...notes,
      say,
      question?.text,
      question?.quiz?.because,
      ...(question?.quiz?.answers ?? []),
      ...breaches.flatMap((violation) => [violation.text, ...violation.evidence]),
    ]),
  ];
  const mentions = LANGUAGES.flatMap((language) =>
    [...new Set(texts.map((text) => text?.[language] ?? ''))].flatMap((text) => termsInSentence(text, language)),
  );
  const drawnKinds = [
    ...[...initial, ...moments.flatMap(({ changes }) => changes)].map(({ kind }) => kind),
    ...cast.flatMap((node) => (node.kind === 'participant' ? node.role : [])),
  ];
  const usedTerms = new Set<GlossaryTerm>([
    ...mentions.map(({ term }) => term),
    ...drawnKinds.flatMap((kind) => drawnTerms[kind] ?? []),
  ]);
  if (end.invariants.length > 0) usedTerms.add('invariant');
  if (cast.some((node) => node.kind === 'participant' && node.readsCommitted)) usedTerms.add('read_committed');
  return GLOSSARY_TERMS.filter((term) => usedTerms.has(term)).map(toPictureTerm);
}

function toPictureTerm(term: GlossaryTerm): PictureTerm {
  const en = glossaries.en[term];
  const ru = glossaries.ru[term];
  const bilingual = (key: 'name' | 'text'): LocalText => ({ en: en[key], ru: ru[key] });
  return { term, name: bilingual('name'), text: bilingual('text'), forms: { en: en.forms, ru: ru.forms } };
}
