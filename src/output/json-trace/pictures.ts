import type { Picture } from '../picture/picture.js';
import type { TraceDocument } from './document.js';
import { oldPicture } from './old-picture/moments.js';

/** One picture for each branch. If an earlier release wrote the trace, the pictures are derived from its steps. */
export function picturesOf(document: TraceDocument): Picture[] {
  return [document, ...document.branches].map((branch) => branch.picture ?? oldPicture(document, branch));
}
