// The student's own source in Step: which lines are lit, and which files are read.
#include "app/explaining/step/own_lines.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/addons/own_raft/explaining/debugger_way.h"
#include "app/addons/own_raft/explaining/own_calls.h"
#include "app/addons/own_raft/explaining/source_folder.h"
#include "app/addons/own_raft/explaining/trace_answers.h"
#include "app/addons/own_raft/process/line_report.h"
#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/explaining/step/findings.h"
#include "app/simulation/session/link.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/files/scratch_folder.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"

namespace step {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

constexpr std::string_view kLagging =
    "nodes 3\nnetwork perfect\ncampaign n1\nuntil leader n1 and converged\ncut n1 n3\nput x 1\n"
    "tick 3\nheal\ntick 5\n";
constexpr std::string_view kGoesBack =
    "            progress.next = max(progress.match, m[\"index\"]) + 1\n"
    "            self.send_append(m[\"from\"])\n";
constexpr std::string_view kRefusal = "\"reject\":true";

// Returns the rows of a listing: "* " begins a lit line, and "> " a fold.
std::vector<std::string> rows_of(const std::vector<ListedLine>& lines) {
  std::vector<std::string> rows;
  for (const ListedLine& line : lines) {
    const std::string remark = line.remark.english();
    const std::string text =
        line.text.substr(std::min(line.text.find_first_not_of(' '), line.text.size()));
    if (line.kind == ListedLine::Kind::kFold) {
      rows.push_back("> " + remark);
    } else {
      rows.push_back((line.kind == ListedLine::Kind::kRan ? "* " : "") + text +
                     (remark.empty() ? "" : " <" + remark + ">"));
    }
  }
  return rows;
}

std::vector<std::string> unfolded_rows(const Listing& listing) {
  std::vector<std::string> rows = rows_of(listing.lines);
  for (const ListedLine& line : listing.lines) {
    for (const std::string& row : rows_of(line.folded)) rows.push_back(row);
  }
  return rows;
}

class OwnLinesTest : public testing::Test {
 protected:
  std::string path(const std::string& name) const { return folder_ + "/" + name; }
  void write(const std::string& name, std::string_view text) const {
    std::filesystem::create_directories(std::filesystem::path(path(name)).parent_path());
    ASSERT_TRUE(files::write_file(path(name), text));
  }
  // Writes my_raft.py with one change.
  void write_core(std::string_view right = "", std::string_view wrong = "",
                  const std::string& from = "raft.py") {
    std::string text = *files::read_file(in_source_tree("assets/cores/" + from), 1 << 20);
    ASSERT_NE(text.find(right), std::string::npos) << right;
    write("my_raft.py", text.replace(text.find(right), right.size(), wrong));
  }
  std::string command() const { return "python3 -S '" + path("my_raft.py") + "'"; }
  void play(std::string_view scenario) {
    session::RunOptions options;
    options.core = command();
    session_ = session::run_scenario_text(scenario, "test", options).session;
    ASSERT_TRUE(session_);
  }
  // Goes to the first event whose main call at the node has this text.
  void go_to_call(std::uint64_t node, std::string_view part) {
    CallFinder finder;
    ASSERT_TRUE(session_->seek(session::AtEvent{1}));
    for (;; session_->step_event()) {
      const Calls calls = *finder.latest(*session_, {node});
      if (!calls.empty() && main_call(calls).call.find(part) != std::string::npos) return;
      ASSERT_TRUE(session_->in_past()) << part;
    }
  }
  OwnLines lines(std::uint64_t node, std::size_t rows = 13) {
    return finder_.latest(*session_, {node}, folder_, rows);
  }
  OwnLines lines_of_trace(const std::string& source, const std::string& folder) {
    write(
        "out/t.jsonl",
        R"({"tick":1,"node":1,"kind":"send","term":1,"type":"vote","to":2,"message":1,"source":")" +
            source + "\"}\n");
    return latest_source(*explain::TraceRun::open(path("out/t.jsonl")), folder, 20);
  }

  files::ScratchFolder scratch_ = *files::ScratchFolder::make("own lines ");
  std::string folder_ = std::filesystem::canonical(scratch_.path()).generic_string();
  std::optional<session::Session> session_;
  LineFinder finder_;
};

TEST_F(OwnLinesTest, AtADifferenceTheDecidingFunctionComesFirstAndNoLitLineIsFolded) {
  const struct {
    const char *right, *wrong, *function;
  } mistakes[] = {{"[len(self.voters) // 2]", "[0]", "advance_commit"},
                  {"{self.id: self.last}", "{self.id: 0}", "advance_commit"},
                  {"> len(self.voters)", ">= len(self.voters)", "count_vote"},
                  {"progress.match = max(progress.match, m[\"index\"])", "progress.match = 9",
                   "handle_append_response"}};
  for (const auto& mistake : mistakes) {
    write_core(mistake.right, mistake.wrong);
    play("nodes 2\nnetwork perfect\ncampaign n1\ntick 30\n");
    const std::vector<check::Difference> all = session::differences_of(*session_);
    ASSERT_FALSE(all.empty()) << mistake.wrong;
    ASSERT_TRUE(session_->seek(session::AtEvent{all[0].at.events}));
    const Listing listing =
        LineFinder()
            .latest(*session_, all[0].node, folder_, 6, blame_of_latest(*session_, all))
            .listing;
    EXPECT_EQ(listing.functions.at(0).name, mistake.function) << mistake.wrong;
    EXPECT_THAT(rows_of(listing.lines), Contains(HasSubstr(mistake.wrong)));
    EXPECT_THAT(rows_of(listing.lines), Not(Contains(HasSubstr("also ran"))));
  }
  ASSERT_TRUE(session_->seek(session::AtEvent{1}));
  session_->note("a caption of the user");
  EXPECT_EQ(blame_of_latest(*session_, {}), Blame::kNone);
}

TEST_F(OwnLinesTest, ForAWrongTermTheLinesThatShouldHaveStoppedTheMessageAreShown) {
  write_core();
  play(kLagging);
  go_to_call(1, "\"msg_type\":6");
  const Listing listing = finder_.latest(*session_, {1}, folder_, 6, Blame::kTerm).listing;
  EXPECT_EQ(listing.functions.at(0).name, "step");
  EXPECT_THAT(rows_of(listing.lines), Contains("if m[\"msg_type\"] in RESPONSE:"));
}

TEST_F(OwnLinesTest, ARefusalOpensAtItsHandler) {
  write_core(kGoesBack, "");
  play(kLagging);
  go_to_call(1, kRefusal);
  const OwnLines found = lines(1);
  EXPECT_EQ(found.listing.file, "my_raft.py") << found.why.english();
  EXPECT_THAT(rows_of(found.listing.lines),
              ElementsAre("def step(self, message: Json) -> None:", "> 11 more lines ran here",
                          "* elif kind == Msg.APPEND_RESPONSE and from_follower:",
                          "* self.handle_append_response(m)",
                          "def handle_append_response(self, m: Json) -> None:",
                          "* progress = self.progress[m[\"from\"]]",
                          "* if m[\"reject\"]:", "* return <step() ended here>",
                          "progress.match = max(progress.match, m[\"index\"])",
                          "progress.next = max(progress.next, progress.match + 1)",
                          "self.advance_commit()", "> 4 more lines did not run"));
}

TEST_F(OwnLinesTest, DeeperFunctionsAreInAFoldOrHaveABlock) {
  write_core();
  play(kLagging);
  go_to_call(1, "\"msg_type\":4");
  const Listing tight = lines(1, 10).listing, roomy = lines(1, 60).listing;
  EXPECT_THAT(rows_of(tight.lines), Not(Contains("* self.commit = index")));
  EXPECT_THAT(rows_of(tight.lines).back(), HasSubstr("> also ran: advance_commit()"));
  EXPECT_THAT(unfolded_rows(tight), Contains("* self.commit = index"));
  EXPECT_THAT(rows_of(roomy.lines), Contains("* self.commit = index"));
}

TEST_F(OwnLinesTest, EachEventFitsItsRowsAndHasNothingOfTheFrame) {
  write_core();
  play(std::string(kLagging) + "crash n2\nrestart n2\ntransfer n3\ntick 4\n");
  const auto stored = [this] {
    EXPECT_TRUE(session_->save(path("a.raftrec")));
    return *files::read_file(path("a.raftrec"), 1 << 24) +
           session::link_fragment(session_->recording(), session_->position());
  };
  const std::string before = stored();
  std::size_t listed = 0;
  while (session_->position().events > 0 && session_->back()) {
    for (std::uint64_t node = 1; node <= 3; ++node) {
      const OwnLines found = lines(node);
      if (found.lack != NoLines::kHasLines) {
        EXPECT_THAT(found.why.english(), testing::AnyOf(HasSubstr("no call"), HasSubstr("Ready")));
        continue;
      }
      ++listed;
      EXPECT_LE(found.listing.lines.size(), 13U);
      for (const RanFunction& function : found.listing.functions)
        EXPECT_THAT((std::vector{"main", "carry_out", "run", "ready", "status"}),
                    Not(Contains(function.name)));
    }
  }
  EXPECT_GT(listed, 100U);
  ASSERT_TRUE(session_->seek(session::AtEnd{}));
  EXPECT_TRUE(stored() == before) << "neither lines nor source may enter the recording";
}

TEST_F(OwnLinesTest, ACallThatRaisesOpensWhereItDid) {
  write_core("            self.commit = index\n", "            self.commit = {}[index]\n");
  play("nodes 3\nnetwork perfect\ncampaign n1\ntick 8\n");
  go_to_call(1, "\"msg_type\":4");
  EXPECT_THAT(rows_of(lines(1).listing.lines),
              Contains("* self.commit = {}[index] <KeyError was raised here>"));
}

TEST_F(OwnLinesTest, TheSkeletonShowsTheRuleThatIsMissing) {
  write_core("", "", "skeleton.py");
  play("nodes 3\ncampaign n1\n");
  EXPECT_THAT(rows_of(lines(1).listing.lines), Contains(HasSubstr("* raise Refused(\"campaign()")));
}

TEST_F(OwnLinesTest, AnEditLightsNothingFalse) {
  write_core(kGoesBack, "");
  play(kLagging);
  go_to_call(1, kRefusal);
  const std::size_t head = lines(1).listing.functions.at(1).line;

  write_core(kGoesBack, "            # Two more\n            # lines.\n");
  const Listing moved = lines(1).listing;
  EXPECT_THAT(moved.functions.at(1).ran, ElementsAre(head + 1, head + 2, head + 5));
  EXPECT_THAT(moved.caption.english(), HasSubstr("Edited since"));

  for (const std::string_view edit : {kGoesBack, std::string_view("  (\n")}) {
    write_core(kGoesBack, edit);
    EXPECT_EQ(lines(1).lack, NoLines::kNone);
    EXPECT_THAT(lines(1).why.english(), HasSubstr("If you have edited it"));
  }
  write_core(kGoesBack, "");
  EXPECT_EQ(lines(1).lack, NoLines::kHasLines);
}

TEST_F(OwnLinesTest, ARecordingStartsNoProgram) {
  write_core("class Raft:", "open(__file__ + '.started', 'w').close()\nclass Raft:");
  play("nodes 3\ncampaign n1\n");
  ASSERT_TRUE(std::filesystem::remove(path("my_raft.py.started")));
  ASSERT_TRUE(session_->save(path("a.raftrec")));
  session_ = *session::Session::open(path("a.raftrec"));
  EXPECT_EQ(lines(1).lack, NoLines::kNeedsCommand);
  EXPECT_FALSE(finder_.look_ahead(*session_));
  EXPECT_TRUE(calls_until_latest(*session_, {1}));
  EXPECT_FALSE(std::filesystem::exists(path("my_raft.py.started")));

  ASSERT_TRUE(session_->cluster().config().program->allow(command()));
  EXPECT_EQ(lines(1).lack, NoLines::kHasLines);
  const OwnLines unchosen = finder_.latest(*session_, {1}, "", 13);
  EXPECT_EQ(unchosen.lack, NoLines::kNeedsFolder);
  EXPECT_EQ(unchosen.folder, folder_);
}

TEST_F(OwnLinesTest, LookingAheadLeavesNothingToWaitFor) {
  write_core();
  play(std::string(kLagging) + "crash n1\nrestart n1\ntick 30\n");
  finder_.wait_at_most({});
  go_to_call(1, kRefusal);
  EXPECT_TRUE(lines(1).pending);
  while (finder_.look_ahead(*session_)) (void)lines(1);
  for (; session_->in_past(); session_->step_event()) {
    for (std::uint64_t node = 1; node <= 3; ++node) ASSERT_FALSE(lines(node).pending);
  }
}

TEST_F(OwnLinesTest, ACoreOfProtocolOneNamesNoLines) {
  for (const std::string strictly : {"", "    assert 'lines' not in line\n"}) {
    write("my_raft.py",
          "import sys\nfor line in sys.stdin:\n" + strictly + "    print('{}', flush=True)\n");
    play("nodes 1\ncampaign n1\n");
    EXPECT_EQ(lines(1).why.english(), "Your core names no lines in this event.");
    EXPECT_FALSE(finder_.look_ahead(*session_));
  }
}

TEST_F(OwnLinesTest, AnOddReportShowsNothingWrong) {
  for (const std::string report :
       {"7", "[7, {}]", "[{'file': __file__, 'ran': [999]}]", "[{'file': __file__, 'ran': [-1]}]",
        "[{'file': __file__, 'function': 'gone', 'line': 1, 'ran': [2]}]"}) {
    write("my_raft.py",
          "import json, sys\nfor line in sys.stdin:\n    print(json.dumps({'lines': " + report +
              "} if 'lines' in line else {}), flush=True)\n");
    play("nodes 1\ncampaign n1\n");
    EXPECT_EQ(lines(1).lack, NoLines::kNone) << report;
  }
}

TEST_F(OwnLinesTest, OnlyTextFilesBelowTheFolderAreRead) {
  namespace fs = std::filesystem;
  write("secret.py", "secret\n");
  write("src-old/secret.py", "secret\n");
  write("src/raft/a.go", "\xEF\xBB\xBF\tone \x1b[2J\r\ntwo\r\n");
  write("src/binary.py", std::string("\x7f"
                                     "ELF\0\0\0\1",
                                     8));
  write("src/huge.py", std::string((1 << 20) + 1, 'x'));
  fs::create_symlink(path("secret.py"), path("src/link.py"));
  fs::create_symlink("raft/a.go", path("src/near.go"));
  fs::create_directory_symlink(folder_, path("src/up"));
  const SourceFolder source(path("src"));
  for (const std::string& named :
       {path("secret.py"), path("src/../secret.py"), path("src-old/secret.py"), path("src/raft"),
        std::string("../secret.py"), std::string("secret.py"), std::string("link.py"),
        std::string("up/secret.py"), std::string("binary.py"), std::string("huge.py")})
    EXPECT_FALSE(source.read(named)) << named;
  for (const std::string named : {"raft/a.go", "src/raft/a.go", "a.go", "near.go"}) {
    const Result<SourceFile> file = source.read(named);
    ASSERT_TRUE(file) << named;
    EXPECT_EQ(file->name, "raft/a.go");
    EXPECT_THAT(file->lines, ElementsAre("    one \\u001b[2J", "two"));
  }
  write("src/kv/a.go", "other\n");
  EXPECT_FALSE(source.read("a.go")) << "two files have that name";
  EXPECT_FALSE(SourceFolder("").read(path("secret.py")));
}

TEST_F(OwnLinesTest, ATraceShowsTheLineThatSent) {
  write("raft1/raft.go",
        "package raft\n\nfunc (rf *Raft) campaign() {\n\trf.term++\n\tgo func() {\n\t\trf.ask()\n"
        "\t}()\n}\n\nfunc other() {}\n");
  const OwnLines found = lines_of_trace("raft1/raft.go:6 (campaign)", folder_);
  EXPECT_FALSE(found.listing.complete);
  EXPECT_THAT(rows_of(found.listing.lines),
              ElementsAre("func (rf *Raft) campaign() {", "rf.term++", "go func() {",
                          HasSubstr("* rf.ask()"), "}()", "}"));
  EXPECT_EQ(lines_of_trace("raft1/raft.go:6", "").folder, folder_);
  EXPECT_THAT(lines_of_trace("raft1/raft.go:10 (campaign)", folder_).why.english(),
              HasSubstr("has changed"));
  EXPECT_EQ(lines_of_trace("../raft1/raft.go:6", path("out")).lack, NoLines::kNeedsFolder);
}

TEST_F(OwnLinesTest, AnArrivalInATraceShowsWhatItLeadsTo) {
  write("raft.go", "func ask() {\n\tsend()\n}\n\nfunc vote() {\n\tpersist()\n\tother()\n}\n");
  const std::string first =
      R"({"tick":1,"node":1,"kind":"send","term":1,"type":"vote","to":2,"message":1,"source":"raft.go:2"}
{"tick":2,"node":2,"kind":"receive","term":1,"message":1,"id":7}
{"tick":2,"node":2,"kind":"durable","term":1,"source":"raft.go:7"}
)";
  const auto rows_at_arrival = [this](const std::string& text) {
    explain::TraceRun trace = *explain::TraceRun::read(text, "t.jsonl");
    trace.seek(2);
    return rows_of(latest_source(trace, folder_, 20).listing.lines);
  };
  EXPECT_THAT(rows_at_arrival(first), Contains("* send() <it sent a message here>"));
  EXPECT_THAT(
      rows_at_arrival(
          first +
          R"({"tick":2,"node":2,"kind":"durable","term":1,"cause":7,"source":"raft.go:6"})"),
      ElementsAre("func vote() {", "* persist() <it wrote to its disk here>", "other()", "}"));
}

TEST(PrintedLinesTest, AGoPanicAndALoggerNameTheirLines) {
  own::Step call;
  call.printed = {"2026/01/02 raft.go:12: [info] votes",
                  "panic: no entry",
                  "goroutine 1 [running]:",
                  "\t/my lab/raft/log.go:41 +0x2",
                  "\t/my lab/raft/raft.go:7 +0x2",
                  "goroutine 2 [sleep]:",
                  "\t/my lab/raft/raft.go:99 +0x2"};
  std::vector<std::string> places;
  for (const own::ReportedFunction& one : own::printed_lines(call.printed))
    places.push_back(one.file + ":" + std::to_string(one.ran.at(0)) + " " + one.did);
  EXPECT_THAT(places, ElementsAre("raft.go:12 printed", "/my lab/raft/raft.go:7 failed",
                                  "/my lab/raft/log.go:41 failed"));
}

}  // namespace
}  // namespace step
