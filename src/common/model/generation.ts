/** Names the count of a group's rebalances in the terms of its protocol. Russian uses the same words. */
export function formatGeneration(generation: number, protocol: 'consumer' | undefined): string {
  return `${protocol ? 'epoch' : 'generation'} ${generation}`;
}
