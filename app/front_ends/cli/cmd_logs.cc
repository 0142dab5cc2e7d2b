// raftarium logs: answers three questions about drawn logs, and writes the runs that prove them.
#include "app/checking/drawn/answers.h"
#include "app/checking/drawn/reader.h"
#include "app/checking/drawn/witness.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/written_files.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/text_file.h"
#include "app/teaching/story/drafting/proof_draft.h"

namespace cli {
namespace {

json::List node_numbers(const drawn::Places& places) {
  return json::list_of(places, [](std::size_t place) { return drawn::id_of(place).value; });
}

json::Object drawn_cell_json(const drawn::Cell& cell) {
  constexpr std::array kKinds = {"entry", "term", "vote", "commit"};
  json::Object out{{"node", drawn::id_of(cell.place).value},
                   {"kind", kKinds[static_cast<std::size_t>(cell.kind)]}};
  if (cell.kind == drawn::Cell::Kind::kEntry) out.add("index", cell.index);
  return out;
}

void add_futures(json::Object& out, const drawn::Drawing& drawing, const drawn::Answers& answers) {
  json::List elections;
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    const drawn::Ballot& ballot = answers.ballots[place];
    elections.add(json::Object{{"node", drawn::id_of(place).value},
                               {"wins", ballot.wins},
                               {"voters", node_numbers(ballot.voters)},
                               {"refusers", node_numbers(ballot.refusers)}});
  }
  json::Object entries;
  for (const auto& [entry, stretch] : answers.stretch_of)
    entries.add(drawn::print(entry), drawn::fate_name(answers.stretches[stretch].fate));
  out.add("can_be_elected", node_numbers(drawn::electable(drawing)))
      .add("elections", elections)
      .add("entries", entries)
      .add("assumes", json::text_or_null(answers.assumption.english()));
}

void print_drawing_json(const drawn::Drawing& drawing, const drawn::Answers& answers,
                        const std::vector<words::Phrase>& remarks) {
  const drawn::Occurrence& found = answers.occurrence;
  const auto terms = [](const drawn::Node& node) {
    return json::list_of(node.log, [](raft::Term term) { return term.value; });
  };
  const auto vote = [](const drawn::Node& node) {
    return node.vote ? json::Value(node.vote->value) : nullptr;
  };
  const auto if_yes = [&](bool value) { return found.can == true ? json::Value(value) : nullptr; };
  json::Object out{
      {"logs", json::list_of(drawing, terms)},
      {"terms", json::list_of(drawing, [](const drawn::Node& node) { return node.term.value; })},
      {"terms_open",
       json::list_of(drawing, [](const drawn::Node& node) { return node.term_open; })},
      {"votes", json::list_of(drawing, vote)},
      {"commits",
       json::list_of(drawing, [](const drawn::Node& node) { return node.commit.value; })},
      {"down", json::list_of(drawing, [](const drawn::Node& node) { return node.down; })},
      {"remarks", json::list_of(remarks, [](const words::Phrase& one) { return one.english(); })},
      {"can_occur", found.can},
      {"larger_cluster", answers.larger_cluster},
      {"why", found.reason.english()},
      {"rule", json::text_or_null(found.rule.english())},
      {"cells", json::list_of(found.cells, drawn_cell_json)},
      {"covers_votes", if_yes(found.covers_votes)},
      {"covers_commits", if_yes(found.covers_commits)}};
  if (found.can == false) {
    for (const char* name : {"can_be_elected", "elections", "entries", "assumes"})
      out.add(name, nullptr);
  } else {
    add_futures(out, drawing, answers);
  }
  print_line(out.text());
}

void print_fates(const drawn::Answers& answers) {
  print_line("\nWhat becomes of each entry? (index:term)");
  if (answers.stretches.empty()) print_line("  There is none.");
  for (const drawn::Stretch& stretch : answers.stretches) {
    print_line((stretch.first == stretch.last ? "  Entry " : "  Each from ") +
               drawn::stretch_words(stretch).english() + " is " +
               std::string(drawn::fate_name(stretch.fate)) + ". " + stretch.reason.english());
  }
  if (!answers.assumption.empty()) print_line("  " + answers.assumption.english());
}

void print_drawing(const drawn::Drawing& drawing, const drawn::Answers& answers) {
  const drawn::Occurrence& found = answers.occurrence;
  print_line(drawn::log_lines(drawing));
  print_line(drawn::kFirstQuestion);
  const std::string verdict = !found.can ? "Not known" : *found.can ? "Yes" : "No";
  print_line("  " + verdict + ". " + found.reason.english());
  if (found.can == false) return print_line("  " + found.rule.english());
  print_line("\nWho can be elected next?");
  for (std::size_t place = 0; place < drawing.size(); ++place)
    print_line("  " + drawn::ballot_words(drawing, place).english());
  print_fates(answers);
}

// Returns the scenario that --of asks for. Errors: kInvalidArgument, also if there is no such run.
Result<std::string> future_witness(const drawn::Drawing& drawing, const std::string& wish,
                                   raft::Dialect dialect) {
  const std::size_t blank = std::min(wish.find(' '), wish.size());
  const std::string verb = wish.substr(0, blank);
  const std::string what = wish.substr(std::min(blank + 1, wish.size()));
  const auto node = scenario::to_node(what);
  if (verb == "elect" && node && node->value <= drawing.size()) {
    const auto place = static_cast<std::size_t>(node->value - 1);
    if (drawing[place].down) return usage_error(what + " is down, so it starts no election");
    return drawn::election_witness(drawing, place, dialect);
  }
  for (const drawn::Entry entry : drawn::entries_of(drawing)) {
    if ((verb != "commit" && verb != "lose") || drawn::print(entry) != what) continue;
    if (auto text = drawn::entry_witness(drawing, entry, verb == "commit", dialect))
      return *std::move(text);
    return usage_error("no run can " + wish + ", because that entry is " +
                       std::string(drawn::fate_name(drawn::Fates(drawing).of(entry))));
  }
  return bad_value("--of", "elect NODE, commit ENTRY or lose ENTRY, with one that is drawn", wish);
}

// REQUIRES: `wish` is empty, or future_witness() has accepted it.
std::string witness_title(const drawn::Drawing& drawing, const std::string& wish) {
  if (wish.empty()) return "A run from empty disks to these logs";
  const std::string what = wish.substr(wish.find(' ') + 1);
  if (const auto node = scenario::to_node(what))
    return drawn::ballot_words(drawing, static_cast<std::size_t>(node->value - 1)).english();
  return (wish.starts_with("commit") ? "A run that commits entry " : "A run that loses entry ") +
         what;
}

}  // namespace

Result<Exit> logs_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(const std::string out, arguments.path("--witness", "file"));
  const auto wish = arguments.value("--of");
  if (wish && out.empty()) return usage_error("--of goes with --witness");
  std::vector<words::Phrase> remarks;
  RAFT_TRY_ASSIGN(const drawn::Saved saved, drawing_in(file, remarks));
  const drawn::Drawing& drawing = saved.drawing;
  const raft::Dialect dialect = drawn::dialect_in(saved.options);
  const drawn::Answers answers = drawn::answers_for(drawing);
  const drawn::Occurrence& found = answers.occurrence;
  std::string witness;
  if (wish && found.can != false) {
    RAFT_TRY_ASSIGN(witness, future_witness(drawing, *wish, dialect));
  } else if (!out.empty() && found.can == true) {
    witness = drawn::past_witness(drawing, found.reigns, dialect);
  }
  if (!witness.empty() && files::names_lesson(out)) {
    RAFT_TRY_ASSIGN(witness,
                    story::draft_proof(witness, witness_title(drawing, wish.value_or(""))));
  }
  if (arguments.has("--json")) {
    print_drawing_json(drawing, answers, remarks);
  } else {
    print_drawing(drawing, answers);
  }
  if (!witness.empty()) {
    RAFT_TRY(write_text(out, witness));
  } else if (!out.empty()) {
    message(out + " was not written, because there is no run to show");
  }
  return Exit::kOk;
}

}  // namespace cli
