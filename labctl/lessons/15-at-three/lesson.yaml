title: At three in the morning
goal: You can keep calm, find out what is wrong with a cluster, and repair it without losing data.
minutes: 15
after: locks
start: {}
steps:
  - name: paged
    predict:
      ask: The pager rings. What do you do first?
      answers: [restart everything, force a new cluster, look and change nothing]
      right: look and change nothing
      because: >-
        The first idea is mostly the wrong repair. A restart can take away the last quorum, and a
        forced cluster can lose writes. Looking costs a minute, and destroys nothing.
    check:
      - once: { ran: incident start, exit: 0 }
        else: No incident has begun. Call one with `labctl incident start --random`.
      - later: { ran: status }
        else: Take a first look with `labctl status`.
    hints:
      - "`labctl incident start --random` takes a little while to break things."
    solve:
      - labctl incident start molasses
      - labctl status
  - name: repair
    check:
      - once: { ran: incident finish, exit: 0 }
        else: You have not yet finished an incident with its service back and nothing lost. Repair the cause, then run `labctl incident finish`. If you have lost data, start another incident.
    hints:
      - Ask in this order. Who runs? Who leads, and do all agree? How many members are there, and how many does a quorum need? What do the logs say?
      - "`labctl incident hint` knows this very incident, and `labctl incident solve` repairs it."
    solve:
      - labctl incident solve
      - labctl incident finish
why: >-
  Look first, count the quorum, change one thing, and look again. You have now met majorities, members,
  leaders, reads and locks on a real cluster. `labctl incident list` has more nights like this one,
  and `labctl up` gives you a lab of your own.
