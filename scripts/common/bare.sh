# shellcheck shell=bash
# A bare Debian in the folder $system, to try things as a new user would. It needs root. Sourced, never run.

# install_bare_system SUITE: unless it is there. It gets its packages as this machine does.
install_bare_system() {
  local suite=$1 mirror
  # shellcheck disable=SC2016  # the format is apt's, not the shell's
  mirror=$(apt-get indextargets --format '$(SITE) $(CODENAME)' 'Created-By: Packages' |
    awk '($2 == "bookworm" || $2 == "trixie") && !found++ {print $1}')
  if [[ ! -f ${system:?}/etc/debian_version ]]; then
    say "installing a bare Debian $suite into $system"
    debootstrap --variant=minbase "$suite" "$system" "${mirror:-http://deb.debian.org/debian}" >"$system.log" 2>&1 ||
      die 2 "debootstrap failed, see $system.log"
    rm -f "$system.log"
  fi
  cp /etc/apt/apt.conf.d/* "$system/etc/apt/apt.conf.d/" 2>/dev/null || true
  cp /etc/resolv.conf /etc/hosts "$system/etc/" 2>/dev/null || true
  cp -r /etc/ssl/certs "$system/etc/ssl/" 2>/dev/null || true
}

# inside COMMAND...: with a /proc, terminals and shared memory, as a real system has. They go with the command.
# If $compiler_cache names a folder, ccache there uses it.
inside() {
  # shellcheck disable=SC2016  # the inner shell expands them
  unshare --mount --pid --fork --mount-proc="$system/proc" bash -ec '
    [[ ! $1 ]] || mount --bind --mkdir "$1" "$2/root/.cache/ccache"
    exec chroot "${@:2}"' - "${compiler_cache:-}" "$system" \
    env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8 bash -c '
      mount -t tmpfs shared /dev/shm && mount -t devpts -o newinstance,ptmxmode=666 terminals /dev/pts && "$@"; exit' - "$@"
}
