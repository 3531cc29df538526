import type { ComponentChildren } from 'preact';
import type { Labels } from './labels.js';

/** Is as high as the longest of `texts`, whichever it shows now. */
export function Steady(props: { class: string; texts: readonly string[]; children: ComponentChildren }) {
  const longest = [...new Set(props.texts)].sort((one, other) => other.length - one.length).slice(0, 12);
  return (
    <div class={`place-steady ${props.class}`}>
      <div>{props.children}</div>
      {longest.map((text) => (
        <div key={text} data-reserve={text} />
      ))}
    </div>
  );
}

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

/** The attributes that let the keyboard scroll a box. */
export function scrollable(name: string) {
  return { role: 'group', 'aria-label': name, tabIndex: 0, 'data-scrolls': true } as const;
}
