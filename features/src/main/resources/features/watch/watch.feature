Feature: Watches
  A watch delivers every change once and in order, or reports that it cannot.

  Rule: A watch survives node failures

    Scenario: The leader is killed while Ada watches
      Given a healthy lab of 3 turtles
      And Ada watches everything under "news/"
      When Bob puts 20 keys under "news/"
      And the leader is killed
      And Bob puts 20 keys under "news/later/"
      Then within 15 seconds Ada has received every put under "news/", once and in order

    Scenario: The turtle that serves Ada is killed
      Given a healthy lab of 3 turtles
      And Ada watches everything under "tales/" at turtle1
      When Bob puts 20 keys under "tales/"
      And turtle1 is killed
      And Bob puts 20 keys under "tales/later/"
      Then within 15 seconds Ada has received every put under "tales/", once and in order

  Rule: A watch can start at a past revision

    Scenario: A watch begins in the past
      Given a healthy lab of 3 turtles
      And Bob has put 10 keys under "past/"
      When Ada watches everything under "past/" from the start of the scenario
      Then within 10 seconds Ada has received every put under "past/", once and in order

  Rule: A watch from a compacted revision fails

    Scenario: A watch begins before the oldest revision that is kept
      Given a healthy lab of 3 turtles
      And Bob has put 10 keys under "old/"
      And the history is compacted
      When Ada watches everything under "old/" from the start of the scenario
      Then within 10 seconds the watch of Ada fails because of compaction
