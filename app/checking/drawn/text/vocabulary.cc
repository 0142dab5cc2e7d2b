#include "app/checking/drawn/text/vocabulary.h"

#include <algorithm>
#include <array>

#include "app/support/characters/unicode.h"

namespace drawn {
namespace {

// Each key has a blank on both sides.
constexpr std::array<std::pair<Meaning, std::string_view>, 12> kVocabulary = {{
    {Meaning::kNode,
     " n s r p server srv node replica peer member machine process host name id 节点 结点 "
     "服务器 副本 "},
    {Meaning::kRole,
     " leader follower candidate primary backup secondary master role state 领导者 领导人 跟随者 "
     "追随者 "
     "候选者 候选人 角色 "},
    {Meaning::kLog, " log logs entries entry logentries logterms 日志 的日志 条目 "},
    {Meaning::kIndex,
     " # idx index indexes indices logindex pos position slot 索引 日志索引 下标 序号 "},
    {Meaning::kEmpty,
     " empty emptylog none nothing nil null noentry noentries nolog ∅ ø \\emptyset \\varnothing 空 "
     "为空 无 "
     "空日志 没有条目 "},
    {Meaning::kDown, " down crashed offline dead failed 宕机 已宕机 崩溃 已崩溃 "},
    {Meaning::kFiller,
     " is are has have holds with in at of for and the an all its current old new <- ← 有 "
     "所有 "},
    {Meaning::kTerm, " term terms currentterm currentterms curterm 任期 当前任期 任期号 "},
    {Meaning::kVote, " vote votes voted votedfor votefor 投票 投给 投票给 "},
    {Meaning::kCommit, " commit commits commitindex commitidx committed 提交 已提交 提交索引 "},
    {Meaning::kValue,
     " next nextindex match matchindex applied lastapplied lastindex lastterm lastlogindex "
     "lastlogterm prevlogindex prevlogterm leadercommit leaderid appendentries requestvote "
     "length len size count total sum majority quorum nodes servers command commands cmd value "
     "合计 总计 多数 长度 "},
    {Meaning::kTitle,
     " figure fig table question problem exercise ex example part case step task page slide "
     "lecture lab homework hw quiz exam section chapter scenario answer note hint points date 图 "
     "表 题 "
     "第 问题 练习 例 "},
}};

Meaning meaning_of(const std::string& key) {
  const std::string entry = " " + key + " ";
  for (const auto& [meaning, keys] : kVocabulary) {
    if (keys.find(entry) != std::string_view::npos) return meaning;
  }
  return Meaning::kUnknown;
}

}  // namespace

std::string key_of(TokenSpan tokens) {
  std::string key;
  for (const Token& token : tokens) {
    if (token.sign == Sign::kWord || token.sign == Sign::kNumber)
      key += characters::in_small_letters(token.text);
  }
  if (key != "<-" && key != "#")
    std::erase_if(key, [](char c) { return c == '.' || c == '_' || c == '-' || c == '#'; });
  return key;
}

Expression expression_at(TokenSpan tokens, std::size_t at) {
  constexpr std::size_t kMostWords = 3;
  std::size_t most = 0;
  while (most < kMostWords && sign_at(tokens, at + most) == Sign::kWord) ++most;
  if (most > 0 && tokens[at].text == "#" && sign_at(tokens, at + 1) == Sign::kNumber)
    return {Meaning::kNode, 1};
  for (std::size_t words = most; words > 0; --words) {
    // "log S1" does not begin with "logs".
    if (words > 1 && key_of(tokens.subspan(at + words - 1, 1)).size() < 2) continue;
    const Meaning meaning = meaning_of(key_of(tokens.subspan(at, words)));
    if (meaning != Meaning::kUnknown) return {meaning, words};
  }
  return {Meaning::kUnknown, std::min<std::size_t>(most, 1)};
}

}  // namespace drawn
