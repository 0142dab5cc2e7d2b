#include "app/simulation/checks/linearizability.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <functional>

#include "app/checking/readers/history_write.h"
#include "raft/rng.h"

namespace {

using check::Effect;
using check::History;
using check::HistoryOp;
using check::Operation;
using check::Verdict;

Operation op(HistoryOp kind, std::uint64_t call, std::uint64_t returned, std::string value = "") {
  Operation made;
  made.op = kind;
  made.key = "x";
  made.value = std::move(value);
  made.call = call;
  made.returned = returned;
  made.effect = Effect::kDone;
  return made;
}

Operation put(std::uint64_t call, std::uint64_t returned, std::string value) {
  return op(HistoryOp::kPut, call, returned, std::move(value));
}

Operation get(std::uint64_t call, std::uint64_t returned, std::optional<std::string> output) {
  Operation made = op(HistoryOp::kGet, call, returned);
  made.has_output = true;
  made.output = std::move(output);
  return made;
}

Operation cas(std::uint64_t call, std::uint64_t returned, std::optional<std::string> expect,
              std::string value, bool matched) {
  Operation made = op(HistoryOp::kCas, call, returned, std::move(value));
  made.expect = std::move(expect);
  made.has_output = true;
  made.truth = matched;
  return made;
}

Operation append(std::uint64_t call, std::uint64_t returned, std::string value,
                 std::string output) {
  Operation made = op(HistoryOp::kAppend, call, returned, std::move(value));
  made.has_output = true;
  made.output = std::move(output);
  return made;
}

Operation unknown(Operation made) {
  made.effect = Effect::kUnknown;
  made.returned = 0;
  made.has_output = false;
  made.output.reset();
  return made;
}

Verdict verdict(std::vector<Operation> operations) {
  return check::check_linearizability({std::move(operations)}).verdict;
}

constexpr Verdict kYes = Verdict::kLinearizable;
constexpr Verdict kNo = Verdict::kNotLinearizable;

TEST(Linearizability, ReadsSeeTheLastWrite) {
  EXPECT_EQ(verdict({}), kYes);
  EXPECT_EQ(verdict({get(1, 2, std::nullopt)}), kYes);
  EXPECT_EQ(verdict({get(1, 2, "a")}), kNo);
  EXPECT_EQ(verdict({put(1, 2, "a"), get(3, 4, "a")}), kYes);
  EXPECT_EQ(verdict({put(1, 2, "a"), get(3, 4, std::nullopt)}), kNo);
  EXPECT_EQ(verdict({put(1, 4, "a"), get(2, 3, std::nullopt)}), kYes);
  EXPECT_EQ(verdict({put(1, 4, "a"), get(2, 3, "a")}), kYes);
}

TEST(Linearizability, AStaleRead) {
  const History history{{put(1, 2, "1"), put(3, 4, "2"), get(5, 6, "2"), get(7, 8, "1")}};
  const auto report = check::check_linearizability(history);
  EXPECT_EQ(report.verdict, kNo);
  EXPECT_EQ(report.key, "x");
  EXPECT_EQ(report.operation, 3u);
  EXPECT_EQ(report.text.english(),
            "get of \"x\" by client 0 (called 7, returned 8) gave \"1\"; no order of the "
            "operations on this key up to then explains it");
}

TEST(Linearizability, TheFirstUnexplainedReturnIsNamed) {
  // Two wrong reads; the later in the list returns first.
  const History history{{put(1, 2, "1"), get(9, 12, "7"), get(5, 6, "8"), get(7, 8, "1")}};
  EXPECT_EQ(check::check_linearizability(history).operation, 2u);
  // Of several keys the one that goes wrong first.
  History keys = history;
  keys.operations[2].key = "z";
  EXPECT_EQ(check::check_linearizability(keys).operation, 2u);
  EXPECT_EQ(check::check_linearizability(keys).key, "z");
}

TEST(Linearizability, ReadsDoNotGoBackWhileAWriteIsOpen) {
  EXPECT_EQ(verdict({put(1, 9, "a"), get(2, 3, "a"), get(4, 5, std::nullopt)}), kNo);
  EXPECT_EQ(verdict({put(1, 9, "a"), get(2, 3, std::nullopt), get(4, 5, "a")}), kYes);
}

TEST(Linearizability, EqualTimesOverlap) {
  EXPECT_EQ(verdict({put(1, 2, "a"), get(2, 3, std::nullopt)}), kYes);
  EXPECT_EQ(verdict({put(1, 2, "a"), get(3, 3, std::nullopt)}), kNo);
}

TEST(Linearizability, ALostUpdate) {
  EXPECT_EQ(verdict({put(1, 2, "0"), cas(3, 6, "0", "1", true), cas(4, 7, "0", "2", true)}), kNo);
  EXPECT_EQ(verdict({put(1, 2, "0"), cas(3, 6, "0", "1", true), cas(4, 7, "0", "2", false)}), kYes);
  EXPECT_EQ(verdict({cas(1, 2, std::nullopt, "a", true), get(3, 4, "a")}), kYes);
  EXPECT_EQ(verdict({put(1, 2, "b"), cas(3, 4, std::nullopt, "a", true)}), kNo);
}

TEST(Linearizability, ADuplicateIsSeenInAppends) {
  EXPECT_EQ(verdict({append(1, 2, "a", "a"), append(3, 4, "b", "ab"), get(5, 6, "ab")}), kYes);
  EXPECT_EQ(verdict({append(1, 2, "a", "a"), append(3, 4, "b", "ab"), get(5, 6, "abb")}), kNo);
  EXPECT_EQ(verdict({append(1, 2, "a", "aa")}), kNo);
}

TEST(Linearizability, DeletesSayWhetherThereWasSomething) {
  Operation erase = op(HistoryOp::kDelete, 3, 4);
  EXPECT_EQ(verdict({put(1, 2, "a"), erase, get(5, 6, std::nullopt)}), kYes);
  EXPECT_EQ(verdict({put(1, 2, "a"), erase, get(5, 6, "a")}), kNo);
  erase.has_output = true;
  erase.truth = false;
  EXPECT_EQ(verdict({put(1, 2, "a"), erase}), kNo);
  EXPECT_EQ(verdict({erase}), kYes);
}

TEST(Linearizability, UnknownOutcomesHappenLaterOrNever) {
  const Operation open = unknown(put(1, 0, "a"));
  EXPECT_EQ(verdict({open, get(2, 3, "a")}), kYes);
  EXPECT_EQ(verdict({open, get(2, 3, std::nullopt)}), kYes);
  EXPECT_EQ(verdict({open, get(2, 3, std::nullopt), get(90, 91, "a")}), kYes);
  EXPECT_EQ(verdict({open, get(2, 3, "a"), get(4, 5, std::nullopt)}), kNo);
  EXPECT_EQ(verdict({get(1, 2, "a"), unknown(put(3, 0, "a"))}), kNo) << "not before its call";
  // Once at most.
  EXPECT_EQ(verdict({open, get(2, 3, "a"), put(4, 5, "b"), get(6, 7, "a")}), kNo);
}

TEST(Linearizability, RefusedOnesNeverHappen) {
  Operation refused = put(1, 2, "a");
  refused.effect = Effect::kNever;
  EXPECT_EQ(verdict({refused, get(3, 4, std::nullopt)}), kYes);
  EXPECT_EQ(verdict({refused, get(3, 4, "a")}), kNo);
}

// Twenty pieces that were appended at the same time can stand in more orders than anybody can try,
// and in none of them does one of them stand twice.
History hard_history() {
  History history;
  for (char piece = 'a'; piece < 'a' + 20; ++piece) {
    Operation made = op(HistoryOp::kAppend, 1, 100, std::string(1, piece));
    history.operations.push_back(std::move(made));
  }
  history.operations.push_back(get(101, 102, "abcdefghijklmnopqrss"));
  return history;
}

TEST(Linearizability, TooManyStepsAreNoAnswer) {
  const auto report = check::check_linearizability(hard_history(), 10000);
  EXPECT_EQ(report.verdict, Verdict::kUnknown);
  EXPECT_EQ(report.key, "x");
  EXPECT_LE(report.steps, 10000u);
  EXPECT_FALSE(report.text.empty());
}

// Neither one that comes before it nor one that comes behind.
TEST(Linearizability, AKeyThatIsTooHardHidesNoOther) {
  for (const std::string key : {"a", "z"}) {
    History history = hard_history();
    Operation wrong = get(200, 201, "nor this");
    wrong.key = key;
    history.operations.push_back(wrong);
    const auto report = check::check_linearizability(history, 10000);
    EXPECT_EQ(report.verdict, Verdict::kNotLinearizable);
    EXPECT_EQ(report.key, key);
  }
}

// What nobody has written is seen at once, however many write.
TEST(Linearizability, ManyWritesAtOnceExplainNoReadOfSomethingElse) {
  History history;
  for (std::uint64_t i = 0; i < 20; ++i) {
    history.operations.push_back(put(1, 100, "v" + std::to_string(i)));
  }
  history.operations.push_back(get(101, 102, "nobody wrote this"));
  const auto report = check::check_linearizability(history, 10000);
  EXPECT_EQ(report.verdict, kNo);
  EXPECT_EQ(report.operation, 20u);
}

// The memory goes with the length, not with its square.
TEST(Linearizability, ALongHistoryOfOneKeyIsDecided) {
  History history;
  for (std::uint64_t i = 0; i < 60000; ++i) {
    history.operations.push_back(i % 2 == 0 ? put(2 * i, 2 * i + 1, std::to_string(i))
                                            : get(2 * i, 2 * i + 1, std::to_string(i - 1)));
  }
  EXPECT_EQ(verdict(history.operations), kYes);
  history.operations.push_back(get(900000, 900001, "0"));
  EXPECT_EQ(verdict(history.operations), kNo);
}

// ---------------------------------------------------------------- against the definition

// Every order, tried one after the other.
bool some_order_explains(const std::vector<Operation>& all, std::vector<bool>& used,
                         const std::optional<std::string>& state) {
  bool complete = true;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (!used[i] && all[i].effect == Effect::kDone) complete = false;
  }
  if (complete) return true;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (used[i] || all[i].effect == Effect::kNever) continue;
    const Operation& next = all[i];
    const bool must_wait = [&] {
      for (std::size_t j = 0; j < all.size(); ++j) {
        if (!used[j] && j != i && all[j].effect == Effect::kDone && all[j].returned < next.call) {
          return true;
        }
      }
      return false;
    }();
    if (must_wait) continue;
    std::optional<std::string> after = state;
    std::optional<std::string> output;
    bool truth = false;
    if (next.op == HistoryOp::kGet) output = state;
    if (next.op == HistoryOp::kPut) after = next.value;
    if (next.op == HistoryOp::kAppend) output = after = state.value_or("") + next.value;
    if (next.op == HistoryOp::kDelete) {
      truth = state.has_value();
      after.reset();
    }
    if (next.op == HistoryOp::kCas) {
      truth = state == next.expect;
      if (truth) after = next.value;
    }
    if (next.has_output && (output != next.output || truth != next.truth)) continue;
    used[i] = true;
    if (some_order_explains(all, used, after)) return true;
    used[i] = false;
  }
  return false;
}

bool naive(const std::vector<Operation>& all) {
  std::vector<bool> used(all.size(), false);
  return some_order_explains(all, used, std::nullopt);
}

Operation random_operation(raft::Rng& rng) {
  static const std::optional<std::string> kValues[] = {std::nullopt, "a", "b", "aa", "ab"};
  Operation made;
  made.key = "x";
  made.op = static_cast<HistoryOp>(rng.below(5));
  made.value = rng.below(2) == 0 ? "a" : "b";
  made.expect = kValues[rng.below(3)];
  made.call = rng.below(12);
  made.returned = made.call + rng.below(6);
  made.effect = Effect::kDone;
  const std::uint64_t fate = rng.below(8);
  if (fate == 0) made.effect = Effect::kUnknown;
  if (fate == 1) made.effect = Effect::kNever;
  if (made.effect != Effect::kDone) return made;
  made.has_output = made.op == HistoryOp::kGet || rng.below(2) == 0;
  if (made.op == HistoryOp::kPut) made.has_output = false;
  if (made.op == HistoryOp::kGet || made.op == HistoryOp::kAppend) {
    made.output = kValues[rng.below(5)];
  } else {
    made.truth = rng.below(2) == 0;
  }
  return made;
}

// On a register: each write has its own value, so that every read says whose write it saw.
Operation random_register_operation(raft::Rng& rng, std::uint64_t number, std::uint64_t count) {
  Operation made;
  made.key = "x";
  made.call = rng.below(12);
  made.returned = made.call + rng.below(8);
  made.effect = rng.below(8) == 0 ? Effect::kUnknown : Effect::kDone;
  if (rng.below(2) == 0) {
    made.op = number == 0 ? HistoryOp::kDelete : HistoryOp::kPut;
    made.value = std::to_string(number);
  } else if (made.effect == Effect::kDone) {
    made.has_output = true;
    const std::uint64_t seen = rng.below(count + 1);
    if (seen < count) made.output = std::to_string(seen);
  }
  return made;
}

// How many histories of `make` can be ordered.
std::uint64_t compare_with_every_order(const std::function<History(raft::Rng&)>& make) {
  raft::Rng rng(1, 2);
  std::uint64_t yes = 0;
  for (int round = 0; round < 2000; ++round) {
    const History history = make(rng);
    const auto report = check::check_linearizability(history);
    const bool expected = naive(history.operations);
    EXPECT_EQ(report.verdict, expected ? kYes : kNo) << "round " << round << "\n"
                                                     << check::write_history(history);
    if (testing::Test::HasFailure()) return yes;
    yes += expected ? 1 : 0;
    if (expected) continue;
    // The unexplained return: open, with all later ones, there is an order; with it there is none.
    const std::pair at(history.operations[report.operation].returned, report.operation);
    const auto prefix = [&](bool with_it) {
      std::vector<Operation> part;
      for (std::uint64_t i = 0; i < history.operations.size(); ++i) {
        const Operation& operation = history.operations[i];
        const std::pair moment(operation.returned, i);
        if (operation.call > at.first) continue;
        const bool returned = moment < at || (with_it && moment == at);
        part.push_back(operation.effect == Effect::kDone && !returned ? unknown(operation)
                                                                      : operation);
      }
      return naive(part);
    };
    EXPECT_TRUE(prefix(false)) << check::write_history(history);
    EXPECT_FALSE(prefix(true)) << check::write_history(history);
    if (testing::Test::HasFailure()) return yes;
  }
  return yes;
}

TEST(Linearizability, AgreesWithTryingEveryOrder) {
  const std::uint64_t mixed = compare_with_every_order([](raft::Rng& rng) {
    History history;
    const std::uint64_t count = 2 + rng.below(6);
    for (std::uint64_t i = 0; i < count; ++i) history.operations.push_back(random_operation(rng));
    return history;
  });
  EXPECT_GT(mixed, 300u);
  EXPECT_LT(mixed, 1700u);
  const std::uint64_t registers = compare_with_every_order([](raft::Rng& rng) {
    History history;
    const std::uint64_t count = 2 + rng.below(6);
    for (std::uint64_t i = 0; i < count; ++i)
      history.operations.push_back(random_register_operation(rng, i, count));
    return history;
  });
  EXPECT_GT(registers, 300u);
  EXPECT_LT(registers, 1700u);
}

// A history of five clients that is linearizable by construction: each takes effect at some moment
// between call and return.
History long_history(std::uint64_t count, std::uint64_t keys) {
  History history;
  raft::Rng rng(9, 9);
  std::vector<std::optional<std::string>> state(keys);
  std::uint64_t time = 0;
  for (std::uint64_t i = 0; i < count; ++i) {
    const std::uint64_t key = rng.below(keys);
    const std::uint64_t moment = time += 1 + rng.below(3);
    const std::uint64_t before = rng.below(12);
    Operation made = rng.below(2) == 0 ? get(0, 0, state[key])
                                       : put(0, 0, "v" + std::to_string(rng.below(1000000)));
    if (made.op == HistoryOp::kPut) state[key] = made.value;
    made.key = "k" + std::to_string(key);
    made.call = moment > before ? moment - before : 0;
    made.returned = moment + rng.below(12);
    history.operations.push_back(made);
  }
  return history;
}

TEST(Linearizability, TenThousandOperationsNeedFewSteps) {
  History history = long_history(10000, 20);
  auto report = check::check_linearizability(history);
  EXPECT_EQ(report.verdict, kYes);
  EXPECT_LT(report.steps, 200000u);
  Operation& last = *std::find_if(history.operations.rbegin(), history.operations.rend(),
                                  [](const Operation& o) { return o.op == HistoryOp::kGet; });
  last.output = "never written";
  report = check::check_linearizability(history);
  EXPECT_EQ(report.verdict, kNo);
}

struct Busy {
  std::uint64_t at_once = 4;  // so many operations on the key, about
  bool repeats = false;       // not every write has its own value
};

// One key under several clients, linearizable by construction.
History busy_history(std::uint64_t count, const Busy& busy) {
  History history;
  raft::Rng rng(5, 6);
  std::optional<std::string> state;
  if (busy.repeats) {
    history.operations = {put(1, 2, "a"), get(3, 4, "a"), put(5, 6, "a")};
    state = "a";
  }
  for (std::uint64_t i = history.operations.size(); i < count; ++i) {
    const std::uint64_t moment = 1000 + 2 * i;
    Operation made = get(0, 0, state);
    if (rng.below(2) == 0) {
      made = put(0, 0, std::to_string(i));
      state = made.value;
    }
    made.call = moment - rng.below(2 * busy.at_once);
    made.returned = moment + rng.below(2 * busy.at_once);
    history.operations.push_back(made);
  }
  return history;
}

// The first read at or behind that place hears what nobody could.
std::uint64_t make_stale(History& history, std::uint64_t from) {
  while (history.operations[from].op != HistoryOp::kGet) ++from;
  const auto first = std::find_if(history.operations.begin(), history.operations.end(),
                                  [](const Operation& one) { return one.op == HistoryOp::kPut; });
  history.operations[from].output = first->value;
  return from;
}

// However many write at once, if each write has its own value.
TEST(Linearizability, StepsGrowWithTheLength) {
  for (const Busy& busy : {Busy{4, false}, Busy{200, false}, Busy{4, true}}) {
    std::uint64_t right = 0, wrong = 0;  // steps of the history before, a tenth as long
    for (const std::uint64_t count : {1000u, 10000u, 100000u}) {
      SCOPED_TRACE(std::to_string(count) + " with " + std::to_string(busy.at_once) + " at once");
      History history = busy_history(count, busy);
      auto report = check::check_linearizability(history);
      EXPECT_EQ(report.verdict, kYes);
      if (right > 0) {
        EXPECT_LT(report.steps, 15 * right);
      }
      right = report.steps;
      const std::uint64_t stale = make_stale(history, count - count / 10);
      report = check::check_linearizability(history);
      EXPECT_EQ(report.verdict, kNo);
      EXPECT_EQ(report.operation, stale);
      if (wrong > 0) {
        EXPECT_LT(report.steps, 15 * wrong);
      }
      wrong = report.steps;
    }
  }
}

// Clients that never hear what became of their writes leave them open for ever.
TEST(Linearizability, ManyUnknownOutcomesCostLittle) {
  History history;
  for (std::uint64_t i = 0; i < 50000; ++i) {
    const std::uint64_t at = 10 * i + 1;
    const std::string value = std::to_string(i);
    if (i % 10 == 0) {
      history.operations.push_back(unknown(put(at, 0, "lost" + value)));
    } else if (i % 10 == 1) {
      history.operations.push_back(unknown(put(at, 0, "read" + value)));
      history.operations.push_back(get(at + 1, at + 2, "read" + value));
    } else {
      history.operations.push_back(put(at, at + 1, value));
      history.operations.push_back(get(at + 2, at + 3, value));
    }
  }
  const auto report = check::check_linearizability(history);
  EXPECT_EQ(report.verdict, kYes);
  EXPECT_LT(report.steps, 1000000u);
  history.operations.push_back(get(900000, 900001, "read1"));
  EXPECT_EQ(check::check_linearizability(history).operation, history.operations.size() - 1);
}

// The value grows with each piece, and is as long as the history at its end.
TEST(Linearizability, LongValuesCostNoMoreThanShortOnes) {
  History history;
  std::string value;
  for (std::uint64_t i = 0; i < 30000; ++i) {
    const std::string piece = "x" + std::to_string(i) + " ";
    history.operations.push_back(op(HistoryOp::kAppend, 2 * i + 1, 2 * i + 2, piece));
    value += piece;
    if (i % 3000 == 0) history.operations.push_back(get(2 * i + 2, 2 * i + 3, value));
  }
  const auto report = check::check_linearizability(history);
  EXPECT_EQ(report.verdict, kYes);
  EXPECT_LT(report.steps, 200000u);
}

}  // namespace
