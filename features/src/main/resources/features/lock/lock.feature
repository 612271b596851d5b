Feature: Locks
  A lock has at most one holder, and is released when its holder crashes.

  Rule: A request for a held lock waits

    Scenario: The holder releases it
      Given a healthy lab of 3 turtles
      And Ada holds the lock "press"
      When Bob requests the lock "press"
      Then for 2 seconds Bob does not acquire the lock
      When Ada releases the lock
      Then within 10 seconds Bob holds the lock

  Rule: A waiter acquires the lock when the holder's lease expires

    Scenario: The holder crashes
      Given a healthy lab of 3 turtles
      And Ada holds the lock "oven" with a TTL of 10 seconds
      When Bob requests the lock "oven"
      And Ada crashes
      Then within 20 seconds Bob holds the lock

  Rule: A lock survives an election

    Scenario: The leader is killed while one holds the lock and one waits
      Given a healthy lab of 3 turtles
      And Ada holds the lock "kiln"
      And Bob waits for the lock "kiln"
      When the leader is killed
      Then for 3 seconds Bob does not acquire the lock
      When Ada releases the lock
      Then within 20 seconds Bob holds the lock
