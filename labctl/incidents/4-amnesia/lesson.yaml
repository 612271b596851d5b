title: A turtle is back from repair, and does not stay up
minutes: 4
start:
  nodes: 3
  leader: "{other.name}"
  then:
    - { place-orders: "{other.name}", times: 3 }
    - copy-disk: "{node.name}"
    - { place-orders: "{node.name}", times: 10 }
    - restore-disk: "{node.name}"
    - launch: "{node.name}"
incident:
  par-steps: 5
  symptoms:
    - once: { node: "{node.name}", logged: "is out of range [lastIndex(" }
      else: It has not noticed its loss.
    - now: { node: "{node.name}", is: stopped }
      else: It still runs.
  check:
    - now: { healthy: at least 3 }
      else: Writes are acknowledged, but not every member is healthy.
    - not-now: { node: "{node.name}", is: not new }
      else: "{node.name} runs, but the cause is hidden, not repaired."
  hints:
    - What did {node.name} log before it exited?
    - The leader knows how far the log of {node.name} once reached. Can you trust a voter that has less now?
    - "It must come back as a new member: `labctl replace {node.name}`."
  solve:
    - labctl replace {node.name}
  signs:
    - command: labctl logs {node.name}
      matches: logs
      shows: tocommit is out of range; etcd panics, turtled exits
