import type { CaseStatus } from '../common/model/case-status.ts';

export const exitCodes = {
  success: 0,
  unexpected: 1,
  usage: 2,
  inconclusive: 3,
  bug: 70,
  interrupted: 130,
} as const;

export const exitCodeByStatus: Readonly<Record<CaseStatus, number>> = {
  passed: exitCodes.success,
  failed: exitCodes.unexpected,
  invalid: exitCodes.usage,
  inconclusive: exitCodes.inconclusive,
  bug: exitCodes.bug,
};
