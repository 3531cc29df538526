// Keep the imports of this file light: every search loads it.

import { url as inspectorUrl } from 'node:inspector';
import type { LocalText } from '../../../common/model/text.ts';

export interface WorkerUse {
  /** Whether a module or an entry runs. */
  readonly hasOwnCode: boolean;
  readonly postgres?: string | undefined;
}

/** Why a search has only one worker, whatever the user asks for; null if it may have more. */
export function findWorkerObstacle({ hasOwnCode, postgres }: WorkerUse): LocalText | null {
  if (!hasOwnCode)
    return { en: 'only --entry and --module use more', ru: 'несколько нужны только для --entry и --module' };
  if (postgres !== undefined) return { en: '--postgres allows no more', ru: 'с --postgres больше нельзя' };
  if (inspectorUrl() !== undefined)
    return { en: 'a debugger would not see the others', ru: 'остальных не увидел бы отладчик' };
  return null;
}
