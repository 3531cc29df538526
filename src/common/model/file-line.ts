export interface FileLine {
  readonly file: string;
  readonly line: number;
}

/** Joins the folder of `file` with a relative `path`. An absolute path is returned unchanged. */
export function pathBeside(file: string, path: string): string {
  const isAbsolute = /^(?:[/\\]|[a-z]:)/i.test(path);
  if (isAbsolute) return path;
  const parts: string[] = [];
  for (const part of [...file.split(/[/\\]/).slice(0, -1), ...path.split('/')]) {
    if (part === '..' && parts.at(-1) && parts.at(-1) !== '..') parts.pop();
    else if (part !== '.') parts.push(part);
  }
  return parts.join('/') || '.';
}
