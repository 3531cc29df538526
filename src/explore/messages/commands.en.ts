/** The errors, help and prompts of the commands. Callers escape the names that they pass. */
export const en = {
  addedPartitionNotExplored: (id: string) =>
    `${id} cannot be explored: a step uses a partition that "add-partitions" creates, and "explore" skips that step`,
  replicaNotExplored: (scenario: string, replica: string) =>
    `${scenario} cannot be explored: its database ${replica} is a replica, and "explore" does not vary replication lag`,
  tooManyCrashes: (crashes: number, faults: number) =>
    `--crashes ${crashes} exceeds --max-faults ${faults}; a crash counts as a fault, so raise --max-faults too`,
  nothingToSave: 'nothing was saved: no failing schedule was found',
  help: {
    explore: {
      about: 'search for the shortest failing sequence of operations and faults',
      details:
        'explore runs the written steps once. Then it tries every interleaving of the operations, and injects faults at every point. One interleaving with its faults is called a schedule. It also tests these conditions, or those that "survives" lists: duplicates, races, pauses, outages, replay and backlog. The simulated clock moves in "advance" steps, and when work is missing that starts later.',
      variant: 'explore another variant of the built-in program',
      quick: 'inject only faults; test none of the conditions',
      thorough: 'test every condition, even if "survives" lists fewer',
      against: 'explore this variant too and compare the two',
      branch: 'the branch to explore, by number or name (default: the first)',
      faults: (defaults: string) => `faults to inject: all, none or a comma-separated list (default: ${defaults})`,
      depth: 'try only schedules with at most n faults and deviations from the usual order; 1 gives a quick answer',
      maxFaults: 'maximum number of faults in one schedule (default: 1)',
      crashes: 'maximum number of crashes among these faults',
      processes: 'minimum number of concurrent instances of each program',
      budget:
        'stop after this many schedules or this much time (default: 10000 schedules, or one minute with --program or --postgres)',
      sample: 'try this many random schedules instead of all',
      seed: 'seed for the random schedules',
      workers:
        'number of processes that test the conditions of --entry or --module (default: based on CPU cores and memory; 1 with --module)',
      save: 'save the shortest failing schedule as a scenario',
    },
    exitCodes: {
      explore: {
        0: 'as expected: no violation, or one in a deliberately buggy variant',
        1: 'unexpected: a violation, a failed module, or a buggy variant that passes',
        3: 'too little was tested, or your code is nondeterministic or unsupported',
      },
    },
  },
};
