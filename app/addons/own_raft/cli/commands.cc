// The commands for other people's Rafts.
#include "app/addons/own_raft/cli/commands.h"

#include <array>

namespace cli {
namespace {

constexpr std::array kCoreCheckOptions = {
    OptionSpec{"--lab", "", "check only what the labs of MIT's 6.5840 ask for"},
    OptionSpec{"--part", "P",
               "check only this part: 2AA, 2AB, 2AC, 2C or 3A; with --lab, 3A to 3D"},
    OptionSpec{"--only", "NAME",
               "check only this behaviour or group of small cases, such as late-append"},
    OptionSpec{"--thorough", "", "try all small cases, which takes minutes"},
    OptionSpec{"--out", "DIR", "save a recording of each failure in this folder"},
    OptionSpec{"--json", "", "print a line of JSON per behaviour and per group of small cases"},
};

constexpr std::array kCoreCallsOptions = {
    OptionSpec{"--at", "POS", "the last event up to a tick, event:N, bookmark:TEXT or end"},
    OptionSpec{"--out", "OUT.calls", "where to write the calls (default: n1.calls for n1)"},
    OptionSpec{"--node", "nX", "the node, if the event calls several"},
    OptionSpec{"--core", "CMD", "your own Raft: it runs a scenario, and is the one to debug"},
    OptionSpec{"--vs-code", "", "also print a configuration for VS Code"},
    OptionSpec{"--json", "", "print the result as JSON"},
};

constexpr std::array kViewOptions = {
    OptionSpec{"--check", "", "make the checks and print a report, without a window"},
    OptionSpec{"--rules", "FILE",
               "read a printed log with these rules, or with the built-in dslogs (MIT labs) or "
               "etcd; without a log, print the rules"},
    OptionSpec{"--run", "N",
               "take the N-th run in the file (default: the last; with --check, all)"},
    OptionSpec{"--out", "OUT.jsonl",
               "write the run as one trace for other commands, without a window"},
};

constexpr std::array kCheckOptions = {
    OptionSpec{"--absent", "TEXT",
               "the value that a read of a missing key returns, such as '' (default null)"},
    OptionSpec{"--strict", "", "also exit with 5 if the check cannot decide"},
    OptionSpec{"--json", "", "print {\"linearizable\":true|false|null,\"key\":…}"},
};

constexpr std::array kOwnRaftCommands = {
    CommandSpec{"core check", "CMD", "test your own core against Raft's rules",
                "raftarium core check \"python3 my_raft.py\" --out failures", kCoreCheckOptions, 1,
                100, core_check_command},
    CommandSpec{"core calls", "FILE", "write the calls to your core up to an event, for a debugger",
                "raftarium core calls my.raftrec --at event:151 --out n1.calls", kCoreCallsOptions,
                1, 1, core_calls_command},
    CommandSpec{"lab",
                "test|debug|core|class [OPTIONS]",
                "find mistakes in your lab of 6.5840 or TinyKV",
                "raftarium lab test -run 3C -seeds 100",
                {},
                1,
                1000,
                lab_command,
                true},
    CommandSpec{"view", "TRACE.jsonl...",
                "show or check the trace or log of any Raft implementation",
                "raftarium view --check trace.jsonl", kViewOptions, 0, 1000, view_command},
    CommandSpec{"check", "FILE.jsonl", "check a history for linearizability",
                "raftarium check history.jsonl", kCheckOptions, 1, 1, check_command},
};

}  // namespace

std::span<const CommandSpec> own_raft_commands() { return kOwnRaftCommands; }

}  // namespace cli
