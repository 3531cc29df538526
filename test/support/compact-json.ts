const columns = 120;

/** Formats a document as short JSON: members share a line if they fit, and otherwise get one each. */
export function compactJson(value: unknown, indent = ''): string {
  const line = inOneLine(value);
  if (typeof value !== 'object' || value === null || indent.length + line.length < columns) return line;
  const inner = `${indent}  `;
  const isList = Array.isArray(value);
  const lines: string[] = [];
  let isOpen = false;
  for (const [key, item] of Object.entries(value)) {
    const member = `${isList ? '' : `${JSON.stringify(key)}: `}${compactJson(item, inner)},`;
    const last = lines.at(-1) ?? '';
    const fits = !member.includes('\n') && last.length + member.length < columns;
    if (isOpen && fits) lines[lines.length - 1] = `${last} ${member}`;
    else lines.push(inner + member);
    isOpen = !member.includes('\n');
  }
  const [open, close] = isList ? '[]' : '{}';
  return `${open}\n${lines.join('\n').replace(/,$/, '')}\n${indent}${close}`;
}

function inOneLine(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(inOneLine).join(', ')}]`;
  return `{${Object.entries(value)
    .map(([key, member]) => `${JSON.stringify(key)}: ${inOneLine(member)}`)
    .join(', ')}}`;
}
