setup: [./schema.sql]
stubs:
  partner: {}
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/18-slow-send-blocks-all
    env:
      PARTNER_URL: ${stubs.partner.url}
input:
  - http:
      post: /bookings
      json: { id: b1, hotel: seaview, nights: 2 }
      idempotent: true
  - http:
      post: /bookings
      json: { id: b2, hotel: alpine, nights: 5 }
      idempotent: true
