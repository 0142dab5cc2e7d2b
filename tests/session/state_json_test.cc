#include "app/simulation/session/state_json.h"

#include <nlohmann/json.hpp>

#include "app/checking/readers/history_write.h"
#include "app/simulation/checks/history.h"
#include "tests/session/session_test.h"

namespace session {
namespace {

using OrderedJson = nlohmann::ordered_json;

std::vector<std::string> keys(const OrderedJson& object) {
  std::vector<std::string> out;
  for (const auto& [key, value] : object.items()) out.push_back(key);
  return out;
}

using Keys = std::vector<std::string>;

TEST(StateJson, HasTheKeysOfTheContract) {
  Session session = finished_run();
  const OrderedJson state = OrderedJson::parse(state_json(session, {}));
  EXPECT_EQ(keys(state), (Keys{"model", "seed", "seed_text", "tick", "event", "branch", "digest",
                               "config", "nodes", "network", "requests", "violations"}));
  EXPECT_EQ(keys(state["config"]),
            (Keys{"voters", "outgoing", "learners", "learners_next", "auto_leave"}));
  ASSERT_EQ(state["nodes"].size(), 3u);
  EXPECT_EQ(keys(state["nodes"][0]),
            (Keys{"id",       "status", "reason",  "role",       "term",    "vote",
                  "leader",   "commit", "applied", "first",      "last",    "durable",
                  "snapshot", "timer",  "votes",   "transferee", "clock",   "disk",
                  "mistakes", "log",    "kv",      "sessions",   "progress"}));
  EXPECT_EQ(keys(state["network"]), (Keys{"in_flight", "cuts", "holds"}));
  ASSERT_FALSE(state["network"]["in_flight"].empty());
  EXPECT_EQ(keys(state["network"]["in_flight"][0]),
            (Keys{"id", "type", "from", "to", "term", "sent", "due"}));
  EXPECT_EQ(state["seed"], 42);
  EXPECT_EQ(state["seed_text"], "42");
  EXPECT_EQ(state["branch"], "main");
  EXPECT_EQ(state["digest"], session.cluster().digest().text());
}

TEST(StateJson, EscapesBytesAndBackslashes) {
  Session session =
      finished_run("put \"\\xff\\\\\" \"v\" via n1\ntick 60\nput k \"\\x80\"\ntick 60");
  const OrderedJson state = OrderedJson::parse(state_json(session, {}));
  EXPECT_EQ(state["requests"][0]["key"], "\\xff\\\\");
  EXPECT_EQ(state["nodes"][0]["kv"]["k"], "\\x80");
}

TEST(StateJson, AClientMayHaveAnyNumber) {
  Session session = finished_run("put x 1 as c9007199254740993\n");
  const OrderedJson state = OrderedJson::parse(state_json(session, {}));
  EXPECT_EQ(state["requests"][0]["client_text"], "9007199254740993");
  EXPECT_NE(check::write_history(check::history_of(session.view().requests))
                .find(R"("client_text":"9007199254740993")"),
            std::string::npos);
}

TEST(StateJson, WhatNobodySeesIsEscaped) {
  Session session =
      finished_run("timer n1 2\nuntil leader n1\nput \"\u202ek\" \"\u009bv\"\ntick 10");
  const std::string text = state_json(session, {});
  EXPECT_EQ(text.find("\u202e"), std::string::npos);
  EXPECT_EQ(text.find("\u009b"), std::string::npos);
  EXPECT_EQ(OrderedJson::parse(text)["nodes"][0]["kv"]["\u202ek"], "\u009bv");
}

TEST(StateJson, ShowsRequestsLogsAndCuts) {
  Session session = finished_run(
      "timer n1 2\nuntil leader n1\nput x 1\ntick 10\ncas x 1 2\ntick 10\nget x\ntick 10\n"
      "delete y\ntick 10\nget y\ntick 10\ncut n1->n3\nhold n2->n1\ncrash n5\n");
  const OrderedJson state = OrderedJson::parse(state_json(session, {2}));
  EXPECT_EQ(state["requests"][0]["result"], "ok");
  EXPECT_EQ(state["requests"][0]["reason"], nullptr);
  EXPECT_FALSE(state["requests"][0].contains("output"));
  EXPECT_EQ(state["requests"][1]["output"], true);
  EXPECT_EQ(state["requests"][2]["output"], "2");
  EXPECT_EQ(state["requests"][3]["output"], false);
  EXPECT_EQ(state["requests"][4]["output"], nullptr);
  EXPECT_TRUE(state["requests"][4].contains("output"));
  EXPECT_EQ(state["network"]["cuts"], OrderedJson::parse("[[1,3]]"));
  EXPECT_EQ(state["network"]["holds"], OrderedJson::parse("[[2,1]]"));
  EXPECT_EQ(state["nodes"][0]["log"].size(), 2u);
  const OrderedJson& down = state["nodes"][4];
  EXPECT_EQ(down["status"], "down");
  EXPECT_EQ(down["role"], "none");
  EXPECT_EQ(down["timer"], nullptr);
  EXPECT_EQ(down["leader"], 0);
  EXPECT_EQ(keys(state["nodes"][0]["progress"]), (Keys{"2", "3", "4", "5"}));
  EXPECT_EQ(keys(state["nodes"][0]["progress"]["2"]),
            (Keys{"match", "next", "state", "inflight", "pending_snapshot", "active"}));
  EXPECT_TRUE(state["nodes"][1]["progress"].empty());
  const OrderedJson all = OrderedJson::parse(state_json(session, {}));
  EXPECT_EQ(all["nodes"][0]["log"][0], OrderedJson::parse(R"({"index":1,"term":1,"type":"noop"})"));
  EXPECT_EQ(all["nodes"][0]["log"][1],
            OrderedJson::parse(R"({"index":2,"term":1,"type":"put","key":"x","value":"1"})"));
}

}  // namespace
}  // namespace session
