#include "app/explaining/script/edits.h"

#include <algorithm>

#include "app/checking/experiment/thinning.h"
#include "app/explaining/script/renumber.h"
#include "app/explaining/script/split.h"
#include "app/explaining/script/written_line.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/script_errors.h"
#include "app/support/words/error.h"
#include "app/support/words/phrase.h"
#include "raft/node_name.h"

namespace script {
namespace {

// What the inserted lines do.
struct InsertedEffect {
  std::uint64_t requests = 0;
  bool changes_run = false;
  bool begins_with_set = false;
};

Result<InsertedEffect> effect_of_lines(const std::vector<std::string>& lines,
                                       const sim::ClusterView& view) {
  InsertedEffect effect;
  bool first = true;
  for (const std::string& line : lines) {
    // After an earlier line has run, `leader` may be a node that does not lead yet.
    scenario::ParsedWords parsed = scenario::parse_words(line, &view);
    if (parsed.error && effect.changes_run) parsed = scenario::parse_words(line, nullptr);
    if (parsed.error) return words::invalid(parsed.error->message);
    for (const scenario::Statement& statement : parsed.statements) {
      if (scenario::is_only_for_header(statement)) {
        return Error{
            Code::kInvalidArgument,
            words::phrase("This line belongs in the header, before the first command.").text()};
      }
      const auto& what = statement.what;
      const auto* const command = std::get_if<sim::Command>(&what);
      if (std::get_if<sim::Request>(command) != nullptr) ++effect.requests;
      if (first) effect.begins_with_set = std::get_if<sim::SetOption>(command) != nullptr;
      first = false;
      effect.changes_run |= command != nullptr || scenario::moves_time(statement);
    }
  }
  return effect;
}

// Every wait fails at the deadline of a trap, so no line can run after that.
Status check_no_trap_expired(const sim::Cluster& cluster, sim::Instant at) {
  for (const sim::ArmedTrap& trap : cluster.traps()) {
    if (at <= trap.deadline) continue;
    return Error{
        Code::kUnavailable,
        words::phrase("No line runs after tick {1}, because the planned crash of {2} did not "
                      "happen by then. Go back, or remove that crash.",
                      sim::short_text({trap.deadline.millis}), raft::node_name(trap.crash.node))
            .text()};
  }
  return ok();
}

// Returns the commands that the line has given, or would give if the run came so far.
std::vector<sim::Command> commands_of_line(const WrittenLines& lines, const Played& played,
                                           std::size_t place) {
  std::vector<sim::Command> commands;
  const Line* ran = place < played.lines.size() ? &played.lines[place] : nullptr;
  if (ran != nullptr && ran->state == LineState::kFailed) return commands;
  if (ran != nullptr && ran->to && played.session != nullptr) {
    for (std::uint64_t event = ran->from->events + 1; event <= ran->to->events; ++event) {
      const session::RecordedCommand* recorded = played.session->command_at(event);
      if (recorded == nullptr || !recorded->parsed()) break;
      commands.push_back(*recorded->parsed());
    }
    return commands;
  }
  for (const auto& statement : scenario::parse_words(lines[place].text, nullptr).statements) {
    if (const sim::Command* command = scenario::known_command(statement))
      commands.push_back(*command);
  }
  return commands;
}

// Finds the lines whose commands all repair the fault of `line`, and nothing else.
void find_repairs(const WrittenLines& lines, const Played& played, std::size_t line, LeftOut& out) {
  const auto own = commands_of_line(lines, played, line - 1);
  if (own.empty() || sim::is_one_of<sim::Request>(own.front())) return;
  experiment::Steps steps;
  std::vector<std::size_t> line_of_step;
  for (std::size_t number = 1; number <= lines.size(); ++number) {
    std::size_t commands = 0, repairs = 0;
    bool needs_fault = false;
    for (sim::Command& command : commands_of_line(lines, played, number - 1)) {
      if (sim::is_one_of<sim::Request>(command)) break;
      ++commands;
      needs_fault = needs_fault || sim::is_one_of<sim::Restart, sim::Resume>(command);
      steps.push_back({.command = std::move(command)});
      line_of_step.push_back(number);
      if (number <= line) continue;
      const auto faults = experiment::faults_repaired_by(steps, steps.size() - 1);
      const auto is_own = [&](std::size_t fault) { return line_of_step[fault] == line; };
      if (!faults.empty() && std::all_of(faults.begin(), faults.end(), is_own)) ++repairs;
    }
    if (commands == 0 || repairs < commands) continue;
    out.repairs.push_back(number);
    out.needs_repairs_gone = out.needs_repairs_gone || needs_fault;
  }
}

// Returns false if the line has no words.
bool turn_into_comment(std::string& line) {
  const WrittenWords written(line);
  if (written.words.empty()) return false;
  line.insert(written.offset_of(written.code), "# ");
  return true;
}

}  // namespace

Result<Inserted> insert_lines(std::string_view text, const Played& played, const sim::Position& at,
                              const std::vector<std::string>& lines, std::size_t after) {
  const auto cluster = cluster_at(played, at);
  if (!cluster) {
    return Error{Code::kUnavailable,
                 words::phrase("the run cannot be played again up to event {1}", at.events).text()};
  }
  RAFT_TRY(check_no_trap_expired(*cluster, at.at));
  RAFT_TRY_ASSIGN(const InsertedEffect effect, effect_of_lines(lines, cluster->view()));
  WrittenLines all = written_lines(text), added;
  const Seam seam = split_at(all, played, at, after);
  // Without a statement before it, `set` would be read as part of the header.
  if (seam.in_header && effect.begins_with_set) added.push_back({kEndOfHeader});
  const std::size_t first = seam.lines + added.size() + 1;
  for (const std::string& line : lines) added.push_back({line});
  all.insert(all.begin() + static_cast<std::ptrdiff_t>(seam.lines), added.begin(), added.end());
  if (effect.changes_run) {
    name_messages_by_link(all, seam.lines, played);
    renumber_requests(all, seam.lines, played, {at, cluster->request_count(), effect.requests, 0});
  }
  return Inserted{joined_like(text, all), first, seam.lines + added.size()};
}

std::string cut_at(std::string_view text, const Played& played, const sim::Position& at) {
  WrittenLines lines = written_lines(text);
  const Seam seam = split_at(lines, played, at);
  lines.resize(seam.lines);
  std::string cut = joined_like(text, lines);
  if (!lines.empty() && !cut.ends_with('\n')) cut += '\n';
  return cut;
}

LeftOut leave_out(std::string_view text, const Played& played, std::size_t line) {
  WrittenLines lines = written_lines(text);
  if (line == 0 || line > lines.size()) return {std::string(text)};
  LeftOut out;
  find_repairs(lines, played, line, out);
  if (!turn_into_comment(lines[line - 1].text)) return {std::string(text)};
  for (const std::size_t repair : out.repairs) turn_into_comment(lines[repair - 1].text);
  if (line <= played.lines.size() && played.lines[line - 1].from) {
    const Line& ran = played.lines[line - 1];
    out.orphan = renumber_requests(lines, line, played,
                                   {*ran.from, ran.requests_before, 0, ran.requests.size()});
  }
  out.text = joined_like(text, lines);
  return out;
}

std::string with_seed(std::string_view text, std::uint64_t seed) {
  WrittenLines lines = written_lines(text);
  const std::string number = std::to_string(seed);
  auto first = lines.end();
  for (auto line = lines.begin(); line != lines.end(); ++line) {
    const WrittenWords written(line->text);
    if (!written.words.empty()) first = std::min(first, line);
    const auto statement = first_statement(line->text);
    if (!statement) continue;
    if (std::holds_alternative<scenario::Seed>(statement->what)) {
      line->text = written.words.size() == 2 ? written.with(written.words.back(), number)
                                             : written.with(written.code, "seed " + number);
      return joined_like(text, lines);
    }
    if (!scenario::bears_on_other_lines(*statement)) break;
  }
  lines.insert(first, {"seed " + number});
  return joined_like(text, lines);
}

std::string with_cure(std::string_view text, Cure cure) {
  WrittenLines lines = written_lines(text), added;
  const auto ends_header = [](const WrittenLine& line) {
    const auto statement = first_statement(line.text);
    return statement && !scenario::is_only_for_header(*statement) &&
           std::get_if<sim::SetOption>(std::get_if<sim::Command>(&statement->what)) == nullptr;
  };
  for (const std::string& option : options_of(cure)) added.push_back({"set " + option + " on"});
  lines.insert(std::find_if(lines.begin(), lines.end(), ends_header), added.begin(), added.end());
  return joined_like(text, lines);
}

}  // namespace script
