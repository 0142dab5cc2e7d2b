#include "app/front_ends/cli/reference.h"

#include <initializer_list>
#include <string_view>

#include "app/front_ends/cli/options.h"
#include "app/simulation/checks/property.h"
#include "raft/mistakes.h"

namespace cli {
namespace {

std::string table_row(std::initializer_list<std::string_view> cells) {
  std::string row = "|";
  for (const std::string_view cell : cells) row += " " + std::string(cell) + " |";
  return row + "\n";
}

std::string as_code(std::string_view text) { return "`" + std::string(text) + "`"; }

std::string commands_section() {
  std::string out = "\n## Commands\n\nAdd `--help` to a command, and it prints the same text.\n";
  for (const CommandSpec& command : commands())
    out += "\n### " + full_name(command) + "\n\n```text\n" + command_help(command) + "```\n";
  return out;
}

std::string mistakes_section() {
  std::string out =
      "\n## Mistakes\n\nEach [mistake](mistakes.md) breaks one rule. The last column cites the "
      "Raft "
      "paper, or Ongaro's thesis. \"On bare cores\" means that\nno scenario shows the violation: "
      "it "
      "takes [the Raft code alone](explore.md), without a server and a disk.\n\n"
      "| mistake | what the node does wrong | first violation | paper, thesis "
      "|\n|---|---|---|---|\n";
  for (std::uint8_t i = 0; i < raft::kMistakes; ++i) {
    const auto mistake = static_cast<raft::Mistake>(i);
    out += table_row({as_code(raft::mistake_name(mistake)), raft::mistake_rule(mistake),
                      raft::mistake_harm(mistake), raft::mistake_source(mistake)});
  }
  return out;
}

std::string checks_section() {
  std::string out =
      "\n## Checks\n\nIf one event violates several [checks](checks.md), they are reported in this "
      "order.\n\n| check | in the window | what it demands | paper |\n|---|---|---|---|\n";
  for (const check::PropertyWords& row : check::kPropertyTable)
    out += table_row({as_code(row.name), row.title, row.sentence, row.rule});
  return out;
}

std::string exit_codes_section() {
  std::string out =
      "\n## Exit codes\n\n[Formats](formats.md#exit-codes) says which code wins if several apply."
      "\n\n| exit code | meaning |\n|---|---|\n";
  for (const auto& [code, meaning] : exit_codes())
    out += table_row({std::to_string(static_cast<int>(code)), meaning});
  return out;
}

}  // namespace

std::string reference() {
  return "# Reference\n\n<!-- Do not edit: scripts/tools/reference writes this page from the "
         "program's tables. -->\n\nLook up a command, an option, a mistake, a check or an exit "
         "code "
         "here.\n" +
         commands_section() + mistakes_section() + checks_section() + exit_codes_section();
}

}  // namespace cli
