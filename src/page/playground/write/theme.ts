import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView, tooltips } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const underline = (style: string, color: string) => ({
  backgroundImage: 'none',
  backgroundColor: `var(--${color}-bg)`,
  textDecoration: `underline ${style} var(--${color})`,
  textDecorationSkipInk: 'none',
  textUnderlineOffset: '3px',
});

/** The editor theme. The page's style sheet does not apply inside the shadow root, but its CSS variables do. */
export const theme = [
  EditorView.theme({
    '&': { height: '100%' },
    '&.cm-focused': { outline: 'none' },
    '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.5', borderRadius: '7px' },
    '.cm-content': { caretColor: 'var(--ink)' },
    '.cm-gutters': { background: 'var(--page)', color: 'var(--soft)', border: 'none' },
    '.cm-shown-step': { background: 'var(--changed-bg)', boxShadow: 'inset 3px 0 var(--changed)' },
    '.cm-foldPlaceholder': { background: 'var(--page)', borderColor: 'var(--line)', color: 'var(--soft)' },
    '.cm-specialChar': { color: 'var(--lost)' },
    '.cm-lintRange-error': underline('wavy', 'lost'),
    '.cm-lintRange-warning': underline('dotted', 'unknown'),
    '.cm-tooltip': {
      border: '1px solid var(--line)',
      borderRadius: '6px',
      background: 'var(--card)',
      boxShadow: '0 4px 16px #0003',
      fontSize: '14px',
    },
    '.cm-diagnostic': { maxWidth: 'min(420px, 85vw)', overflowWrap: 'anywhere' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)', borderRadius: '5px', maxHeight: '11em' },
    '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: 'var(--suggestion-padding) 8px' },
    '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--changed)', color: 'var(--card)' },
    '.cm-tooltip.cm-completionInfo': {
      width: 'auto',
      padding: '6px 10px',
      border: 'none',
      background: 'var(--faint)',
      boxShadow: 'none',
    },
    '.cm-tooltip-autocomplete': { display: 'flex', flexDirection: 'column', width: 'min(380px, 100vw - 24px)' },
    '.cm-tooltip-autocomplete.cm-tooltip-above': { flexDirection: 'column-reverse' },
    '.cm-completionMatchedText': { textDecoration: 'none', fontWeight: '700' },
    '.cm-completionDetail': { float: 'right', marginLeft: '2em', fontSize: '12px', fontStyle: 'normal' },
  }),
  // On a phone, the player's buttons cover what is below the panel.
  tooltips({
    tooltipSpace: ({ root }) => ({
      top: 56,
      left: 8,
      right: document.documentElement.clientWidth - 8,
      bottom: (root as ShadowRoot).host.parentElement?.getBoundingClientRect().bottom ?? innerHeight,
    }),
  }),
  syntaxHighlighting(
    HighlightStyle.define([
      { tag: tags.propertyName, color: 'var(--changed)' },
      { tag: tags.string, color: 'var(--done)' },
      { tag: tags.comment, color: 'var(--soft)', fontStyle: 'italic' },
      { tag: tags.punctuation, color: 'var(--soft)' },
    ]),
  ),
];
