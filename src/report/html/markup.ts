import { platform } from '#platform';
import type { Language } from '../../model/text.js';
import { visible } from '../text/visible.js';

/** Makes a text safe as the content of an element or of a quoted attribute. */
export function escapeHtml(text: string): string {
  return visible(text).replace(/[&<>"'[]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** A script or a style sheet: either its text, or the relative address of its file. */
export type Asset = { readonly text: string } | { readonly address: string };

export interface HtmlParts {
  readonly lang: Language;
  readonly title: string;
  readonly style: Asset;
  readonly script: Asset;
  /** Markup, already escaped. */
  readonly body: string;
}

/** A whole document. Its Content-Security-Policy allows only its own script and style sheet. */
export function htmlDocument({ lang, title, style, script, body }: HtmlParts): string {
  const policy = [
    "default-src 'none'",
    `script-src ${policySource(script)}`,
    `style-src ${policySource(style)}`,
    'img-src data:',
    "base-uri 'none'",
    "form-action 'none'",
  ];
  // The empty icon keeps the browser from asking for /favicon.ico.
  return `<!doctype html>
<html lang="${lang}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="generator" content="inbox-sim">
<title>${escapeHtml(title)} · inbox-sim</title>
<link rel="icon" href="data:,">
${'text' in style ? `<style>${style.text}</style>` : `<link rel="stylesheet" href="${style.address}">`}
</head>
<body>
${body}
${'text' in script ? `<script>${script.text}</script>` : `<script src="${script.address}"></script>`}
</body>
</html>
`;
}

function policySource(asset: Asset): string {
  if ('address' in asset) return "'self'";
  const bytes = platform.sha256(asset.text).replace(/../g, (hex) => String.fromCharCode(Number.parseInt(hex, 16)));
  return `'sha256-${btoa(bytes)}'`;
}
