const trailingLoneSurrogate = /\p{Surrogate}$/u;

export function ellipsize(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length - 1).replace(trailingLoneSurrogate, '')}…`;
}
