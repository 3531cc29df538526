import { platform } from '#platform';
import type { Language } from '../model/text.ts';
import { escapeControlChars } from '../text/visible.ts';
import { toEntities } from '../text/xml.ts';

/** Makes a text safe as the content of an element or of a quoted attribute. */
export function escapeHtml(text: string): string {
  return toEntities(escapeControlChars(text), /[&<>"'[]/g);
}

/** A script or style sheet, as inline text or a relative URL. */
export type Asset = { readonly text: string } | { readonly address: string };

/**
 * A document's Content-Security-Policy rules, and the markup that loads its code at the end of the head and the body.
 */
export interface PageCode {
  readonly rules: readonly string[];
  readonly head: string;
  readonly tail: string;
}

/** Loads one script and one style sheet, with a policy that allows nothing else. */
export function plainCode({ style, script }: { readonly style: Asset; readonly script: Asset }): PageCode {
  return {
    rules: [`script-src ${policySource(script)}`, `style-src ${policySource(style)}`],
    head: 'text' in style ? `<style>${style.text}</style>` : `<link rel="stylesheet" href="${style.address}">`,
    tail: 'text' in script ? `<script>${script.text}</script>` : `<script src="${script.address}"></script>`,
  };
}

/** Embeds the loader, which starts either the playground in `folder` or the player. Inlining it saves a round trip. */
export function playgroundCode(
  loader: string,
  folder: string,
  player: Record<'style' | 'script', { address: string }>,
): PageCode {
  return {
    // Workers are started from data: and blob: URLs, so they inherit this policy.
    rules: [
      `script-src 'self' blob: 'wasm-unsafe-eval' ${policySource({ text: loader })}`,
      "worker-src 'self' data: blob:",
      "style-src 'self'",
      "connect-src 'self'",
    ],
    head: `<meta name="color-scheme" content="light dark">
<script data-lab="${folder}" data-style="${player.style.address}" data-script="${player.script.address}">${loader}</script>`,
    tail: '',
  };
}

interface HtmlParts extends PageCode {
  readonly lang: Language;
  readonly title: string;
  /** Markup, already escaped. */
  readonly body: string;
}

export function htmlDocument({ lang, title, rules, head, body, tail }: HtmlParts): string {
  const policy = ["default-src 'none'", ...rules, 'img-src data:', "base-uri 'none'", "form-action 'none'"];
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
${head}
</head>
<body>
${body}
${tail}
</body>
</html>
`;
}

function policySource(asset: Asset): string {
  if ('address' in asset) return "'self'";
  const hexDigest = platform.sha256(asset.text);
  const bytes = hexDigest.replace(/../g, (hexByte) => String.fromCharCode(Number.parseInt(hexByte, 16)));
  return `'sha256-${btoa(bytes)}'`;
}
