import type { Span } from '../../../common/model/diagnostic.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { tokenize } from '../../../servers/postgres/sql/lexer.ts';
import { isWord } from '../../../servers/postgres/sql/split.ts';

const texts = {
  remoteApply: {
    en: 'a real synchronous replica would make COMMIT wait, but replicas here are always asynchronous; put a "replay" step after the commit, or set "lag: 0s"',
    ru: 'с настоящей синхронной репликой COMMIT ждал бы её, но здесь реплики всегда асинхронные; добавьте после коммита шаг "replay" или задайте "lag: 0s"',
  },
  unlogged: {
    en: 'a real replica cannot read an unlogged table, but here its rows are replicated; remove UNLOGGED',
    ru: 'настоящая реплика не может читать UNLOGGED-таблицу, а здесь её строки реплицируются; уберите UNLOGGED',
  },
};

/** Finds the first word of `sql` that a simulated replica ignores. */
export function findReplicaDifference(sql: string): (Span & { readonly why: LocalText }) | null {
  if (!/unlogged|remote_apply/i.test(sql)) return null;
  const tokens = tokenize(sql).filter(({ kind }) => kind !== 'comment');
  for (const [index, token] of tokens.entries()) {
    const { start, end, value } = token;
    if (isWord(token, 'unlogged') && isWord(tokens[index - 1], 'create', 'set'))
      return { start, end, why: texts.unlogged };
    // The name is two tokens before the value, both in SET and in set_config().
    if (value.toLowerCase() === 'remote_apply' && tokens[index - 2]?.value.toLowerCase() === 'synchronous_commit')
      return { start, end, why: texts.remoteApply };
  }
  return null;
}
