import type { Rewrite } from '../../servers/wire/postgres-proxy/rewrites.ts';
import { safetyWordings } from '../messages/safety-wordings.ts';
import type { ReportView } from '../report/view.ts';
import { createSecretMask } from './secret-mask.ts';

/** The lists are truncated because they can be long. For example, a dump sets the owner of every table. */
const maxShownPerKind = { usual: 3, skipped: 20 };

/** Lists the statements that did not run as written; empty if there are none. */
export function renderRewrites(rewrites: readonly Rewrite[], view: ReportView): string {
  if (rewrites.length === 0) return '';
  const words = safetyWordings[view.lang].rewrites;
  const mask = createSecretMask(view.service);
  const maskedRewrites = mask(rewrites);
  const lines = [...new Set(maskedRewrites.map(({ kind }) => kind))].flatMap((kind) => {
    const statements = maskedRewrites.filter((rewrite) => rewrite.kind === kind).map(({ statement }) => statement);
    const max = kind === 'server' || kind === 'denied' ? maxShownPerKind.skipped : maxShownPerKind.usual;
    return [
      ...view.prose(`${words.kinds[kind]}:`),
      ...view.truncateList(statements, max).flatMap((statement) => view.data(statement)),
    ];
  });
  return `\n${[...view.prose(words.heading, 0), ...lines].join('\n')}\n`;
}
