// The account of every event of campaign runs, against what the run itself does. RAFTARIUM_SEEDS
// says how many runs, and RAFTARIUM_FIRST_SEED where they begin.
#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cstring>
#include <iostream>
#include <map>
#include <set>

#include "app/checking/fuzz/campaign.h"
#include "app/explaining/step/cycle.h"
#include "tests/step/runs.h"

namespace step {
namespace {

// A database in memory that owes nothing to storage/.
class Shadow {
 public:
  explicit Shadow(const std::string& bytes) {
    sqlite3_open(":memory:", &db_);
    if (bytes.empty()) return;
    void* const copy = sqlite3_malloc64(bytes.size());
    std::memcpy(copy, bytes.data(), bytes.size());
    const auto size = static_cast<sqlite3_int64>(bytes.size());
    sqlite3_deserialize(db_, "main", static_cast<unsigned char*>(copy), size, size,
                        SQLITE_DESERIALIZE_FREEONCLOSE | SQLITE_DESERIALIZE_RESIZEABLE);
  }
  ~Shadow() { sqlite3_close(db_); }
  Shadow(const Shadow&) = delete;
  Shadow& operator=(const Shadow&) = delete;

  bool run(const std::string& sql) {
    return sqlite3_exec(db_, sql.c_str(), nullptr, nullptr, nullptr) == SQLITE_OK;
  }

  // Returns term, vote, commit and last, as the table hard_state has them.
  std::array<std::int64_t, 4> hard_state() {
    sqlite3_stmt* query = nullptr;
    sqlite3_prepare_v2(db_, "SELECT term, vote, committed, last_index FROM hard_state", -1, &query,
                       nullptr);
    std::array<std::int64_t, 4> values{};
    if (sqlite3_step(query) == SQLITE_ROW) {
      for (int i = 0; i < 4; ++i)
        values.at(static_cast<std::size_t>(i)) = sqlite3_column_int64(query, i);
    }
    sqlite3_finalize(query);
    return values;
  }

  std::vector<std::string> rows() {
    std::vector<std::string> all;
    for (const char* table : {"hard_state", "meta", "log", "kv", "sessions", "snapshot_chunks"}) {
      sqlite3_stmt* query = nullptr;
      sqlite3_prepare_v2(db_, ("SELECT * FROM " + std::string(table)).c_str(), -1, &query, nullptr);
      while (sqlite3_step(query) == SQLITE_ROW) {
        std::string& row = all.emplace_back(table);
        for (int i = 0; i < sqlite3_column_count(query); ++i) {
          const auto* const bytes = static_cast<const char*>(sqlite3_column_blob(query, i));
          row += "|" + std::string(bytes == nullptr ? "" : bytes,
                                   static_cast<std::size_t>(sqlite3_column_bytes(query, i)));
        }
      }
      sqlite3_finalize(query);
    }
    return all;
  }

 private:
  sqlite3* db_ = nullptr;
};

using Values = std::map<std::string, std::string>;

// The state of a node in the run itself, under the names that changes have.
Values state_of(const sim::NodeView& node) {
  const auto name = [](raft::NodeId id) {
    return id.value == 0 ? "none" : "n" + std::to_string(id.value);
  };
  Values state{
      {"state", std::string(sim::node_state_name(node.state))},
      {"role", node.role == sim::RoleName::kNone ? "none" : std::string(sim::role_name(node.role))},
      {"term", std::to_string(node.term.value)},
      {"vote", name(node.vote)},
      {"leader", name(node.leader)},
      {"last", std::to_string(node.last.value)},
      {"stabled", std::to_string(std::min(node.durable, node.last).value)},
      {"commit", std::to_string(node.commit.value)},
      {"applied", std::to_string(node.applied.value)},
      {"snapshot", std::to_string(node.snapshot_index.value)}};
  if (node.timer) state["timer"] = std::to_string(node.timer->elapsed);
  for (const sim::ProgressView& peer : node.progress) {
    state["match " + name(peer.node)] = std::to_string(peer.progress.match.value);
    state["next " + name(peer.node)] = std::to_string(peer.progress.next.value);
  }
  for (const auto& [key, row] : *node.rows) state["key " + key] = row.value;
  return state;
}

void expect_difference(const Values& before, const Values& after,
                       const std::vector<Change>& changes) {
  std::map<std::string, std::pair<std::string, std::string>> wanted, told;
  const auto value_in = [](const Values& state, const std::string& name) {
    return state.contains(name) ? state.at(name) : "none";
  };
  Values names = before;
  names.insert(after.begin(), after.end());
  for (const auto& [name, unused] : names) {
    const bool on_both_sides =
        name.starts_with("key ") || (before.contains(name) && after.contains(name));
    if (on_both_sides && value_in(before, name) != value_in(after, name))
      wanted[name] = {value_in(before, name), value_in(after, name)};
  }
  for (const Change& change : changes) {
    EXPECT_NE(change.before, change.after) << change.name;
    if (names.contains(change.name))
      told[change.name] = {change.before.shown().english(), change.after.shown().english()};
  }
  EXPECT_EQ(told, wanted);
}

const raft::Message* reply_in(const NodeAccount& node, const Input& input) {
  for (const TakenReady& taken : node.readies) {
    for (const auto* messages : {&taken.ready.messages_after_sync, &taken.ready.messages}) {
      for (const raft::Message& message : *messages) {
        if (message.to == input.from.node && raft::is_reply(message.type)) return &message;
      }
    }
  }
  return nullptr;
}

// The core's own reason for a decision, which it reports apart from its rules.
std::optional<raft::Rule> rule_for(const raft::Event& event) {
  using raft::Reason;
  using raft::Rule;
  if (event.kind == raft::EventKind::kVoteGranted) return Rule::kGrantsVote;
  if (event.kind == raft::EventKind::kTruncated) return Rule::kConflict;
  if (event.reason == Reason::kLogOlder) return Rule::kLogOlder;
  if (event.reason == Reason::kAlreadyVoted) return Rule::kVoteTaken;
  if (event.reason == Reason::kLeaseNotExpired) return Rule::kLeaderRecentlyHeard;
  if (event.reason == Reason::kPreviousDiffers) return Rule::kPreviousDiffers;
  return std::nullopt;
}

struct Counts {
  std::uint64_t events = 0, replies = 0, sends = 0, databases = 0, unchecked = 0;
  std::uint64_t worded_writes = 0, links_back = 0, advances = 0;
  std::set<const RuleInfo*> rules;
};

void expect_fitting_rule(const Account& account, const std::vector<sim::Fact>& facts, bool mistaken,
                         Counts& counts) {
  const Input& input = account.input;
  const bool asks = input.type == "append" || input.type == "vote" || input.type == "pre-vote" ||
                    input.type == "heartbeat";
  if (!asks || facts.empty() || facts.front().kind != sim::FactKind::kReceive) return;
  const NodeAccount& node = account.nodes.front();
  const CheckedRule* const rule = deciding(node.rules);
  ASSERT_NE(rule, nullptr);
  const auto stops = [](const sim::Fact& fact) {
    return fact.kind == sim::FactKind::kHalt || fact.kind == sim::FactKind::kCrash;
  };
  // A failing disk overrules what Raft has decided.
  if (std::any_of(facts.begin(), facts.end(), stops) ||
      rule->info->rule == AnyRule{kv::Rule::kDiskFull})
    return;
  ++counts.replies;
  const Outcome outcome = rule->outcome();
  const raft::Message* const reply = reply_in(node, input);
  if (reply == nullptr) {
    EXPECT_EQ(outcome, Outcome::kIgnores) << rule->info->name;
  } else if (reply->reject || reply->term.value > input.fields.front().value.number) {
    EXPECT_EQ(outcome, Outcome::kRefuses) << rule->info->name;
  } else {
    EXPECT_TRUE(outcome == Outcome::kAccepts || outcome == Outcome::kActs) << rule->info->name;
  }
  for (const sim::Fact& fact : facts) {
    const auto wanted = fact.has_core && !mistaken ? rule_for(fact.core) : std::nullopt;
    if (!wanted) continue;
    EXPECT_EQ(rule->info, &info_of(*wanted)) << rule->info->name;
  }
}

// Compares the words of a write with the table hard_state before and after it.
void expect_words(const StoreWrite& write, const std::array<std::int64_t, 4>& before,
                  const std::array<std::int64_t, 4>& after) {
  constexpr std::array<const char*, 4> kNames = {"term", "vote", "commit", "last"};
  std::map<std::string, std::string> told;
  for (const StoreWrite::Table& table : write.changes) told[table.name] = table.what.english();
  if (told["log"].ends_with("written")) return;  // the log is damaged
  std::string wanted;
  for (std::size_t i = 0; i < kNames.size(); ++i) {
    const auto text = [i](std::int64_t value) {
      return i == 1 && value == 0 ? "none" : (i == 1 ? "n" : "") + std::to_string(value);
    };
    if (before.at(i) == after.at(i)) continue;
    wanted += (wanted.empty() ? "" : ", ") + (kNames.at(i) + (" " + text(before.at(i)))) + " → " +
              text(after.at(i));
  }
  EXPECT_EQ(told["hard_state"], wanted);
  if (after[3] <= before[3] || told.contains("kv")) return;
  const std::string first = std::to_string(before[3] + 1), last = std::to_string(after[3]);
  EXPECT_TRUE(told["log"].ends_with(first == last ? "row " + last + " added"
                                                  : "rows " + first + "–" + last + " added"))
      << told["log"];
}

// Checks one run, event by event.
class Audit : public session::Listener {
 public:
  Audit(session::Session& session, Counts& counts) : session_(session), counts_(counts) {
    session.set_listener(this);
    for (const sim::NodeView& node : session.view().nodes) remember(node);
  }
  ~Audit() override { session_.set_listener(nullptr); }

  void on_fact(const sim::Fact& fact) override { facts_.push_back(fact); }
  void on_begin(const scenario::Statement&, const sim::Position&) override {}
  void on_done(const scenario::Statement&, const sim::Position&, bool) override {}

  void check_event() {
    facts_.clear();
    ASSERT_TRUE(session_.step_event());
    SCOPED_TRACE("--at event:" + std::to_string(session_.position().events));
    const Result<Account> account = accountant_.latest(session_);
    ASSERT_TRUE(account) << account.error().message;
    ++counts_.events;
    ASSERT_EQ(account->at, session_.position());
    EXPECT_FALSE(account->what.english().empty());
    EXPECT_FALSE(account->input.title.empty());
    const sim::ClusterView& view = session_.cluster().nodes_view();
    expect_fitting_rule(*account, facts_, !view.nodes.front().mistakes.empty(), counts_);
    for (const sim::NodeView& node : view.nodes) {
      const auto part = std::find_if(account->nodes.begin(), account->nodes.end(),
                                     [&](const NodeAccount& one) { return one.node == node.id; });
      writes_.clear();
      if (part != account->nodes.end()) check_cycles(*account, *part);
      check_node(node, part == account->nodes.end() ? NodeAccount{node.id} : *part);
    }
    check_promised_sends();
  }

 private:
  struct Known {
    Values state;
    std::uint64_t transactions = 0, syncs = 0;
    std::unique_ptr<Shadow> database;  // null: it cannot be read, or cannot be trusted
    bool cheats = false;               // its disk has lied, or written to a wrong place
  };

  void remember(const sim::NodeView& node) {
    Known& known = known_[node.id];
    known.state = state_of(node);
    known.transactions = node.transactions;
    known.syncs = node.pending_epochs;
    if (known.database != nullptr) return;
    if (const auto bytes = session_.cluster().database(node.id))
      known.database = std::make_unique<Shadow>(*bytes);
  }

  void check_node(const sim::NodeView& node, const NodeAccount& part) {
    EXPECT_EQ(std::count_if(part.rules.begin(), part.rules.end(),
                            [](const auto& rule) { return rule.decides; }),
              part.rules.empty() ? 0 : 1);
    for (const CheckedRule& rule : part.rules) {
      if (rule.answer) counts_.rules.insert(rule.info);
      const std::string compared = rule.values.comparison.english();
      EXPECT_EQ(rule.values.brief.empty(), compared.empty()) << compared;
      EXPECT_TRUE(compared.empty() || std::isalpha(compared.front()) != 0) << compared;
    }
    if (known_.contains(node.id))
      expect_difference(known_[node.id].state, state_of(node), part.changes);
    for (const TakenReady& taken : part.readies) {
      promise(node.id, taken.ready.messages, taken.sent);
      promise(node.id, taken.ready.messages_after_sync, taken.sent_after_sync);
    }
    check_database(node, part);
    remember(node);
  }

  // Each later stage of a Ready must lead back to it, and Advance must move what it says.
  void check_cycles(const Account& account, const NodeAccount& part) {
    const std::uint64_t now = account.at.events;
    std::set<std::uint64_t> linked;
    for (const EarlierReadies& earlier : part.earlier) linked.insert(earlier.made.events);
    // A resume can end very many Readies, and the account names only the first ones.
    const std::set<std::uint64_t>& wanted = made_for_[{now, part.node}];
    if (wanted.size() <= 2) {
      EXPECT_EQ(linked, wanted);
    }
    counts_.links_back += linked.size();
    for (const TakenReady& taken : part.readies) {
      for (const When& when : {taken.reported, taken.applied, taken.sent_after_sync}) {
        if (when.kind == When::Kind::kAt && when.at.events > now)
          made_for_[{when.at.events, part.node}].insert(now);
      }
    }
    const std::vector<Cycle> cycles = cycles_of(account, part, SIZE_MAX);
    for (const Cycle& cycle : cycles) {
      const StoreWrite* const write = cycle.stages[0].write;
      if (write != nullptr && write->event == now) writes_.push_back(write);
    }
    if (cycles.size() != 1 || cycles[0].stages[3].state != Stage::State::kDone) return;
    const std::string told = cycles[0].stages[3].what.english();
    for (const Change& change : part.changes) {
      if (change.name != "applied" && change.name != "stabled") continue;
      if (told.find(change.name) == std::string::npos) continue;
      EXPECT_NE(told.find(change_words(change).english()), std::string::npos)
          << told << " / " << change_words(change).english();
      ++counts_.advances;
    }
  }

  void promise(raft::NodeId node, const std::vector<raft::Message>& messages, const When& when) {
    if (when.kind != When::Kind::kAt) return;
    for (const raft::Message& message : messages) {
      // The server sends a snapshot in chunks.
      if (message.type != raft::MessageType::kSnapshot)
        promised_.insert({when.at.events, {node, message}});
    }
  }

  void check_promised_sends() {
    const auto [first, end] = promised_.equal_range(session_.position().events);
    for (auto one = first; one != end; ++one) {
      const auto is_it = [&](const sim::Fact& fact) {
        const raft::Message& wanted = one->second.second;
        return fact.kind == sim::FactKind::kSend && fact.node == one->second.first &&
               fact.content && fact.content->type == wanted.type && fact.content->to == wanted.to &&
               fact.content->index == wanted.index && fact.content->reject == wanted.reject;
      };
      EXPECT_TRUE(std::any_of(facts_.begin(), facts_.end(), is_it))
          << raft::core_name(one->second.second.type);
      ++counts_.sends;
    }
    promised_.erase(first, end);
  }

  // A crash, rot and a failed write change a database without SQL. The comparison starts anew then.
  void check_database(const sim::NodeView& node, const NodeAccount& part) {
    Known& known = known_[node.id];
    bool upset = std::any_of(part.transactions.begin(), part.transactions.end(),
                             [](const auto& one) { return !one.committed; });
    for (const sim::Fact& fact : facts_) {
      if (fact.node != node.id) continue;
      upset = upset || fact.kind == sim::FactKind::kCrash || fact.kind == sim::FactKind::kCommand;
      const auto* const fault = std::get_if<sim::DiskFault>(&fact.detail);
      known.cheats =
          known.cheats || (fault != nullptr && fault->kind == sim::DiskFaultKind::kMisdirect);
    }
    const bool wrote = !part.transactions.empty() || node.transactions > known.transactions ||
                       node.pending_epochs > known.syncs;
    if (!wrote && !upset) return;
    const auto bytes = session_.cluster().database(node.id);
    if (upset || known.cheats || !bytes || known.database == nullptr) {
      known.database.reset();
      counts_.unchecked += part.transactions.empty() ? 0 : 1;
      return;
    }
    for (const storage::Transaction& transaction : part.transactions) {
      const auto before = known.database->hard_state();
      for (const std::string& statement : transaction.statements)
        EXPECT_TRUE(known.database->run(statement)) << statement;
      for (const StoreWrite* write : writes_) {
        if (write->sql != transaction.statements) continue;
        expect_words(*write, before, known.database->hard_state());
        ++counts_.worded_writes;
      }
    }
    EXPECT_TRUE(known.database->rows() == Shadow(*bytes).rows()) << "n" << node.id.value;
    ++counts_.databases;
  }

  session::Session& session_;
  Counts& counts_;
  Accountant accountant_;
  std::vector<sim::Fact> facts_;
  std::map<raft::NodeId, Known> known_;
  std::multimap<std::uint64_t, std::pair<raft::NodeId, raft::Message>> promised_;  // by event
  // The events of the Readies that an event carries on at a node.
  std::map<std::pair<std::uint64_t, raft::NodeId>, std::set<std::uint64_t>> made_for_;
  std::vector<const StoreWrite*> writes_;  // the saves of the node that is being checked
};

std::uint64_t number_in(const char* variable, std::uint64_t usual) {
  const char* const text = std::getenv(variable);
  return text != nullptr ? std::stoull(text) : usual;
}

TEST(StepInCampaigns, EveryEventHasAnAccountThatTheRunConfirms) {
  const std::uint64_t first = number_in("RAFTARIUM_FIRST_SEED", 1);
  const std::uint64_t seeds = number_in("RAFTARIUM_SEEDS", 3);
  Counts counts;
  for (std::uint64_t seed = first; seed < first + seeds && !HasFailure(); ++seed) {
    fuzz::RunSpec spec{.seed = seed, .ticks = number_in("RAFTARIUM_TICKS", 100), .mistake = {}};
    if (seed % 4 == 0) spec.mistake = static_cast<raft::Mistake>(seed / 4 % raft::kMistakes);
    if (seed % 3 == 0) spec.profile = fuzz::Profile::kApply;
    SCOPED_TRACE(fuzz::command_of(spec));
    auto session =
        session::Session::replay(fuzz::play(spec).session.recording(), session::AtEvent{0});
    ASSERT_TRUE(session);
    Audit audit(*session, counts);
    while (session->position().events < session->tip().events && !HasFailure()) audit.check_event();
  }
  std::cout << counts.events << " events with " << counts.rules.size() << " of "
            << decisions::rule_table().size() << " rules. Compared: " << counts.replies
            << " replies, " << counts.sends << " sends, " << counts.databases << " databases, "
            << counts.worded_writes << " writes in words, " << counts.links_back << " links back, "
            << counts.advances << " advances. Not compared: " << counts.unchecked
            << " databases.\n";
  EXPECT_GT(counts.replies, 0U);
  EXPECT_GT(counts.sends, 0U);
  EXPECT_GT(std::min({counts.worded_writes, counts.links_back, counts.advances}), 0U);
  EXPECT_GT(counts.databases, counts.unchecked);
}

}  // namespace
}  // namespace step
