#include <gtest/gtest.h>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"

namespace scenario {
namespace {

std::string error_of(std::string_view text) {
  const auto script = parse_script(text, "f");
  return script ? "" : script.error().message;
}

TEST(Script, HeaderLinesMakeTheConfiguration) {
  const auto script =
      parse_script("# c\r\nset n3 sync-latency 5\r\nseed 42\r\nnodes 3\r\n\r\ntick 5\r\n", "f");
  ASSERT_TRUE(script.has_value()) << script.error().message;
  EXPECT_EQ(script->config.seed, 42u);
  EXPECT_EQ(script->config.nodes, 3u);
  ASSERT_EQ(script->config.options.size(), sim::kMaxNodes);
  EXPECT_EQ(script->config.options[2].sync_latency, sim::Duration{5000});
  EXPECT_EQ(script->config.options[1].sync_latency, sim::Duration{100});
  ASSERT_EQ(script->statements.size(), 1u);
  EXPECT_EQ(script->statements[0].place, (Place{"f", 6, 1}));
}

// What is beyond is refused before it takes memory.
TEST(Script, HasLimits) {
  const auto error = [](const std::string& text) {
    const auto script = parse_script(text, "f");
    return script ? "" : script.error().message;
  };
  EXPECT_EQ(error(std::string(1'000'000, '\n')), "");
  EXPECT_EQ(error(std::string(1'000'001, '\n')),
            "f:1000001:1: a scenario has at most 1000000 lines, and this 1000001");
  EXPECT_EQ(error("#" + std::string(16u << 20, ' ')), "f:1:1: the line is longer than 16 MiB");
  EXPECT_EQ(error("expect " + std::string(200'000, '(')).substr(0, 50),
            "f:1:100008: the line has more than 100000 words");
}

TEST(Script, AnEmptyFileIsAClusterWithDefaults) {
  const auto script = parse_script("", "f");
  ASSERT_TRUE(script.has_value());
  EXPECT_EQ(script->config, sim::ClusterConfig{});
  EXPECT_TRUE(parse_script("\xEF\xBB\xBFtick\n", "f").has_value());
}

TEST(Script, SetBehindACommandIsACommand) {
  const auto script = parse_script("network wan\nset sync-latency 5\n", "f");
  ASSERT_TRUE(script.has_value());
  ASSERT_EQ(script->statements.size(), 2u);
  EXPECT_EQ(print(script->statements[1]), "set sync-latency 5");
  EXPECT_EQ(script->config, sim::ClusterConfig{});
}

TEST(Script, HeaderLinesStandBeforeTheFirstCommand) {
  EXPECT_EQ(error_of("say \"a\"\nseed 1"),
            "f:2:1: seed is a header line: put it before the first command");
  EXPECT_EQ(error_of("tick\n\n  nodes 3"),
            "f:3:3: nodes is a header line: put it before the first command");
  EXPECT_EQ(error_of("seed 1\nseed 2"), "f:2:1: seed was given before");
}

TEST(Script, WrongOptionsAreFoundBeforeAnythingRuns) {
  EXPECT_EQ(error_of("set speed 5\ntick").substr(0, 6), "f:1:1:");
  EXPECT_EQ(error_of("tick\nset speed 5").substr(0, 6), "f:2:1:");
  EXPECT_EQ(error_of("tick\nset pre-vote 5").substr(0, 6), "f:2:1:");
  EXPECT_EQ(error_of("nodes 3\nset n4 pre-vote on\n").substr(0, 6), "f:2:1:");
}

}  // namespace
}  // namespace scenario
