#include "tests/class_picture/flaws.h"

#include <algorithm>
#include <cmath>

#include "app/export/font_files.h"
#include "app/pictures/signs/brush.h"
#include "app/pictures/signs/tokens.h"
#include "app/support/characters/printable.h"
#include "app/support/words/tr.h"
#include "tests/scene/unreadable.h"

namespace flaws {
namespace {

using picture::EntryState;
using picture::Mark;
using picture::MarkKind;

struct Text {
  std::string text;
  Mark mark;
  float size;
  const scene::Shape* shape;
};

std::vector<Text> texts_of(const Drawn& picture) {
  std::vector<Text> texts;
  for (const scene::Shape& shape : picture.list.shapes()) {
    if (shape.kind != scene::ShapeKind::kText) continue;
    // From the top of the capitals to a little below the baseline.
    const float size = shape.style.size;
    const scene::Box box{shape.box.x + 0.5F, shape.box.y - 0.73F * size, shape.box.w - 1,
                         0.85F * size};
    texts.push_back({std::string(picture.list.text_of(shape)), {.box = box}, size, &shape});
  }
  return texts;
}

std::string place_of(const Mark& mark) {
  return "mark of kind " + std::to_string(static_cast<int>(mark.kind)) + " at " +
         std::to_string(static_cast<int>(mark.box.x)) + "," +
         std::to_string(static_cast<int>(mark.box.y));
}

// A crown or a badge sits on its node, and any mark may lie in an area.
bool belong_together(const Mark& one, const Mark& other) {
  if (one.is_area() || other.is_area()) return true;
  return one.kind <= MarkKind::kBadge && other.kind <= MarkKind::kBadge && one.node == other.node;
}

// A text lies within one mark, or else it touches none.
std::string of_text(const Text& text, const Drawn& picture) {
  const auto holds = [&](const Mark& mark) {
    return !mark.is_area() && picture::is_inside(text.mark.box, mark.box.inset(-0.5F));
  };
  const auto touches = [&](const Mark& mark) {
    return !mark.is_area() && overlap(text.mark, mark);
  };
  if (!picture::is_inside(text.mark.box, picture.frame.box)) return "outside: " + text.text + "\n";
  // Alone, the dots stand for several terms.
  if (text.text.ends_with("…") && text.text != "…" && text.text.size() < 20)
    return "cut: " + text.text + "\n";
  if (std::any_of(picture.marks.begin(), picture.marks.end(), holds) ||
      std::none_of(picture.marks.begin(), picture.marks.end(), touches))
    return "";
  return "sticks out of its mark, or into one: " + text.text + "\n";
}

bool crosses(const Drawn& picture, const scene::Shape& path, const scene::Box& box) {
  const scene::Point* points = picture.list.points(path);
  for (std::size_t i = 1; i < path.count; ++i) {
    const scene::Point from = points[i - 1], to = points[i];
    if (std::max(from.y, to.y) < box.y || std::min(from.y, to.y) > box.bottom()) continue;
    const int steps = 1 + static_cast<int>(std::hypot(to.x - from.x, to.y - from.y) / 6);
    for (int step = 0; step <= steps; ++step) {
      if (box.contains(picture::between(from, to, picture::real(step) / picture::real(steps))))
        return true;
    }
  }
  return false;
}

std::string without_blanks(std::string text) {
  std::erase_if(text, [](char c) { return c == ' ' || c == '\n'; });
  return text;
}

bool is_true_of(const sim::NodeView& node, const picture::Stretch& shown, raft::Index index) {
  if (index < node.first || index > node.last) return false;
  const raft::EntryPtr entry = node.log->entry(index);
  if (entry == nullptr || entry->term != shown.term) return shown.term.value == 0;
  switch (shown.state) {
    case EntryState::kCommitted:
      return index <= node.commit || index <= node.applied;
    case EntryState::kStored:
      return index > node.commit && index <= node.durable;
    case EntryState::kUnsynced:
      return index > node.durable;
    case EntryState::kDoomed:
      return index > node.commit;
    case EntryState::kUntold:
      break;
  }
  return true;
}

bool has_rival(const sim::ClusterView& view, raft::Index index, raft::Term term) {
  const raft::Term committed = view.nodes.front().committed->at(index);
  return (committed.value != 0 && committed != term) ||
         std::any_of(view.nodes.begin(), view.nodes.end(), [&](const sim::NodeView& node) {
           return index >= node.first && index <= std::min(node.commit, node.last) &&
                  node.log->entry(index)->term != term;
         });
}

// The entries after a replaced one go with it.
bool has_rival_up_to(const sim::ClusterView& view, const sim::NodeView& node, raft::Index index) {
  for (; index >= node.first && index > node.commit; --index.value) {
    if (has_rival(view, index, node.log->entry(index)->term)) return true;
  }
  return false;
}

std::string of_log(const Drawn& picture, const sim::ClusterView& view, const sim::NodeView& node) {
  std::uint64_t shown = 0;
  for (const Mark& mark : picture.marks) {
    const picture::Stretch& part = mark.entries;
    if (mark.node != node.id) continue;
    if (mark.kind == MarkKind::kSnapshot &&
        (part.last + 1 != node.first.value || part.term != node.snapshot_term))
      return "a wrong snapshot";
    if (mark.kind == MarkKind::kSnapshot) shown += part.last;
    if (mark.kind != MarkKind::kEntries) continue;
    // A hidden log is one mark without entries.
    if (part.last == 0) return "";
    shown += part.last - part.first + 1;
    for (raft::Index index{part.first}; index.value <= part.last; ++index.value) {
      if (!is_true_of(node, part, index) ||
          (part.state == EntryState::kDoomed && !has_rival_up_to(view, node, index)))
        return "a wrong entry " + std::to_string(index.value);
    }
  }
  const bool has_logs = !picture.all(MarkKind::kEntries).empty();
  return has_logs && shown != node.last.value ? "a log of another length" : "";
}

std::string of_node(const Drawn& picture, const sim::ClusterView& view, const sim::NodeView& node) {
  const auto own = [&](MarkKind kind) {
    std::vector<Mark> marks = picture.all(kind);
    std::erase_if(marks, [&](const Mark& mark) { return mark.node != node.id; });
    return marks;
  };
  const bool runs = node.state == sim::NodeState::kUp || node.state == sim::NodeState::kPaused;
  if (own(MarkKind::kNode).size() != 1) return "not drawn once";
  const raft::Term term = own(MarkKind::kNode).front().entries.term;
  if (term.value != 0 && term != node.term) return "a wrong term";
  if (own(MarkKind::kCrown).size() != (runs && node.role == sim::RoleName::kLeader ? 1U : 0U))
    return "a wrong crown";
  if (node.state != sim::NodeState::kUp && own(MarkKind::kBadge).empty())
    return "no sign that it has stopped";
  return of_log(picture, view, node);
}

}  // namespace

const scene::TextMeasure& real_fonts() {
  static const std::unique_ptr<scene::TextMeasure> kFonts = *exporter::load_text_measure();
  return *kFonts;
}

std::string Drawn::text() const {
  std::string all;
  for (const Text& one : texts_of(*this)) all += one.text + "\n";
  return all;
}

std::vector<Mark> Drawn::all(MarkKind kind) const {
  std::vector<Mark> found;
  for (const Mark& mark : marks) {
    if (mark.kind == kind) found.push_back(mark);
  }
  return found;
}

Drawn drawn(const picture::Frame& frame, const Drawing& draw) {
  Drawn picture{frame};
  picture.marks = draw({picture.list, scene::light_theme()}, frame);
  return picture;
}

std::vector<picture::Frame> slide_frames() {
  using picture::slide_frame;
  return {slide_frame({0, 0, 1280, 720}), slide_frame({0, 0, 1024, 768}),
          slide_frame({0, 0, 1920, 1080}), slide_frame({0, 0, 390, 664})};
}

std::string of_layout(const Drawn& picture) {
  std::string found;
  const std::vector<Text> texts = texts_of(picture);
  for (std::size_t i = 0; i < texts.size(); ++i) {
    found += of_text(texts[i], picture);
    for (std::size_t k = 0; k < i; ++k) {
      if (overlap(texts[i].mark, texts[k].mark))
        found += "overlap: " + texts[i].text + " | " + texts[k].text + "\n";
    }
  }
  const Mark* const marks = picture.marks.data();
  for (std::size_t i = 0; i < picture.marks.size(); ++i) {
    if (!picture::is_inside(marks[i].box, picture.frame.box))
      found += "outside: " + place_of(marks[i]) + "\n";
    for (std::size_t k = 0; k < i; ++k) {
      if (overlap(marks[i], marks[k]) && !belong_together(marks[i], marks[k]))
        found += "overlap: " + place_of(marks[i]) + " | " + place_of(marks[k]) + "\n";
    }
  }
  return found;
}

std::string of_covering(const Drawn& picture) {
  const scene::Color red = picture::palette_for(scene::light_theme()).danger;
  const std::vector<Text> texts = texts_of(picture);
  std::string found;
  for (const scene::Shape& shape : picture.list.shapes()) {
    const bool is_disc = shape.kind == scene::ShapeKind::kCircle;
    if (!is_disc && (shape.kind != scene::ShapeKind::kPath || shape.paint.stroke != red)) continue;
    const scene::Box disc =
        picture::box_around({shape.box.x, shape.box.y}, 2 * shape.box.w, 2 * shape.box.w);
    for (const Text& text : texts) {
      // A line may pass under a filled shape.
      const auto shields = [&](const Mark& mark) {
        return mark.kind <= MarkKind::kMessage && overlap(mark, text.mark);
      };
      if (is_disc ? &shape > text.shape && overlap({.box = disc, .round = true}, text.mark)
                  : crosses(picture, shape, text.mark.box) &&
                        std::none_of(picture.marks.begin(), picture.marks.end(), shields))
        found += "covered: " + text.text + "\n";
    }
  }
  return found;
}

std::string of_lines(const Drawn& picture) {
  return scene::unreadable(picture.list, picture.frame.box);
}

std::string of_messages(const Drawn& picture, const picture::Content& content) {
  const std::vector<Mark> tokens = picture.all(MarkKind::kMessage);
  std::string found;
  for (const picture::Message& message : content.messages) {
    const auto is_its_word = [&message](const Mark& token) {
      return token.number == message.id && !token.round;
    };
    if (message.kind != picture::MessageKind::kDot &&
        std::none_of(tokens.begin(), tokens.end(), is_its_word))
      found += "no word for message " + std::to_string(message.id) + ": " + word_of(message) + "\n";
  }
  return found;
}

std::string of_sizes(const Drawn& picture) {
  for (const Text& text : texts_of(picture)) {
    if (text.size < 0.999F * picture::kSmallestText * picture.frame.scale)
      return "too small: " + text.text + "\n";
  }
  return "";
}

std::string of_words(const Drawn& picture, const picture::Words& words) {
  std::vector<std::string> wanted = {words.headline};
  for (const picture::Option& option : words.options) wanted.push_back(option.text);
  for (const picture::Paragraph& paragraph : words.text) {
    wanted.emplace_back();
    for (const picture::Run& run : paragraph) wanted.back() += run.text;
  }
  const std::string all = without_blanks(picture.text());
  std::string found;
  for (const std::string& text : wanted) {
    if (all.find(characters::printable(without_blanks(text))) == std::string::npos)
      found += "missing: " + text + "\n";
  }
  return found;
}

std::string of_terms(const Drawn& picture) {
  const std::vector<Text> texts = texts_of(picture);
  const auto says = [&texts](const Mark& mark, const std::string& wanted) {
    return std::any_of(texts.begin(), texts.end(), [&](const Text& one) {
      return one.text == wanted && mark.box.contains(picture::centre_of(one.mark.box));
    });
  };
  std::string found;
  for (const Mark& mark : picture.marks) {
    const std::string term = std::to_string(mark.entries.term.value);
    const bool unknown = mark.entries.term.value == 0;
    const auto names_term = [&](const Mark& place) {
      const auto is_there = [&](const std::string& figure) {
        return says(place, figure) || says(place, words::tr("term {1}", figure));
      };
      return is_there(term) || (unknown && is_there("?"));
    };
    const auto is_its_badge = [&](const Mark& badge) {
      return badge.kind == MarkKind::kTerm && badge.node == mark.node && names_term(badge);
    };
    if (mark.kind == MarkKind::kEntries && !says(mark, term) && !says(mark, "(" + term + ")") &&
        !(unknown && says(mark, mark.entries.first < mark.entries.last ? "…" : "?")))
      found += "no term in the cell of entry " + std::to_string(mark.entries.last) + " (" + term +
               "), " + std::to_string(mark.box.w) + " wide\n";
    if (mark.kind == MarkKind::kNode && !names_term(mark) &&
        std::none_of(picture.marks.begin(), picture.marks.end(), is_its_badge))
      found += "no term on n" + std::to_string(mark.node.value) + "\n";
  }
  return found;
}

std::string of_state(const Drawn& picture, const sim::ClusterView& view) {
  std::string found;
  for (const sim::NodeView& node : view.nodes) {
    const std::string flaw = of_node(picture, view, node);
    if (!flaw.empty()) found += "n" + std::to_string(node.id.value) + ": " + flaw + "\n";
  }
  return found;
}

}  // namespace flaws
