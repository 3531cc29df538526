// The text report layout needs two features that Firefox 121 and Safari 16.4 lack. With these polyfills, only the width
// of rare emoji and of scripts with joined letters can differ from the command line.

const emojiPart = String.raw`(?:\p{Emoji_Modifier_Base}\p{Emoji_Modifier}|\p{Emoji}\uFE0F\u20E3?|\p{Emoji_Presentation})`;
const emoji = String.raw`(?:\p{Regional_Indicator}{2}|${emojiPart}(?:\u200D${emojiPart})*)`;
const grapheme = new RegExp(String.raw`\r\n|\p{Control}|(?:${emoji}|[^])[\p{Mark}\p{Grapheme_Extend}\u200D]*`, 'gu');

class GraphemeSegmenter {
  segment(text: string) {
    const segments = Array.from(text.matchAll(grapheme), (match) => ({ segment: match[0], index: match.index }));
    return Object.assign(segments, {
      containing: (offset: number) => segments.findLast(({ index }) => index <= offset),
    });
  }
}

// Firefox supports `Intl.Segmenter` since version 125.
if (!('Segmenter' in Intl)) Object.assign(Intl, { Segmenter: GraphemeSegmenter });

// Safari supports the `v` flag since version 17. `string-width` uses it, and the bundler turns its literals into
// constructor calls.
if (!('unicodeSets' in RegExp.prototype)) {
  self.RegExp = new Proxy(RegExp, {
    construct: (Native, [pattern, flags]) =>
      flags === 'v' ? new Native(pattern.replace(String.raw`\p{RGI_Emoji}`, emoji), 'u') : new Native(pattern, flags),
  });
}
