setup: [./schema.sql]
topics:
  scans: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/31-fetch-never-resumes
input:
  - send:
      topic: scans
      key: p1
      value: { event_id: s1, parcel: p1, depot: Lyon }
  - send:
      topic: scans
      key: p1
      value: { event_id: s2, parcel: p1, depot: Graz }
