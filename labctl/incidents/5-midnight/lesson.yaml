title: A turtle does not come back from its restart
minutes: 5
start:
  nodes: 3
  tls: true
  leader: "{other.name}"
  then:
    - { place-orders: "{other.name}", times: 3 }
    - labctl certs invalidate turtle1-peer turtle2-peer turtle3-peer --as expired
    - kill: "{node.name}"
    - launch: "{node.name}"
    - place-orders: "{other.name}"
incident:
  par-steps: 4
  symptoms:
    - once: { node: "{node.name}", logged: expired }
      engine: turtled
      else: No handshake has failed.
    - once: { node: "{node.name}", logged: bad certificate }
      engine: etcd
      else: No handshake has failed.
    - now: { running: 3, healthy: 2, node: "{node.name}", is: not healthy }
      else: It should run without a leader.
  check:
    - not-now: { certificate-days: 0 }
      else: Writes are acknowledged, but not every turtle would come back from a restart.
  hints:
    - Read the logs on both sides. What happens when {node.name} calls the others?
    - Old connections work and new ones do not. What is checked only once?
    - See `labctl certs show`, and renew all that have expired.
  solve:
    - labctl certs renew
  signs:
    - { command: labctl certs show, matches: certs show, shows: three expired certificates }
    - { command: labctl doctor, matches: doctor, shows: the same }
    - { command: "labctl logs {node.name}", matches: logs, shows: handshakes that fail }
