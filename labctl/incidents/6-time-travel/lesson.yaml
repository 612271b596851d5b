title: Some sessions do not end
minutes: 5
needs: [turtled]
start:
  nodes: 3
  leader: "{other.name}"
  then:
    - { place-orders: "{other.name}", times: 3 }
    - labctl fault add clock-offset {node.name} +10m
    - labctl ctl --endpoints {other} set /sessions/4f1c left --ttl 60
    - labctl ctl --endpoints {node} set /sessions/9b27 left --ttl 60
    - labctl ctl --endpoints {other} set /sessions/e06a left --ttl 60
incident:
  par-steps: 2
  symptoms:
    - now: { v2-ttl: /sessions, amount: at least 300 }
      else: No session lasts too long.
  check:
    - now: { skewed-clocks: none }
      else: Writes are acknowledged, but new sessions can still go wrong.
    - now: { v2-ttl: /sessions, amount: at most 90 }
      else: New sessions are right, but an old one lasts too long.
  hints:
    - Ask each turtle for /v2/keys/sessions with curl, and compare.
    - Who turns a TTL into a time of expiration, and by which clock?
    - Set the clock right by `labctl fault heal clock-offset {node.name}`. Then write the wrong session again, or remove it.
  solve:
    - labctl fault heal clock-offset {node.name}
    - labctl ctl --endpoints {other} set /sessions/9b27 left --ttl 60
  signs:
    - command: curl {node}/v2/keys/sessions
      matches: v2/keys
      shows: each ttl is 600 less than at the other turtles
