#include "app/support/files/text_file.h"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <thread>

#include "app/simulation/session/link_file.h"
#include "app/support/files/whole_file.h"
#include "tests/session/session_test.h"

namespace session {
namespace {

using std::string_literals::operator""s;

std::string read(std::string bytes) {
  const auto text = files::plain_text(std::move(bytes));
  return text ? *text : "refused: " + text.error().message;
}

std::string not_utf8(int line, int column) {
  return "refused: is not UTF-8 in line " + std::to_string(line) + ", column " +
         std::to_string(column) + "; save it as UTF-8";
}

std::string utf16(std::u16string_view text, bool little) {
  std::string out;
  for (const char16_t unit : text) {
    const char low = static_cast<char>(unit & 0xFF);
    const char high = static_cast<char>(unit >> 8);
    out += little ? low : high;
    out += little ? high : low;
  }
  return out;
}

TEST(PlainText, HasOneLineEnd) {
  EXPECT_EQ(read("a\nb\n"), "a\nb\n");
  EXPECT_EQ(read("a\r\nb\r\n\r\nc"), "a\nb\n\nc");      // Windows
  EXPECT_EQ(read("a\rb\r\rc\r"), "a\nb\n\nc\n");        // old Macs
  EXPECT_EQ(read("a\r\r\nb\r\r\n"), "a\nb\n");          // converted twice
  EXPECT_EQ(read("a\r\nb\nc\rd\r\n"), "a\nb\nc\nd\n");  // edited by several
  EXPECT_EQ(read("\r"), "\n");
  // In one pass, however many there are.
  EXPECT_EQ(read(std::string(3'000'000, '\r')), std::string(3'000'000, '\n'));
}

TEST(PlainText, HasNoByteOrderMark) {
  EXPECT_EQ(read("\xEF\xBB\xBFseed 1\n"), "seed 1\n");
  EXPECT_EQ(read("\xEF\xBB\xBF"), "");
  EXPECT_EQ(read("\xEF\xBB\xBF\xEF\xBB\xBFtwo"), "two");
  // Files that were put together.
  EXPECT_EQ(read("\xEF\xBB\xBFone\r\n\xEF\xBB\xBFtwo"), "one\ntwo");
  // Within a line it belongs to the text.
  EXPECT_EQ(read("a\xEF\xBB\xBF\xEF\xBB\xBF\n"), "a\xEF\xBB\xBF\xEF\xBB\xBF\n");
}

TEST(PlainText, MayComeInUtf16) {
  const std::u16string text = u"say \"é 语 😀\"\r\n";
  const std::string right = "say \"é 语 😀\"\n";
  for (const bool little : {true, false}) {
    EXPECT_EQ(read(utf16(u"\uFEFF" + text, little)), right);
    EXPECT_EQ(read(utf16(text, little)), not_utf8(1, little ? 2 : 1)) << "without a mark";
    EXPECT_EQ(read(utf16(u"\uFEFFa", little)), "a");
  }
  EXPECT_EQ(read(utf16(u"\uFEFFab\ncd", true) + "e"), not_utf8(2, 3));
  for (const char16_t half : {char16_t{0xD83D}, char16_t{0xDE00}}) {
    for (const char16_t* rest : {u"", u"x", u"😀"})
      EXPECT_EQ(read(utf16(std::u16string(u"\uFEFFab\n") + half + rest, true)), not_utf8(2, 1));
  }
}

TEST(PlainText, LeavesOutWhatCarriedIt) {
  EXPECT_EQ(read("\x1b[32mput\x1b[0m x \x1b[1;31m1\x1b[K\n"), "put x 1\n");
  EXPECT_EQ(read("a\x1b[2Jb\x1b["), "a\x1b[2Jb\x1b[") << "what is no colour is for the reader";
  EXPECT_EQ(read("```jsonl\n{}\n```\n"), "\n{}\n\n");
  EXPECT_EQ(read("```\na"), "```\na");
  EXPECT_EQ(read("a\n```\nb\n```\n"), "a\n```\nb\n```\n");
  EXPECT_EQ(read("```"), "```");
  EXPECT_EQ(read("a\r\n\x1A"), "a\n") << "the end of a text of DOS";
}

TEST(PlainText, OnlyARoughTextKeepsOtherBytes) {
  EXPECT_EQ(read("a\r语 caf\xE9\n"), not_utf8(2, 6));
  EXPECT_EQ(read("a\0b"s), not_utf8(1, 2));
  EXPECT_EQ(*files::rough_text("caf\xE9\r\na\0b"s), "caf\xE9\na\0b"s);
  EXPECT_EQ(read(""), "");
}

TEST(PlainText, NamesWhatIsNoText) {
  EXPECT_NE(read("PK\x03\x04zip").find("is a document of an office program"), std::string::npos);
  EXPECT_NE(read("{\\rtf1\\ansi put x 1}").find("is rich text"), std::string::npos);
  EXPECT_NE(read("<!DOCTYPE html><title>").find("is a web page"), std::string::npos);
  EXPECT_NE(read("\xFF\xFE\0\0a\0\0\0"s).find("UTF-32"), std::string::npos);
  EXPECT_NE(read("\x89RAFTREC\1").find("is a recording"), std::string::npos);
}

class TextFileTest : public testing::Test {
 protected:
  TextFileTest() : folder_(testing::TempDir() + "/raftarium_texts_" + std::to_string(::getpid())) {
    std::filesystem::create_directories(folder_);
  }
  ~TextFileTest() override { std::filesystem::remove_all(folder_); }
  std::string folder_;
};

TEST_F(TextFileTest, ErrorsNameTheFile) {
  const std::string path = folder_ + "/f";
  ASSERT_TRUE(files::write_file(path, "\xEF\xBB\xBFtick\r\n").has_value());
  EXPECT_EQ(*files::read_text_file(path, 100), "tick\n");
  EXPECT_FALSE(files::read_text_file(path, 3).has_value());
  ASSERT_TRUE(files::write_file(path, "%PDF-1.7").has_value());
  EXPECT_EQ(files::read_text_file(path, 100).error().message,
            path + ": is a PDF document; save the text itself in a file");
  EXPECT_EQ(files::read_text_file(folder_ + "/no", 10).error().code, Code::kNotFound);
  EXPECT_FALSE(files::read_text_file("/dev/zero", 10).has_value());
}

TEST_F(TextFileTest, APipeIsReadToItsEnd) {
  const std::string path = folder_ + "/pipe";
  ASSERT_EQ(::mkfifo(path.c_str(), 0600), 0);
  const std::string text = "\xEF\xBB\xBF" + std::string(300'000, 'x') + "\r\n";
  const auto write = [&] {
    std::FILE* pipe = std::fopen(path.c_str(), "w");
    std::fwrite(text.data(), 1, text.size(), pipe);
    std::fclose(pipe);
  };
  std::thread writer(write);
  EXPECT_EQ(files::read_text_file(path, 1 << 20)->size(), 300'001u);
  writer.join();
}

TEST(LinkFile, HoldsALinkHoweverItGotThere) {
  const std::string link = "https://example.org/raft/#r=eNqF139ME1ccAPD2vXdQ&at=event:7&tick=3";
  EXPECT_EQ(link_in(link + "\n"), link);
  EXPECT_EQ(link_in("<" + link.substr(0, 40) + "\r\n" + link.substr(40) + ">\r\n"), link);
  EXPECT_EQ(link_in("[InternetShortcut]\r\nURL=" + link + "\r\nIconIndex=0\r\n"), link);
  EXPECT_EQ(link_in(link.substr(link.find("r="))), link.substr(link.find("r=")));
  for (const std::string_view other :
       {"put x #r=1\n", "https://example.org/\n", "", "\x89RAFTREC#r=1"}) {
    EXPECT_EQ(link_in(other), std::nullopt) << other;
  }
}

TEST(EndingOf, IsInSmallLetters) {
  EXPECT_EQ(files::ending_of("a.b/RUN.SCENARIO"), ".scenario");
  EXPECT_EQ(files::ending_of("x.RaftRec"), ".raftrec");
  EXPECT_EQ(files::ending_of("run.Scenario.TXT"), ".scenario");
  EXPECT_EQ(files::ending_of("ana.json.txt"), ".json");
  EXPECT_EQ(files::ending_of("cores.v2.txt"), ".txt");
  EXPECT_EQ(files::ending_of(".scenario"), "");
  EXPECT_EQ(files::ending_of("a.b/none"), "");
  EXPECT_EQ(files::ending_of("LEÇON.MD"), ".md");
  EXPECT_TRUE(files::names_lesson("a.RaftLesson") && files::names_lesson("a.MD") &&
              !files::names_lesson("a.mdx"));
}

}  // namespace
}  // namespace session
