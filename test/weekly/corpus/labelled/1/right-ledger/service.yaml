setup: [./schema.sql]
topics:
  transfer-requests: { partitions: 1 }
  transfer-results: { partitions: 1 }
processes:
  ledger: node main.mjs
input:
  - send:
      {
        topic: transfer-requests,
        key: GB01,
        value: { messageId: m-501, reference: TR-1, debtor: GB01, creditor: GB02, amount: 7000 },
      }
  - send:
      {
        topic: transfer-requests,
        key: GB01,
        value: { messageId: m-502, reference: TR-2, debtor: GB01, creditor: GB02, amount: 5000 },
      }
  - send:
      {
        topic: transfer-requests,
        key: GB02,
        value: { messageId: m-503, reference: TR-3, debtor: GB02, creditor: GB01, amount: 1500 },
      }
