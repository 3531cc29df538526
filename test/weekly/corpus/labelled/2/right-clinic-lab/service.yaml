setup: [./schema.sql]
topics:
  analyzer-results: { partitions: 2 }
processes:
  app: node main.mjs
input:
  - send:
      {
        topic: analyzer-results,
        key: B-88001,
        value: { messageId: hl7-501, barcode: B-88001, mrn: "M1007", test: GLU, value: 7.9 },
      }
  - send:
      {
        topic: analyzer-results,
        key: B-88002,
        value: { messageId: hl7-502, barcode: B-88002, mrn: "M1012", test: HGB, value: 139 },
      }
