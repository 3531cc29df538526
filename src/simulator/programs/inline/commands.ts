// The commands whose first word is also a valid SQL name. A line is one of them only if it has the whole form.

export const effectPattern = /^effect\s+(?<name>[\p{L}_][\p{L}\w.-]*)(?:\s+key\s+:(?<key>\w+))?$/iu;
export const failPattern = /^fail$/i;
export const waitPattern = /^wait\s+for\s+notification(?:\s+or\s+(?<timeout>.+))?$/i;
const channelCommandPattern = /^(?:listen|unlisten|notify)\s+(?:\*|"[^"]+"|:?[\p{L}\w$]+)\s*(?:,.*)?$/iu;

export function hasCommandForm(line: string): boolean {
  return [effectPattern, failPattern, waitPattern, channelCommandPattern].some((pattern) => pattern.test(line));
}
