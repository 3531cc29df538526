import type { View } from '../../../output/report/verify/view.js';
import { safetyWordings } from '../../../output/wording/safety-wordings.js';
import type { Rewrite } from '../../../servers/wire/postgres-proxy/rewrites.js';
import { writeStderr } from '../../stderr.js';
import { secretMask } from './secret-mask.js';

/** The lists are truncated because they can be long. For example, a dump sets the owner of every table. */
const shownOfKind = { usual: 3, skipped: 20 };

/** Prints the statements that did not run as written. */
export function tellRewrites(rewrites: readonly Rewrite[], view: View): void {
  if (rewrites.length === 0) return;
  const words = safetyWordings[view.lang].rewrites;
  const shown = secretMask(view.service)(rewrites);
  const lines = [...new Set(shown.map(({ kind }) => kind))].flatMap((kind) => {
    const statements = shown.filter((each) => each.kind === kind).map(({ statement }) => statement);
    const most = kind === 'server' || kind === 'denied' ? shownOfKind.skipped : shownOfKind.usual;
    return [...view.prose(`${words.kinds[kind]}:`), ...view.few(statements, most).flatMap((each) => view.data(each))];
  });
  writeStderr(`\n${[...view.prose(words.heading, 0), ...lines].join('\n')}\n`);
}
