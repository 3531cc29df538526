setup: [./schema.sql]
topics:
  scans: { partitions: 3, ordered: true }
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - send:
      topic: scans
      key: p1
      value: { event_id: s1, parcel: p1, status: picked-up }
  - send:
      topic: scans
      key: p1
      value: { event_id: s2, parcel: p1, status: in-transit }
  - send:
      topic: scans
      key: p1
      value: { event_id: s3, parcel: p1, status: delivered }
