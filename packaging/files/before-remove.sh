#!/bin/sh
# $1 is 0 on removal and 1 on upgrade.
if [ "$1" -eq 0 ]; then
    if [ -d /run/systemd/system ]; then systemctl --no-reload disable --now turtled.service; fi
    /usr/lib/turtled/bin/account remove
fi
