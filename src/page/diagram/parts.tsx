import type { PictureViolation } from '../../simulator/picture/picture.ts';
import type { Labels } from './labels.ts';
import type { View } from './view.ts';

export function ShowAll(props: { name: string; isOpen: boolean; words: Labels; onChange(isOpen: boolean): void }) {
  const { name, isOpen, words, onChange } = props;
  const text = isOpen ? words.showLess : words.showAll;
  return (
    <button
      type="button"
      class="place-more"
      data-show-all
      aria-expanded={isOpen}
      aria-label={`${name}: ${text}`}
      onClick={() => onChange(!isOpen)}
    >
      {text}
    </button>
  );
}

/** Describes the violation for the highlighted rows or records above it. */
export function ViolationNote({ view: { moment, lang }, violation }: { view: View; violation: PictureViolation }) {
  return (
    <div class="place-note place-alarm" data-alarm={moment?.breaches?.includes(violation) ?? false}>
      <span aria-hidden="true">✗</span> {violation.text[lang]}
    </div>
  );
}

/** The attributes that let the keyboard scroll a box. */
export function scrollableProps(name: string) {
  return { role: 'group', 'aria-label': name, tabIndex: 0, 'data-scrolls': true } as const;
}
