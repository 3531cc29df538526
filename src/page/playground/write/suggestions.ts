import {
  autocompletion,
  type CompletionSource,
  type Completion as Option,
  pickedCompletion,
} from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import type { Completion, Suggestion } from '../../../explain/completion/complete.ts';

export type CompletionProvider = (text: string, offset: number) => Promise<Completion>;

/** Suggestions open by themselves inside a word, after punctuation and a space, and after an opening bracket. */
const completionTrigger = /[\p{L}\p{N}_.<]-?$|[-:{,] $|[[{]$/u;

/** The autocomplete extension. Calls `onNoSuggestions` if the user requests suggestions and there are none. */
export function suggestions(complete: CompletionProvider, onNoSuggestions: () => void): Extension {
  const source: CompletionSource = async (context) => {
    const { state, pos, explicit } = context;
    if (!explicit && !context.matchBefore(completionTrigger)) return null;
    // The engine's status tells the user why a call failed.
    const completion = await complete(state.doc.toString(), pos).catch(() => null);
    if (!completion) return null;
    // The list opens at the cursor, which may be out of view.
    if (explicit) context.view?.dispatch({ scrollIntoView: true });
    if (explicit && completion.suggestions.length === 0) onNoSuggestions();
    const typed = state.sliceDoc(completion.from, completion.to);
    // Enter must still start a new line after a complete value, and after a key that opens a block.
    const isWordComplete = completion.suggestions.some(
      ({ insert: [beforeCursor] }) => beforeCursor.toLowerCase() === typed.toLowerCase(),
    );
    const opensBlock =
      context.matchBefore(/: $/) && completion.suggestions.every(({ insert: [, afterCursor] }) => afterCursor !== '');
    if (!explicit && (isWordComplete || opensBlock)) return null;
    return {
      from: completion.from,
      options: completion.suggestions.map((suggestion, index) => toOption(suggestion, index, completion.to - pos)),
    };
  };
  return autocompletion({
    override: [source],
    icons: false,
    // Beside the list, a description would cover the diagram or, on a phone, the other suggestions.
    positionInfo: () => ({ style: 'position: static' }),
    activateOnCompletion: ({ type }) => type === 'key',
  });
}

/** Converts a suggestion to a CodeMirror completion. `restLength` counts the word's characters after the cursor. */
function toOption(
  { label, kind, declaredIn, description, insert: [beforeCursor, afterCursor] }: Suggestion,
  index: number,
  restLength: number,
): Option {
  return {
    label,
    type: kind,
    sortText: String(index).padStart(6, '0'),
    ...(declaredIn && { detail: declaredIn }),
    ...(description && { info: description }),
    apply: (view, option, from, to) =>
      view.dispatch({
        changes: { from, to: to + restLength, insert: beforeCursor + afterCursor },
        selection: { anchor: from + beforeCursor.length },
        annotations: pickedCompletion.of(option),
        userEvent: 'input.complete',
        scrollIntoView: true,
      }),
  };
}
