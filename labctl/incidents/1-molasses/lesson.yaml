title: Every write is slow since two o'clock
minutes: 2
start:
  nodes: 3
  leader: "{node.name}"
  then:
    - { place-orders: "{node.name}", times: 3 }
    - labctl fault add delay {node.name} 75ms
    - place-orders: "{other.name}"
incident:
  par-steps: 2
  symptoms:
    - now: { leader: "{node.name}", order-ms: at least 300 }
      else: The last order was quick.
  check:
    - not-now: { leader: "{node.name}", fault: delay }
      else: Writes are acknowledged, but they are as slow as before.
    - now: { fault: not delay }
      else: That helps, but the cause is still there and the problem can recur.
  hints:
    - Every write waits for the leader and one follower. Who leads?
    - Each turtle measures the round trips to the others. Look for round_trip in {node}/metrics, and in the metrics of a follower.
    - "The links of {node.name} have a delay. Move the leader, then repair them: `labctl fault heal delay {node.name}`."
  solve:
    - labctl ctl move-leader {other.id}
    - labctl fault heal delay {node.name}
  signs:
    - command: curl -s {node}/metrics | grep round_trip
      matches: metrics
      shows: long round trips to both others; between those, short
    - command: labctl ctl endpoint health
      matches: endpoint health
      shows: no endpoint answers in less than 150 ms
