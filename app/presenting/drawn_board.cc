#include "app/presenting/drawn_board.h"

#include <algorithm>
#include <utility>

#include "app/support/words/tr.h"
#include "app/teaching/exercises/practice.h"
#include "app/teaching/lesson/node_names.h"

namespace presenting {
namespace {

lesson::Text as_text(const words::Phrase& phrase, const std::vector<std::string>& names) {
  lesson::Span span;
  span.text = lesson::with_names(phrase.text(), names);
  return {span};
}

picture::Log class_log_of(const log_drawings::DrawnLogs& logs, const drawn::Node& node) {
  using picture::EntryState;
  picture::Log log{.last = node.log.size()};
  for (std::size_t index = 1; index <= node.log.size(); ++index) {
    const drawn::Entry entry = drawn::entry_at(node.log, index);
    const auto fate = logs.fates.find(entry);
    EntryState state = index <= node.commit.value ? EntryState::kCommitted : EntryState::kStored;
    if (fate != logs.fates.end() && fate->second == drawn::Fate::kDoomed)
      state = EntryState::kDoomed;
    if (index > 1 && log.stretches.back().term == entry.term &&
        log.stretches.back().state == state) {
      log.stretches.back().last = index;
    } else {
      log.stretches.push_back({index, index, entry.term, state});
    }
  }
  return log;
}

// The fields that are drawn beside a log.
std::string fields_text(const drawn::Node& node, const std::vector<std::string>& names) {
  std::string text;
  const auto add = [&text](const std::string& field) {
    text += (text.empty() ? "" : ", ") + field;
  };
  if (!node.term_open) add(words::tr("term {1}", node.term.value));
  if (node.vote && *node.vote != raft::kNoNode)
    add(words::tr("voted for {1}", lesson::name_of_node(*node.vote, names)));
  if (node.commit.value > 0) add(words::tr("commit {1}", node.commit.value));
  return text;
}

picture::Content drawn_content(const log_drawings::DrawnLogs& logs,
                               const std::vector<std::string>& names) {
  picture::Content content;
  content.islands = {{}};
  // Named rows are one node's log before and after a message.
  const bool one_node = !logs.names.empty();
  for (std::size_t place = 0; place < logs.drawing.size(); ++place) {
    const drawn::Node& node = logs.drawing[place];
    const raft::NodeId id = drawn::id_of(place);
    picture::Node& shown = content.nodes.emplace_back();
    shown.id = id;
    shown.name = lesson::name_of_node(one_node ? drawn::id_of(0) : id, names);
    if (node.down) shown.health = picture::Health::kDown;
    if (!node.term_open && !one_node) shown.term = node.term;
    shown.log = class_log_of(logs, node);
    if (one_node) shown.note.text = words::Phrase::as_is(logs.names[place]);
    if (const std::string text = fields_text(node, names); logs.fields && !text.empty())
      shown.note.text = words::Phrase::as_is(text);
    content.islands.front().nodes.push_back(id);
    for (const drawn::Entry& entry : logs.pointed) {
      if (drawn::holds(node.log, entry))
        content.highlights.push_back({entry.index.value, entry.index.value, id});
    }
  }
  for (const drawn::Cell& cell : logs.wrong) {
    if (cell.kind == drawn::Cell::Kind::kEntry) {
      content.highlights.push_back({cell.index, cell.index, drawn::id_of(cell.place)});
    } else {
      content.nodes[cell.place].note.danger = true;
    }
  }
  if (logs.selected) content.highlighted_nodes = {drawn::id_of(*logs.selected)};
  return content;
}

// A problem's question names the terms.
log_drawings::DrawnLogs with_terms_given(log_drawings::DrawnLogs logs) {
  logs.drawing = drawn::all_terms_given(std::move(logs.drawing));
  return logs;
}

}  // namespace

std::vector<std::string> paper_names(std::string_view figure) {
  if (figure == "7") return {"L", "(a)", "(b)", "(c)", "(d)", "(e)", "(f)"};
  if (figure.starts_with('8')) return {"S1", "S2", "S3", "S4", "S5"};
  return {};
}

DrawnBoard::DrawnBoard(const log_drawings::DrawnLogs& logs, const std::vector<std::string>& names)
    : sight_{.content = drawn_content(logs, names),
             .words = {.headline = words::tr("Drawn logs")},
             .room = {.form = picture::Form::kRows}},
      names_(names) {
  const auto is_doomed = [](const auto& one) { return one.second == drawn::Fate::kDoomed; };
  if (std::any_of(logs.fates.begin(), logs.fates.end(), is_doomed))
    sight_.words.text = {{{words::tr("A hatched entry can never be committed.")}}};
}

DrawnBoard::DrawnBoard(const exercises::Practice& practice, std::size_t number,
                       const std::vector<std::string>& names)
    : DrawnBoard(with_terms_given(log_drawings::logs_of(practice)), names) {
  decided_ = practice.decided();
  const exercises::Problem& problem = practice.problem();
  lesson::Predict& question = question_.emplace();
  question.index = number;
  question.question = as_text(problem.question, names);
  sight_.words = {.headline = lesson::plain(question.question)};
  for (std::size_t i = 0; i < problem.options.size(); ++i) {
    lesson::Choice& choice = question.choices.emplace_back();
    choice.marked = choice.right = i == problem.right;
    choice.text = as_text(problem.options[i].text, names);
    choice.comment = as_text(choice.right ? problem.why : problem.options[i].feedback, names);
    sight_.words.options.push_back({lesson::plain(choice.text), decided_ && choice.right});
    if (decided_ && choice.right) sight_.words.text = {{{lesson::plain(choice.comment)}}};
  }
}

Board DrawnBoard::board() const {
  Board board{.title = words::tr("Drawn logs")};
  if (question_) board.question = {&*question_, !decided_, decided_};
  return board;
}

}  // namespace presenting
