#include "app/addons/own_raft/readers/jepsen_history.h"

#include "app/addons/own_raft/readers/history_file.h"
#include "app/simulation/checks/linearizability.h"
#include "tests/addons/own_raft/readers/told.h"

namespace check_test {
namespace {

check::Verdict verdict(const std::string& text) {
  EXPECT_TRUE(check::is_jepsen_history(text)) << text;
  const auto history = check::read_history(text);
  EXPECT_TRUE(history) << history.error().message;
  return history ? check::check_linearizability(*history).verdict : check::Verdict::kUnknown;
}

constexpr auto kGood = check::Verdict::kLinearizable;
constexpr auto kBad = check::Verdict::kNotLinearizable;

const std::string kWrite =
    "{:process 0, :type :invoke, :f :write, :value 3}\n{:process 0, :type :ok, :f :write, :value "
    "3}\n";

std::string read(const std::string& value) {
  return "{:process 1, :type :invoke, :f :read, :value nil}\n{:process 1, :type :ok, :f :read, "
         ":value " +
         value + "}\n";
}

std::string cas(const std::string& type) {
  const std::string rest = ", :f :cas, :value [3 4]}\n";
  return "{:process 2, :type :invoke" + rest + "{:process 2, :type " + type + rest;
}

TEST(JepsenHistory, ARegisterInEdn) {
  EXPECT_EQ(verdict(read("nil") + kWrite + read("3")), kGood);
  EXPECT_EQ(verdict(kWrite + read("nil")), kBad);
  EXPECT_EQ(verdict("; as Knossos keeps it\n[" + kWrite + read("3") + "]"), kGood);
  EXPECT_EQ(verdict("[" + kWrite + read("4") + "]\n"), kBad);
  EXPECT_EQ(verdict("#jepsen.history.Op" + kWrite.substr(0, 49) + "\n" + read("3")), kGood)
      << "nobody knows whether it was written";
  EXPECT_EQ(verdict(kWrite + cas(":ok") + read("4")), kGood);
  EXPECT_EQ(verdict(kWrite + cas(":fail") + read("4")), kBad);
  EXPECT_EQ(verdict(kWrite + cas(":info") + read("4")), kGood);
  EXPECT_EQ(
      verdict(kWrite + "{:process :nemesis, :type :info, :f :kill, :value {\"n1\" :killed}}\n" +
              read("3")),
      kGood);
}

TEST(JepsenHistory, AWriteHasTheValueWithWhichItCompletes) {
  const auto write = [](const std::string& completed) {
    return "{:process 0, :type :invoke, :f :write, :value 3}\n"
           "{:process 0, :type :ok, :f :write, :value " +
           completed + "}\n";
  };
  const std::string versioned = "{:value 3, :version 1}";
  EXPECT_EQ(verdict(write(versioned) + read(versioned)), kGood);
  EXPECT_EQ(verdict(write(versioned) + read("3")), kBad);
  EXPECT_EQ(verdict(write("nil") + read("3")), kGood);
}

TEST(JepsenHistory, ACurlyQuoteIsNoPartOfAValue) {
  const auto history = check::read_history(kWrite + read("“3”"));
  ASSERT_FALSE(history);
  EXPECT_NE(history.error().message.find("line 4: has the word '“3”', whose column 1 has a curly "
                                         "quote “ (U+201C)"),
            std::string::npos)
      << history.error().message;
}

TEST(JepsenHistory, ManyKeys) {
  const auto write = [](const std::string& key) {
    const std::string rest = ", :f :write, :value [" + key + " 1]}\n";
    return "{:process 0, :type :invoke" + rest + "{:process 0, :type :ok" + rest;
  };
  const auto read_of = [](const std::string& key, const std::string& value) {
    return "{:process 0, :type :invoke, :f :read, :value [" + key + " nil]}\n" +
           "{:process 0, :type :ok, :f :read, :value [" + key + " " + value + "]}\n";
  };
  EXPECT_EQ(verdict(write("7") + read_of("8", "nil") + read_of("7", "1")), kGood);
  EXPECT_EQ(verdict(write("7") + read_of("8", "1")), kBad);

  const auto append = [](const std::string& value) {
    const std::string rest = R"(, :f :append, :key "0", :value ")" + value + "\"}\n";
    return "{:process 3, :type :invoke" + rest + "{:process 3, :type :ok" + rest;
  };
  const auto get = [](const std::string& value) {
    return R"({:process 4, :type :invoke, :f :get, :key "0", :value nil})"
           "\n"
           R"({:process 4, :type :ok, :f :get, :key "0", :value ")" +
           value + "\"}\n";
  };
  EXPECT_EQ(verdict(get("") + append("x") + append("y") + get("xy")), kGood);
  EXPECT_EQ(verdict(append("x") + append("y") + get("yx")), kBad);
}

TEST(JepsenHistory, AsItIsPrinted) {
  const auto line = [](const std::string& rest) { return "INFO  jepsen.util - " + rest + "\n"; };
  const std::string written = line("0\t:invoke\t:write\t3") + line("0\t:ok\t:write\t3");
  EXPECT_EQ(verdict(written + line(":nemesis :info :start 5") + line("1\t:invoke\t:read\tnil") +
                    line("1\t:ok\t:read\t3")),
            kGood);
  // What a store has refused it did not find.
  EXPECT_EQ(verdict(written + line("1\t:invoke\t:cas\t[3 4]") + line("1\t:fail\t:cas\t[3 4]")),
            kBad);
  EXPECT_EQ(verdict(written + line("1\t:invoke\t:cas\t[3 4]") + line("1\t:fail\t:cas\t:timed-out")),
            kGood);
}

TEST(JepsenHistory, WhatIsWrongIsSaidWithItsLine) {
  const std::pair<std::string, std::string> cases[] = {
      {kWrite + "{:process 1, :type :invoke, :f :txn, :value []}",
       "line 3: ':f :txn' is not one of"},
      {kWrite + "{:process 1, :type :ok, :f :read, :value 1}",
       "line 3: process 1 has an answer without a call"},
      {"[{:process 1, :type", "line 1: has a name without a value"},
      {"[" + kWrite + "7]", "line 3: is not a map with :process, :type and :f"},
      {"[{:a " + std::string(40, '['), "line 1: is nested too deeply"},
      {"[{:a \"b", "line 1: ends within a text"},
  };
  for (const auto& [text, message] : cases) {
    const auto history = check::read_history(text);
    ASSERT_FALSE(history) << text;
    EXPECT_EQ(history.error().message.substr(0, message.size()), message);
  }
}

TEST(JepsenHistory, JsonIsNone) {
  for (const std::string text : {R"([{"client":1}])", R"({"client":1,"key":"jepsen.util"})", "[]",
                                 "", "# jepsen.util\n{}", "garbage", ";"}) {
    EXPECT_FALSE(check::is_jepsen_history(text)) << text;
  }
}

TEST(JepsenHistory, AnAbsentKeyMayAnswerWithAText) {
  auto history = check::read_history(file_text("empty-is-absent.jsonl"));
  ASSERT_TRUE(history);
  EXPECT_EQ(check::check_linearizability(*history).verdict, kBad);
  history->absent = "";
  EXPECT_EQ(check::check_linearizability(*history).verdict, kGood);
}

}  // namespace
}  // namespace check_test
