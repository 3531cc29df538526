setup: [./schema.sql]
topics:
  appointments: { partitions: 2 }
stubs:
  sso: { json: { access_token: test-token, expires_in: 3600 } }
  sms: { status: 202, json: { state: queued } }
env:
  SSO_URL: ${stubs.sso.url}
  SMS_URL: ${stubs.sms.url}
processes:
  notifier: node main.mjs
input:
  - send:
      {
        topic: appointments,
        key: p-17,
        value: { bookingRef: B-4410, phone: "+447700900111", dentist: Dr Hale, startsAt: "2027-02-03T09:30:00Z" },
      }
  - send:
      {
        topic: appointments,
        key: p-22,
        value: { bookingRef: B-4411, phone: "+447700900222", dentist: Dr Rao, startsAt: "2027-02-04T14:00:00Z" },
      }
