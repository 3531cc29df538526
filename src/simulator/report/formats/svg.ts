import { type Language, toOneLine } from '../../../common/model/text.ts';
import { escapeXml } from '../../../common/text/xml.ts';
import { revealDeferredViolations } from '../../picture/deferred-violations.ts';
import type { Picture } from '../../picture/picture.ts';
import { type LegendSymbol, symbolLabels } from '../timeline/labels.ts';
import { type Layout, layOut } from '../timeline/layout.ts';
import { fitText, textWidth, wrapText } from '../timeline/measure.ts';
import { drawSection } from '../timeline/section.ts';
import { drawLegendSample, label, SAMPLE, type Shape, type Tone } from '../timeline/shapes.ts';

const MARGIN = 20;
/** The maximum row width. A longer timeline wraps, so that it stays readable in an article. */
const MAX_ROW_WIDTH = 960;
const MIN_WIDTH = 480;
const MAX_NAME_WIDTH = 160;
const NAME_GAP = 12;
/** How much wider bold text is than regular text. */
const BOLD_WIDENING = 1.15;
const TITLE_SIZE = 18;
const BRANCH_TITLE_SIZE = 14;
const TEXT_SIZE = 12;
const bold = { 'font-weight': 'bold' };

const colors: Record<Tone, { readonly light: string; readonly dark: string }> = {
  card: { light: '#ffffff', dark: '#1a1e24' },
  ink: { light: '#15181c', dark: '#eceff3' },
  soft: { light: '#5b636d', dark: '#9aa4b0' },
  line: { light: '#d5d9de', dark: '#454d59' },
  done: { light: '#0a7048', dark: '#57cf9b' },
  lost: { light: '#c02a1c', dark: '#ff8a7a' },
  unknown: { light: '#8a5300', dark: '#f5bd5a' },
  changed: { light: '#1b57c4', dark: '#8db5ff' },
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
  const nameWidth = Math.min(MAX_NAME_WIDTH, Math.max(0, ...names.map(textWidth)));
  const indent = Math.ceil(nameWidth * BOLD_WIDENING) + NAME_GAP;
  const contentWidth = Math.max(
    MIN_WIDTH,
    ...branches.flatMap(({ rows }) => rows.map(([left, right]) => indent + right - left)),
  );
  const title = pictures[0]?.title[lang] ?? '';
  const blocks = [
    ...paragraph(title, TITLE_SIZE, contentWidth),
    ...branches.flatMap(({ picture: { branchTitle, variantSummary }, layout, rows }) => [
      ...paragraph(branchTitle?.[lang], BRANCH_TITLE_SIZE, contentWidth),
      ...paragraph(variantSummary?.[lang], TEXT_SIZE, contentWidth),
      ...rows.map((row) => rowBlock(layout, row, indent)),
    ]),
    legendBlock(layouts, contentWidth, lang),
  ];
  let top = MARGIN;
  const body = blocks.map(({ height, markup }) => {
    const blockTop = top;
    top += height;
    return translate(MARGIN, blockTop, markup);
  });
  const width = contentWidth + 2 * MARGIN;
  const height = top + MARGIN;
  const darkRules = Object.entries(colors).map(([tone, color]) => `.inbox-sim .${tone}{color:${color.dark}}`);
  return `<svg xmlns="http://www.w3.org/2000/svg" class="inbox-sim" role="img" xml:lang="${lang}" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="Helvetica, Arial, sans-serif" font-size="12">
<title>${escapeXml(toOneLine(title))}</title>
<desc>${escapeXml(describeImage(pictures, lang))}</desc>
<style>@media (prefers-color-scheme:dark){${darkRules.join('')}}</style>
<rect class="card" color="${colors.card.light}" fill="currentColor" width="${width}" height="${height}" rx="8"/>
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
    const isFirstStep = first.at === 1;
    const step = { left: isFirstStep ? 0 : first.left, right: last.right };
    const isWiderThanRow = step.right - step.left > MAX_ROW_WIDTH;
    const pieces = isWiderThanRow ? columns.slice(first.at, last.at + 1) : [step];
    for (const { left, right } of pieces) {
      if (right - start <= MAX_ROW_WIDTH) continue;
      rows.push([start, left]);
      start = left;
    }
  }
  return [...rows, [start, width]];
}

function rowBlock(layout: Layout, [left, right]: Range, indent: number): Block {
  const names = layout.lanes.flatMap(({ name, detail, y }) => [
    label(fitText(name, MAX_NAME_WIDTH), [0, y + 3], 'ink', bold),
    label(fitText(detail, MAX_NAME_WIDTH), [0, y + 17], 'soft'),
  ]);
  const drawing = translate(indent - left, 0, renderShapes(drawSection(layout, left, right)));
  return { height: layout.height + 16, markup: `${renderShapes(names)}\n${drawing}` };
}

/** Renders wrapped text. Text larger than the normal size is styled as a heading. */
function paragraph(text: string | undefined, size: number, width: number): Block[] {
  if (!text) return [];
  const lineHeight = size + 5;
  const lines = wrapText(text, (width * TEXT_SIZE) / size / BOLD_WIDENING).map((line, index) => {
    const point = [0, size + index * lineHeight] as const;
    return size > TEXT_SIZE ? label(line, point, 'ink', { 'font-size': size, ...bold }) : label(line, point, 'soft');
  });
  return [{ height: lines.length * lineHeight + 10, markup: renderShapes(lines) }];
}

function legendBlock(layouts: readonly Layout[], width: number, lang: Language): Block {
  const usedSymbols = new Set(layouts.flatMap(({ legend }) => legend.map(({ sign }) => sign)));
  let x = 0;
  let y = 0;
  const items = (Object.keys(symbolLabels) as LegendSymbol[])
    .filter((sign) => usedSymbols.has(sign))
    .map((sign) => {
      const text = symbolLabels[sign][lang];
      const itemWidth = SAMPLE.width + textWidth(text) + 22;
      if (x + itemWidth > width) {
        x = 0;
        y = y + SAMPLE.height;
      }
      const itemLeft = x;
      x += itemWidth;
      return translate(
        itemLeft,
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
      const pairs = Object.entries({ class: tone, color: colors[tone].light, ...attributes });
      const openingTag = `${tag}${pairs.map(([name, value]) => ` ${name}="${value}"`).join('')}`;
      return text === undefined ? `<${openingTag}/>` : `<${openingTag}>${escapeXml(text)}</${tag}>`;
    })
    .join('\n');
}
