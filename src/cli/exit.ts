/** Exit codes, which a script can tell the verdict by. */
export const exitCodes = {
  asAnnounced: 0,
  notAsAnnounced: 1,
  usage: 2,
  inconclusive: 3,
  bug: 70,
  interrupted: 130,
} as const;
