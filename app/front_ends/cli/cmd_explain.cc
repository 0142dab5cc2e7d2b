// raftarium explain: shows how a node has handled one event, or lists the events that a stop hits.
#include "app/explaining/explain/entry_words.h"
#include "app/explaining/explain/trace_run.h"
#include "app/explaining/step/account.h"
#include "app/explaining/step/stops.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/pictures/scene/entry_label.h"
#include "app/pictures/scene/ring.h"
#include "app/presenting/way_in.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/text_file.h"
#include "app/support/words/server_names.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"

namespace cli {
namespace {

// --- As JSON

json::Value value_json(const step::Value& value) {
  using Kind = step::Value::Kind;
  if (value.kind == Kind::kNone) return nullptr;
  if (value.kind == Kind::kFlag) return value.number != 0;
  if (value.kind == Kind::kNumber || value.kind == Kind::kNode) return value.number;
  return value.text;
}

json::Object input_json(const step::Input& input) {
  json::Object out{{"kind", step::kind_name(input.kind)}, {"text", input.title.english()}};
  if (input.message != 0) {
    out.add("message", input.message).add("type", input.type);
    out.add("from", scene::endpoint_name(input.from)).add("to", scene::endpoint_name(input.to));
  }
  json::Object fields;
  for (const step::Field& field : input.fields) fields.add(field.name, value_json(field.value));
  return out.add("fields", fields);
}

json::Object checked_rule_json(const step::CheckedRule& rule) {
  const step::Source source = rule.source();
  return {{"text", rule.text().english()},
          {"answer", rule.answer},
          {"values", json::text_or_null(rule.values.sentence.english())},
          {"decides", rule.decides},
          {"outcome", rule.answer ? json::Value(step::outcome_name(rule.outcome())) : nullptr},
          {"source", source.text()},
          {"function", source.function},
          {"paper", json::text_or_null(rule.info->cite)},
          {"differs", json::text_or_null(rule.differs().english())},
          {"mistakes", json::list_of(rule.mistakes, raft::mistake_name)}};
}

json::Object change_json(const step::Change& change) {
  return {{"name", change.name},
          {"before", value_json(change.before)},
          {"after", value_json(change.after)}};
}

json::Object log_entry_json(const raft::EntryPtr& entry) {
  return {{"index", entry->index.value},
          {"term", entry->term.value},
          {"text", explain::entry_words(*entry).english()}};
}

json::Object outgoing_json(const raft::Message& message) {
  return {{"type", raft::scenario_name(message.type)},
          {"to", message.to.value},
          {"term", message.term.value},
          {"index", message.index.value},
          {"entries", message.entries.size()},
          {"reject", message.reject}};
}

json::Value when_json(const step::When& when) {
  using Kind = step::When::Kind;
  if (when.kind == Kind::kNotNeeded) return nullptr;
  if (when.kind == Kind::kNotSoon) return json::Object{{"state", "not-known"}};
  return json::Object{{"state", when.kind == Kind::kAt      ? "done"
                                : when.kind == Kind::kNever ? "never"
                                                            : "expected"},
                      {"event", when.at.events},
                      {"tick", json::thousandths(when.at.at.millis)}};
}

json::Object ready_json(const step::TakenReady& taken) {
  const raft::Ready& ready = taken.ready;
  json::Value soft = nullptr, hard = nullptr, snapshot = nullptr;
  if (const auto& state = ready.soft_state)
    soft = json::Object{{"role", step::role_name(state->role)},
                        {"leader", value_json(step::Value::of(state->leader))}};
  if (const auto& state = ready.hard_state)
    hard = json::Object{{"term", state->term.value},
                        {"vote", value_json(step::Value::of(state->vote))},
                        {"commit", state->commit.value}};
  if (ready.snapshot)
    snapshot =
        json::Object{{"index", ready.snapshot->index.value}, {"term", ready.snapshot->term.value}};
  const auto read_index = [](const raft::ReadState& read) { return read.index.value; };
  return {{"soft_state", soft},
          {"hard_state", hard},
          {"snapshot", snapshot},
          {"entries", json::list_of(ready.entries, log_entry_json)},
          {"committed_entries", json::list_of(ready.committed_entries, log_entry_json)},
          {"messages", json::list_of(ready.messages, outgoing_json)},
          {"messages_after_sync", json::list_of(ready.messages_after_sync, outgoing_json)},
          {"read_states", json::list_of(ready.read_states, read_index)},
          {"durable", when_json(taken.durable)},
          {"sent", when_json(taken.sent)},
          {"sent_after_sync", when_json(taken.sent_after_sync)},
          {"applied", when_json(taken.applied)}};
}

json::Object log_state_json(const step::LogState& log) {
  const auto marker = [](const std::optional<raft::Index>& index) {
    return index ? json::Value(index->value) : nullptr;
  };
  return {{"snapshot", marker(log.tells_snapshot ? std::optional(log.snapshot) : std::nullopt)},
          {"applied", marker(log.applied)},
          {"committed", marker(log.committed)},
          {"stabled", marker(log.stabled)},
          {"last", marker(log.last)},
          {"entries", json::list_of(log.entries, log_entry_json)}};
}

// `node` is null for an event that concerns no node.
void add_node_account(json::Object& out, const step::NodeAccount* node) {
  const step::NodeAccount nothing{};
  const step::NodeAccount& part = node == nullptr ? nothing : *node;
  json::List failed;
  for (const storage::Transaction& transaction : part.transactions) {
    if (!transaction.committed) failed.add(transaction.statements);
  }
  out.add("node", value_json(step::Value::of(part.node)));
  out.add("rules", json::list_of(part.rules, checked_rule_json));
  out.add("changes", json::list_of(part.changes, change_json));
  out.add("ready", json::list_of(part.readies, ready_json));
  out.add("sql", step::stored_sql(part)).add("failed_sql", failed);
  out.add("log", node == nullptr ? nullptr : json::Value(log_state_json(part.log)));
}

void print_account_json(const step::Account& account) {
  json::Object out{{"event", account.at.events},
                   {"tick", json::thousandths(account.at.at.millis)},
                   {"text", account.what.capitalised().english()},
                   {"reason", json::text_or_null(account.why.capitalised().english())},
                   {"input", input_json(account.input)}};
  add_node_account(out, account.nodes.empty() ? nullptr : &account.nodes.front());
  json::List others;
  for (std::size_t i = 1; i < account.nodes.size(); ++i) {
    json::Object other;
    add_node_account(other, &account.nodes[i]);
    others.add(other);
  }
  out.add("other_nodes", others);
  out.add("reported", json::list_of(account.reported, [](const words::Narration& told) {
            return told.what.english();
          }));
  const bool known = account.reference && account.reference->unknown.empty();
  out.add("reference", known
                           ? json::Value(json::list_of(account.reference->rules, checked_rule_json))
                           : nullptr);
  print_line(out.text());
}

// --- As text

void print_checked_rules(const std::string& title, const std::vector<step::CheckedRule>& rules) {
  if (!rules.empty()) print_line("\n" + title);
  for (const step::CheckedRule& rule : rules) {
    const std::string answer = rule.answer_words().english();
    print_one_line((rule.decides ? "> " : "  ") + rule.text().english() +
                   (answer.empty() ? "" : "  [" + answer + "]"));
    const auto detail = [](const std::string& text) {
      if (!text.empty()) print_one_line("      " + text);
    };
    if (rule.decides) {
      detail(rule.values.sentence.english());
      detail(rule.source().text() + "  " + std::string(rule.source().function));
    }
    detail(rule.differs().english());
    for (const raft::Mistake mistake : rule.mistakes)
      detail(step::mistake_words(mistake).english());
  }
}

void print_log_state(const std::string& name, const step::LogState& log) {
  constexpr std::size_t kListed = 12;
  std::string markers, entries;
  for (const step::Marker& marker : step::markers_of(log))
    markers += "  " + std::string(marker.name) + " " + std::to_string(marker.index.value);
  for (std::size_t i = log.entries.size() - std::min(log.entries.size(), kListed);
       i < log.entries.size(); ++i) {
    const raft::Entry& entry = *log.entries[i];
    entries += "  " + std::to_string(entry.index.value) + "·" + std::to_string(entry.term.value) +
               " " + scene::entry_label(entry);
  }
  print_line("\nRaftLog of " + name);
  print_line(markers);
  if (!entries.empty()) print_one_line(entries);
}

void print_node_account(const step::NodeAccount& node) {
  const std::string name = scene::node_label(node.node);
  print_checked_rules("what " + name + " checks", node.rules);
  if (!node.changes.empty()) print_line("\nwhat changed on " + name);
  for (const step::Change& change : node.changes) {
    print_one_line("  " + change.name + ": " + change.before.shown().english() + " -> " +
                   change.after.shown().english());
  }
  for (const step::TakenReady& taken : node.readies) {
    print_line("\nReady");
    for (const step::ReadyLine& line : step::ready_lines(taken))
      print_one_line("  " + std::string(line.name) + ": " +
                     (line.value.empty() ? "none" : line.value.english()));
    for (const words::Phrase& time : step::ready_times(taken)) print_line("  " + time.english());
  }
  for (const storage::Transaction& transaction : node.transactions) {
    print_line(transaction.committed ? "\nSQL" : "\nSQL that failed");
    for (const std::string& statement : transaction.statements)
      print_one_line("  " + statement + ";");
  }
  print_log_state(name, node.log);
}

void print_account(const step::Account& account) {
  const std::string reason = account.why.english();
  print_one_line("event " + std::to_string(account.at.events) + ", tick " +
                 sim::screen_text(account.at.at) + ": " + account.what.english() +
                 (reason.empty() ? "" : ": " + reason));
  std::string fields;
  for (const step::Field& field : account.input.fields)
    fields += "  " + field.name + " " + field.value.shown().english();
  print_line("");
  print_one_line("input: " + account.input.title.english());
  if (!fields.empty()) print_one_line(fields);
  if (!account.reported.empty()) print_line("\nreported");
  for (const words::Narration& told : account.reported) print_one_line("  " + told.what.english());
  if (const auto& reference = account.reference) {
    print_checked_rules("what the reference would check", reference->rules);
    if (!reference->unknown.empty())
      print_line("\nwhat the reference would check\n  " + reference->unknown.english());
  }
  for (const step::NodeAccount& node : account.nodes) print_node_account(node);
}

Result<Exit> show_account(const Arguments& arguments, const Result<step::Account>& account) {
  if (!account) {
    const Error& error = account.error();
    return fail(error.code == Code::kNotFound ? Exit::kUsage : Exit::kReplay, error);
  }
  (arguments.has("--json") ? print_account_json : print_account)(*account);
  return Exit::kOk;
}

// --- Stops

Result<Exit> list_hits(const Arguments& arguments, const session::Session& session,
                       const std::string& stop) {
  RAFT_TRY_ASSIGN(const step::NamedStop named,
                  or_usage_error(step::find_stop(stop),
                                 "--hits takes a stop from explain --help, or a predicate: "));
  step::HitFinder finder;
  StatusLine status;
  const session::Progress progress = status.percent("searching");
  do {
    finder.follow(session, named.predicates, [] { return false; });
  } while (progress(finder.permille()) && !finder.done());
  status.hide();
  if (finder.failed()) return fail(Exit::kReplay, "the run cannot be played again");
  json::List all;
  for (const step::Hit& hit : finder.hits()) {
    if (!hit.counts_for(named.stops)) continue;
    all.add(json::Object{{"event", hit.at.events},
                         {"tick", json::thousandths(hit.at.at.millis)},
                         {"node", value_json(step::Value::of(hit.node))}});
    if (arguments.has("--json")) continue;
    print_one_line("event:" + std::to_string(hit.at.events) + "  tick " +
                   sim::screen_text(hit.at.at) + "  " + finder.words(hit));
  }
  if (arguments.has("--json")) {
    print_line(json::Object{{"hits", all}}.text());
  } else if (all.empty()) {
    message("this stop is never hit");
  }
  return Exit::kOk;
}

Result<Exit> explain_trace(const Arguments& arguments, const std::string& file,
                           const session::Target& target) {
  if (arguments.has("--hits")) return usage_error("--hits needs a recording or a scenario");
  RAFT_TRY_ASSIGN(explain::TraceRun trace, or_file_error(explain::TraceRun::open(file)));
  const words::ServerNumbers numbers(trace.first_server());
  if (const Status there = trace.go_to(target); !there) return usage_error(there.error().message);
  return show_account(arguments, step::latest_line(trace));
}

Result<Exit> explain_run(const Arguments& arguments, const session::Session& session) {
  if (const auto stop = arguments.value("--hits")) return list_hits(arguments, session, *stop);
  return show_account(arguments, step::Accountant().latest(session));
}

// Without a position, it explains the event that the lesson's block `raft step` names.
Result<Exit> explain_lesson(const Arguments& arguments, const std::string& file,
                            const session::Target& target) {
  if (arguments.has("--core")) return usage_error("--core needs a recording or a scenario");
  const lesson::Loaded loaded = lesson::load_lesson(file);
  if (loaded.error) return fail(Exit::kFile, *loaded.error);
  if (!loaded.parsed.lesson) return fail(Exit::kUsage, loaded.parsed.errors.front());
  const lesson::Lesson& lesson = *loaded.parsed.lesson;
  if (lesson.way_in && !arguments.has("--at") && !arguments.has("--hits")) {
    const Result<presenting::Inside> inside = presenting::look_inside(lesson);
    return inside ? explain_run(arguments, inside->session) : fail(Exit::kUsage, inside.error());
  }
  Result<session::Session> run = lesson::play_own_run(lesson);
  const Status there = run ? run->seek(target) : Status(run.error());
  return there ? explain_run(arguments, *run) : fail(Exit::kUsage, there.error());
}

}  // namespace

Result<Exit> explain_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(const auto target, arguments.target());
  if (files::ending_of(file) == ".jsonl") return explain_trace(arguments, file, target);
  if (files::names_lesson(file)) return explain_lesson(arguments, file, target);
  // A number or a name means a built-in lesson, unless a file is called so.
  if (const Result<std::string> named = lesson::find_lesson(file, lesson::lessons_folder());
      named && *named != file)
    return explain_lesson(arguments, *named, target);
  Opened opened = open_run(file, target, arguments.value("--core").value_or(""));
  if (!opened.session) return opened.exit;
  return explain_run(arguments, *opened.session);
}

}  // namespace cli
