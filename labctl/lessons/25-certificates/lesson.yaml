title: Certificate expiry and rotation
goal: You can connect with mutual TLS, find an expired certificate, and rotate it.
track: Operate etcd
minutes: 10
crash-detection: timeout
hide-causes: true
after: first-cluster
start: { nodes: 3, tls: true, leader: turtle1 }
steps:
  - name: connect
    check:
      - now: { key: greeting }
        else: greeting has not been written. The client needs the CA, a certificate and its key.
    hints: ["etcdctl ends a failed TLS handshake with `context deadline exceeded`. The real cause is in the warning above it."]
    solve:
      - etcdctl --endpoints {turtle1} --cacert "{certs}/ca.pem" --cert "{certs}/client-root.pem" --key "{certs}/client-root.key" put greeting hello
    alternative:
      - labctl certs create --user alice
      - etcdctl --endpoints {turtle2} --cacert {certs}/ca.pem --cert {certs}/client-alice.pem --key {certs}/client-alice.key put greeting hi
    wrong:
      - fails: etcdctl --endpoints {turtle1} --cacert {certs}/ca.pem --command-timeout 2s put greeting hello
  - name: expired
    before:
      - labctl certs renew turtle1 turtle2 turtle3 --days 3
      - labctl certs invalidate turtle2-server
    predict:
      ask: A member's server certificate has expired. Does it still replicate and vote?
      answers: ["yes", "no"]
      right: "yes"
      because: >-
        Members use their peer certificates among themselves. And a certificate is checked only when a
        connection is opened, so an expiry often stays unnoticed until something reconnects.
    question: { ask: "Which member has the expired certificate?", choices: [turtle1, turtle2, turtle3] }
    check:
      - once: { answered: turtle2 }
        else: Name the member whose endpoint fails the TLS handshake.
    hints:
      - Give `endpoint health` the three TLS flags of the last step, and all endpoints. Look for `x509` in its errors.
    solve:
      - fails: etcdctl --endpoints {endpoints} --cacert "{certs}/ca.pem" --cert "{certs}/client-root.pem" --key "{certs}/client-root.key" endpoint health
      - answer: turtle2
    alternative:
      - labctl certs show
      - answer: turtle2
    wrong: [answer: turtle1]
  - name: rotate
    predict:
      ask: Do the members use their new certificates without a restart?
      answers: ["yes", "no"]
      right: "yes"
      because: A member reads its certificate and key for each new connection. Only a changed CA file needs a restart.
    check:
      - now: { certificate-days: at least 30 }
        else: Every server and peer certificate should be valid for at least 30 more days.
      - now: { healthy: 3 }
        else: All three members should be healthy.
    hints:
      - Without names, `labctl certs renew` renews all certificates.
      - |
        This command reaches the goal:

        * `labctl certs renew`
    solve:
      - labctl certs renew
    alternative:
      - labctl certs renew turtle1 turtle2 turtle3 --days 90
      - etcdctl --endpoints {turtle2} --cacert "{certs}/ca.pem" --cert "{certs}/client-root.pem" --key "{certs}/client-root.key" get greeting
    wrong: [labctl certs renew turtle2-server]
    near-miss:
      # The server certificates are renewed, and the peer certificates still expire in three days.
      - labctl certs renew turtle1-server turtle2-server turtle3-server
why: >-
  Certificates that were issued together expire together, so replication does not protect you. Monitor
  the days that are left, and rotate server, peer and client certificates well before.
