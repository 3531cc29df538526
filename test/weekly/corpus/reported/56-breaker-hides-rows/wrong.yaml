setup: [./schema.sql]
topics:
  parcels: { partitions: 3 }
stubs:
  carrier: {}
processes:
  service:
    run: node main.mjs
    env:
      CARRIER_URL: ${stubs.carrier.url}
input:
  - send:
      topic: parcels
      key: anna
      value: { event_id: e1, parcel: p1, city: Oslo }
  - send:
      topic: parcels
      key: anna
      value: { event_id: e2, parcel: p2, city: Bergen }
