@in-a-browser @only-local @only-turtled @uses-up-its-lab
Feature: Raft on the projector
  A learner moves single messages on a stage that shows what they do, and can go back.

  Background:
    Given no lab is up, and the view is open in a browser
    And the window has 1366 by 650 pixels

  Scenario: Figure 8, with two wrong moves, an undo and a retry
    When she picks "earlier-term" from the list
    Then it starts
    When she answers "turtle3"
    And she presses "Next"
    Then the lesson says "Step 2 of"
    When she presses "All controls"
    And she presses "Normal"
    Then the page says "This ends the step"
    When she presses "Cancel"
    And she presses "All controls"
    And she delivers "AppendEntries from turtle1 to turtle2"
    And she delivers "AppendEntries accepted from turtle2"
    Then the lesson says "This step is done."
    And the stage announces "“report” is on a majority, but not committed"
    When she delivers "AppendEntries from turtle1 to turtle2"
    And she presses "Next"
    Then the lesson says "it will never vote for turtle3"
    When she undoes her last move
    Then the lesson says "Step 2 of"
    And the lesson says "This step is done."
    When she presses "Next"
    Then the lesson says "Step 3 of"
    When she delivers all messages until the stage announces "commits “report”"
    Then the lesson says "This step cannot be completed any more"
    When she presses "Retry"
    And she confirms for the lesson
    And she presses "no"
    And she clicks on turtle1
    And she has "Kill" done
    And she clicks on turtle3
    And she has "Time out now" done
    And she delivers all messages until the stage announces "turtle2 overwrites"
    Then the stage announces "“report” of term 2 at index 9 with a no-op of term 3"
    And the log of turtle1 shows "report"
    And the lesson says "You were wrong."
    And she sees without scrolling: the announcement, the overwritten entry, the explanation
    And axe-core finds nothing serious
    And the page is pictured as "stage"
    When the window has 1920 by 1080 pixels
    And she presses "Big screen"
    Then she sees without scrolling: the announcement, the logs, the explanation
    And the page is pictured as "stage-large"
    And the browser has reported nothing and asked no other host

  Scenario: A challenge is solved, stopped by its rule, and taken home
    When she picks "lost-write" from the list
    Then it starts
    And the page says "UNSAFE: the election restriction is turned off"
    And the page says "put order paid (waiting)"
    When she delivers "AppendEntries from turtle1 to turtle3"
    And she delivers "AppendEntries accepted from turtle3"
    And she goes back to before "AppendEntries from turtle1 to turtle3"
    Then the page says "put order paid (waiting)"
    When she delivers "AppendEntries from turtle1 to turtle2"
    And she delivers "AppendEntries accepted from turtle2"
    Then the stage announces "turtle1 commits “order”"
    And the stage announces "put order paid at turtle1 returns OK"
    And she delivers "commit from turtle1 to turtle2"
    And axe-core finds nothing serious
    When she clicks on turtle1
    And she has "Kill" done
    And she clicks on turtle3
    And she has "Time out now" done
    And she delivers all messages until the stage announces "Violated! At index 9"
    Then the page is pictured as "challenge"
    When she presses "Next"
    Then the stage announces "turtle2 refuses the PreVote of turtle3"
    And the page says "its own last entry (index 9, term 2) is newer"
    And the page does not say "UNSAFE"
    And the page is pictured as "rule-on"
    When she answers "the last entries of both logs"
    And she exports the run, and opens the file with networking off
    Then "Forward" leads to "The rule stops move"
    And "Back" leads to "Violated!"
    And the page says "UNSAFE"
    And the replay has asked for nothing, and reported no error
    And axe-core finds nothing serious
    And the page is pictured as "replay"
