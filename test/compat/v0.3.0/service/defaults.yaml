postgres: none
processes:
  copier: ./copier
input:
  - send: { topic: orders, value: text }
