/** Quotes `name` as an SQL identifier. */
export function identifier(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

/** Quotes `text` as an SQL string constant. */
export function literal(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}
