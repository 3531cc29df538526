import { type Language, toOneLine } from '../../../common/model/text.js';
import { escapeXml } from '../../../common/text/xml.js';
import { revealDeferredViolations } from '../../picture/deferred-violations.js';
import type { Picture } from '../../picture/picture.js';
import { type LegendSymbol, symbolLabels } from '../timeline/labels.js';
import { type Layout, layOut } from '../timeline/layout.js';
import { fitText, textWidth, wrapText } from '../timeline/measure.js';
import { drawSection } from '../timeline/section.js';
import { drawLegendSample, label, SAMPLE, type Shape, type Tone } from '../timeline/shapes.js';

const MARGIN = 20;
/** The maximum row width. A longer timeline wraps, so that it stays readable in an article. */
const MAX_ROW = 960;
const MIN_WIDTH = 480;
const MAX_NAME = 160;
const BOLD_WIDENING = 1.15;
const bold = { 'font-weight': 'bold' };

const colors: Record<Tone, readonly [light: string, dark: string]> = {
  card: ['#ffffff', '#1a1e24'],
  ink: ['#15181c', '#eceff3'],
  soft: ['#5b636d', '#9aa4b0'],
  line: ['#d5d9de', '#454d59'],
  done: ['#0a7048', '#57cf9b'],
  lost: ['#c02a1c', '#ff8a7a'],
  unknown: ['#8a5300', '#f5bd5a'],
  changed: ['#1b57c4', '#8db5ff'],
};

/** Blocks are stacked from top to bottom. */
interface Block {
  readonly height: number;
  readonly markup: string;
}

/**
 * Renders the timelines of all branches as one image. Light theme colors are set as attributes, for viewers without
 * CSS.
 */
export function renderSvg(pictures: readonly Picture[], lang: Language): string {
  const branches = pictures.map((picture) => {
    const layout = layOut(revealDeferredViolations(picture), lang);
    return { picture, layout, rows: splitIntoRows(layout) };
  });
  const layouts = branches.map(({ layout }) => layout);
  const names = layouts.flatMap(({ lanes }) => lanes.flatMap(({ name, detail }) => [name, detail]));
  const indent = Math.ceil(Math.min(MAX_NAME, Math.max(0, ...names.map(textWidth))) * BOLD_WIDENING) + 12;
  const inner = Math.max(
    MIN_WIDTH,
    ...branches.flatMap(({ rows }) => rows.map(([left, right]) => indent + right - left)),
  );
  const title = pictures[0]?.title[lang] ?? '';
  const blocks = [
    ...paragraph(title, 18, inner),
    ...branches.flatMap(({ picture: { branchTitle, variantSummary }, layout, rows }) => [
      ...paragraph(branchTitle?.[lang], 14, inner),
      ...paragraph(variantSummary?.[lang], 12, inner),
      ...rows.map((row) => rowBlock(layout, row, indent)),
    ]),
    legendBlock(layouts, inner, lang),
  ];
  let top = MARGIN;
  const body = blocks.map(({ height, markup }) => {
    top += height;
    return translate(MARGIN, top - height, markup);
  });
  const width = inner + 2 * MARGIN;
  const height = top + MARGIN;
  const dark = Object.entries(colors).map(([tone, [, color]]) => `.inbox-sim .${tone}{color:${color}}`);
  return `<svg xmlns="http://www.w3.org/2000/svg" class="inbox-sim" role="img" xml:lang="${lang}" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="Helvetica, Arial, sans-serif" font-size="12">
<title>${escapeXml(toOneLine(title))}</title>
<desc>${escapeXml(describeImage(pictures, lang))}</desc>
<style>@media (prefers-color-scheme:dark){${dark.join('')}}</style>
<rect class="card" color="${colors.card[0]}" fill="currentColor" width="${width}" height="${height}" rx="8"/>
${body.join('\n')}
</svg>
`;
}

function describeImage(pictures: readonly Picture[], lang: Language): string {
  return pictures
    .flatMap(({ branchTitle, moments }) => [branchTitle, ...moments.map(({ text }) => text)])
    .flatMap((text) => (text ? [toOneLine(text[lang])] : []))
    .join('\n');
}

type Range = readonly [left: number, right: number];

/** Splits a timeline into rows at step boundaries. A step is split only if it is longer than a row. */
function splitIntoRows({ brackets, columns, width }: Layout): Range[] {
  const rows: Range[] = [];
  let start = 0;
  for (const { first, last } of brackets) {
    const step = { left: first.at === 1 ? 0 : first.left, right: last.right };
    for (const { left, right } of step.right - step.left > MAX_ROW ? columns.slice(first.at, last.at + 1) : [step]) {
      if (right - start <= MAX_ROW) continue;
      rows.push([start, left]);
      start = left;
    }
  }
  return [...rows, [start, width]];
}

function rowBlock(layout: Layout, [left, right]: Range, indent: number): Block {
  const names = layout.lanes.flatMap(({ name, detail, y }) => [
    label(fitText(name, MAX_NAME), [0, y + 3], 'ink', bold),
    label(fitText(detail, MAX_NAME), [0, y + 17], 'soft'),
  ]);
  const drawing = translate(indent - left, 0, renderShapes(drawSection(layout, left, right)));
  return { height: layout.height + 16, markup: `${renderShapes(names)}\n${drawing}` };
}

/** Renders wrapped text. Text larger than the normal size is styled as a heading. */
function paragraph(text: string | undefined, size: number, width: number): Block[] {
  if (!text) return [];
  const lines = wrapText(text, (width * 12) / size / BOLD_WIDENING).map((line, index) => {
    const at = [0, size + index * (size + 5)] as const;
    return size > 12 ? label(line, at, 'ink', { 'font-size': size, ...bold }) : label(line, at, 'soft');
  });
  return [{ height: lines.length * (size + 5) + 10, markup: renderShapes(lines) }];
}

function legendBlock(layouts: readonly Layout[], width: number, lang: Language): Block {
  const used = new Set(layouts.flatMap(({ legend }) => legend.map(({ sign }) => sign)));
  let x = 0;
  let y = 0;
  const items = (Object.keys(symbolLabels) as LegendSymbol[])
    .filter((sign) => used.has(sign))
    .map((sign) => {
      const text = symbolLabels[sign][lang];
      const room = SAMPLE.width + textWidth(text) + 22;
      if (x + room > width) {
        x = 0;
        y = y + SAMPLE.height;
      }
      x += room;
      return translate(
        x - room,
        y,
        renderShapes([...drawLegendSample(sign), label(text, [SAMPLE.width + 6, 15], 'soft')]),
      );
    });
  return { height: y + SAMPLE.height, markup: items.join('\n') };
}

function translate(x: number, y: number, markup: string): string {
  return `<g transform="translate(${x} ${y})">\n${markup}\n</g>`;
}

function renderShapes(shapes: readonly Shape[]): string {
  return shapes
    .map(({ tag, tone, attributes, text }) => {
      const pairs = Object.entries({ class: tone, color: colors[tone][0], ...attributes });
      const head = `${tag}${pairs.map(([name, value]) => ` ${name}="${value}"`).join('')}`;
      return text === undefined ? `<${head}/>` : `<${head}>${escapeXml(text)}</${tag}>`;
    })
    .join('\n');
}
