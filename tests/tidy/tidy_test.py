#!/usr/bin/env python3
"""Sees every check of the tree fail on a bad example, and pass on a good one."""

import re
import tempfile
import unittest
from pathlib import Path

import cited
import contents
import determinism
import layers
import length
import links
import listed
import literals
import literature
import manual
import mistakes
import names
import pasted
import places
import portable
import steps
import walk
import words
from sources import code_only

CATALOG = "app/support/words/zh.po"


def po_of(table):
    """The .po file for lines of English, each with a tab and its Chinese in the next line."""
    entries = "".join(f'\nmsgid "{english}"\nmsgstr "{chinese}"\n' for english, chinese in re.findall(r"(.*)\n\t(.*)", table))
    return 'msgid ""\nmsgstr "Content-Type: text/plain; charset=UTF-8\\n"\n' + entries


class TreeTest(unittest.TestCase):
    """Each test writes a small tree and runs a check on it."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name)

    def write(self, path, text):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text, encoding="utf-8")

    def messages(self, module, files):
        for path, text in files.items():
            self.write(path, text)
        return [str(problem) for problem in module.check(self.root)]

    def assert_bad(self, module, path, text, place, words):
        """Exactly one problem, at `place`, that names `words`."""
        found = self.messages(module, {path: text})
        self.assertEqual(len(found), 1, found)
        self.assertTrue(found[0].startswith(place + ":"), found[0])
        self.assertIn(words, found[0])
        (self.root / path).unlink()

    def assert_good(self, module, path, text):
        self.assertEqual(self.messages(module, {path: text}), [])
        (self.root / path).unlink()


class OneName(TreeTest):
    def test_a_second_name_is_found(self):
        for text, name in [("It is durable", "stored"), ("its noop", "no-op"), ("entry 4·2", "4:2"), ("A property is broken", "violated")]:
            self.assert_bad(words, CATALOG, po_of(f"{text}\n\t文\n"), CATALOG + ":4", name)
        self.assert_good(words, CATALOG, po_of("vote-not-durable is on\n\t文\n"))

    def test_a_former_name_is_found(self):
        self.assert_bad(names, CATALOG, po_of("Leave demo mode\n\t文\n"), CATALOG + ":4", "class picture")
        self.assert_bad(names, "lessons/zh/a.md", "网线断了\n", "lessons/zh/a.md:1", "link")
        self.assert_bad(names, "docs/a.md", "Open a playlist.\n", "docs/a.md:1", "lecture")
        self.assert_good(names, "docs/a.md", "Open `monday.playlist`, [a lecture](b.md#a-playlist).\n")


class Literals(TreeTest):
    def test_a_panel_has_few_numbers_and_a_drawing_any(self):
        pages = literals.WINDOW + "/features/watch/pages/"
        seven = "f(1, 2.5f, 0x3, 4, 5, 6, 7);\n" + 'g("{1} of 2", n3);  // 8\n' * 99
        self.assert_good(literals, pages + "a.cc", seven)
        self.assert_bad(literals, pages + "a.cc", "f(0);" + seven, pages + "a.cc:1", "8 numbers in 100 lines")
        self.assert_good(literals, pages + "drawings/a.cc", "f(0);" + seven)


class Portable(TreeTest):
    def test_calls_of_linux_stand_in_os(self):
        self.assert_good(portable, "app/support/os/files.cc", "int a = ::fdatasync(file);\n")
        self.assert_good(portable, "app/simulation/session/a.cc", "int a = os::sync_data(file);  // not fdatasync()\n")
        self.assert_bad(portable, "app/simulation/session/a.cc", "\nint a = ::pipe2(ends, 0);\n", "app/simulation/session/a.cc:2", "pipe2")
        self.assert_bad(portable, "storage/a.cc", 'auto a = "/proc/self/exe";\n', "storage/a.cc:1", "/proc/")

    def test_calls_that_corrupt_a_path_on_a_share(self):
        self.assert_good(portable, "storage/a.cc", "auto a = os::absolute(os::text_of(path));\n")
        for call in ("path.generic_string()", "fs::absolute(path)", "absolute(path)", "fs::current_path() / path",
                     "fs::weakly_canonical(path)", "path.lexically_normal()", "path.is_absolute()"):
            self.assert_bad(portable, "app/support/os/windows/a.cc", f"auto a = {call};\n", "app/support/os/windows/a.cc:1", "app/support/os/paths.h")

    def test_the_two_commands_run_in_an_old_bash(self):
        self.assert_good(portable, "scripts/fuzz", "mapfile -t a\n")
        self.assert_bad(portable, "scripts/common/lib.sh", "mapfile -t a\n", "scripts/common/lib.sh:1", "mapfile")


class Contents(TreeTest):
    def test_the_order_the_size_and_the_version(self):
        good = {contents.CONTENTS: "- [A](a.md)\n", "README.md": "x\n" * 120, "docs/a.md": "# A\n",
                "CHANGELOG.md": "## Unreleased\n\n### When you upgrade\n\n## 0.4.0\n\n### When you upgrade\n",
                "CMakeLists.txt": "project(raftarium VERSION 0.4.0)\n"}
        self.assertEqual(self.messages(contents, good), [])
        for path, text, expected in (("README.md", "x\n" * 121, "121 lines"), ("README.md", "`raftarium-0.3.0-macos.dmg`\n", "version 0.3.0"),
                                     ("CMakeLists.txt", "project(raftarium VERSION 0.5.0)\n", "version 0.4.0"),
                                     ("CHANGELOG.md", "## 0.4.0\n\n- New\n", "upgrade"), ("CHANGELOG.md", "## Unreleased\n\n- New\n", "upgrade"),
                                     ("docs/b.md", "# B\n", "does not list")):
            self.assertIn(expected, " ".join(self.messages(contents, {**good, path: text})))


class Literature(TreeTest):
    def test_a_section_of_which_nobody_says_what_it_says(self):
        self.write(literature.PAGE, "| paper | |\n|---|---|\n| §5.2 | elections |\n| figure 2 | |\n\n"
                                    "| thesis | |\n|---|---|\n| §3.4, §3.5 | the same |\n")
        self.assert_good(literature, "lessons/a.md", "**Sources:** Raft paper §5.2. Thesis §3.4, §3.5.\n")
        self.assert_good(literature, "lessons/zh/a.md", "**出处**：Raft 论文 §5.2。博士论文 §3.4。\n")
        self.assert_bad(literature, "lessons/a.md", "x\nThesis §5.2 says it.\n", "lessons/a.md:2", "§5.2 of the thesis")
        self.assert_bad(literature, "lessons/a.md", "Paper, figure 2.\n", "lessons/a.md:1", "figure 2 of the paper")
        self.assert_bad(literature, "lessons/zh/a.md", "论文 §5.2、图 8。\n", "lessons/zh/a.md:1", "figure 8 of the paper")


class Cited(TreeTest):
    def test_a_test_that_is_not_there(self):
        self.write("tests/a_test.cc", "TEST(VoteTest, IsGranted) {\n}\n")
        self.assert_good(cited, "docs/a.md", "As `VoteTest.IsGranted` and `a.cc` show.\n")
        self.assert_bad(cited, "docs/a.md", "x\nAs `VoteTest.IsRefused` shows.\n", "docs/a.md:2", "VoteTest.IsRefused")

    def test_a_member_that_is_not_there(self):
        self.write("raft/raft.h", "class Raft {\n  void tick();\n};\n")
        self.assert_good(cited, "docs/a.md", "`Raft::tick` and `raft::Raft::tick()` are one.\n")
        self.assert_bad(cited, "docs/a.md", "x\n`Raft::tock`\n", "docs/a.md:2", "Raft::tock")


class Links(TreeTest):
    """Pages and headings that are linked, files that pages name, pages that any file names."""

    def setUp(self):
        super().setUp()
        self.write("docs/b.md", "# B\n\n## What `--state` is\n\n```\n# no heading\n```\n")
        self.write("raft/raft.cc", "// docs/b.md says why.\n")

    def test_each_way_to_nowhere(self):
        for line, expected in [("[b](c.md)", "c.md"), ("[b](b.md#b) [b](b.md#a)", "#a"), ("[here](#there)", "#there"),
                            ("![a picture](b.png)", "b.png"), ("[b](b.md#no-heading)", "#no-heading"),
                            ("`raft/draft.cc`", "raft/draft.cc"), ("See docs/c.md.", "docs/c.md")]:
            with self.subTest(line=line):
                self.assert_bad(links, "docs/a.md", f"x\n{line}\n", "docs/a.md:2", expected)
        self.assert_bad(links, "raft/a.h", "// docs/gone.md\n", "raft/a.h:1", "docs/gone.md")

    def test_good_ones(self):
        self.assert_good(links, "docs/a.md", "# A\n[b](b.md), [state](b.md#what---state-is), [a](#a), `raft/raft.cc`, `raft/NAME.cc`\n"
                                             "`![what it shows](…)` [web](https://example.org/x)\n```\n[no](link)\n```\n")


class Pasted(TreeTest):
    def found(self, language, line):
        return " ".join(self.messages(pasted, {"README.md": f"Text\n```{language}\n{line}\n```\n"}))

    def test_an_explanation_is_a_comment(self):
        self.assertEqual(self.found("sh", "scripts/run  # builds (slowly),  and opens\necho 'a  b'"), "")
        self.assertEqual(self.found("sh", "scripts/run  builds it"), "README.md:3: begin the explanation with #")
        self.assertIn("bash cannot read", self.found("sh", "scripts/run (slowly)"))

    def test_commands_need_a_language(self):
        self.assertIn("mark this block", self.found("", "raftarium run a.scenario"))
        self.assertEqual(self.found("console", "$ raftarium run a\nFAILS  (one)") + self.found("", "put x 1"), "")


class Manual(TreeTest):
    """Commands, options, scripts, keys and texts of the window that a page names."""

    def setUp(self):
        super().setUp()
        self.write("app/front_ends/cli/options.cc", """
constexpr std::array kWindowOptions = {
    OptionSpec{"--at", "POS", "where to stand"},
};
constexpr std::array kRunOptions = {
    OptionSpec{"--seed", "S", "use this"},
    OptionSpec{
        "--record", "OUT", "keep the run"},
};
constexpr std::array kCommands = {
    CommandSpec{"", "[FILE]", "open the window", "raftarium a", kWindowOptions, 0, 1, window_command},
    CommandSpec{"run", "FILE", "play", "raftarium run a", kRunOptions, 1, 1, run_command},
    CommandSpec{"lesson list", "", "list", "raftarium lesson list", {}, 0, 0, lesson_list_command},
};
""")
        self.write("app/front_ends/window/shell/actions.cc", """
    {action::kOpen, Menu::kFile, 10, "Open…", "Ctrl+O", 'O', true, "Open a file", "",
     OnWindow{.act = open}},
    {action::kCrash, Menu::kNone, 0, "Crash the chosen node", "C", 'C', false, "It crashes", "",
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Crash it"), tr_later("Crash {1}")}, .command = crash}, kBehindLine},
""")
        self.write("app/support/words/zh.po", po_of("File\n\t文件\nOpen…\n\t打开…\nCheck now\n\t现在检查\nWrite {1} through it\n\t由它写 {1}\n"))
        self.write("scripts/seeds", "#!/bin/sh\n# --compare N\n")

    def test_each_thing_that_is_not_there(self):
        for line, expected in [
                ("`raftarium walk FILE`", "no command walk"), ("`raftarium run FILE --sed 3`", "no option --sed"),
                ("`raftarium FILE --seed 3`", "no option --seed"), ("`run --at 3`", "no option --at"),
                ("`--nothing`", "--nothing"), ("`scripts/sees`", "no scripts/sees"), ("`scripts/seeds --comp 3`", "no option --comp"),
                ("**File > Close**", "File > Close"), ("**Ctrl+K**", "Ctrl+K"), ("**Check later**", "Check later"),
                ("**File > Open…** (**Ctrl+P**)", "Ctrl+P"), ("| **Crash it** | **Ctrl+O** |", "the key of Crash it is C")]:
            with self.subTest(line=line):
                found = self.messages(manual, {"docs/a.md": f"x\n{line}\n"})
                self.assertTrue(found and found[0].startswith("docs/a.md:2:"), found)
                self.assertIn(expected, " ".join(found))
        self.assert_bad(manual, "docs/a.md", "```\nraftarium run a --sed 3      it is --seed\n```\n", "docs/a.md:2", "--sed")

    def test_good_ones(self):
        self.assert_good(manual, "docs/a.md", """
`raftarium run FILE --seed 3`, `raftarium FILE --at end`, `raftarium lesson list --help`, `--record`, `scripts/seeds --compare 2`
**File > Open…** (**Ctrl+O**), **文件 > 打开…**, **Crash it** | **C**, **Check now**, **Write x=1 through it**, **Tab**
**A head of a paragraph.** `**no bold**`
```
raftarium run FILE --record OUT      --not an option
```
```scenario
raftarium walk
```
""")

    def test_a_table_that_has_moved(self):
        self.assert_bad(manual, "app/front_ends/window/shell/actions.cc", "\n", "app/front_ends/window/shell/actions.cc:1", "no table")
        row = """    {action::kOpen, Menu::kFile, 10, "Open…", "Ctrl+O", 'O', true, "Open a file", "", OnWindow{open}},\n"""
        self.assert_bad(manual, "app/front_ends/window/shell/actions.cc", "\n" + row,
                        "app/front_ends/window/shell/actions.cc:2", "cannot read this action")


class Layers(TreeTest):
    def test_an_include_against_the_arrows(self):
        for path, name in [
                ("raft/a.cc", "kv/server.h"), ("raft/a.cc", "app/simulation/cluster/view.h"), ("kv/a.h", "storage/sim_disk.h"),
                ("storage/a.cc", "app/simulation/cluster/cluster.h"), ("app/simulation/cluster/a.cc", "app/simulation/checks/check.h"),
                ("app/simulation/scenario/a.cc", "app/simulation/session/session.h"),
                ("app/simulation/checks/a.cc", "app/simulation/scenario/parser.h"),
                ("app/teaching/lesson/a.cc", "app/front_ends/window/window.h"), ("app/pictures/scene/a.cc", "app/simulation/session/session.h"),
                ("app/export/a.cc", "app/front_ends/window/window.h"), ("app/front_ends/window/a.cc", "app/front_ends/cli/main.h"),
                ("app/simulation/session/a.cc", "app/checking/readers/json_lines.h"),
                ("app/support/words/a.h", "app/simulation/cluster/fact.h"),
                ("app/explaining/why/a.cc", "app/addons/own_raft/trace_run/trace_run.h"),
                ("app/front_ends/window/shell/a.cc", "app/addons/room/host/host.h"), ("app/absent/room/a.cc", "app/addons/room/host/host.h"),
                ("app/addons/room/window/a.cc", "app/addons/own_raft/window/own_cores.h"),
                ("app/addons/room/window/a.cc", "app/front_ends/window/shell/panels.h"),
                ("raft/a.cc", "tests/raft/cluster.h")]:
            with self.subTest(path=path, name=name):
                self.assert_bad(layers, path, f'// x\n#include "{name}"\n', f"{path}:2", name)

    def test_the_analysis_has_no_words_and_no_judge_uses_it(self):
        for path, name in [("app/simulation/analysis/a.cc", "app/support/words/phrase.h"),
                           ("app/simulation/analysis/a.cc", "app/pictures/desk_picture/desk_ring.h"),
                           ("app/simulation/checks/a.cc", "app/simulation/analysis/reach.h"),
                           ("tests/claims/a.cc", "app/simulation/analysis/reach.h")]:
            with self.subTest(path=path, name=name):
                self.assert_bad(layers, path, f'#include "{name}"\n', f"{path}:1", "must not")

    def test_a_second_answer_or_a_decision_by_text(self):
        path = "app/teaching/story/a.cc"
        for code, advice in [('one.fact.text.find("read=local")', "typed"), ('fact.text == "heal"', "typed"),
                             ('line.starts_with("mistake ")', "typed"), ('node.reason.starts_with("its disk")', "typed"),
                             ("voters.size() / 2 + 1", "majority.h"), ("out.here > out.of / 2", "majority.h"),
                             ("!one->cut && !one->held", "reach.h"), ("node.committed->at(index)", "entries.h"),
                             ("sent.at + view.config.client_timeout", "clients.h")]:
            with self.subTest(code=code):
                self.assert_bad(layers, path, f"return {code};\n", f"{path}:1", advice)

    def test_only_the_presenter_fills_the_input_of_a_scene(self):
        self.assert_bad(layers, "app/front_ends/pages/a.cc", "picture::DeskPanel panel;\n", "app/front_ends/pages/a.cc:1", "pictures.h")
        self.assert_good(layers, "app/presenting/for_desk/logs.cc", "picture::DeskPanel panel;\n")

    def test_the_windows_folders_have_an_order(self):
        for low, high in (("widgets/a.h", "state/a.h"), ("common/a.h", "features/watch/a.h"),
                          ("features/watch/a.h", "features/step/pages/a.h"), ("features/story/a.h", "shell/a.h"),
                          ("app.h", "platform/a.h")):
            low, high = f"app/front_ends/window/{low}", f"app/front_ends/window/{high}"
            self.assert_bad(layers, low, f'#include "{high}"\n', f"{low}:1", high)
            self.assert_good(layers, high, f'#include "{low}"\n')

    def test_app_and_the_features_know_each_other_only_through_the_interface(self):
        app, story = "app/front_ends/window/app.h", "app/front_ends/window/features/story/a.h"
        self.assert_bad(layers, app, f'#include "{story}"\n', f"{app}:1", "App must not see features")
        self.assert_bad(layers, story, f'#include "{app}"\n', f"{story}:1", "features must not see App")
        self.assert_bad(layers, story, '#include "app/front_ends/window/features/step/a.h"\n', f"{story}:1", "does not build on step")
        rows = "constexpr auto kRows = std::to_array<ActionInfo>({});\n"
        self.assert_bad(layers, app, rows, f"{app}:1", "folder of a feature")
        self.assert_good(layers, story, rows)

    def test_observers_see_values_not_the_cluster(self):
        for path in ("app/simulation/checks/a.cc", "app/pictures/scene/a.cc"):
            self.assert_bad(layers, path, '#include "app/simulation/cluster/cluster.h"\n', f"{path}:1", "app/simulation/cluster/cluster.h")
            self.assert_good(layers, path, '#include "app/simulation/cluster/view.h"\n')

    def test_the_command_line_sees_only_the_door_of_the_window(self):
        self.assert_bad(layers, "app/front_ends/cli/a.cc", '#include "app/front_ends/window/panels/ring.h"\n', "app/front_ends/cli/a.cc:1", "ring.h")
        self.assert_good(layers, "app/front_ends/cli/a.cc", '#include "app/front_ends/window/window.h"\n')

    def test_libraries_have_one_owner(self):
        for path, name in [("app/front_ends/cli/a.cc", "imgui.h"), ("app/pictures/scene/a.cc", "backends/imgui_impl_glfw.h"),
                           ("app/export/a.cc", "GLFW/glfw3.h"), ("app/pictures/scene/a.h", "glad/gl.h"),
                           ("app/simulation/cluster/a.cc", "sqlite3.h"), ("raft/a.cc", "gtest/gtest.h")]:
            with self.subTest(path=path, name=name):
                self.assert_bad(layers, path, f"#include <{name}>\n", f"{path}:1", name)
        self.assert_good(layers, "app/front_ends/window/a.cc", "#include <imgui.h>\n#include <GLFW/glfw3.h>\n")
        self.assert_good(layers, "storage/a.cc", "#include <sqlite3.h>\n")

    def test_paths_start_at_the_root(self):
        self.assert_bad(layers, "app/simulation/cluster/a.cc", '#include "view.h"\n', "app/simulation/cluster/a.cc:1", "view.h")
        self.assert_bad(layers, "app/simulation/cluster/a.cc", '#include "../sim/view.h"\n', "app/simulation/cluster/a.cc:1", "root")

    def test_a_folder_that_the_picture_does_not_know(self):
        self.assert_bad(layers, "app/misc/a.cc", "\n", "app/misc/a.cc:1", "app/misc")

    def test_good_ones(self):
        for path, name in [("kv/a.cc", "raft/types.h"), ("storage/a.cc", "kv/store.h"), ("app/simulation/cluster/a.cc", "storage/sim_disk.h"),
                           ("app/simulation/session/a.cc", "app/simulation/scenario/parser.h"),
                           ("app/export/a.cc", "app/pictures/scene/display_list.h"),
                           ("tests/ui/a_test.cc", "app/simulation/cluster/cluster.h"), ("app/front_ends/cli/a.cc", "app/checking/fuzz/fuzz.h")]:
            with self.subTest(path=path, name=name):
                self.assert_good(layers, path, f'#include "{name}"\n')
        self.assert_good(layers, "raft/a.cc", '#include <cstdint>\n// #include "kv/server.h"\n')

    def test_a_header_of_one_system_outside_os(self):
        self.assert_bad(layers, "raft/a.cc", "#include <sys/stat.h>\n", "raft/a.cc:1", "sys/stat.h")
        self.assert_good(layers, "app/support/os/posix/a.cc", "#include <sys/stat.h>\n")


class Listed(TreeTest):
    def test_a_source_that_no_list_names(self):
        self.write("raft/CMakeLists.txt", "raftarium_library(raft a.cc\n  b.cc)  # c.cc is gone\n")
        self.write("raft/a.cc", "")
        self.write("raft/b.cc", "")
        self.assertEqual(listed.check(self.root), [])
        self.assert_bad(listed, "raft/c.cc", "", "raft/c.cc:1", "no CMakeLists.txt")

    def test_a_list_of_a_folder_above(self):
        self.write("app/front_ends/window/CMakeLists.txt", "raftarium_library(ui window.cc panels/ring.cc)\n")
        self.write("app/front_ends/window/panels/ring.cc", "")
        self.assertEqual(listed.check(self.root), [])
        self.assert_bad(listed, "app/front_ends/window/shell/window.cc", "", "app/front_ends/window/shell/window.cc:1", "no CMakeLists.txt")

    def test_generated_files_are_left_alone(self):
        self.assert_good(listed, "build/dev/generated/x.pb.cc", "")


class Determinism(TreeTest):
    def test_each_forbidden_thing(self):
        for line in [
                "#include <random>", "#include <chrono>", "#include <thread>", "#include <mutex>",
                "#include <unordered_map>", "#include <unordered_set>", "#include <locale>", "#include <cmath>",
                "#include <cctype>", "#include <sstream>", "#include <coroutine>", "#include <ranges>",
                "int x = rand();", "int x = std::rand();", "std::random_device d;", "auto t = time(nullptr);",
                "auto t = std::time(0);", "auto t = std::chrono::steady_clock::now();", "std::unordered_map<int, int> m;",
                "double x = 0;", "float f(int);", "std::locale l;", "thread_local int x;", "std::hash<int> h;",
                "const char* home = std::getenv(\"HOME\");", "std::ranges::sort(v);"]:
            with self.subTest(line=line):
                self.assert_bad(determinism, "raft/a.cc", f"\n{line}\n", "raft/a.cc:2", ":")

    def test_each_folder(self):
        for folder in determinism.FOLDERS:
            self.assert_bad(determinism, f"{folder}/a.h", "double x;\n", f"{folder}/a.h:1", "floating point")
        for folder in ("app/simulation/session", "app/front_ends/window", "app/front_ends/cli", "tests/raft"):
            self.assert_good(determinism, f"{folder}/a.h", "double x;\n#include <chrono>\n")

    def test_what_a_browser_lacks_is_nowhere_in_the_program(self):
        self.assert_bad(determinism, "app/front_ends/window/a.cc", "std::ranges::sort(v);\n", "app/front_ends/window/a.cc:1", "browser")
        self.assert_good(determinism, "tests/ui/a.cc", "std::ranges::sort(v);\n")

    def test_comments_and_text_are_no_code(self):
        self.assert_good(determinism, "kv/a.cc",
                         '// double\n/* float\n double */ const char* s = "double rand()"; auto r = R"(double)";\n')

    def test_words_that_only_look_alike(self):
        self.assert_good(determinism, "kv/a.cc",
                         "doubled(x); Time time() const; view.time(); random_stream.below(3); runtime(0); int brand(int);\n")

    def test_an_exception_needs_a_reason(self):
        self.assert_good(determinism, "storage/a.cc", "int f(double*);  // tidy: allow double (SQLite's signature)\n")
        self.assert_bad(determinism, "storage/a.cc", "int f(double*);  // tidy: allow double\n", "storage/a.cc:1", "double")
        self.assert_bad(determinism, "storage/a.cc", "int f(double*);  // tidy: allow rand (another thing)\n",
                        "storage/a.cc:1", "double")

    def test_two_draws_in_one_expression(self):
        self.assert_bad(determinism, "app/simulation/cluster/a.cc", "int f() {\n  return g(rng.below(3),\n           rng.below(4));\n}\n",
                        "app/simulation/cluster/a.cc:2", "two random draws")
        self.assert_bad(determinism, "app/simulation/cluster/a.cc", "x = rng_.between(1, 2) + streams.rng(3).next();\n",
                        "app/simulation/cluster/a.cc:1", "two random draws")
        self.assert_good(determinism, "app/simulation/cluster/a.cc", "auto a = rng.below(3);\nauto b = rng.below(4);\n")
        self.assert_good(determinism, "app/simulation/cluster/a.cc", "progress.next(1); f(it.next(), it.next());\n")


class Places(TreeTest):
    def test_each_forbidden_thing(self):
        for line, words in [
                ("see /home/kim/raft", "/home/kim"), ("cd /root/x", "/root/x"), ("in /Users/kim", "/Users/kim"),
                ("/work/x", "/work/x"), ("https://packages.some-host.net/x", "packages.some-host.net"),
                ("https://user:secret@other-host.net", "other-host.net"), ("10.20.30.40", "10.20.30.40"),
                ("pypi.some-host.net/simple", "pypi.some-host.net"), ("build.corp:8080", "build.corp")]:
            with self.subTest(line=line):
                self.assert_bad(places, "docs/a.md", f"\n\n{line}\n", "docs/a.md:3", words)

    def test_good_ones(self):
        self.assert_good(places, "docs/a.md",
                         "https://raft.github.io/raft.pdf, /usr/share/fonts, ~/home/x, 127.0.0.1, version 3.21.12\n"
                         "$HOME/work/x; src/root/a; (https://github.com/etcd-io/raft).\n")


class Length(TreeTest):
    def test_one_line_too_many(self):
        self.assert_good(length, "raft/a.cc", "x\n" * 800)
        self.assert_bad(length, "raft/a.cc", "x\n" * 801, "raft/a.cc:801", "801 lines")
        self.assert_bad(length, "scripts/run", "x\n" * 900, "scripts/run:801", "900 lines")
        self.assert_good(length, "docs/a.md", "x\n" * 900)

    def test_functions(self):
        body = "  x();\n" * 98
        for head in ("void App::draw(int x) {", "App::App(int x) : x_{x}, y_(1) {", "template <class T>\nT f() {",
                     "std::string f(\n    int x) {", "static bool operator==(const A& a, const A& b) {"):
            with self.subTest(head=head):
                lines = head.count("\n")
                text = f"// a\nnamespace ui {{\n\n{head}\n{body[lines * 7:]}}}\n\nint g() {{ return 1; }}\n}}  // namespace ui\n"
                self.assert_good(length, "app/a.cc", text)
                self.assert_bad(length, "app/a.cc", text.replace("  x();", "  if (x) {\n  }", 1), "app/a.cc:4", "101 lines")
        inner = "class A {\n public:\n  int b = 0;\n  void f() {\n" + "    x();\n" * 99 + "  }\n};\n"
        self.assert_bad(length, "app/a.cc", inner, "app/a.cc:4", "f() has 101 lines")
        self.assert_good(length, "app/a.cc", "constexpr int kTable[] = {\n" + "    f(1),\n" * 200 + "};\n")


class Steps(TreeTest):
    HEAD = "---\ntitle: T\ngoal: G\nminutes: 1\n---\n\n## One\n\n"

    def test_a_question_counts_with_its_options_and_a_comment(self):
        option = "- [ ] " + "o " * 40 + "| " + "c " * 60 + "| holds: leader n1\n"
        text = self.HEAD + "p " * 400 + "\n\n```predict\nQ: Why?\n" + option * 4 + "```\n"
        self.assert_bad(steps, "lessons/01-x.md", text, "lessons/01-x.md:4", "it says 1 minutes, and takes 3.6")
        self.assert_good(steps, "lessons/01-x.md", text.replace("minutes: 1", "minutes: 4"))

    def test_code_that_is_cut(self):
        self.assert_bad(steps, "lessons/01-x.md", f"{self.HEAD}```go\nshort\n{'x' * 41}\n```\n", "lessons/01-x.md:11", "cuts code")
        self.assert_good(steps, "lessons/01-x.md", f"{self.HEAD}```raft\nput x {'x' * 60}\n```\n")
        self.assert_good(steps, "lessons/01-x.md", f"{self.HEAD}```slider\n{{n}}\n\nput x {'x' * 60}\n{'w ' * 400}\n```\n")

    def test_minutes(self):
        self.assert_bad(steps, "lessons/01-x.md", self.HEAD.replace("minutes: 1", "minutes: 2") + "x\n", "lessons/01-x.md:4",
                        "it says 2 minutes, and takes 0.2")
        words = "\n\n## More\n\n".join(["w " * 90] * 6)
        self.assert_bad(steps, "lessons/01-x.md", self.HEAD + words, "lessons/01-x.md:4", "it says 1 minutes, and takes 4.0")
        self.write("lessons/02-y.md", self.HEAD + "x\n")
        self.assert_bad(steps, "lessons/zh/02-y.md", self.HEAD.replace("minutes: 1", "minutes: 9") + "x\n",
                        "lessons/zh/02-y.md:4", "it says 9 minutes, and in English 1")

    def test_good_ones(self):
        folded = "```hint\n" + "x\n" * 60 + "```\n\n```raft\n" + "tick\n" * 60 + "```\n"
        self.assert_good(steps, "lessons/01-x.md", self.HEAD + folded + "\n\n".join(["x" * 47] * 15))
        self.assert_good(steps, "lessons/README.md", "x\n" * 100)


class Walk(TreeTest):
    def problems(self, line):
        table = {f"{walk.TABLES}/core_rules.cc": "{OF_CORE(kLogOlder), kAlways},\n"}
        return self.messages(walk, {**table, **dict.fromkeys(walk.WALK, "\n"), walk.WALK[0]: line + "\n"})

    def test_a_rule_or_a_sentence(self):
        for line in ("if (one.rule == AnyRule(raft::Rule::kLogOlder)) go();", "using enum decisions::WorldRule;",
                     'return name == "log-older";', 'return phrase("it is late");'):
            self.assertEqual(len(self.problems(line)), 1, line)

    def test_what_it_may_do(self):
        for line in ("return one.rule == other.rule;", "reach(kLog);  // no phrase() and no Rule here"):
            self.assertEqual(self.problems(line), [], line)


class Mistakes(TreeTest):
    def problems(self, body):
        shown = {mistakes.SHOWN: "set(shown\n  raft/raft.cc)\n"}
        return self.messages(mistakes, {**shown, "raft/raft.cc": f"void f() {{\n{body}\n  go();\n}}\n"})

    def test_a_model_number(self):
        for line in ("// Before model 8, it waits.", "if (config_.rules >= 7) go();", "x = kModelVersion;", "f(node_->rules());"):
            self.assertEqual(len(self.problems("  " + line)), 1, line)

    def test_what_step_can_fold(self):
        for body in ("if (wrong(Mistake::kA)) return;", "if (wrong(Mistake::kA) && (a || b))\n    return a || b;",
                     "if (wrong(node, Mistake::kA)) {\n    a();\n  }"):
            self.assertEqual(self.problems("  " + body), [], body)

    def test_what_it_cannot(self):
        for body in ("if (!wrong(Mistake::kA)) return;", "bool a = b && wrong(Mistake::kA);", "if (wrong(Mistake::kA) || a) return;",
                     "if (wrong(Mistake::kA) && a || b) return;", "if (wrong(Mistake::kA)) {\n    a();\n  } else {\n    b();\n  }",
                     "if (wrong(Mistake::kA) && wrong(Mistake::kB)) return;"):
            self.assertEqual(len(self.problems("  " + body)), 1, body)


class CodeOnly(unittest.TestCase):
    def test_lines_keep_their_numbers(self):
        text = 'a /* b\nc */ d "e // f" g // h\n#include "raft/x.h" // why\n\'"\' i'
        self.assertEqual([line.split() for line in code_only(text).split("\n")],
                         [["a"], ["d", "g"], ["#include", '"raft/x.h"'], ["i"]])


class Words(TreeTest):
    """A text of the window has its Chinese, with the same places for figures."""

    def found(self, source, table):
        return self.messages(words, {"app/front_ends/window/shell/a.cc": source + "\nvoid draw(PanelContext& c);",
                                     "app/support/words/zh.po": po_of(table)})

    def test_every_text_has_its_chinese(self):
        self.assertEqual(self.found('f(tr("Cut off {1}", name));\n', "Cut off {1}\n\t隔离 {1}\n"), [])
        missing = self.found('f(tr("Cut off {1}", name));\nf(tr(one ? "{1} key" : "{1} keys", n));\n', "{1} key\n\t{1} 个键\n")
        self.assertEqual(len(missing), 2, missing)
        self.assertTrue(missing[0].startswith("app/front_ends/window/shell/a.cc:1:"), missing[0])
        self.assertIn("{1} keys", missing[1])

    def test_texts_of_several_lines_are_one(self):
        self.assertEqual(self.found('f(tr("What is "\n  "here"));\n', "What is here\n\t这是什么\n"), [])

    def test_texts_kept_for_later_count(self):
        self.assertIn("Later", self.found('f(tr_later("Later"));\n', "")[0])

    def test_sentences_and_reasons_to_halt_need_chinese_wherever_they_are_made(self):
        for path, source in (("app/simulation/checks/a.cc", 'f(phrase("{1} is lost", m));\n'),
                             ("raft/a.cc", 'return halt("it is lost");\n')):
            with self.subTest(path=path):
                found = self.messages(words, {path: source, "app/support/words/zh.po": po_of("")})
                self.assertIn("is lost", "".join(one for one in found if one.startswith(path)))

    def test_nobody_decides_by_a_sentence(self):
        found = self.found('if (told.what.english().find("is lost") == 0) return;\n', "")
        self.assertTrue(any("decides by a sentence" in message for message in found), found)
        self.assertEqual(self.found("draw(told.what.text());\n", ""), [])

    def test_places_agree(self):
        for chinese in ("{1} 个", "{1} {2} {3}", "没有"):
            with self.subTest(chinese=chinese):
                found = self.found("", "{1} of {2}\n\t" + chinese + "\n")
                self.assertEqual(len(found), 1, found)
                self.assertTrue(found[0].startswith("app/support/words/zh.po:4:"), found[0])

    def test_a_damaged_file_an_empty_entry_and_a_guess_are_found(self):
        self.assertIn("duplicate", self.found("", "one\n\t一\none\n\t二\n")[0])
        self.assertIn("no Chinese", self.found('f(tr("one"));\n', "one\n\t\n")[0])
        guess = po_of("one\n\t一\n").replace('msgid "one"', '#, fuzzy\nmsgid "one"')
        self.assertIn("no Chinese", self.messages(words, {"app/a.cc": 'f(tr("one"));\n', "app/support/words/zh.po": guess})[0])

    def test_an_addon_has_its_own_file_and_need_not_repeat_the_programs(self):
        tree = {"app/addons/room/a.cc": 'f(tr("one"), tr("two"));\n', "app/support/words/zh.po": po_of("one\n\t一\n")}
        self.assertEqual(self.messages(words, {**tree, "app/addons/room/zh.po": po_of("two\n\t二\n")}), [])
        self.assertIn("for: two", self.messages(words, {**tree, "app/addons/room/zh.po": po_of("")})[0])

    def test_panels_draw_no_sentence_past_tr(self):
        self.assertEqual(self.found('s.list().text(x, y, "put x 1", mono);\n', ""), [])
        bare = self.found('s.list().text(x, y, "Nothing here", style);\n', "")
        self.assertEqual(len(bare), 1, bare)
        self.assertIn("past tr()", bare[0])


if __name__ == "__main__":
    unittest.main()
