package turtlelab.features.operator;

/** The things that people do to a lab. */
enum Mishap {
    ADD_WITH_WRONG_URL,
    ADD_WITHOUT_START,
    REMOVE_MEMBER,
    WIPE_DATA,
    COPY_DATA,
    RESTORE_ONE,
    RESTORE_ALL,
    ENABLE_AUTH,
    FILL_QUOTA,
    FORGET_FAULT,
    KILL_NODE,
    INTERRUPT_ADD,
    INTERRUPT_REPLACE,
    REBOOT
}
