title: One turtle serves old data    # the pager's headline; it names no node
minutes: 3                           # the par time
start:                               # hidden from the participant, as are its faults
  nodes: 3
  leader: "{other.name}"             # node and other are two turtles, drawn at each start
  then:
    - labctl fault add isolate {node.name}
    - { place-orders: "{other.name}", times: 3 }
incident:
  par-steps: 1
  symptoms:                          # the clock starts when these show
    - now: { healthy: 2, running: 3 }
      else: It still follows the leader.
  check:                             # besides writes, three healthy voters, and all orders
    - now: { cut-links: none }
      else: Orders are acknowledged, but a turtle does not get them.
  hints:
    - Which turtles know a leader?
    - "Repair the network: `labctl fault heal isolate {node.name}`."
  solve:
    - labctl fault heal isolate {node.name}
  signs:                             # the report marks the first command that contains `matches`
    - command: labctl status
      matches: status
      shows: "{node.name} has no leader"
