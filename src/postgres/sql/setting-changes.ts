// Conservative checks for SQL that changes settings. They match the raw text, so they also see into function bodies.

/** White space or a comment. */
const gap = String.raw`(?:\s|--[^\n]*\n|/\*[\s\S]*?\*/)`;
const set = String.raw`\b(?:re)?set${gap}+(?:(?:local|session)${gap}+)?`;

/** SQL that could do anything: it runs dynamic SQL or may become the superuser. */
const arbitrarySql = [
  String.raw`\bexecute\b(?!${gap}+(?:on|function|procedure)\b)`,
  String.raw`\bsession(?:_|${gap}+)authorization\b`,
  String.raw`\bts_stat\b|\bts_rewrite\b|_to_xml`,
];

/** SQL that may set a custom setting, that is, one with a dot in its name. */
const customSettings = [
  String.raw`${set}(?:u&|[^\s;=,()'*/-]+${gap}*\.)`,
  String.raw`\bset_config\b(?!${gap}*\(${gap}*'\w+'${gap}*,)`,
];

/** SQL that changes roles or privileges, which outlive the schemas of the databases. */
const roleChanges = [
  String.raw`\balter${gap}+(?:role|user)\b`,
  String.raw`\bdefault${gap}+privileges\b|\b(?:drop|reassign)${gap}+owned\b`,
];

const builtInSettings = [
  `${set}"?(?:all|datestyle|intervalstyle|role|schema|search_path|session|time)`,
  String.raw`\bset_config\b|\bdiscard\b`,
];

const survivesReset = new RegExp([...arbitrarySql, ...customSettings, ...roleChanges].join('|'), 'i');
const setsUserSetting = new RegExp([...customSettings, String.raw`\bset_config\b`].join('|'), 'i');
const changesSettings = new RegExp([...arbitrarySql, ...customSettings, ...builtInSettings].join('|'), 'i');

/**
 * Whether a statement or definition may leave state that a reset cannot remove; true if in doubt. For example, a custom
 * setting that was once set reads as empty for the life of the backend, but is undefined on a new server.
 */
export function maySurviveReset(text: string): boolean {
  return survivesReset.test(text);
}

/** Whether `text` may change the role, the search path, the clock or the output formats; true if in doubt. */
export function mayChangeSettings(text: string): boolean {
  return changesSettings.test(text);
}

/** Whether `text` may call `set_config` or set a custom setting. */
export function maySetUserSetting(text: string): boolean {
  return setsUserSetting.test(text);
}
