import { present } from '../../base/assert.js';
import type { LocalText } from '../../model/text.js';
import { traceDocument } from '../../report/stored/json-trace.js';
import type { VariantInfo } from '../../scenario/variants.js';
import { variantsOf } from '../../suite/cases.js';
import type { TraceDocument } from '../../trace/document.js';
import { playVariants } from '../play-variants.js';
import { checkVariant, findScenarioVariant } from '../variants.js';
import type { LabContext } from './context.js';
import { type RunMarks, runMarks } from './run-marks.js';
import type { RunSpec } from './run-spec.js';
import { loadSource } from './source.js';

export interface Played {
  /** Every branch, or only the edited one. */
  readonly trace: TraceDocument;
  readonly variants: readonly VariantInfo[];
  /** A sentence for each edit that does not fit this run and was left out. */
  readonly notices: readonly LocalText[];
  /** For the run without the edits. */
  readonly marks: RunMarks;
}

/** @throws UsageError or NothingPlayed */
export async function play(spec: RunSpec, context: LabContext): Promise<Played> {
  const loaded = loadSource(spec.source, context.lang);
  const { scenario } = loaded;
  checkVariant(scenario, spec.variant ?? undefined);
  const [report] = await playVariants(loaded, await context.engine(), [spec.variant]);
  const variants = [...new Set(variantsOf(scenario))].map((name) => {
    const { correct, summary } = findScenarioVariant(scenario, name);
    return { name, correct, summary };
  });
  return {
    trace: traceDocument(present(report, 'report')),
    variants,
    marks: runMarks(loaded, report?.runs ?? []),
    notices: [],
  };
}
