#include "app/front_ends/cli/options.h"

#include <array>
#include <vector>

namespace cli {
namespace {

// A value or a last argument that is called "OUT.ending" is an output, which written_files.cc
// guards.
constexpr std::array kWindowOptions = {
    OptionSpec{"--at", "POS", "open at this position: a tick, event:N, bookmark:TEXT or end"},
    OptionSpec{"--core", "CMD",
               "run this program, your own Raft, in each node; also continues its recordings"},
    OptionSpec{"--room", "ADDRESS",
               "open a room for phones at HOST:PORT, or use the lecturer's address that `raftarium "
               "room` prints"},
};

constexpr std::array kRunOptions = {
    OptionSpec{"--seed", "S", "use this seed instead of the file's"},
    OptionSpec{"--seeds", "A..B", "run it with each of these seeds, and print a verdict for each"},
    OptionSpec{"--record", "OUT.raftrec", "save the run as a recording"},
    OptionSpec{"--state", "", "print the final state as JSON, instead of the events"},
    OptionSpec{"--log-tail", "N",
               "with --state: print the last N entries of each log (default 1000)"},
    OptionSpec{"--json", "", "print how the run ended as JSON, instead of the events"},
    OptionSpec{"--lines", "", "print each line with its result, instead of the events"},
    OptionSpec{"--history", "OUT.jsonl", "write the clients' requests and answers"},
    OptionSpec{"--trace", "OUT.jsonl", "write everything that happens as a trace"},
    OptionSpec{"--disk", "files DIR",
               "keep the nodes' databases in a folder, as plain files with real syncs"},
    OptionSpec{"--core", "CMD", "run this program, your own Raft, in each node (docs/own-core.md)"},
    OptionSpec{"--onto", "OLD.raftrec", "continue this recording instead of starting a new run"},
    OptionSpec{"--at", "POS",
               "with --onto: start a branch at a tick, event:N, bookmark:TEXT or end"},
};

constexpr std::array kReplayOptions = {
    OptionSpec{"--verify", "", "check all branches, and fail if the end of the file is missing"},
    OptionSpec{"--at", "POS", "stop at a tick, event:N, bookmark:TEXT or end (default)"},
    OptionSpec{"--state", "", "print the state at that position as JSON"},
    OptionSpec{"--log-tail", "N",
               "with --state: print the last N entries of each log (default 1000)"},
    OptionSpec{"--json", "", "print how the replay ended as JSON"},
    OptionSpec{"--branch", "NAME", "replay this branch instead of the active one"},
    OptionSpec{"--find", "PREDICATE", "stop after the first event that makes this true"},
    OptionSpec{"--scenario", "OUT.scenario|.md",
               "write the branch as a scenario; if OUT ends in .md, as the draft of a lesson"},
    OptionSpec{"--questions", "N", "add the N best questions to that draft"},
};

constexpr std::array kBranchesOptions = {
    OptionSpec{"--json", "",
               "print a list of {\"name\",\"parent\",\"tick\",\"event\",\"end\",\"end_event\"}"},
};

constexpr std::string_view kStopNames =
    "stops\n"
    "  append-refused  entries-removed  election  leader  compaction  snapshot-sent  snapshot\n"
    "  vote-refused  refusal-sent  term  commit  commit-held  message-lost  node-stops  apply\n"
    "  violation  difference,\n"
    "  or a predicate such as \"commit n1 > 3\"\n";

constexpr std::array kExplainOptions = {
    OptionSpec{"--at", "POS", "explain the last event up to a tick, event:N, bookmark:TEXT or end"},
    OptionSpec{"--json", "", "print the result as JSON (docs/formats.md)"},
    OptionSpec{"--tick", "", "instead, show what the tick that ends there has changed"},
    OptionSpec{"--hits", "STOP", "instead, list all events that this stop hits"},
    OptionSpec{"--decisions", "", "instead, list the decisions of the run, one in a line"},
    OptionSpec{"--follow", "WHAT", "list only those of 4:2, r1, 'election 3' or 'snapshot n3'"},
    OptionSpec{"--core", "CMD", "your own Raft: it runs a scenario, and reports its lines"},
    OptionSpec{"--source", "DIR", "also print the lines of your source in this folder that ran"},
};

constexpr std::string_view kQuestions =
    "questions\n"
    "  not committed 4        why is this entry not committed? 4:2 also names its term\n"
    "  not applied n2 4       why has this node not applied the entry?\n"
    "  no leader              why is there no leader?\n"
    "  not leader n2          why does this node not lead?\n"
    "  not answered r3        why has this request no answer?\n"
    "  behind n3              why is this node behind?\n"
    "  term n1                where does this value come from? Also vote n1, commit n1, value n1 "
    "x\n"
    "  violated               which commands are enough for the first violation?\n"
    "  failed                 why does this scenario fail, and which lines does that depend on?\n";

constexpr std::string_view kLogForms =
    "the file\n"
    "  has one log on each line, as terms:  n1: 1 1 4   S2 [1, 1]   1,1,4   (a) 1 1   -\n"
    "  or a table (spreadsheet, Markdown, LaTeX), or a scenario's boot lines\n"
    "  a term that is not given is open; this gives one:  n1 in term 7: 1 1 4\n";

constexpr std::array kLogsOptions = {
    OptionSpec{"--json", "", "print the answers as JSON (docs/formats.md)"},
    OptionSpec{"--witness", "OUT.scenario|.md",
               "write a run that ends in these logs; OUT.md gets it as a lesson"},
    OptionSpec{"--of", "WHAT", "let the witness show \"elect n2\", \"commit 3:2\" or \"lose 3:2\""},
};

constexpr std::array kExercisesOptions = {
    OptionSpec{"--count", "N",
               "the number of problems, up to 2000; a page has four (default 40; 4 with FILE)"},
    OptionSpec{"--seed", "N", "the same seed gives the same problems (default 1)"},
    OptionSpec{"--kind", "K", "occur, elect, entry or node, or several with commas (default: all)"},
    OptionSpec{"--level", "N", "from 1, with three or four nodes, to 3 (default 2)"},
    OptionSpec{"--lang", "L", "the problems' language: en (default) or zh"},
    OptionSpec{"--pdf", "OUT.pdf", "write numbered exercises, and the key on pages of its own"},
    OptionSpec{"--html", "OUT.html", "write the same pages as a web page to print"},
    OptionSpec{"--key", "OUT.pdf|.html",
               "write the key to this PDF or .html file, and not with the exercises"},
    OptionSpec{"--moodle", "OUT.xml", "write questions in Moodle XML"},
    OptionSpec{"--qti", "OUT.zip", "write a quiz in QTI 1.2, for Canvas"},
    OptionSpec{"--json", "OUT.json", "write the problems as JSON (docs/formats.md)"},
};

constexpr std::array kWhyOptions = {
    OptionSpec{"--at", "POS", "ask at a tick, event:N, bookmark:TEXT or end (default)"},
    OptionSpec{"--json", "", "print the answer as JSON (docs/formats.md)"},
    OptionSpec{"--out", "OUT.scenario",
               "write a run in which the missing thing, or the violation, happens"},
    OptionSpec{"--core", "CMD", "run this program, your own Raft, in each node and in the search"},
    OptionSpec{"--seed", "S", "with failed: use this seed instead of the file's"},
};

constexpr std::array kStoryOptions = {
    OptionSpec{"--all", "", "find the commands of all points, and not only of the first three"},
    OptionSpec{"--point", "N,N", "choose one point or several, and list the numbered commands"},
    OptionSpec{"--why", "QUESTION",
               "make your own point: the answer to this question (docs/why.md)"},
    OptionSpec{"--at", "POS", "with --why: ask at a tick, event:N, bookmark:TEXT or end (default)"},
    OptionSpec{"--everything", "", "choose the whole run instead of a point"},
    OptionSpec{"--out", "OUT.md", "write the draft (default: of the point that Story preselects)"},
    OptionSpec{"--leave-out", "N,N",
               "with --point, --why or --everything: drop the commands with these numbers"},
    OptionSpec{"--put-back", "N,N",
               "with --point or --why: also keep the commands with these numbers"},
    OptionSpec{"--no-close-ups", "", "draft no slide that looks inside a message or a node"},
    OptionSpec{"--questions", "N", "give the draft up to N questions; a point keeps its main one"},
    OptionSpec{"--branch", "NAME", "take this branch instead of the active one"},
    OptionSpec{"--lang", "L", "the language: en (default) or zh"},
    OptionSpec{"--json", "", "print the points as JSON (docs/formats.md)"},
};

constexpr std::array kLinkOptions = {
    OptionSpec{"--at", "POS", "open the link at a tick, event:N, bookmark:TEXT or end"},
    OptionSpec{"--page", "ADDRESS",
               "the Raftarium page that the link opens (default: the one in the settings)"},
    OptionSpec{"--say", "TEXT", "add a sentence that says what to look at"},
};

constexpr std::array kDiffOptions = {
    OptionSpec{"--json", "", "print {\"equal\",\"tick\",\"event\",\"field\"}"},
};

constexpr std::array kRecoverOptions = {
    OptionSpec{"--json", "",
               "print a list of {\"file\",\"title\",\"commands\",\"tick\",\"event\"}"},
};

constexpr std::array kShotOptions = {
    OptionSpec{
        "--at", "POS",
        "draw a tick, event:N, bookmark:TEXT or end (default); for a lesson, step:N or step:N.K"},
    OptionSpec{"--size", "WxH", "the picture's size in pixels (default 1920x1080)"},
    OptionSpec{"--scale", "X", "enlarge texts and shapes by this factor (default 1)"},
    OptionSpec{"--theme", "T", "dark (default), light or projector"},
    OptionSpec{"--view", "V",
               "ring (default), sequence, both, history, step, tick, set-up, points, story, demo "
               "or notes"},
    OptionSpec{"--lang", "L", "the window's language: en (default) or zh"},
    OptionSpec{"--core", "CMD", "your own Raft: it plays a scenario, and Step shows its lines"},
};

constexpr std::array kInteractOptions = {
    OptionSpec{"--trace", "", "print what the cores did as a trace for `raftarium view`"},
};

constexpr std::array kExtractOptions = {
    OptionSpec{"--node", "nX", "the node whose database you want"},
    OptionSpec{"--at", "POS", "take it at a tick, event:N, bookmark:TEXT or end (default)"},
    OptionSpec{"--json", "", "print {\"file\":…,\"bytes\":N}"},
};

constexpr std::array kDiskShowOptions = {
    OptionSpec{"--node", "nX", "the node that you want to see"},
    OptionSpec{"--at", "POS", "look at a tick, event:N, bookmark:TEXT or end (default)"},
    OptionSpec{"--json", "", "print {\"stored\":…,\"synced\":…,\"problem\":…,\"tables\":…}"},
};

constexpr std::array kDiskCheckOptions = {
    OptionSpec{"--json", "", "print {\"ok\":true|false,\"problems\":[…]}"},
};

constexpr std::array kBootOptions = {
    OptionSpec{"--state", "", "print the final state as JSON, instead of the events"},
    OptionSpec{"--log-tail", "N",
               "with --state: print the last N entries of each log (default 1000)"},
    OptionSpec{"--json", "", "print how the run ended as JSON, instead of the events"},
    OptionSpec{"--ticks", "N", "stop after N ticks (default 200; 0: right after the boot)"},
    OptionSpec{"--seed", "S", "the seed for all random choices (default 1)"},
    OptionSpec{"--record", "OUT.raftrec", "save the run as a recording"},
    OptionSpec{"--history", "OUT.jsonl", "write the clients' requests and answers"},
    OptionSpec{"--trace", "OUT.jsonl", "write everything that happens as a trace"},
};

constexpr std::array kFuzzOptions = {
    OptionSpec{"--seeds", "A..B", "play one run for each seed from A to B"},
    OptionSpec{
        "--ticks", "N",
        "inject faults for N ticks in each run (default 2000; swarm up to 300; with --core 500)"},
    OptionSpec{
        "--profile", "P",
        "the faults: calm, network, disk, clocks, membership, reads or all (default); each "
        "takes the next of these for each seed; apply is all with slow state machines; swarm "
        "draws the nodes, options and commands of each seed"},
    OptionSpec{"--rules", "N", "play by the rules of this older model"},
    OptionSpec{"--dialect", "D",
               "etcd, or figure-2 for the Raft of the paper (default: etcd; swarm draws both)"},
    OptionSpec{"--reached", "", "say how often each option, command and rule was reached"},
    OptionSpec{"--mistake", "M", "switch on this classic mistake from the start"},
    OptionSpec{"--core", "CMD", "run this program, your own Raft, in each node"},
    OptionSpec{"--keep-going", "", "do not stop at the first failure"},
    OptionSpec{"--out", "DIR",
               "save each failing run here, as seed-N.raftrec, and your core's first difference"},
    OptionSpec{"--jobs", "J", "run J processes at once (default: one for each processor core)"},
    OptionSpec{"--shard", "I/N", "play only every N-th seed, starting with the I-th"},
    OptionSpec{"--json", "", "print a line of JSON for each failing seed, and a summary"},
};

constexpr std::array kExploreOptions = {
    OptionSpec{"--nodes", "N", "the number of nodes, 1 to 5 (default 3)"},
    OptionSpec{"--terms", "N", "the highest term in which an election starts (default 2)"},
    OptionSpec{"--campaigns", "N",
               "the most elections that start (default: as many as the terms allow)"},
    OptionSpec{"--entries", "N",
               "the most entries in a log, including each leader's no-op (default 2)"},
    OptionSpec{"--crashes", "N",
               "the most crashes, each with a restart (default 3; with --mistake or --until, 1)"},
    OptionSpec{"--duplicates", "N", "the most messages that arrive twice (default 0)"},
    OptionSpec{"--changes", "N",
               "the most changes that remove a voter or add it again (default 0)"},
    OptionSpec{"--transfers", "N", "the most leadership transfers (default 0)"},
    OptionSpec{"--compactions", "N",
               "the most compactions; followers then get snapshots (default 0)"},
    OptionSpec{"--reads", "N", "the most reads by clients (default 0)"},
    OptionSpec{"--pre-vote", "", "a node asks whether it could win before it starts an election"},
    OptionSpec{"--single-entries", "", "send at most one entry in each append"},
    OptionSpec{"--mistake", "M", "switch on this classic mistake"},
    OptionSpec{"--rules", "N", "follow the rules of this model, from 5 (default: the newest)"},
    OptionSpec{"--until", "PREDICATE", "find the shortest schedule that makes this true"},
    OptionSpec{"--from", "FILE",
               "start from this run; the limits for terms and entries count from there"},
    OptionSpec{"--at", "POS", "with --from: start at a tick, event:N, bookmark:TEXT or end"},
    OptionSpec{"--memory", "SIZE", "the most memory to use, such as 500M (default 4G)"},
    OptionSpec{"--jobs", "J", "use J threads (default: one for each processor core)"},
    OptionSpec{"--shard", "I/N", "search only part I of N, so that machines can share the work"},
    OptionSpec{"--out", "OUT.scenario|.txt", "save the schedule that is found as a scenario"},
    OptionSpec{"--json", "", "print one line of JSON instead of text"},
};

constexpr std::array kShrinkOptions = {
    OptionSpec{"--out", "OUT.raftrec", "save the result here (default FILE.min.raftrec)"},
};

constexpr std::array kLessonListOptions = {
    OptionSpec{"--lang", "L", "the language: en (default) or zh"},
    OptionSpec{"--search", "WORDS", "list the lessons and steps that have these words"},
    OptionSpec{"--json", "", "print a line of JSON per lesson"},
};

constexpr std::array kLessonCheckOptions = {
    OptionSpec{"--json", "", "print {\"lesson\",\"ok\",\"errors\"} per lesson"},
};

constexpr std::array kLessonPlayOptions = {
    OptionSpec{"--text", "", "play in the terminal, without a window"},
    OptionSpec{"--lang", "L",
               "the language of the lesson and, this time, of the window: en (default) or zh"},
};

constexpr std::array kLessonHandInOptions = {
    OptionSpec{"--name", "TEXT", "your name (optional)"},
};

constexpr std::array kLessonReportOptions = {
    OptionSpec{"--lang", "L", "the language of the questions: en (default) or zh"},
    OptionSpec{"--json", "", "print a line of JSON per question"},
    OptionSpec{"--csv", "", "print a row per learner, with puzzles and practice"},
};

constexpr std::array kExportOptions = {
    OptionSpec{"--html", "OUT.html", "a page that plays the run, in one file"},
    OptionSpec{"--app", "OUT.html", "the whole program as a page, with the run in it"},
    OptionSpec{"--article", "OUT.html", "a lesson or puzzle as a page, with its live cluster"},
    OptionSpec{"--svg", "OUT.svg", "a drawing of a moment"},
    OptionSpec{"--png", "OUT.png", "a picture of a moment"},
    OptionSpec{"--pdf", "OUT.pdf", "a moment as a page for printing"},
    OptionSpec{
        "--slides", "OUT.pdf|.pptx",
        "a slide for each step, and two for each question: PowerPoint for OUT.pptx, or else a PDF"},
    OptionSpec{"--handout", "", "with --slides: one page for each question, with its answer"},
    OptionSpec{"--steps", "N-M", "only these steps of a story, in slides, a film or a page"},
    OptionSpec{"--estimate", "",
               "print the length and the size of a story's film, and write nothing"},
    OptionSpec{"--gif", "OUT.gif", "a film for any page (needs ffmpeg)"},
    OptionSpec{"--mp4", "OUT.mp4", "a film (needs ffmpeg)"},
    OptionSpec{"--json", "OUT.json", "commands, facts and the state at the end"},
    OptionSpec{"--trace", "OUT.jsonl", "a trace, with a vector clock in each line"},
    OptionSpec{"--at", "POS",
               "the moment to show: a tick, event:N, bookmark:TEXT or end (default); or a slide: "
               "step:N, step:N.K or slide:N"},
    OptionSpec{"--from", "POS", "begin at this position (default 0)"},
    OptionSpec{"--to", "POS", "end at this position (default end)"},
    OptionSpec{"--short", "",
               "make a small film of the last moments before --to, ten seconds at most"},
    OptionSpec{"--view", "V",
               "ring (default), sequence, logs, ring-and-logs or class (default for --slides and a "
               "lesson's film or page)"},
    OptionSpec{"--all-messages", "", "with --view sequence: show every message"},
    OptionSpec{
        "--close-up", "WHAT",
        "draw the inside of a node (n3), a message (m12), or a link's oldest message ('n2->n1')"},
    OptionSpec{"--size", "WxH",
               "the size in pixels (default 1600x1000; for films 1280x720, but 960x540 for a "
               "lesson's GIF; for --pdf A4 landscape)"},
    OptionSpec{"--theme", "T",
               "dark (default; light for --pdf, --slides and --view class), light or projector"},
    OptionSpec{"--fps", "N", "pictures per second in a film (default 25)"},
    OptionSpec{"--speed", "X", "an even speed for a film or page, in ticks per second"},
    OptionSpec{"--lang", "L", "for a lecture: the language of shipped lessons, en or zh"},
    OptionSpec{"--pace", "X",
               "let a film or a lesson's page move X times as fast as it usually does"},
};

constexpr std::array kCommands = {
    CommandSpec{"", "[FILE|FOLDER]",
                "open the window, optionally with a scenario, recording, lesson, trace or folder "
                "of databases",
                "raftarium leader_crash.scenario", kWindowOptions, 0, 1, window_command},
    CommandSpec{"run", "FILE.scenario", "play a scenario and print what happens",
                "raftarium run leader_crash.scenario --record crash.raftrec", kRunOptions, 1, 1,
                run_command},
    CommandSpec{"replay", "FILE.raftrec",
                "play a recording again, and check that it ends in the same state",
                "raftarium replay crash.raftrec --verify", kReplayOptions, 1, 1, replay_command},
    CommandSpec{"explain", "FILE",
                "show one event with its rules, changes, Ready and SQL, or what one tick changed",
                "raftarium explain crash.raftrec --at event:200", kExplainOptions, 1, 1,
                explain_command, false, kStopNames},
    CommandSpec{"why", "FILE QUESTION",
                "ask why something has not happened, or where a value or violation comes from",
                "raftarium why crash.raftrec \"no leader\" --at tick:30", kWhyOptions, 2, 6,
                why_command, false, kQuestions},
    CommandSpec{"story", "FILE", "list the points that a run makes, or draft one as a lesson",
                "raftarium story crash.raftrec --point 1 --out crash.md", kStoryOptions, 1, 1,
                story_command},
    CommandSpec{"logs", "FILE", "say if drawn logs can occur, who can be elected, and what is safe",
                "raftarium logs figure-7.txt", kLogsOptions, 1, 1, logs_command, false, kLogForms},
    CommandSpec{"exercises", "[FILE]",
                "write problems with a proven key, about new logs or those in FILE",
                "raftarium exercises --count 40 --seed 7 --pdf exercises.pdf", kExercisesOptions, 0,
                1, exercises_command},
    CommandSpec{"branches", "FILE.raftrec", "list the branches of a recording",
                "raftarium branches crash.raftrec", kBranchesOptions, 1, 1, branches_command},
    CommandSpec{"diff", "FILE.raftrec A B | FILE1.raftrec FILE2.raftrec",
                "find the first difference between two runs",
                "raftarium diff one.raftrec two.raftrec", kDiffOptions, 2, 3, diff_command},
    CommandSpec{"recover", "", "list unsaved runs that can be recovered after a crash",
                "raftarium recover", kRecoverOptions, 0, 0, recover_command},
    CommandSpec{"link", "FILE.raftrec", "make a link that opens a run at a given moment",
                "raftarium link crash.raftrec --at tick:30", kLinkOptions, 1, 1, link_command},
    CommandSpec{"shot", "FILE|FOLDER OUT.png", "draw a picture of the window, without a display",
                "raftarium shot crash.raftrec --at tick:30 --size 1280x800 crash.png", kShotOptions,
                2, 2, shot_command},
    CommandSpec{"export", "FILE.raftrec|FILE.scenario|LESSON|LECTURE --FORMAT OUT",
                "write a page, slides, a picture, a film, or the run as data",
                "raftarium export crash.raftrec --png crash.png --at tick:30", kExportOptions, 1, 1,
                export_command},
    CommandSpec{"menu",
                "add|remove",
                "put the program in the desktop's menu, and let it open recordings",
                "raftarium menu add",
                {},
                1,
                1,
                menu_command},
    CommandSpec{"lesson list", "", "list the lessons that come with the program",
                "raftarium lesson list", kLessonListOptions, 0, 0, lesson_list_command},
    CommandSpec{"lesson play", "NAME", "play a lesson, given by its number, name or path",
                "raftarium lesson play 01 --text", kLessonPlayOptions, 1, 1, lesson_play_command},
    CommandSpec{"lesson check", "[NAME|FILE|DIR...]",
                "play lessons and puzzles, and check their claims and answers",
                "raftarium lesson check 21-my-lesson.md", kLessonCheckOptions, 0, 10000,
                lesson_check_command},
    CommandSpec{"lesson hand-in", "OUT.json",
                "write your answers so far to a file for your teacher",
                "raftarium lesson hand-in --name Ana ana.json", kLessonHandInOptions, 1, 1,
                lesson_hand_in_command},
    CommandSpec{"lesson report", "FILE|DIR...", "summarise the answers that a class has handed in",
                "raftarium lesson report handed-in", kLessonReportOptions, 1, 10000,
                lesson_report_command},
    CommandSpec{"example",
                "[NAME [COPY]]",
                "list the example files, or copy one into this folder",
                "raftarium example skeleton.py",
                {},
                0,
                2,
                example_command},
    CommandSpec{"fuzz", "--seeds A..B", "play many runs with random faults, and check each",
                "raftarium fuzz --seeds 1..100 --out failures", kFuzzOptions, 0, 0, fuzz_command},
    CommandSpec{"shrink", "FILE.raftrec", "find the smallest run that still fails",
                "raftarium shrink failed.raftrec", kShrinkOptions, 1, 1, shrink_command},
    CommandSpec{"explore", "", "try every order of events in a small cluster",
                "raftarium explore --mistake ask-before-sync --out lost.scenario", kExploreOptions,
                0, 0, explore_command},
    CommandSpec{"disk extract", "FILE.raftrec --node nX OUT.sqlite",
                "write a node's database at a moment of a recording",
                "raftarium disk extract crash.raftrec --node n3 --at tick:30 n3.sqlite",
                kExtractOptions, 2, 2, disk_extract_command},
    CommandSpec{"disk show", "FILE --node nX", "show a node's memory beside its disk",
                "raftarium disk show crash.raftrec --node n3 --at tick:30", kDiskShowOptions, 1, 1,
                disk_show_command},
    CommandSpec{"disk check", "FILE.sqlite", "check a node's database",
                "raftarium disk check n3.sqlite", kDiskCheckOptions, 1, 1, disk_check_command},
    CommandSpec{"disk boot", "DIR",
                "start nodes from n1.sqlite, n2.sqlite, … and run until they agree",
                "raftarium disk boot databases --state", kBootOptions, 1, 1, disk_boot_command},
    CommandSpec{"interact", "FILE", "play a test file in the language of etcd's interaction tests",
                "raftarium interact probe.txt", kInteractOptions, 1, 1, interact_command},
    CommandSpec{"bench",
                "[core|kv|storage|sim|answers|seek|needs|ui]",
                "run one benchmark or all of them, and print lines of JSON",
                "raftarium bench storage",
                {},
                0,
                1,
                bench_command},
};

// The help puts each title above the command that begins its group in kCommands.
struct Group {
  std::string_view first, title;
};
constexpr std::array kGroups = {
    Group{"run", "play and share runs"},    Group{"lesson list", "learn and teach"},
    Group{"example", "test your own Raft"}, Group{"fuzz", "find runs that fail"},
    Group{"disk extract", "look inside"},
};

constexpr std::array<std::pair<Exit, std::string_view>, 9> kExitCodes = {{
    {Exit::kOk, "ok"},
    {Exit::kUsage, "wrong usage, or an error in the text of a scenario"},
    {Exit::kFile,
     "a file cannot be read or written, or is damaged or too new; or there is no display"},
    {Exit::kReplay, "a replay differs from its recording"},
    {Exit::kViolated, "a check is violated"},
    {Exit::kNotLinearizable, "a history is not linearizable"},
    {Exit::kNoProgress,
     "no progress: no leader, no answer or a halted node, although no fault explains it"},
    {Exit::kFailed,
     "an expect or until failed, a planned crash never came, or a command was impossible"},
    {Exit::kIncomplete, "a search found nothing, but stopped before it had tried everything"},
}};

constexpr OptionSpec kHelpOption{"--help", "", "print this help"};

void append_padded(std::string& out, std::string_view text, std::size_t width) {
  out += text;
  if (text.size() < width) out.append(width - text.size(), ' ');
  out += ' ';
}

void append_option(std::string& out, const OptionSpec& option) {
  std::string left(option.name);
  if (!option.value.empty()) left += " " + std::string(option.value);
  out += "  ";
  append_padded(out, left, 22);
  out += option.help;
  out += "\n";
}

std::string command_line(const CommandSpec& command) {
  std::string out = "  ";
  append_padded(out, command.name, 14);
  return out + std::string(command.summary) + "\n";
}

}  // namespace

std::span<const CommandSpec> commands() {
  static const std::vector<CommandSpec> kAll = [] {
    std::vector<CommandSpec> all;
    const auto add = [&all](auto more) { all.insert(all.end(), more.begin(), more.end()); };
    for (const CommandSpec& command : kCommands) {
      if (command.name == "example") add(room_commands());
      if (command.name == "fuzz") add(own_raft_commands());
      all.push_back(command);
    }
    return all;
  }();
  return kAll;
}

const CommandSpec* find_command(std::string_view name) {
  for (const CommandSpec& command : commands()) {
    if (!command.name.empty() && command.name == name) return &command;
  }
  return nullptr;
}

const OptionSpec* find_option(const CommandSpec& command, std::string_view name) {
  for (const OptionSpec& option : command.options) {
    if (option.name == name) return &option;
  }
  return nullptr;
}

std::vector<std::string> family(std::string_view word) {
  const std::string prefix = std::string(word) + " ";
  std::vector<std::string> out;
  for (const CommandSpec& command : commands()) {
    if (command.name.starts_with(prefix)) out.emplace_back(command.name.substr(prefix.size()));
  }
  return out;
}

std::string full_name(const CommandSpec& command) {
  return command.name.empty() ? "raftarium" : "raftarium " + std::string(command.name);
}

std::string family_help(std::string_view word) {
  std::string out = "usage: raftarium " + std::string(word) + " COMMAND [...]\n\ncommands\n";
  std::string example;
  for (const CommandSpec& command : commands()) {
    if (command.name.substr(0, command.name.find(' ')) != word) continue;
    if (example.empty()) example = command.example;
    out += command_line(command);
  }
  return out + "\nraftarium " + std::string(word) + " COMMAND --help says more\n\nexample\n  " +
         example + "\n";
}

std::span<const std::pair<Exit, std::string_view>> exit_codes() { return kExitCodes; }

std::string general_help() {
  std::string out =
      "Raftarium: a cluster of Raft nodes in a glass tank\n\n"
      "usage: raftarium [FILE|FOLDER]      open the window\n"
      "       raftarium COMMAND [...]      see raftarium COMMAND --help\n";
  for (const CommandSpec& command : commands()) {
    for (const Group& group : kGroups) {
      if (group.first == command.name) out += "\ncommands to " + std::string(group.title) + "\n";
    }
    if (!command.name.empty()) out += command_line(command);
  }
  out +=
      "\noptions\n"
      "  --help                 print this help\n"
      "  --version              print the version and the model version\n\n"
      "exit codes\n";
  for (const auto& [code, meaning] : kExitCodes) {
    out += "  " + std::to_string(static_cast<int>(code)) + " " + std::string(meaning) + "\n";
  }
  return out;
}

std::string command_help(const CommandSpec& command) {
  std::string out = "usage: " + full_name(command);
  if (!command.usage.empty()) out += " " + std::string(command.usage);
  if (!command.options.empty()) out += " [OPTIONS]";
  out += "\n\n" + std::string(command.summary) + "\n";
  if (!command.details.empty()) out += "\n" + std::string(command.details);
  out += "\noptions\n";
  for (const OptionSpec& option : command.options) append_option(out, option);
  append_option(out, kHelpOption);
  out += "\nexample\n  " + std::string(command.example) + "\n";
  return out;
}

}  // namespace cli
