import type { Picture } from '../picture/picture.ts';
import type { TraceDocument } from './document.ts';
import { derivePicture } from './old-picture/moments.ts';

/** One picture for each branch. If an earlier release wrote the trace, the pictures are derived from its steps. */
export function extractPictures(document: TraceDocument): Picture[] {
  return [document, ...document.branches].map((branch) => branch.picture ?? derivePicture(document, branch));
}
