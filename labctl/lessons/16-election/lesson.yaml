title: An election and a split vote
track: Raft step by step
needs: [turtled]
goal: You can follow a Raft election message by message, and explain why election timeouts are random.
minutes: 10
crash-detection: timeout
after: quorum
start:
  nodes: 3
  leader: turtle1
  settings: { election-timeout: 5000 } # no election by accident, even on a busy host
  then:
    - until: { logs: equal }
    - labctl time manual
    - labctl time deliver --until-idle
    - labctl kill turtle1
steps:
  - name: time-out
    predict:
      ask: >-
        Like etcd, these nodes add a pre-vote to Raft: a node first asks whether the others would vote for it. Does it
        increase its term for that pre-vote?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        A pre-vote changes no term, so a node that cannot win disturbs nobody. etcd uses it by default since 3.5.
        Without pre-vote, as in the Raft paper, a node increases its term as soon as its timer expires.
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { leader: any }
        else: A node has already won, so there is no split vote.
      - once: { node: turtle2, role: pre-candidate }
        else: The election timer of turtle2 has not expired.
      - once: { node: turtle3, role: pre-candidate }
        else: The election timer of turtle3 has not expired.
    hints:
      - The stage shows the roles and the held messages. In a terminal, `labctl time` prints them.
    solve:
      - labctl time timeout turtle2 turtle3
    alternative:
      - labctl time timeout turtle3
      - labctl time timeout turtle2
    wrong:
      - labctl time timeout turtle2
    undo:
      - labctl time drop --all
  - name: pre-votes
    predict:
      ask: Can both nodes win their pre-vote?
      answers: ["yes", "no"]
      right: "yes"
      because: >-
        A pre-vote is not binding, so a node may grant it to several others, even while it asks for itself.
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { leader: any }
        else: A node has already won, so there is no split vote.
      - now: { node: turtle2, role: candidate }
        else: turtle2 needs the pre-vote of turtle3.
      - now: { node: turtle3, role: candidate }
        else: turtle3 needs the pre-vote of turtle2.
    hints:
      - Deliver no `vote` yet. If you lost a message, drop the others and let both nodes time out again.
    solve:
      - labctl time deliver --kind pre-vote --all
      - labctl time deliver --kind pre-vote-granted --all
    alternative:
      - labctl time deliver --all
      - labctl time deliver --all
    wrong:
      - labctl time deliver --from turtle2
      - labctl time deliver --kind pre-vote-granted,vote,vote-granted --until-idle
  - name: split
    predict:
      ask: Each candidate has granted the other a pre-vote. What does that oblige it to do?
      answers: [to vote for the other, to vote for whoever asked first, nothing]
      right: nothing
      because: >-
        A node has one vote per term, which it writes to disk before it responds. Each has used it for itself. This is a
        split vote, and the term ends without a leader.
    question:
      ask: Who has the vote of turtle3 in this term?
      choices: [turtle1, turtle2, turtle3]
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { leader: any }
        else: A node has already won, so there is no split vote.
      - now: { held: not vote }
        else: A vote request is still held.
      - once: { answered: turtle3 }
        else: Look at the vote of turtle3, or at its reason for refusing turtle2.
    hints:
      - A candidate casts its own vote before it asks for others.
    solve:
      - labctl time deliver --kind vote --all
      - labctl time deliver --all
      - answer: turtle3
    alternative:
      - labctl time deliver --until-idle
      - answer: turtle3
    wrong:
      - answer: turtle2
  - name: retry
    predict:
      ask: The other node has already voted. Can it vote again?
      answers: ["no", "yes, in a higher term"]
      right: yes, in a higher term
      because: A node that gets a vote request of a higher term adopts that term, and has a new vote in it.
    question:
      ask: Which node leads now?
      choices: [turtle1, turtle2, turtle3]
    check:
      - never: { time: running }
        else: Time was resumed.
      - now: { leader: any }
        else: No node has a majority of votes. Let one of them time out, and deliver its messages.
      - once: { answered: "{leader.name}" }
        else: Name the node whose role is leader.
    hints:
      - If both time out together, the vote can split again.
    solve:
      - labctl time timeout turtle3
      - labctl time deliver --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle
      - answer: "{leader.name}"
    alternative:
      - labctl time timeout turtle2
      - labctl time deliver --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle
      - answer: "{leader.name}"
    wrong:
      - labctl time timeout turtle2 turtle3
      - labctl time deliver --until-idle
  - name: announce
    check:
      - now: { healthy: at least 2 }
        else: The other node knows no leader yet.
    hints:
      - If the append was lost, `labctl time next` advances to the next heartbeat.
    solve:
      - labctl time deliver --until-idle
    alternative:
      - labctl time normal
      - until: { healthy: 2 }
    wrong:
      - labctl time drop --all
why: >-
  One vote per node and term, and a majority to win, allow at most one leader per term. Random timeouts make
  split votes rare. etcd waits for another full timeout after a split vote; turtled lets one of the candidates
  retry sooner.
