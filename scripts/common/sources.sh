# shellcheck shell=bash
# Fetches what scripts/sources.txt pins, and the compilers for other systems. Sourced by lib.sh.

# fetch_from_debian PATH FILE: through apt and its mirror where there is one. An old release moves to the archive.
fetch_from_debian() {
  local mirror='' place
  if command -v apt-get >/dev/null; then
    # shellcheck disable=SC2016  # the format is apt's, not the shell's
    mirror=$(apt-get indextargets --format '$(REPO_URI) $(CODENAME)' 'Created-By: Packages' |
      awk '($2 == "bookworm" || $2 == "trixie") && !found++ {print $1}')
  fi
  for place in $mirror http://deb.debian.org/debian/ http://archive.debian.org/debian/; do
    if [[ -x /usr/lib/apt/apt-helper ]]; then
      /usr/lib/apt/apt-helper -qq -o "APT::Sandbox::User=$(id -un)" download-file "${place}pool/main/$1" "$2" >&2 && return 0
    else
      curl --fail --location --silent --show-error --output "$2" "${place}pool/main/$1" && return 0
    fi
  done
  return 1
}

# prepare_source NAME: makes in the current folder what the library's archive lacks.
prepare_source() {
  case $1 in
    re2)
      # Debian leaves out the tables that RE2 generates from Unicode's data. The module six would only download that data,
      # and a Mac lacks it. With -S, Python has no such modules here, either.
      cd re2 && perl -pi -e 's|^_UNICODE_DIR = .*|_UNICODE_DIR = "../../unicode-data/usr/share/unicode"|; s|^from six.*||' unicode.py &&
        perl make_perl_groups.pl >perl_groups.cc && python3 -BS make_unicode_casefold.py >unicode_casefold.cc &&
        python3 -BS make_unicode_groups.py >unicode_groups.cc
      ;;
    sqlite3)
      # sqlite3.c is the one file that everybody compiles. SQL that we never use would make the page larger. Both the parser's
      # generator and the compiler must know what is left out. A Mac's disk ignores case, so VERSION would replace <version>.
      local -a unused=(SQLITE_OMIT_{ALTERTABLE,ANALYZE,REINDEX,WINDOWFUNC})
      ./configure --disable-tcl --disable-shared CFLAGS=-O0 && make sqlite3.c "OPTS=$(printf -- '-D%s ' "${unused[@]}")" &&
        printf '#define %s 1\n' "${unused[@]}" | cat - sqlite3.c >smaller.c && mv smaller.c sqlite3.c && rm VERSION
      ;;
    mingw-w64) rm -rf mingw-w64-* ;; # only its notices are needed
    # A Mac without a graphics card, such as a virtual one, has only Apple's software renderer.
    glfw) perl -pi -e 's|addAttrib\(NSOpenGLPFAAccelerated\);|// Changed for Raftarium: a software renderer will do.|' src/nsgl_context.m ;;
  esac
}

# ensure_sources FOLDER NAME...: unpacks each to FOLDER/NAME, unless it is there. Ends with 2 if one cannot be had.
ensure_sources() {
  local sources=$1 name hash path folder recipe
  shift
  recipe=$(sed -n '/^prepare_source/,/^}/p' "${BASH_SOURCE[0]}" | cksum)
  mkdir -p "$sources"
  for name; do
    read -r _ hash path < <(grep "^$name " "${root:?}/scripts/sources.txt")
    folder=$sources/$name
    [[ -f $folder/.sha256 && $(<"$folder/.sha256") == "$hash $recipe" ]] && continue
    say "Fetching ${path##*/}"
    rm -rf "$folder" "$folder.archive"
    fetch_from_debian "$path" "$folder.archive" || die 2 "${path##*/} could not be fetched; is there a network?"
    [[ $(sha256_of "$folder.archive") == "$hash" ]] ||
      die 2 "The archive of $name is not the expected one: its SHA-256 is not $hash. Nothing was unpacked."
    mkdir "$folder"
    if [[ $path != *.deb ]]; then
      tar -xf "$folder.archive" -C "$folder" --strip-components 1
    elif command -v dpkg-deb >/dev/null; then
      dpkg-deb --extract "$folder.archive" "$folder"
    else
      ar p "$folder.archive" data.tar.xz | tar -xJf - -C "$folder"
    fi
    (cd "$folder" && prepare_source "$name") >"$folder.log" 2>&1 || die 2 "$name could not be prepared; see $folder.log"
    # With the archive's old dates, the objects of an earlier version would seem up to date.
    touch "$folder" && find "$folder" -type f -exec touch -r "$folder" {} +
    echo "$hash $recipe" >"$folder/.sha256"
  done
}

ensure_web_sources() {
  local sources=$root/build/web/sources
  ensure_sources "$sources" unicode-data imgui md4c protobuf qr-code-generator re2 sqlite3 stb zlib
  mkdir -p "$sources/headers"
  ln -sfn /usr/include/{xxhash.h,nlohmann,utf8} ../stb "$sources/headers/"
}

# What the downloads of all systems need, in build/pinned.
ensure_release_sources() {
  local sources=$root/build/pinned
  # shellcheck disable=SC2046  # one word for each name
  ensure_sources "$sources" unicode-data $(awk '$1 != "#" && $1 != "mingw-w64" {print $1}' "$root/scripts/sources.txt")
  mkdir -p "$sources/headers"
  ln -sfn ../xxhash/xxhash.h ../json/single_include/nlohmann ../utfcpp/source/utf8 ../stb "$sources/headers/"
}

# configure_microhttpd PRESET OPTION...: libmicrohttpd finds out for itself what a POSIX system has.
configure_microhttpd() {
  local folder=$root/build/$1/microhttpd
  shift
  [[ $folder/MHD_config.h -nt $root/build/pinned/libmicrohttpd/.sha256 ]] && return 0
  say "Configuring libmicrohttpd"
  rm -rf "$folder"
  mkdir -p "$folder"
  (cd "$folder" && "$root/build/pinned/libmicrohttpd/configure" "$@" --disable-{https,curl,doc,examples,nls} \
    --disable-{bauth,dauth,cookie,postprocessor,httpupgrade,shared}) >"$folder.log" 2>&1 ||
    die 2 "libmicrohttpd could not be configured; see $folder.log"
}

# ensure_conda NAME ARGUMENTS OF micromamba...: programs from conda-forge, in build/tools/NAME.
ensure_conda() {
  local folder=$root/build/tools/$1
  shift
  [[ -f $folder/.wanted && $(<"$folder/.wanted") == "$*" ]] && return 0
  command -v micromamba >/dev/null ||
    die 2 "This needs micromamba, which fetches a compiler from conda-forge. Install it first (mamba.readthedocs.io tells how)."
  say "Fetching from conda-forge: $*"
  rm -rf "$folder"
  micromamba create -y -q -p "$folder" --override-channels -c conda-forge "$@" >&2 || die 2 "micromamba could not install: $*"
  echo "$*" >"$folder/.wanted"
}

# use_from_conda PACKAGE VERSION: puts it first on the PATH. Skips the check if it cannot be fetched for lack of micromamba.
use_from_conda() {
  local folder=$root/build/tools/$1-$2
  [[ -f $folder/.wanted ]] || command -v micromamba >/dev/null || skip "This needs micromamba, which installs $1 $2 from conda-forge."
  ensure_conda "$1-$2" "$1=$2"
  PATH=$folder/bin:$PATH
}

# ensure_compiler windows|linux|macos: the last one only compiles sources, and cannot link a window.
ensure_compiler() {
  case $1 in
    windows) ensure_conda windows gxx_win-64=15.2.0 ;;
    linux) ensure_conda linux gxx_impl_linux-64=16.2.0 sysroot_linux-64=2.17 ;;
    macos) ensure_conda zig zig=0.15.2 ;;
  esac
}
