moves:
  - { step: 4, operation: commit-offset, fault: crash-before }
