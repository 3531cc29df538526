import { escapeHtml } from './markup.ts';

/** Finished markup, which {@link html} does not escape again. */
export class Markup {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export type Content = Markup | string | number | false | null | undefined | readonly Content[];

/** Escapes every value that is not {@link Markup}. An attribute needs quotes around its value. */
export function html(parts: TemplateStringsArray, ...values: readonly Content[]): Markup {
  return new Markup(parts.map((part, index) => part.replace(/\n\s*/g, '\n') + renderContent(values[index])).join(''));
}

function renderContent(content: Content): string {
  if (content instanceof Markup) return content.text;
  if (content === false || content === null || content === undefined) return '';
  return typeof content === 'object' ? content.map(renderContent).join('') : escapeHtml(String(content));
}
