setup: [./schema.sql]
topics:
  referrals: { partitions: 1 }
processes:
  app: node main.mjs
stubs:
  insurer: { json: { token: 6f1c2b7e-3d54-4a09-9c11-8be2a7d04f35 } }
env:
  PEER_URL: ${stubs.insurer.url}
input:
  - send: { topic: referrals, key: p1, value: { referralNo: RF-610, patient: p-1, procedure: MRI-KNEE } }
  - send: { topic: referrals, key: p2, value: { referralNo: RF-611, patient: p-2, procedure: ECHO } }
