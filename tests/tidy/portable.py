"""What Linux has and macOS lacks: such calls stand in `os` alone, and such commands in no script of the README's two commands.

The same holds for the calls of std::filesystem that corrupt a path on a network share of Windows.
"""

import re

from sources import Problem, code_only, files, read

SYSTEM_CALLS = "app/support/os/"
CALLS = re.compile(
    r"\b(pipe2|accept4|memfd_create|fdatasync|posix_fallocate|fallocate|ppoll|prctl|eventfd|inotify_init1?|epoll_create1?)\s*\("
    r"|\b(SOCK_CLOEXEC|SOCK_NONBLOCK|MSG_NOSIGNAL|O_TMPFILE|F_OFD_\w+|st_[acm]tim|ru_maxrss)\b")
NAMES = re.compile(r'"(/proc/|xdg-open")')
CORRUPTING = re.compile(r"\b(generic_(u8|w)?string|lexically_normal|current_path|(weakly_)?canonical|is_absolute|is_relative)\s*\("
                        r"|(?<!os::)\babsolute\s*\(|\b(fs|filesystem)::(relative|proximate)\s*\(")
SCRIPTS = ("scripts/run", "scripts/test", "scripts/build", "scripts/setup", "scripts/common/lib.sh", "scripts/common/packages.sh")
# macOS has bash 3.2, and no nproc.
COMMANDS = re.compile(r"\b(mapfile|readarray|declare -A|local -A)\b|\$\(nproc\)|\$\{\w+(,,|\^\^)")


def check(root):
    problems = []
    outside = [path for path in files(root, ".h", ".cc", below=("raft", "kv", "storage", "app"))
               if not path.startswith((SYSTEM_CALLS, "storage/database_locks_posix.cc"))]
    for path in outside:
        text = read(root, path)
        for number, (code, line) in enumerate(zip(code_only(text).split("\n"), text.split("\n")), 1):
            if code.startswith('extern '):  # defines the call for WebAssembly
                continue
            if match := CALLS.search(code) or NAMES.search(line):
                problems.append(Problem(path, number, f"{match.group()} is not portable: use {SYSTEM_CALLS}"))
    for path in outside + files(root, ".h", ".cc", below=(SYSTEM_CALLS + "windows",)):
        for number, code in enumerate(code_only(read(root, path)).split("\n"), 1):
            if match := CORRUPTING.search(code):
                problems.append(Problem(path, number, f"{match.group()}) gets a network share of Windows wrong: use app/support/os/paths.h"))
    for path in set(SCRIPTS) & set(files(root)):
        for number, line in enumerate(read(root, path).split("\n"), 1):
            if not line.lstrip().startswith("#") and (match := COMMANDS.search(line)):
                problems.append(Problem(path, number, f"macOS has no {match.group()}"))
    return problems
