/** The statuses, most severe first. The most severe status among the cases decides the suite's exit code. */
export const CASE_STATUSES = ['bug', 'invalid', 'failed', 'inconclusive', 'passed'] as const;
export type CaseStatus = (typeof CASE_STATUSES)[number];
