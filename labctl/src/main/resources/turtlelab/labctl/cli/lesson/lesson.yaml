# Setup and checks. All keys are explained in docs/teaching/writing-a-lesson.md.
title: The leader dies
goal: You can say what becomes of a key when the leader that took it dies.
minutes: 5
start: { nodes: 3, leader: turtle1, keys: { greeting: hello } }
steps:
  - name: kill                       # text.md has a heading of this name
    predict:
      ask: turtle1 has taken the key greeting, and dies. Where is the key then?
      answers: [gone, with the others]
      right: with the others
      because: A write is acknowledged only when a majority has it.
    check:                           # now: is so; once: was so during this step
      - now: { node: turtle1, is: stopped }
        else: turtle1 still runs.
      - once: { request: get, key: greeting, result: ok, node: turtle1, is: stopped }
        else: No member has served a read of greeting since turtle1 died.
    hints:
      - "`labctl kill turtle1`, then `labctl ctl get greeting`"
    solve:
      - labctl kill turtle1
      - until: { leader: not turtle1 }
      - labctl ctl get greeting
    alternative:                     # must pass too
      - labctl stop turtle1
      - etcdctl --endpoints {turtle2} get greeting
    wrong:                           # must not pass
      - labctl kill turtle2
      - etcdctl --endpoints {turtle1} get greeting
    undo: [labctl start turtle2]
why: Leadership is a role. Any member with an up-to-date log can be elected.
