"""#include lines against the picture of the layers: which folder may see which."""

import re

import one_answer
from sources import Problem, code_only, files, read

# The folders of `app` by group. A folder is known by its last name.
GROUPS = {
    "support": ("os", "characters", "files", "words"),
    "simulation": ("models", "own_core", "cluster", "analysis", "teller", "checks", "scenario", "decisions", "session"),
    "checking": ("readers", "interact", "explore", "experiment", "fuzz", "drawn", "file_kinds"),
    "teaching": ("lesson", "progress", "puzzle", "exercises", "story", "story_cards", "own_lecture"),
    "pictures": ("scene", "signs", "log_table", "desk_picture", "class_picture", "log_drawings"),
    "explaining": ("explain", "node_page", "why", "step", "script"),
    "front_ends": ("window", "pages", "bench", "cli", "web", "node"),
}
LIBRARIES_OF_USERS = ("raft", "kv", "storage")
CORE = (*LIBRARIES_OF_USERS, "os")
PATH = {name: name for name in LIBRARIES_OF_USERS} | {name: f"app/{group}/{name}" for group, names in GROUPS.items() for name in names}
PATH |= {name: f"app/{name}" for name in ("presenting", "export")}

CLUSTER = (*CORE, "characters", "models", "own_core", "cluster")
TELLER = (*CLUSTER, "analysis", "words", "teller")
SIMULATION = (*TELLER, "files", "checks", "scenario", "decisions", "session")
SESSION = (*SIMULATION, "readers", "experiment")
EXPLAIN = (*SESSION, "explain", "node_page")
DESK_PICTURE = ("scene", "signs", "log_table", "desk_picture")
PRESENTING = (*EXPLAIN, "drawn", "lesson", *DESK_PICTURE, "class_picture", "log_drawings", "why", "step", "exercises", "story", "presenting")
WINDOW = (*PRESENTING, "export", "explore", "script", "progress", "puzzle", "file_kinds", "story_cards", "own_lecture", "window")
# Each folder sees itself and these.
SEES = {
    "raft": (),
    "kv": ("raft",),
    "os": ("raft",),
    "storage": ("raft", "kv"),
    "characters": (),
    "files": ("raft", "os", "characters", "words"),
    "models": ("raft",),
    "interact": ("raft", "characters", "models"),
    "own_core": ("raft", "kv", "os", "characters"),
    "cluster": (*CORE, "models", "own_core", "words"),
    "analysis": ("raft", "kv", "cluster"),
    "words": ("raft", "characters"),
    "teller": TELLER,
    # A fault in the analysis must not hide a violation.
    "checks": (*CLUSTER, "words", "teller"),
    "readers": (*TELLER, "checks"),
    "scenario": (*TELLER, "checks"),
    "decisions": (*TELLER, "scenario"),
    "session": SIMULATION,
    "experiment": SIMULATION,
    "bench": (*SIMULATION, "experiment"),
    "fuzz": SESSION,
    "explore": (*SESSION, "interact"),
    "drawn": (*TELLER, "checks", "scenario"),
    "lesson": SESSION,
    "progress": (*SESSION, "lesson"),
    "puzzle": (*SESSION, "explore", "lesson"),
    "scene": TELLER,
    "signs": (*TELLER, "scene"),
    "desk_picture": (*TELLER, "scene", "signs"),
    "log_table": (*TELLER, "scene", "signs"),
    "class_picture": (*TELLER, "scene", "signs", "log_table"),
    # It makes the inputs of pictures, such as the marks on the tape.
    "explain": (*SESSION, *DESK_PICTURE),
    "node_page": (*SESSION, "explain"),
    "why": (*EXPLAIN, "drawn"),
    "step": EXPLAIN,
    "script": (*EXPLAIN, "drawn", "why", "step"),
    "file_kinds": (*SESSION, "drawn"),
    "log_drawings": (*TELLER, "drawn", "exercises", *DESK_PICTURE),
    "story_cards": (*SESSION, "lesson", "story", "presenting"),
    "own_lecture": PRESENTING,
    "exercises": (*SESSION, "drawn", "lesson", *DESK_PICTURE, "explain", "step"),
    "story": PRESENTING,
    "presenting": tuple(name for name in PRESENTING if name != "story"),
    "export": PRESENTING,
    "window": WINDOW,
    "pages": (*PRESENTING, "explore", "progress", "puzzle", "export"),
    "web": (*WINDOW, "pages"),
    "cli": (*WINDOW, "pages", "bench", "interact", "fuzz"),
    "node": (*SESSION, "lesson", "progress", "window", "cli"),
}
MAY_SEE = {PATH[name]: {PATH[other] for other in others} for name, others in SEES.items()}

# Each folder of an add-on sees these folders of the program, and the earlier folders of its own add-on. Nothing else sees an add-on.
ADDONS = {
    "own_raft": {"process": (*CLUSTER, "words"), "small_cases": (*CLUSTER, "words"), "core_check": SESSION,
                 "trace_checks": SEES["checks"] + ("checks",), "readers": (*TELLER, "checks", "readers", "file_kinds"),
                 "trace_run": EXPLAIN, "explaining": (*EXPLAIN, "drawn", "why", "step", "script"),
                 "window": WINDOW, "cli": (*SEES["cli"], "cli")},
    "room": {"room": ("raft", "characters", "files"), **dict.fromkeys(("host", "wall", "network"), (*PRESENTING, "export")),
             "desk": (*PRESENTING, "export", "pages"), "window": WINDOW, "cli": (*SEES["cli"], "cli"), "web": (*SEES["cli"], "cli")},
}
for addon, folders in ADDONS.items():
    paths = [f"app/addons/{addon}/{name}" for name in folders]
    for place, others in enumerate(folders.values()):
        MAY_SEE[paths[place]] = {PATH[other] for other in others} | set(paths[:place])
# This folder stands in for the add-ons that are left out, at each place where the program calls them.
MAY_SEE["app/absent"] = MAY_SEE[PATH["cli"]] | {PATH["cli"]}

# Each of the window's folders sees itself and the earlier ones. "App" stands for the files beside them.
WINDOW_ORDER = ("widgets", "state", "common", "App", "features", "shell", "platform")
# The other features that each one may see. App and the folders before it see none, and no feature sees App.
BUILDS_ON = {
    "watch": (),
    "step": ("watch",),
    "own_raft": ("watch", "step"),
    "room": ("lessons", "lectures"),
    "lessons": ("watch", "step"),
    "draw_logs": ("watch", "lessons"),
    "story": ("watch", "lessons", "draw_logs"),
    "sharing": ("draw_logs", "story"),
    "lectures": ("watch", "lessons", "draw_logs", "story", "sharing"),
    "welcome": ("lessons", "draw_logs", "sharing", "lectures"),
}
# A feature's class, and its rows of actions and dialogs, belong into its own folder.
OWN_TO_FEATURES = re.compile(r"std::to_array<ActionInfo>|\bDialogInfo \w+\[\]|\bpublic Feature\b")

# These folders observe the simulation. They see its values, never the cluster that makes them.
VALUES_ONLY = {PATH[name] for name in ("analysis", "teller", "checks", "readers", *DESK_PICTURE)}
VALUES_ONLY |= {"app/addons/own_raft/trace_checks", "app/addons/own_raft/readers"}
SIM_VALUES = {f"{PATH['cluster']}/{name}" for name in (
    "chunked.h", "quick_map.h", "command.h", "compiled_once.h", "config.h", "digest.h", "earlier_requests.h", "fact.h", "fact_names.h",
    "named_message.h", "names.h", "time.h", "view.h")}

# The command line only asks the window to open, or for a picture.
DOORS = {(PATH[name], PATH["window"]): {PATH["window"] + "/window.h"} for name in ("cli", "node")}

SYSTEM_CALLS = (PATH["os"], "storage/database_locks_posix.cc", "storage/database_locks_windows.cc")
# Libraries that one part of the tree has to itself.
LIBRARIES = [
    (re.compile(r"(^|/)(imgui|imgui_internal|imgui_stdlib|imgui_freetype|imgui_impl_\w+|imconfig)\.h$"),
     "Dear ImGui", ("app/front_ends/window", "app/front_ends/web", "app/addons/own_raft/window", "app/addons/room/window", "tests/ui")),
    (re.compile(r"^GLFW/"), "GLFW", (PATH["os"], "app/front_ends/window", "tests/ui")),
    (re.compile(r"^(glad|KHR|GL)/"), "OpenGL", (PATH["os"], "app/front_ends/window", "tests/ui")),
    (re.compile(r"^(dbus/|fontconfig/|curl/|spawn\.h$|linux/|mach-o/|windows\.h$)"), "the system's own libraries", SYSTEM_CALLS),
    # Under Node.js, app/front_ends/node stands in for the system.
    (re.compile(r"^(sys/|arpa/|net(inet)?/|(unistd|fcntl|poll|netdb)\.h$)"), "POSIX", (*SYSTEM_CALLS, "app/front_ends/node", "tests")),
    (re.compile(r"^(microhttpd|qrcodegen)"), "the network", ("app/addons/room/network", "tests")),
    # These parse JSON. Everything is written with app/support/characters/json_writer.h.
    (re.compile(r"^nlohmann/"), "the JSON parser",
     ("app/checking/drawn/text", "app/checking/readers", "app/addons/own_raft/process", "app/addons/own_raft/readers",
      "app/addons/room/room", "app/simulation/own_core", "app/simulation/session", "tests")),
    (re.compile(r"^re2/"), "RE2", ("app/addons/own_raft/readers",)),
    (re.compile(r"^utf8"), "utfcpp", (PATH["characters"], PATH["files"])),
    (re.compile(r"^md4c"), "md4c", ("app/teaching/lesson",)),
    (re.compile(r"^sqlite3\.h$"), "SQLite", ("storage", "tests/storage", "tests/step", "tests/addons", "tests/bench")),
    (re.compile(r"^(gtest|gmock|rapidcheck)(/|\.h$)"), "a test library", ("tests",)),
]

# A front end that filled these itself could forget a mark.
SCENE_INPUT = re.compile(r"\bpicture::DeskPanel\b(?!::)")

INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]')


def folder_of(path):
    """The layer that a file belongs to: `app/simulation/cluster` of app/simulation/cluster/view.h, `raft` of raft/types.h."""
    parts = path.split("/")
    if parts[0] == "app":
        if "/".join(parts[:2]) in MAY_SEE:
            return "/".join(parts[:2])
        if parts[1] == "addons":
            return "/".join(parts[:4])
        return "/".join(parts[:3]) if len(parts) > 3 else None
    return parts[0] if len(parts) > 1 else None


def is_in(path, folders):
    return any(path == folder or path.startswith(folder + "/") for folder in folders)


def check_in_window(path: str, name: str) -> str | None:
    below = [file.removeprefix(PATH["window"] + "/").split("/") for file in (path, name)]
    if below[1] == ["window.h"]:  # it only declares what the command line may call
        return None
    source, target = (steps[0] if len(steps) > 1 else "App" for steps in below)
    for folder in (source, target):
        if folder not in WINDOW_ORDER:
            return f"the window's folder {folder} has no place in WINDOW_ORDER"
    if WINDOW_ORDER.index(target) > WINDOW_ORDER.index(source) or (target == "App" and source in ("features", "shell")):
        return f"in the window, {source} must not see {target}: {name}"
    if source == target == "features":
        user, used = below[0][1], below[1][1]
        if user != used and used not in BUILDS_ON.get(user, ()):
            return f"the feature {user} does not build on {used}: {name}"
    return None


def check_include(path, name):
    """What is wrong with file `path` including `name`, or None."""
    for pattern, library, owners in LIBRARIES:
        if pattern.search(name) and not is_in(path, owners):
            return f"only {' and '.join(owners)} may see {library}: {name}"
    source, target = folder_of(path), folder_of(name)
    if source == target == PATH["window"]:
        return check_in_window(path, name)
    if target == PATH["window"] and re.match(r"app/addons/\w+/window/", path):
        # An add-on's window is a feature, and its own folder has the row in BUILDS_ON.
        return check_in_window(f"{target}/features/{path.split('/')[2]}/{path.split('/')[-1]}", name)
    if source not in MAY_SEE or target is None or target == source:
        return None
    if target == "tests":
        return f"the program must not see the tests: {name}"
    if target not in MAY_SEE:
        # A system header such as sys/stat.h, or a folder that the picture does not know.
        return f"{target} has no place in the picture of layers" if target.startswith("app/") else None
    if target not in MAY_SEE[source]:
        return f"{source} must not see {target}: {name}"
    if source in VALUES_ONLY and target == "app/simulation/cluster" and name not in SIM_VALUES:
        return f"{source} sees only the values of app/simulation/cluster, not {name}"
    doors = DOORS.get((source, target))
    if doors and name not in doors:
        return f"{source} sees of {target} only {' '.join(sorted(doors))}, not {name}"
    return None


def check(root):
    problems = []
    for path in files(root, ".h", ".cc", below=("raft", "kv", "storage", "app", "tests")):
        problems += one_answer.problems_in(path, read(root, path))
        folder = folder_of(path)
        if path.startswith("app/") and folder not in MAY_SEE:
            problems.append(Problem(path, 1, f"folder {folder} has no place in the picture of layers"))
        for number, line in enumerate(code_only(read(root, path)).split("\n"), 1):
            if SCENE_INPUT.search(line) and path.startswith("app/") and path != "app/presenting/for_desk/logs.cc":
                problems.append(Problem(path, number, "draw ring and logs with app/presenting/pictures.h"))
            features = (PATH["window"] + "/features", PATH["window"] + "/shell", "app/addons", "app/absent")
            if OWN_TO_FEATURES.search(line) and not is_in(path, features):
                problems.append(Problem(path, number, "this belongs into the folder of a feature"))
            match = INCLUDE.match(line)
            if not match:
                continue
            quote, name = match.groups()
            if ".." in name.split("/"):
                problems.append(Problem(path, number, f"include paths start at the root: {name}"))
            elif quote == '"' and "/" not in name and not name.endswith(".pb.h"):  # those are generated
                problems.append(Problem(path, number, f'include paths start at the root: "{name}"'))
            elif message := check_include(path, name):
                problems.append(Problem(path, number, message))
    return problems
