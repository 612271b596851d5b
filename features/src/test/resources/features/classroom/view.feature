@in-a-browser @only-local @only-turtled
Feature: The live view of a cluster
  A learner sees in her browser what the turtles do, and breaks and heals them from there.

  Rule: Lessons run in the view

    @uses-up-its-lab
    Scenario Outline: The lesson <lesson> is completed in the page
      Given no lab is up, and the view is open in a browser
      When the window has 1366 by 650 pixels
      Then she completes "<lesson>" by clicks alone
      And the browser has reported nothing and asked no other host
      And axe-core finds nothing serious

      Examples: One of each track
        | lesson        |
        | first-cluster |
        | one-to-two    |
        | lonely-leader |
        | election      |
        | quota         |

    @uses-up-its-lab
    Scenario: A lease is shown with its remaining time
      Given no lab is up, and the view is open in a browser
      When she picks "locks" from the list
      Then it starts
      And the page does not say "Locks and leases"
      When she has the step solved
      Then the latest keys show "lock ada (leased)"
      And the page says "Locks and leases"

    Scenario: A newcomer gets a hint and a solution, and restarts the lesson
      Given no lab is up, and the view is open in a browser
      When somebody types "labctl up --nodes 1"
      And somebody types "labctl ctl put mine precious"
      And she presses "Start the first lesson"
      And she agrees to replace the lab, warned that it "deletes all its data"
      Then it starts
      And the lesson says "Press Check"
      And the page does not say "Not yet:"
      And the page does not say "Add latency"
      When she presses "Check"
      Then the lesson says "Not yet:"
      When she presses "Hint"
      Then the lesson says "Hint 1"
      When she has the step solved
      And she presses "Next"
      Then the lesson says "Step 2 of"
      When she resets the lesson, warned that "The keys of this one are lost."
      Then the lesson says "Step 1 of"
      And the page shows 3 stopped turtles
      And the browser has reported nothing and asked no other host

    @uses-up-its-lab
    Scenario: A teacher follows a learner and offers an incident
      Given no lab is up, and the view is open in a browser
      When she picks "first-cluster" from the list
      Then it starts
      When she predicts the first answer
      And a teacher opens a room and its page
      And "Ada <b>" joins as the page says, and asks "Why does nobody lead?"
      Then the seats show "Ada <b>"
      And the seats show "Not yet:"
      And the seats show "Why does nobody lead?"
      And the page says "first-cluster, step 1"
      And axe-core finds nothing serious
      And the page is pictured as "room"
      When the teacher answers "Count the voters."
      Then no hand is up
      When she selects "incident two-truths"
      And she presses "Offer to everybody"
      Then the page says "Offered two-truths to 1 seat."
      And the learner reads "Count the voters." above her lesson
      When somebody types "labctl down"
      And she presses "Accept"
      Then it starts
      And the incident panel says "100 points"
      And the incident panel says "Orders: the last took"
      And the page says "2 separate clusters"
      And the page does not say "is removed"
      When she presses "Hint" and confirms
      Then the incident panel says "95 points"
      And axe-core finds nothing serious
      And the page is pictured as "incident"
      When she presses "Give up" and confirms
      Then the incident panel says "Root cause"

  Rule: The page fits a laptop and a projector

    Scenario: A lesson with five turtles on a laptop
      Given no lab is up, and the view is open in a browser
      When the window has 1366 by 650 pixels
      And she picks "lonely-leader" from the list
      Then it starts
      And the page shows 5 healthy turtles, one of which leads
      When she presses "All controls"
      And she chooses a follower
      And she selects "Partition a group…"
      And she presses "Preview" and confirms
      Then 4 links are shown as cut
      When she puts "greeting" = "hello" at the leader
      And she presses "Graphs"
      Then the graphs show fsync time, leader changes and database size
      And she sees without scrolling: the task, the answer, the logs, the graphs, the latest event
      And no label covers another turtle
      And the page is pictured as "lesson"
      When she presses "Dark"
      Then axe-core finds nothing serious
      When she presses "Lessons"
      Then axe-core finds nothing serious
      And the page is pictured as "lessons"

    Scenario: An election among seven turtles on a projector
      Given a lab of 7 turtles is shown in a browser
      When the window has 1366 by 768 pixels
      And she presses "Big screen"
      And she lets time go by hand
      And she chooses a follower
      And she has "Time out now" done
      And she lets one message after the other go until one has "lastLogIndex="
      Then she sees without scrolling: the held message, the actions, the logs, the announcement
      And no label covers another turtle
      And axe-core finds nothing serious
      And the page is pictured as "projector"

  Rule: Every action has a preview, and its effect is shown

    @smoke
    Scenario: The leader is killed by a button
      Given a lab of 5 turtles is shown in a browser
      When she puts "greeting" = "hello" at the leader
      Then a get of "greeting" answers "greeting hello"
      And a get of "farewell" answers "There is no such key."
      When she chooses the leader
      And she presses "Kill"
      Then she is told what would happen, beside "labctl kill" and its name
      And the page is pictured as "what-if"
      When she presses "Do it"
      Then another turtle is shown to lead in a later term
      And the old leader is shown as stopped, with its last known log
      And the arrow key leads her back to when the old leader led
      When she presses "Start" and confirms
      Then the page shows 5 healthy turtles, one of which leads
      And the browser has reported nothing and asked no other host

    Scenario: The leader is cut off by a button
      Given a lab of 5 turtles is shown in a browser
      When she chooses the leader
      And she presses "Isolate" and confirms
      Then 4 links are shown as cut
      And another turtle is shown to lead in a later term
      And the old leader is shown to know no leader
      When she puts "greeting" = "hello again" at the leader
      Then the latest keys show "greeting hello again"
      And no label covers another turtle
      And the page is pictured as "partition"
      When she presses "Heal" and confirms
      Then 0 links are shown as cut
      And the page shows 5 healthy turtles, one of which leads

    Scenario: A follower gets faults, is healed and becomes the leader
      Given a lab of 5 turtles is shown in a browser
      When she chooses a follower
      Then "Pause" makes it "paused"
      And "Resume" makes it "healthy"
      When she has "Add latency" done
      Then 4 links are shown as slow
      When she cuts it from one other turtle
      Then 1 link is shown as cut
      When she has "Heal all" done
      Then 0 links are shown as cut
      And 0 links are shown as slow
      And "Make leader" makes it the leader
      And the page shows 5 healthy turtles, one of which leads
      And the browser has reported nothing and asked no other host

  Rule: Time can be paused and stepped message by message

    Scenario: An election is followed by hand
      Given a lab of 5 turtles is shown in a browser
      When she chooses the leader
      And she lets time go by hand
      Then a message that she loses is held no more
      When she presses "Kill" and confirms
      Then the old leader is shown as stopped, with its last known log
      When she lets one message after the other go until a vote is granted
      Then a candidate is shown, and messages wait on the links
      And the page is pictured as "election"
      When she lets one message after the other go until another turtle leads
      Then the pace "0.01x" makes time run at "a hundredth"
      And the pace "0.1x" makes time run at "a tenth"
      When she presses "Normal"
      And she presses "Start" and confirms
      Then the page shows 5 healthy turtles, one of which leads
      And the browser has reported nothing and asked no other host

  Rule: What users write stays text, and the page contacts no other host

    Scenario: Keys have markup in them
      Given a lab of 5 turtles is shown in a browser
      When she puts "<img src=x onerror=alert(1)>" = "</script><b>" at the leader
      And she puts a key with the sign that turns text around
      Then the latest keys show "<img src=x onerror=alert(1)> </script><b>"
      And the latest keys show "a\u202eb"
      And no text has become an element
      And the page is pictured as "markup"
      And the token has left the address bar
      And all files of the page together have less than 300 kB
      And the browser has reported nothing and asked no other host

  Rule: The view reconnects

    Scenario: labctl view is restarted
      Given a lab of 5 turtles is shown in a browser
      When labctl view ends
      Then the page turns grey and says since when it has no news
      And the page is pictured as "lost"
      When somebody types "labctl ctl put meanwhile much"
      And labctl view starts again
      Then the page is live again by itself
      And the latest keys show "meanwhile much"
      And the page shows 5 healthy turtles, one of which leads

  Rule: Membership changes are shown

    @uses-up-its-lab
    Scenario: One turtle is removed, and another is added
      Given a lab of 5 turtles is shown in a browser
      When she chooses a follower
      Then "Remove" makes it "not a member"
      And the page shows 4 healthy turtles, one of which leads
      When she has "Add a turtle" done
      Then the page shows 5 healthy turtles, one of which leads
      And "Rejoin" makes it "healthy"
      And the browser has reported nothing and asked no other host
