// Reads the pictures of a thousand moments of untidy runs, in Watch, in Step and before a class.
// Every text must be readable, and every word of a message must be due, shown and true.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "app/export/font_files.h"
#include "app/presenting/for_class/free_play.h"
#include "app/presenting/pictures.h"
#include "app/presenting/stage.h"
#include "kv/server.h"
#include "tests/claims/runs.h"
#include "tests/claims/untidy.h"
#include "tests/scene/unreadable.h"
#include "tests/ui/harness.h"

namespace claims {
namespace {

using std::to_string;
using Wordings = std::vector<std::string>;

// The boxes that the real window gives its pictures.
struct Desk {
  std::string name;
  scene::Box ring, logs;
};

std::vector<Desk> desks_of_window() {
  std::vector<Desk> desks;
  for (const auto& [w, h] : {std::pair{1024, 768}, {1280, 720}, {1920, 1080}}) {
    for (const std::string mode : {"Watch", "Step"}) {
      ui::Harness window(ui::with_leader(), static_cast<float>(w), static_cast<float>(h));
      EXPECT_TRUE(window.click("mode:" + mode));
      window.state().stage_view = ui::StageView::kRing;
      window.frame(3);
      const auto box_of = [&window](const char* widget) {
        const auto place = window.app().gui().widgets.find(widget);
        return place ? scene::Box{0, 0, place->max.x - place->min.x, place->max.y - place->min.y}
                     : scene::Box{};
      };
      desks.push_back({mode + " " + to_string(w), box_of("stage"), box_of("logs")});
    }
  }
  return desks;
}

Wordings wordings_to_client(const sim::ClusterView& view, const sim::MessageView& message) {
  const sim::Request& request = view.requests[message.request - 1].request;
  if (message.answer->error == kv::ErrorKind::kNotLeader) return {"not the leader"};
  if (message.refusal)
    return {request.term ? "entry lost or old term" : "entry was replaced", "members changed",
            "the wrong node", "not taken into its log", "too large"};
  const std::optional<std::string>& value = message.answer->output.value;
  const std::string rows = to_string(message.answer->output.rows.size());
  switch (request.operation) {
    case sim::Operation::kGet:
    case sim::Operation::kAppend:
      return value ? Wordings{request.key + "=" + *value, "a long value"}
                   : Wordings{"no " + request.key, "absent"};
    case sim::Operation::kScan:
      return {rows + " key", rows + " keys"};
    case sim::Operation::kReadIndex:
      return {"commit " + value.value_or("")};
    default:
      return {value == "false" ? "nothing changed" : "done"};
  }
}

// A message that the user holds is not lost, because its link may heal before it goes on.
bool is_lost_on_link(const sim::ClusterView& view, const sim::MessageView& message) {
  constexpr sim::Duration kHeldFor = sim::ticks(1'000'000);
  const bool is_held =
      !message.due || (*message.due >= message.sent + kHeldFor && !message.at_receiver);
  const bool is_cut = std::ranges::any_of(view.links, [&message](const sim::LinkView& link) {
    return link.cut && link.from == message.from && link.to == message.to;
  });
  return !is_held && (message.fate == sim::Fate::kLostOnWay || (is_cut && !message.at_receiver));
}

// Says from the message itself how its word may read. A dot has no wording.
Wordings wordings_of(const sim::ClusterView& view, const sim::MessageView& message) {
  if (message.unwritten) return {};
  if (message.to.client != 0) return wordings_to_client(view, message);
  if (message.from.client != 0) {
    std::string line = message.text;
    if (line.starts_with("put ")) line.replace(0, 3, "write");
    if (line.starts_with("get ")) line.replace(0, 3, "read");
    return {line, line.substr(0, line.find(' '))};
  }
  if (message.snapshot != nullptr)
    return {message.chunks > 1 ? "snapshot"
                               : "snapshot 1–" + to_string(message.snapshot->index.value)};
  if (message.message == nullptr) return message.refusal ? Wordings{"no"} : Wordings{};
  const raft::Message& sent = *message.message;
  const sim::NodeView& receiver = *view.node(message.to.node);
  const std::uint64_t index = sent.index.value;
  const bool is_known =
      std::any_of(receiver.progress.begin(), receiver.progress.end(), [&](const auto& row) {
        return row.node == message.from.node && row.progress.match >= sent.index &&
               receiver.term == sent.term;
      });
  // A message that changes its receiver's term or role has a word, even if it is routine.
  const bool campaigns =
      receiver.role == sim::RoleName::kCandidate || receiver.role == sim::RoleName::kPreCandidate;
  const bool changes_office =
      receiver.state == sim::NodeState::kUp && !is_lost_on_link(view, message) &&
      (sent.term > receiver.term ||
       (campaigns && sent.term == receiver.term && !raft::is_reply(sent.type)));
  const Wordings if_routine =
      changes_office ? Wordings{"term " + to_string(sent.term.value)} : Wordings{};
  const auto holds = [&](raft::Index at, raft::Term term) {
    if (at == receiver.snapshot_index) return receiver.snapshot_term == term;
    if (at < receiver.snapshot_index) return receiver.committed->at(at) == term;
    const raft::EntryPtr entry = at <= receiver.last ? receiver.log->entry(at) : nullptr;
    return entry != nullptr && entry->term == term;
  };
  switch (sent.type) {
    case raft::MessageType::kVote:
      return {"vote?"};
    case raft::MessageType::kPreVote:
      return {"pre-vote?"};
    case raft::MessageType::kVoteReply:
    case raft::MessageType::kPreVoteReply:
      return {sent.reject ? "no" : "yes"};
    case raft::MessageType::kTimeoutNow:
      return {"take over"};
    case raft::MessageType::kAppend:
      if (sent.entries.empty() && sent.term >= receiver.term &&
          (sent.index > receiver.last ||
           (sent.index > receiver.commit && !holds(sent.index, sent.log_term))))
        return {"have " + to_string(index) + "?"};
      if (sent.entries.empty()) {
        const bool is_news =
            sent.commit > receiver.commit || (changes_office && sent.commit.value > 0);
        return is_news ? Wordings{"commit " + to_string(sent.commit.value)} : if_routine;
      }
      if (!changes_office && holds(sent.entries.back()->index, sent.entries.back()->term))
        return {};
      if (sent.entries.size() == 1)
        return {"entry " + to_string(sent.entries.front()->index.value)};
      return {"entries " + to_string(sent.entries.front()->index.value) + "–" +
              to_string(sent.entries.back()->index.value)};
    case raft::MessageType::kAppendReply:
      if (sent.reject) return {index == 0 ? "no" : to_string(index) + " does not fit"};
      return is_known || index == 0 ? if_routine : Wordings{"has " + to_string(index)};
    case raft::MessageType::kSnapshot:
      return {"snapshot 1–" + to_string(sent.snapshot->index.value)};
    case raft::MessageType::kReadIndex:
      return {"read index?"};
    case raft::MessageType::kReadIndexReply:
      return {"read index " + to_string(index)};
    case raft::MessageType::kHeartbeat:
      return changes_office ? Wordings{"heartbeat"} : Wordings{};
    case raft::MessageType::kHeartbeatReply:
      return sent.reject ? Wordings{"no"} : if_routine;
    default:
      return {std::string(message.type)};
  }
}

// Without room, "3 does not fit" is "no", and "entries 3–5" is "3–5". Rows may name the sender.
bool reads_as(std::string text, const std::string& wording, bool may_be_brief) {
  if (const std::size_t colon = text.find(": "); colon < 4) text.erase(0, colon + 2);
  return text == wording || (may_be_brief && ((text == "no" && wording.ends_with("does not fit")) ||
                                              "entries " + text == wording ||
                                              (text == "snapshot" && wording.starts_with(text))));
}

struct Reading {
  std::string flaws;
  std::size_t words = 0, calm_pictures = 0;

  void add(const std::string& where, const std::string& found) {
    if (!found.empty() && flaws.size() < 6000) flaws += where + ": " + found;
  }

  static Wordings texts_in(const scene::DisplayList& list, const scene::Box& box) {
    Wordings texts;
    for (const scene::Shape& shape : list.shapes()) {
      if (shape.kind == scene::ShapeKind::kText && box.contains({shape.box.x + 1, shape.box.y - 2}))
        texts.emplace_back(list.text_of(shape));
    }
    return texts;
  }

  void read_words(const std::string& where, const sim::ClusterView& view,
                  const scene::DisplayList& list, const picture::Content& content,
                  const picture::Marks& marks) {
    const bool calm = view.nodes.size() <= 5 && view.messages.size() <= 6;
    calm_pictures += calm;
    // The directions in which a word is due, and those that show one.
    std::set<std::pair<sim::Endpoint, sim::Endpoint>> due, shown;
    const auto is_drawn = [&content](const sim::Endpoint& end) {
      return end.client == 0 ||
             std::any_of(content.clients.begin(), content.clients.end(),
                         [&end](const auto& one) { return one.id == end.client; });
    };
    for (const sim::MessageView& message : view.messages) {
      if (is_drawn(message.from) && is_drawn(message.to) && !wordings_of(view, message).empty())
        due.emplace(message.from, message.to);
    }
    for (const picture::Mark& mark : marks) {
      if (mark.kind != picture::MarkKind::kMessage || mark.round) continue;
      const Wordings texts = texts_in(list, mark.box);
      const auto flying = std::find_if(view.messages.begin(), view.messages.end(),
                                       [&mark](const auto& one) { return one.id == mark.number; });
      const auto lost = std::find_if(content.messages.begin(), content.messages.end(),
                                     [&mark](const auto& one) { return one.id == mark.number; });
      const auto says = [&](const std::string& wording) {
        return std::any_of(texts.begin(), texts.end(),
                           [&](const std::string& text) { return reads_as(text, wording, !calm); });
      };
      ++words;
      std::pair<sim::Endpoint, sim::Endpoint> link;
      if (flying != view.messages.end()) {
        link = {flying->from, flying->to};
        const Wordings wordings = wordings_of(view, *flying);
        if (std::none_of(wordings.begin(), wordings.end(), says))
          add(where, "m" + to_string(mark.number) + " reads " + testing::PrintToString(texts) +
                         ", not " + testing::PrintToString(wordings) + "\n");
      } else if (lost->passage == picture::Passage::kLost) {
        link = {{lost->from, lost->from.value == 0 ? lost->client : 0},
                {lost->to, lost->to.value == 0 ? lost->client : 0}};
        if (texts.size() != 1 || !texts.front().ends_with("lost"))
          add(where, "the lost m" + to_string(mark.number) + " reads " +
                         testing::PrintToString(texts) + "\n");
      } else {
        continue;
      }
      if (!shown.insert(link).second) add(where, "one direction has two words\n");
    }
    for (const auto& link : due) {
      if (calm && !shown.contains(link))
        add(where, "no word from n" + to_string(link.first.node.value) + " to n" +
                       to_string(link.second.node.value) + "\n");
    }
  }
};

class ThousandMoments : public testing::Test {
 protected:
  // Calls `read` at 1,000 moments, most of which lie between two events.
  void visit(
      const std::function<void(const std::string&, session::Session&, presenting::Stage&)>& read) {
    constexpr std::uint64_t kMomentsOfRun = 25;
    for (const std::uint64_t seed : seeds_to_play(40)) {
      const auto played = run_of_seed(seed);
      keep_scenario(played, seed);
      session::Session run = *session::Session::replay(played.recording, session::AtEnd{});
      const std::uint64_t events = run.position().events;
      for (std::uint64_t part = 1; part <= kMomentsOfRun; ++part) {
        ASSERT_TRUE(run.seek(session::AtEvent{events * part / kMomentsOfRun}));
        presenting::Stage stage;
        stage.show(run);
        read("seed " + to_string(seed) + ", event " + to_string(run.position().events), run, stage);
      }
    }
    EXPECT_TRUE(reading_.flaws.empty()) << reading_.flaws;
  }

  std::unique_ptr<scene::TextMeasure> fonts_ = *exporter::load_text_measure();
  Reading reading_;
};

TEST_F(ThousandMoments, TheRingOfWatchAndStepCanBeRead) {
  const std::vector<Desk> desks = desks_of_window();
  visit([&](const std::string& moment, session::Session&, presenting::Stage& stage) {
    for (const Desk& desk : desks) {
      ASSERT_GT(desk.ring.w, 0) << desk.name;
      scene::DisplayList list(*fonts_);
      const picture::DrawnRing ring =
          presenting::draw_ring({list, scene::dark_theme()}, stage, {.box = desk.ring});
      reading_.add(moment + ", " + desk.name, scene::unreadable(list, desk.ring));
      reading_.read_words(moment + ", " + desk.name, stage.view(), list, ring.content, ring.marks);
    }
  });
  EXPECT_GT(reading_.words, 3000U);
  EXPECT_GT(reading_.calm_pictures, 1000U);
}

// Labels, cuts and losses have taken all room near the way of one word.
TEST_F(ThousandMoments, AWordFindsAPlaceInACrowdedRing) {
  for (const auto& [seed, event] : {std::pair{72U, 2167U}, {137U, 451U}, {137U, 473U}}) {
    session::Session run =
        *session::Session::replay(run_of_seed(seed).recording, session::AtEvent{event});
    presenting::Stage stage;
    stage.show(run);
    for (const float w : {450.0F, 1280.0F}) {
      for (int h = 290; h <= 350; h += 10) {
        const scene::Box box{0, 0, w, static_cast<float>(h)};
        const std::string where = "event " + to_string(event) + ", height " + to_string(h);
        scene::DisplayList list(*fonts_);
        const picture::DrawnRing ring =
            presenting::draw_ring({list, scene::dark_theme()}, stage, {.box = box});
        reading_.add(where, scene::unreadable(list, box));
        reading_.read_words(where, stage.view(), list, ring.content, ring.marks);
      }
    }
  }
  EXPECT_EQ(reading_.flaws, "");
}

TEST_F(ThousandMoments, TheLogsOfWatchAndStepCanBeRead) {
  const std::vector<Desk> desks = desks_of_window();
  EXPECT_GE(
      std::count_if(desks.begin(), desks.end(), [](const Desk& one) { return one.logs.w > 0; }), 5);
  visit([&](const std::string& moment, session::Session&, presenting::Stage& stage) {
    for (const Desk& desk : desks) {
      // The window makes its logs higher for more nodes.
      scene::Box box = desk.logs;
      box.h *= std::max(1.0F, static_cast<float>(stage.view().nodes.size()) / 5);
      if (box.w == 0) continue;
      scene::DisplayList list(*fonts_);
      presenting::draw_logs({list, scene::dark_theme()}, stage.view(), stage.marks(),
                            {.box = box, .legend = true});
      reading_.add(moment + ", " + desk.name, scene::unreadable(list, box));
    }
  });
}

// There, the mark of a lost message would read as an entry that is lost.
std::string losses_among_logs(const picture::Content& content, const picture::Marks& marks) {
  std::string found;
  for (const picture::Message& message : content.messages) {
    for (const picture::Mark& mark : marks) {
      const scene::Point middle{mark.box.x + mark.box.w / 2, mark.box.y + mark.box.h / 2};
      // The zigzag of a partition runs between the rows, and may carry the losses that it causes.
      const bool on_zigzag =
          message.client == 0 && content.island_of(message.from) != content.island_of(message.to);
      if (message.passage == picture::Passage::kLost && mark.kind == picture::MarkKind::kMessage &&
          mark.number == message.id && !on_zigzag &&
          picture::mark_at(marks, picture::MarkKind::kLogs, middle) != nullptr)
        found += "the lost m" + to_string(message.id) + " stands among the logs\n";
    }
  }
  return found;
}

// c1 already asks n2, and the two rows have no room for the late answer of n1.
TEST_F(ThousandMoments, AWordFindsAPlaceAboveFewRows) {
  session::Session run =
      *session::Session::replay(run_of_seed(242).recording, session::AtEvent{294});
  presenting::Stage stage;
  stage.show(run);
  presenting::FreePlay play;
  play.show(stage, {.session = &run});
  scene::DisplayList list(*fonts_);
  const picture::Marks marks =
      play.draw({list, scene::light_theme()}, picture::slide_frame({0, 0, 1280, 720}));
  reading_.read_words("class", stage.view(), list, play.content(), marks);
  EXPECT_EQ(reading_.flaws, "");
}

TEST_F(ThousandMoments, TheClassPictureCanBeRead) {
  visit([&](const std::string& moment, session::Session& run, presenting::Stage& stage) {
    presenting::FreePlay play;
    play.show(stage, {.session = &run});
    for (const scene::Box box :
         {scene::Box{0, 0, 1024, 768}, {0, 0, 1280, 720}, {0, 0, 1920, 1080}}) {
      const std::string where = moment + ", class " + to_string(std::lround(box.w));
      scene::DisplayList list(*fonts_);
      const picture::Marks marks =
          play.draw({list, scene::light_theme()}, picture::slide_frame(box));
      reading_.add(where, scene::unreadable(list, box));
      reading_.add(where, losses_among_logs(play.content(), marks));
      // A new violation has the picture to itself.
      if (!play.words().alarmed)
        reading_.read_words(where, stage.view(), list, play.content(), marks);
    }
  });
  EXPECT_GT(reading_.words, 1000U);
}

}  // namespace
}  // namespace claims
