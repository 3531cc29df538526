import { Decoration, EditorView, MatchDecorator, ViewPlugin, type ViewUpdate } from '@codemirror/view';

const indents = new MatchDecorator({
  regexp: /^( {0,12})./g,
  decorate(add, from, _to, [, spaces = '']) {
    const width = spaces.length + 2;
    const style = `padding-left: calc(${width}ch + 6px); text-indent: -${width}ch`;
    add(from, from, Decoration.line({ attributes: { style } }));
  },
});

/** Wraps long lines under their own indentation, so that the nesting stays readable on a narrow screen. */
export const hangingIndent = [
  EditorView.lineWrapping,
  ViewPlugin.define(
    (view) => ({
      decorations: indents.createDeco(view),
      update(update: ViewUpdate) {
        if (update.docChanged || update.viewportChanged) this.decorations = indents.createDeco(view);
      },
    }),
    { decorations: ({ decorations }) => decorations },
  ),
];
