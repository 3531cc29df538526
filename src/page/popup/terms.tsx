import { type ComponentChildren, createContext } from 'preact';
import { useContext, useMemo } from 'preact/hooks';
import type { Language, LocalText } from '../../common/model/text.ts';
import { createTermFinder } from '../../simulator/messages/term-finder.ts';
import type { PictureTerm } from '../../simulator/picture/picture.ts';
import { useOpenPopup } from './popup.tsx';

interface TermsProps {
  readonly terms: readonly PictureTerm[];
  readonly lang: Language;
}

const Terms = createContext(createTermsContext({ terms: [], lang: 'en' }));

function createTermsContext({ terms, lang }: TermsProps) {
  const forms = terms.map(({ term, forms }) => ({ term, forms: forms[lang] }));
  return { terms, lang, find: createTermFinder(forms, lang) };
}

export function TermsProvider({ terms, lang, children }: TermsProps & { readonly children: ComponentChildren }) {
  return (
    <Terms.Provider value={useMemo(() => createTermsContext({ terms, lang }), [terms, lang])}>
      {children}
    </Terms.Provider>
  );
}

/** A text in which the first mention of each term opens its explanation. */
export function Prose({ text }: { text: LocalText | string }) {
  const { lang, find } = useContext(Terms);
  const sentence = typeof text === 'string' ? text : text[lang];
  const mentions = find(sentence).filter(
    (mention, _, all) => mention === all.find(({ term }) => term === mention.term),
  );
  return (
    <>
      {mentions.flatMap(({ term, start, end }, index) => [
        sentence.slice(mentions[index - 1]?.end ?? 0, start),
        <Term term={term}>{sentence.slice(start, end)}</Term>,
      ])}
      {sentence.slice(mentions.at(-1)?.end ?? 0)}
    </>
  );
}

/** A glossary term that opens its explanation. Renders plain text if the run does not include the term. */
export function Term({ term, children }: { term: string; children: ComponentChildren }) {
  const { terms, lang } = useContext(Terms);
  const openPopup = useOpenPopup();
  const entry = terms.find((candidate) => candidate.term === term);
  if (!entry) return <>{children}</>;
  const open = (event: Event) => {
    event.preventDefault();
    const content = () => <p>{entry.text[lang]}</p>;
    openPopup({ anchor: event.currentTarget as Element, title: entry.name[lang], content });
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a button is a block that does not wrap with its sentence
    <span
      class="term"
      role="button"
      tabIndex={0}
      aria-haspopup="dialog"
      data-term={term}
      onClick={open}
      onKeyDown={(event) => (event.key === 'Enter' || event.key === ' ') && open(event)}
    >
      {children}
    </span>
  );
}

/** Opens a list of all terms in the run. They are in glossary order, so each builds on the previous ones. */
export function GlossaryButton({ label }: { label: string }) {
  const { terms, lang } = useContext(Terms);
  const openPopup = useOpenPopup();
  if (terms.length === 0) return null;
  const content = () => (
    <dl>
      {terms.flatMap((entry) => [
        <dt>{entry.name[lang]}</dt>,
        <dd>
          <p>{entry.text[lang]}</p>
        </dd>,
      ])}
    </dl>
  );
  return (
    <button
      type="button"
      class="link"
      data-action="glossary"
      aria-haspopup="dialog"
      onClick={({ currentTarget }) => openPopup({ anchor: currentTarget, title: label, content })}
    >
      {label}
    </button>
  );
}
