id: no-delay
broker: { group.initial.rebalance.delay.ms: 0 }
steps: [{ say: ready }]
