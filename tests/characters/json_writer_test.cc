#include "app/support/characters/json_writer.h"

#include <gtest/gtest.h>

#include <limits>

namespace json {
namespace {

TEST(JsonWriter, WritesEachKindOfValueInOrder) {
  const Object object{{"z", nullptr},
                      {"flag", false},
                      {"below", -3},
                      {"word", "a"},
                      {"absent", std::optional<std::string>()},
                      {"present", std::optional<int>(7)},
                      {"numbers", std::vector<int>{1, 2}},
                      {"list", List{true, List(), Object()}}};
  EXPECT_EQ(object.text(), R"({"z":null,"flag":false,"below":-3,"word":"a","absent":null,)"
                           R"("present":7,"numbers":[1,2],"list":[true,[],{}]})");
}

TEST(JsonWriter, KeepsEveryByteOfATextAndOfAName) {
  EXPECT_EQ(Value("a\\b\"\xFF\né").text(), R"("a\\\\b\"\\xff\né")");
  EXPECT_EQ(Value(std::string("\0\t", 2)).text(), R"("\u0000\t")");
  EXPECT_EQ(Object().add("\"\x80", 1).text(), R"({"\"\\x80":1})");
}

TEST(JsonWriter, AVerbatimTextReadsAsItWasGiven) {
  EXPECT_EQ(verbatim("C:\\a\"\xFF\n").text(), "\"C:\\\\a\\\"\uFFFD\\n\"");
  EXPECT_EQ(Object().add_verbatim("\\", "\\").text(), R"({"\\":"\\"})");
}

TEST(JsonWriter, EscapesInvisibleCharacters) {
  // C1 controls, a line separator, an override and an isolate of direction, a byte order mark.
  const std::string unseen = "a\x7F\u009b31m\u2028\u202e\u2066\ufeff";
  EXPECT_EQ(Value(unseen).text(), R"("a\u007f\u009b31m\u2028\u202e\u2066\ufeff")");
  EXPECT_EQ(verbatim(unseen).text(), Value(unseen).text());
  const std::string seen = "\u00a0é\u2027\u202f\u2065中\U0001F600";
  EXPECT_EQ(Value(seen).text(), '"' + seen + '"');
}

TEST(JsonWriter, RepeatsANumberBeyondADoubleAsText) {
  EXPECT_EQ(Object().add("term", kMostExact).text(), R"({"term":9007199254740992})");
  EXPECT_EQ(Object().add("term", kMostExact + 1).text(),
            R"({"term":9007199254740993,"term_text":"9007199254740993"})");
  EXPECT_EQ(Object().add("term", -1).text(), R"({"term":-1})");
  EXPECT_EQ(Object().add_with_text("seed", 7).text(), R"({"seed":7,"seed_text":"7"})");
  EXPECT_EQ(Object().add_with_text("seed", std::numeric_limits<std::uint64_t>::max()).text(),
            R"({"seed":18446744073709551615,"seed_text":"18446744073709551615"})");
}

TEST(JsonWriter, WritesThousandthsWithoutRounding) {
  const List times =
      list_of(std::vector<std::uint64_t>{0, 1, 20, 12500, 100000, kMostExact + 1}, thousandths);
  EXPECT_EQ(times.text(), "[0,0.001,0.02,12.5,100,9007199254740.993]");
}

TEST(JsonWriter, StartsLinesOnRequest) {
  EXPECT_EQ(List().add_line(1).add(2).add_line(3).text(), "[\n1,2,\n3]");
  EXPECT_EQ(Object().add("a", 1).add_line("b", 2).text(), "{\"a\":1,\n\"b\":2}");
}

}  // namespace
}  // namespace json
