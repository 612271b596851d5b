# What the machine reads. All words are explained in docs/teaching/writing-a-lesson.md.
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
      - once: { read: greeting, answer: hello, running: 2 }
        else: Nobody has read greeting since turtle1 died.
    hints:
      - "`labctl kill turtle1`, then `labctl ctl get greeting`"
    solve:
      - labctl kill turtle1
      - until: { leader: not turtle1 }
      - labctl ctl get greeting
why: The leader is a role, and no place. Any member with a complete log can take it over.
