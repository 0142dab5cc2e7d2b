# shellcheck shell=bash
# Set-up: the packages of packages.txt by apt, dnf or Homebrew, and what downloads.txt has where they lack a library.
# Sourced by lib.sh. macOS has bash 3.2, so there is no mapfile here, and an empty array is never expanded there.

# apt, dnf or brew; none: the system has another one. RAFTARIUM_PACKAGES names it instead.
package_manager() {
  if [[ ${RAFTARIUM_PACKAGES:-} ]]; then
    echo "$RAFTARIUM_PACKAGES"
  elif [[ $(uname) == Darwin ]]; then
    echo brew
  elif command -v dnf >/dev/null && [[ ! -f /etc/debian_version ]]; then
    echo dnf
  elif command -v dpkg-query >/dev/null; then
    echo apt
  else
    echo none
  fi
}

# Reads lines of packages.txt, and prints this system's names of them, each once.
names_here() {
  awk -v manager="$(package_manager)" '
    { name = manager == "dnf" ? $3 : manager == "brew" ? $4 : $2 }
    name != "-" && !seen[name]++ { print name }'
}

# The packages of the named group and of those that it needs, one a line.
packages_of() {
  local groups
  case $1 in
    run) groups='run' ;;
    package) groups='run|package' ;;
    quick) groups='run|quick' ;;
    test) groups='run|package|quick|test' ;;
    ci) groups='run|package|quick|test|ci' ;;
    web) groups='run|web' ;;
    release) groups='run|web|release' ;;
    office) groups='run|package|quick|test|ci|office' ;;
    wine) groups='run|package|quick|test|ci|wine' ;;
  esac
  grep -E "^($groups) " "${root:?}/scripts/packages.txt" | names_here
}

# Those of the arguments that are installed, one a line.
installed_of() {
  local package
  case $(package_manager) in
    apt)
      # It fails when it does not know a package; its list is still complete for the others.
      # shellcheck disable=SC2016  # the format is dpkg-query's, not the shell's
      { dpkg-query -W -f='${db:Status-Status} ${Package}\n' "$@" 2>/dev/null || true; } | sed -n 's/^installed //p'
      ;;
    dnf) for package; do if rpm -q --whatprovides "$package" >/dev/null; then echo "$package"; fi; done ;;
    brew) brew list -1 ;;
  esac
}

# Those of the group that are not installed, one a line.
missing_packages() {
  local wanted
  wanted=$(packages_of "$1" | sort)
  # shellcheck disable=SC2086  # one word for each package
  comm -13 <(installed_of $wanted | sort -u) - <<<"$wanted"
}

# install_command PACKAGE...: what a person types.
install_command() {
  case $(package_manager) in
    apt) echo "sudo apt-get install --no-install-recommends $*" ;;
    dnf) echo "sudo dnf install $*" ;;
    brew) echo "brew install $*" ;;
    *) echo "your system's packages of these (the names are Debian's): $*" ;;
  esac
}

# command_for APT_NAME...: the same for libraries that the build has not found. "imgui" is a newer one than the system's.
command_for() {
  local wanted name names='' commands=''
  for wanted; do
    name=$(awk -v wanted="$wanted" '$1 != "#" && $2 == wanted' "$root/scripts/packages.txt" | names_here)
    if [[ $wanted == libimgui-dev && $(package_manager) != apt ]]; then name=; fi
    if [[ $name ]]; then
      [[ "$names " == *" $name "* ]] || names+=" $name"
    else
      case $wanted in
        *imgui*) commands+=" && scripts/setup imgui" ;;
        libstb-dev) commands+=" && scripts/setup stb" ;;
        libqrcodegencpp-dev) commands+=" && scripts/setup qr-code-generator" ;;
        *) commands+=" && xcode-select --install" ;; # the rest comes with macOS
      esac
    fi
  done
  # shellcheck disable=SC2086  # one word for each package
  if [[ $names ]]; then echo "$(install_command $names)$commands"; else echo "${commands# && }"; fi
}

# Sets as_root to what a command needs in front of it. Ends with 2 where nobody may install PACKAGE...
become_root() {
  as_root=(env)
  [[ $EUID == 0 ]] && return 0
  # Ask for a password only where somebody can type one.
  if command -v sudo >/dev/null && { sudo -n true 2>/dev/null || [[ -t 0 ]]; }; then
    as_root=(sudo)
  else
    say "These packages are missing, and only root may install them:"
    say "  $(install_command "$@")"
    die 2 "Then start this again."
  fi
}

install_packages() {
  local manager
  manager=$(package_manager)
  [[ $manager == brew ]] || become_root "$@"
  say "Installing $# packages: $*"
  case $manager in
    apt)
      say "If another program holds apt's lock, this waits for it."
      local -a install=(install -y --no-install-recommends "$@")
      # With package lists that are older than the mirror the first try fails; the second has fresh ones.
      if ! compgen -G '/var/lib/apt/lists/*_Packages*' >/dev/null || ! apt_get "${install[@]}"; then
        apt_get update || die 2 "apt-get update failed; is there a network?"
        apt_get "${install[@]}" || die 2 "apt-get could not install: $* (Debian 12 and 13 have them all)"
      fi
      ;;
    dnf) "${as_root[@]}" dnf install -y "$@" >&2 || die 2 "dnf could not install: $* (the names are Fedora's)" ;;
    brew) brew install "$@" >&2 || die 2 "brew could not install: $*" ;;
  esac
}

# Installs fonts one by one, and goes on if that fails: the program then uses other fonts. Homebrew, for
# one, refuses a font that the user has installed by hand.
install_fonts() {
  local font
  for font; do
    (install_packages "$font") || say "The font $font was not installed. It is optional, so set-up continues."
  done
}

# Installs what the group lacks. Ends with 2 where it may not.
ensure_packages() {
  local group=$1 manager missing fonts
  [[ ${RAFTARIUM_SKIP_SETUP:-} ]] && return 0
  manager=$(package_manager)
  if [[ $manager != apt && $group != run && $group != quick && $group != test ]]; then
    die 2 "This needs Debian's packages (the group '$group' of scripts/packages.txt)."
  elif [[ $manager == brew ]] && ! command -v brew >/dev/null; then
    die 2 "On macOS the libraries come from Homebrew. Install it first (brew.sh tells how), then start this again."
  elif [[ $manager == none ]]; then
    say "This system has no apt, dnf or Homebrew. The build will name the libraries that are missing."
  else
    missing=$(missing_packages "$group")
    [[ $manager != apt || ! $missing ]] || refuse_cmake_of_apt
    fonts=$(grep -E '^fonts?-|-fonts$' <<<"$missing" || true)
    missing=$(grep -vE '^fonts?-|-fonts$' <<<"$missing" || true)
    # shellcheck disable=SC2086  # one word for each package
    [[ ! $missing ]] || install_packages $missing
    # shellcheck disable=SC2086  # one word for each package
    [[ ! $fonts ]] || install_fonts $fonts
  fi
  ensure_toolchain
  if [[ $manager != apt ]] && ! pkg-config --atleast-version=1.86 imgui 2>/dev/null; then ensure_download imgui; fi
  if [[ $manager == brew ]]; then ensure_download stb; fi
  if [[ $manager != apt ]]; then ensure_download qr-code-generator; fi
}

sha256_of() {
  if command -v sha256sum >/dev/null; then sha256sum <"$1"; else shasum -a 256 <"$1"; fi | cut -d' ' -f1
}

# ensure_download NAME [ARCHIVE]: unpacks a library of downloads.txt to build/sources/NAME, unless it is there.
# ARCHIVE is a copy of the download, for a machine without a network. Ends with 2 if the hash is not the pinned one.
ensure_download() {
  local name=$1 archive=${2:-} hash address
  local folder=$root/build/sources/$name
  read -r _ hash address < <(grep "^$name " "$root/scripts/downloads.txt")
  [[ -f $folder/.sha256 && $(<"$folder/.sha256") == "$hash" ]] && return 0
  [[ ! $archive || -f $archive ]] || die 2 "There is no file $archive."
  rm -rf "$folder.new"
  mkdir -p "$folder.new/files"
  if [[ ! $archive ]]; then
    archive=$folder.new/archive
    say "This system has no package of $name. Downloading $address"
    curl --fail --location --progress-bar --output "$archive" "$address" >&2 ||
      die 2 "The download failed. Fetch that file in another way, then run: scripts/setup $name FILE"
  fi
  if [[ $(sha256_of "$archive") != "$hash" ]]; then
    rm -rf "$folder.new"
    die 2 "The archive of $name is not the expected one: its SHA-256 is not $hash. Nothing was unpacked."
  fi
  tar -xzf "$archive" -C "$folder.new/files" --strip-components 1
  echo "$hash" >"$folder.new/files/.sha256"
  rm -rf "$folder"
  mv "$folder.new/files" "$folder"
  rm -rf "$folder.new"
}

# Installs what the npm package and the type checks need in build/node_modules. npm checks each archive against the registry's hash.
# Ends with 2 if they cannot be had.
ensure_npm_packages() {
  local wanted='ws@8.23.4 typescript@7.1.2 @types/node@26.6.13 @types/ws@8.18.2' mark=$root/build/node_modules/.wanted
  ensure_node
  [[ -f $mark && $(<"$mark") == "$wanted" ]] && return 0
  rm -rf "$root/build/node_modules"
  mkdir -p "$root/build"
  # shellcheck disable=SC2086  # one word for each package
  npm install --silent --no-save --ignore-scripts --prefix "$root/build" $wanted || die 2 "npm could not fetch $wanted; is there a network?"
  echo "$wanted" >"$mark"
}

# apt-get, but it waits while another program holds one of apt's locks, as a fresh Debian's own updates do in its
# first minutes. Ends with 2 if that takes too long. Uses as_root of become_root.
apt_get() {
  local patience=${RAFTARIUM_APT_WAIT:-900} began=$SECONDS log status
  local left=$patience
  log=$(mktemp)
  while true; do
    status=0
    "${as_root[@]}" env LC_ALL=C DEBIAN_FRONTEND=noninteractive \
      apt-get -q -o "DPkg::Lock::Timeout=$left" "$@" 2>&1 | tee "$log" >&2 || status=$?
    if ((status == 0)) || ! grep -qE '^E: (Could not get lock|.*is another process using it)' "$log"; then break; fi
    left=$((patience - (SECONDS - began)))
    if ((left <= 0)); then
      rm -f "$log"
      die 2 "Another program still holds apt's lock after $patience seconds. Start this again when it has finished."
    fi
    # The option waits for dpkg's lock, but not for those of the package lists and of the downloads.
    say "Another program holds apt's lock. Waiting for it, at most $left seconds more; Ctrl+C cancels."
    sleep 5
  done
  rm -f "$log"
  return "$status"
}
