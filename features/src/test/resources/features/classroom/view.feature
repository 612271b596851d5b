@in-a-browser @only-local @only-turtled
Feature: A live picture of the real cluster
  A learner sees in her browser what the turtles do, and breaks and heals them from there.

  Rule: A lesson is taken beside the picture

    Scenario: A newcomer takes the first lesson, begins anew and asks her teacher
      Given no lab is up, and the view is open in a browser
      When she presses "Start the first lesson"
      Then the lesson says "Not yet:"
      When she presses "Check"
      Then the lesson says "This step is not done yet."
      When she predicts the first answer
      And she presses "Hint"
      Then the lesson says "Hint 1"
      When she has step 1 solved
      Then the lesson says "Answer: it never says OK."
      When she presses "Next"
      And she has step 2 solved
      And she presses "Next"
      Then the lesson says "Step 3 of 4"
      And the page shows 3 healthy turtles, one of which leads
      And the page is pictured as "lesson"
      When she has step 3 solved
      And she presses "Next"
      And she has step 4 solved
      Then the lesson says "The lesson is done."
      And the page is pictured as "lesson-done"
      When she resets the lesson, warned that "The keys of this one are lost."
      Then the lesson says "Step 1 of 4"
      And the page shows 3 stopped turtles
      And the browser has reported nothing and asked no other host
      When a teacher opens a room and its page
      And "Ada <b>" joins as the page says, and asks "Why does nobody lead?"
      Then the seats show "Ada <b>"
      And the seats show "first-cluster"
      And the seats show "Why does nobody lead?"
      And the page is pictured as "room"
      When the teacher answers "Count the voters."
      Then no hand is up
      And the learner reads "Count the voters." above her lesson

  Rule: Every deed is foretold, and what follows is seen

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
      And the old leader is shown as stopped, and its log as not known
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
      And the page is pictured as "partition"
      When she presses "Heal" and confirms
      Then 0 links are shown as cut
      And the page shows 5 healthy turtles, one of which leads

    Scenario: A follower is hindered, healed and made the leader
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

  Rule: Time can stand, and go on message by message

    Scenario: An election is followed by hand
      Given a lab of 5 turtles is shown in a browser
      When she chooses the leader
      And she lets time go by hand
      Then a message that she loses is held no more
      When she presses "Kill" and confirms
      Then the old leader is shown as stopped, and its log as not known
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

  Rule: What users write stays text, and the page stays at home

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

  Rule: The picture finds its way back

    Scenario: labctl view is started anew
      Given a lab of 5 turtles is shown in a browser
      When labctl view ends
      Then the page turns grey and says since when it has no news
      And the page is pictured as "lost"
      When somebody types "labctl ctl put meanwhile much"
      And labctl view starts again
      Then the page is live again by itself
      And the latest keys show "meanwhile much"
      And the page shows 5 healthy turtles, one of which leads

  Rule: Members come and go

    @uses-up-its-lab
    Scenario: One turtle is removed, and another is added
      Given a lab of 5 turtles is shown in a browser
      When she chooses a follower
      Then "Remove" makes it "not a member"
      And the page shows 4 healthy turtles, one of which leads
      When she has "Add a turtle" done
      Then the page shows 5 healthy turtles, one of which leads
      And the browser has reported nothing and asked no other host
