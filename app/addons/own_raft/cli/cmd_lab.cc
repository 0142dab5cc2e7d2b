// raftarium lab: builds lab.go, and becomes that program.
#include <functional>

#include "app/addons/own_raft/cli/commands.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/system.h"
#include "app/simulation/own_core/process.h"

namespace cli {
namespace {

// Builds lab.go once for each version of it and of Go, and then becomes that program. `go run`
// would link it each time, and turn every exit code into 1. A script also serves Node.js.
constexpr const char* kStartLab = R"sh(
source=$1 version=$2
shift 2
fail() { echo "raftarium: $1" >&2; exit 2; }
build() {
  if [ -t 2 ]; then echo "Building lab.go for its first use." >&2; fi
  go build -trimpath=false -o "$1" "$source" >&2 || fail "lab.go does not build; it needs Go 1.22 or later"
}
command -v go >/dev/null || fail "the labs need Go, but there is no program 'go' on the PATH"
folder=${XDG_CACHE_HOME:-$HOME/.cache}/raftarium-lab
program=$folder/$version-$(go env GOVERSION 2>/dev/null)
if [ -x "$program" ]; then exec "$program" "$@"; fi
if command -p mkdir -p "$folder" 2>/dev/null && [ -w "$folder" ]; then
  build "$program.$$"
  command -p mv -f "$program.$$" "$program" || exit 2
  exec "$program" "$@"
fi
folder=$(command -p mktemp -d) || exit 2
trap 'command -p rm -rf "$folder"' EXIT
trap : INT
build "$folder/lab"
"$folder/lab" "$@"
)sh";

}  // namespace

Result<Exit> lab_command(const Arguments& arguments) {
  RAFT_TRY_ASSIGN(const ExampleFile lab, read_example("lab/lab.go"));
  if (!own::backslash_escapes())
    return file_error(
        "Go has no fake time on Windows; run this in WSL, which `wsl --install` sets up");
  // The program looks for raftarium.html beside its source, so the path counts, too.
  const std::string version = std::to_string(std::hash<std::string>{}(lab.path + lab.bytes));
  std::vector<std::string> words = {"/bin/sh", "-c", kStartLab, "raftarium", lab.path, version};
  words.insert(words.end(), arguments.rest().begin(), arguments.rest().end());
  const Error failed = become(words, "RAFTARIUM_COMMAND", own_command());
  return file_error("/bin/sh cannot be started: " + failed.message);
}

}  // namespace cli
