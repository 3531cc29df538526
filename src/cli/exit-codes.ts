export const exitCodes = {
  success: 0,
  unexpected: 1,
  usage: 2,
  inconclusive: 3,
  bug: 70,
  interrupted: 130,
} as const;
