#include "tests/claims/close_ups/opened.h"

#include <gtest/gtest.h>

#include "app/pictures/class_picture/description.h"
#include "app/presenting/for_class/content.h"
#include "tests/claims/untidy.h"
#include "tests/class_picture/flaws.h"

namespace close_up_claims {
namespace {

flaws::Drawn drawn_in(const Opened& close_up, std::size_t number) {
  std::vector<picture::Frame> frames = flaws::slide_frames();
  frames.push_back(picture::inset_frame({0, 0, 560, 520}));
  const picture::Needs needs;
  return flaws::drawn(frames[number % frames.size()],
                      [&](const scene::Pen& pen, const picture::Frame& frame) {
                        return picture::draw(pen, frame, {close_up.content, needs, close_up.words});
                      });
}

}  // namespace

const picture::NodeCloseUp& Opened::node() const {
  return std::get<picture::NodeCloseUp>(content.exhibit->shown);
}

const picture::MessageCloseUp& Opened::message() const {
  return std::get<picture::MessageCloseUp>(content.exhibit->shown);
}

std::string Opened::sentence() const { return words.text.empty() ? "" : words.text[0][0].text; }

std::string Opened::all_text() const {
  std::string text = drawn_in(*this, 0).text();
  for (const std::string& line : description_of(content, picture::Form::kRows)) text += line + "\n";
  return text;
}

std::string Opened::flaws(std::size_t frame) const {
  const flaws::Drawn picture = drawn_in(*this, frame);
  picture::Words wanted = words;
  const auto want = [&wanted](const std::string& text) { wanted.options.push_back({text}); };
  if (const auto* inside = picture::exhibit_in<picture::NodeCloseUp>(content)) {
    for (const char* name : {"currentTerm", "votedFor", "lastApplied"}) want(name);
    want(inside->memory.timer);
    if (inside->memory.commit) want("commitIndex" + std::to_string(*inside->memory.commit));
    if (inside->disk.faulty) want(inside->disk.remark);
  } else {
    for (const picture::MessageField& field : message().fields) want(field.name + field.value);
    if (!message().checks.empty()) want(message().checks.back().text);
    want(message().answer.field);
  }
  const std::string found = flaws::of_layout(picture) + flaws::of_sizes(picture) +
                            flaws::of_terms(picture) + flaws::of_words(picture, wanted);
  return found.empty()
             ? ""
             : "at width " + std::to_string(static_cast<int>(picture.frame.box.w)) + ": " + found;
}

Opened opened(const presenting::Stage& stage, const session::Session* session,
              const presenting::CloseUpOf& what) {
  // All runs share it, so that a result of another run or moment would be noticed.
  static presenting::CloseUps& close_ups = *new presenting::CloseUps;
  Opened out{presenting::content_of(stage, {}), {}};
  out.words = close_ups.show(stage, session, what, out.content).value();
  return out;
}

Opened opened(session::Session& session, const presenting::CloseUpOf& what,
              const lesson::Covers& covers) {
  presenting::Stage stage;
  stage.show(session, covers);
  return opened(stage, &session, what);
}

void expect_claim(const std::vector<Claim>& claims, const std::string& text) {
  std::string pattern = "|";
  std::vector<std::uint64_t> numbers;
  for (const char letter : text) {
    if (letter < '0' || letter > '9') {
      pattern += letter;
      continue;
    }
    if (pattern.back() != '#') {
      pattern += '#';
      numbers.push_back(0);
    }
    numbers.back() = 10 * numbers.back() + static_cast<std::uint64_t>(letter - '0');
  }
  for (const Claim& claim : claims) {
    const std::size_t dots = claim.patterns.find("…");
    const bool fits = dots != std::string::npos
                          ? pattern.starts_with("|" + claim.patterns.substr(0, dots))
                          : ("|" + claim.patterns + "|").contains(pattern + "|");
    if (!fits) continue;
    EXPECT_TRUE(claim.holds(numbers)) << "untrue: " << text;
    return;
  }
  ADD_FAILURE() << "no claim: " << text;
}

claims::Run varied_run(std::uint64_t seed) {
  if (seed % 2 == 0) return claims::run_of_seed(seed / 2);
  return claims::untidy_run(seed / 2, seed % 3 == 0 ? "set apply-latency 0.5\n" : "");
}

std::uint64_t term_of(const sim::NodeView& node, std::uint64_t index) {
  if (index == node.snapshot_index.value) return node.snapshot_term.value;
  if (index < node.first.value || index > node.last.value) return 0;
  return node.log->entry({index})->term.value;
}

}  // namespace close_up_claims
