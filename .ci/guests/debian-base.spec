# Lets dnf install our RPMs on Debian: the capabilities that Debian's own packages provide.
Name: debian-base
Version: 13
Release: 1
Summary: What the root has already
License: Apache-2.0
BuildArch: noarch
Provides: /bin/sh coreutils shadow-utils systemd
%description
%{summary}
%files
