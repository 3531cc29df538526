const nameOrPath = /^(?:\.{0,2}\/)?[\p{L}_][\p{L}\w./-]*$/u;
const yamlKeyword = /^(?:null|true|false)$/i;

export function yamlText(text: string): string {
  const isPlain = nameOrPath.test(text) && !yamlKeyword.test(text);
  return isPlain ? text : JSON.stringify(text);
}
