#include <gmock/gmock.h>

#include "tests/drawn/drawings.h"

namespace drawn {
namespace {

TEST(DrawingReader, ReadsLogsAsPeopleTypeAndSaveThem) {
  const Drawing wanted = with_logs({{{1}, {1}, {4}}, {{1}}, {}});
  for (const char* text : {
           "n1: 1 1 4\nn2: 1\nn3: -\n",
           "S1 [1, 1, 4]\nS2 [1]\nS3 []",
           "1,1,4\n1\n-",
           "# from the exam\n\n(a) 1 1 4   # the leader\n(b) 1\n(c)\n",
           "a) 1 1 4\nb) 1\nc) –",
           "1: 1 1 4\n2: 1\n3:",
           "Server 1  1 1 4\nServer 2  1\nServer 3  -",
           "n3 = []\nn1 = [1,1,4],\nn2 = [1]",
           "S0 1 1 4\nS1 1\nS2 -",
           "节点1：1，1，4\n节点2：1\n节点3：-",
           "1\t1\t4\n1\t\t\n\t\t\n",
           "\t1\t2\t3\nn1\t1\t1\t4\nn2\t1\t\t\nn3\t\t\t\n",
           "sep=;\nLog index;1;2;3;4\nS1;1;1;4;\n;;;;\nS2;1;;;\nS3;;;;\n",
           "\"node\",1,2,3\n\"n1\",\"1\",\"1\",\"4\"\n\"n2\",1,\"\",\"\"\n\"n3\",,,",
           "Knoten,1,2,3\nn1,1,1.0,4.0\nn2,1,,\nn3,,,",
           ",1,2,3\n1,1,1,4\n2,1,,\n3,,,",
           "#,1,2,3\nn1,1,1,4\nn2,1,-,-\nn3,-,-,-",
           "    1 2 3\nn1  1 1 4\nn2  1\nn3  -",
           "index 1 2 3\n1 1 4\n1\n[]",
           "seed 3\nboot n1 log=1,1,4\nboot n2 log=1\nboot n3 log=\ntick 5\n",
       }) {
    EXPECT_EQ(all_terms_given(drawn_as(text)), wanted) << text;
  }
}

TEST(DrawingReader, TakesAFirstLogThatOnlyCountsLikeIndexes) {
  for (const char* text :
       {"1,2\n1,2\n1", "1 2 3\n1 2\n1", "n1,1,2,3\nn2,1,2,\nn3,1,,", "1,2,3\n1,2,3,3\n1",
        "alice 1 2 3\nbob 1\ncarol 1", "leader,1,2,3\na,1,,\nb,1,,"})
    EXPECT_EQ(drawn_as(text).size(), 3U) << text;
}

TEST(DrawingReader, RefusesWithPlaceAndReason) {
  std::string long_log = "n1:";
  for (int i = 0; i < 101; ++i) long_log += " 1";
  for (const auto& [text, error] : std::vector<std::pair<std::string, std::string>>{
           {"", "f:1:1: there is no log"},
           {"n1: 1 1\nn2: 1 x 2", "f:2:7: expected a term from 1 to 1000, found 'x'"},
           {"节点1： 1 0", "f:1:8: expected a term from 1"},
           {"1 1001", "f:1:3: expected a term from 1 to 1000"},
           {"1 -2", "f:1:3: expected a term"},
           {"S1 [1, 2", "f:1:9: expected a term or ]"},
           {"1 1\nthat is all\n1", "f:2:"},
           {"n1,n2,n3\n1,1,1", "f:1:4: expected a term"},
           {"n1,1,,4", "f:1:7: a log has no gaps"},
           {"1,2,3\n1,1,4\n1,,", "f:1:1: this row can be a log, or the indexes"},
           {"1\t1\t1\n2\t2\t\n3\t\t", "f:1:1: the first column can be the nodes' numbers"},
           {",1,2\n1,1\n1,", "f:1:1: the indexes begin in the second column"},
           {"index 4 5\nn1 1 1", "f:1:1: the indexes must be 1, 2, 3"},
           {"n1 1\nn2 1\nterm 3 3", "f:3:1: this row is no log"},
           {"who,1,2\nbob,1,\ncarol,1,1", "f:1:1: this row can be a log, or the indexes"},
           {"n1 1\nn1 2", "f:2:1: this node has a log already"},
           {"n1 1\nn3 1", "f:2:1: there is no line for node 2"},
           {"1\n1\n1\n1\n1\n1\n1\n1\n1\n1", "f:10:1: a drawing has at most 9 logs"},
           {long_log, "a log has at most 100 entries"},
           {"nodes 2\nboot n3 log=1", "f:2:1: there is no node n3"}}) {
    const Result<Drawing> read = read_drawing(text, "f");
    ASSERT_FALSE(read) << text;
    EXPECT_THAT(read.error().message, testing::HasSubstr(error));
  }
}

}  // namespace
}  // namespace drawn
