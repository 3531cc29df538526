postgres: none
topics:
  parcels: { partitions: 3 }
stubs:
  carrier: {}
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/69-buffer-outlives-revoke
    env:
      CARRIER_URL: ${stubs.carrier.url}
input:
  - send:
      topic: parcels
      key: graz
      value: { event_id: e1, depot: graz, parcel: p1 }
  - send:
      topic: parcels
      key: porto
      value: { event_id: e2, depot: porto, parcel: p2 }
  - send:
      topic: parcels
      key: graz
      value: { event_id: e3, depot: graz, parcel: p3 }
