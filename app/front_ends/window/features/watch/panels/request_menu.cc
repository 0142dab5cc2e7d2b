// The menus of Write and Read, in which the user chooses the key, the node and the kind of read.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/window/features/watch/panels/bar.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

class RequestForm {
 public:
  // A form that is only `measured` has empty room for its fields.
  RequestForm(PanelContext& c, Column& page, bool measured)
      : c_(c),
        page_(page),
        form_(c.state.own<WatchState>().request_menu),
        measured_(measured),
        reads_(form_.open == sim::Operation::kGet) {}

  void draw() {
    page_.between({label(tr("Key"))}, [this](Column& beside) { draw_fields(beside); });
    page_.gap(Gap::kMedium);
    page_.between({label(tr("Ask node"))}, [this](Column& beside) { draw_nodes(beside); });
    if (reads_) draw_read_modes();
    page_.gap(Gap::kMedium);
    page_.rule();
    page_.gap(Gap::kMedium);
    const std::string line = scenario::print(sim::Command(request()));
    page_.line({piece::text(line, with_face(page_.type().small_code, line)), piece::fill(),
                piece::button("request.send",
                              {.label = tr(reads_ ? "Read" : "Write"),
                               .kind = ButtonKind::kPrimary,
                               .enabled = !lacks_check_quorum()},
                              [this] { send(); })});
    if (!measured_ && !form_.fresh && enter_is_free(c_.gui)) send();
  }

 private:
  // A label stands lower than a plain text, level with the words of the control beside it.
  Piece label(const std::string& text) const {
    const scene::Style style = page_.type().soft;
    return piece::picture({page_.surface().list().width(tr("Ask node"), style), line_height(style)},
                          [text, style](Surface& s, const scene::Box& box) {
                            s.list().text(box.x, box.y + 20, text, style);
                          });
  }

  void draw_fields(Column& beside) {
    Pieces fields = {piece::exactly(Share::kThird, field("request.key", form_.key, reads_))};
    if (!reads_) {
      fields.push_back(piece::space(Gap::kTight));
      fields.push_back(piece::label(tr("Value"), beside.type().soft));
      fields.push_back(field("request.value", form_.value, true));
    }
    beside.line(fields);
  }

  Piece field(const char* name, std::string& text, bool first) {
    const Piece input = piece::input(
        name, text, {.focus = first && form_.fresh, .flags = ImGuiInputTextFlags_AutoSelectAll},
        [this] { send(); });
    return measured_ ? piece::blank(input) : input;
  }

  void draw_nodes(Column& beside) {
    std::vector<piece::Option> nodes = {
        {tr_later("Any"), form_.via == raft::kNoNode, [this] { form_.via = raft::kNoNode; }}};
    for (const sim::NodeView& node : c_.view.nodes) {
      nodes.push_back({words::node_label(node.id), form_.via == node.id,
                       [this, id = node.id] { form_.via = id; }});
    }
    beside.line({piece::choice("request.ask", std::move(nodes))});
    if (reads_) return;
    beside.gap(Gap::kSmall);
    beside.text(
        form_.via == raft::kNoNode
            ? tr("The client asks the last leader it knows, and tries other nodes if that fails.")
            : tr("The client asks {1} once, and does not try other nodes if that fails.",
                 words::node_label(form_.via)),
        beside.type().faint);
  }

  void draw_read_modes() {
    using sim::ReadMode;
    page_.gap(Gap::kSmall);
    // Neither figure 2 nor the protocol of an own core has a read index.
    if (c_.view.config.program == nullptr && !c_.view.config.is_figure_2()) {
      draw_read_mode(ReadMode::kIndex, "index", tr("Read index"),
                     tr("The leader first checks with a majority."));
      draw_read_mode(ReadMode::kLease, "lease", tr("Lease"),
                     tr("The leader answers at once. Needs check-quorum."));
    } else if (form_.read != ReadMode::kLocal) {
      form_.read = ReadMode::kLog;
    }
    draw_read_mode(ReadMode::kLog, "log", tr("Through the log"), tr("The read becomes an entry."));
    draw_read_mode(ReadMode::kLocal, "local", tr("Local"),
                   form_.via == raft::kNoNode
                       ? tr("A node answers from its store. The value may be old.")
                       : tr("{1} answers from its own store. The value may be old.",
                            words::node_label(form_.via)));
    if (!lacks_check_quorum()) return;
    const sim::Command turn_on = sim::SetOption{{}, "check-quorum", "on"};
    page_.flow(
        {piece::button("request.check_quorum",
                       {.label = tr("Turn check-quorum on"), .tip = {scenario::print(turn_on)}},
                       c_.sends(turn_on))},
        Gap::kSmall);
  }

  void draw_read_mode(sim::ReadMode mode, const std::string& name, const std::string& title,
                      const std::string& what) {
    const auto paint = [chosen = form_.read == mode](Surface& s, const scene::Box& box) {
      const float x = box.x + box.w / 2, y = box.y + box.h / 2;
      s.list().circle(
          x, y, 7,
          {.fill = s.t().sunken, .stroke = chosen ? s.t().ink : s.t().control, .width = 1.5F});
      if (chosen) s.list().circle(x, y, 3.5F, {.fill = s.t().ink});
    };
    const Touch touch =
        page_.item("request.read:" + name, {.padding = Gap::kTight}, [&](Column& row) {
          row.between({piece::picture({16, 18}, paint)}, [&](Column& beside) {
            beside.text(title, beside.type().body);
            beside.text(what, beside.type().faint);
          });
        });
    if (touch.clicked) form_.read = mode;
  }

  bool lacks_check_quorum() const {
    return reads_ && form_.read == sim::ReadMode::kLease &&
           std::any_of(c_.view.nodes.begin(), c_.view.nodes.end(),
                       [](const sim::NodeView& node) { return !node.options.check_quorum; });
  }

  sim::Request request() const {
    sim::Request out;
    out.key = form_.key;
    out.via = form_.via;
    if (reads_) {
      out.operation = sim::Operation::kGet;
      out.read = form_.read;
    } else {
      out.value = form_.value;
    }
    return out;
  }

  void send() {
    if (!form_.open || lacks_check_quorum()) return;
    c_.out.emplace_back(sim::Command(request()));
    form_.open.reset();
  }

  PanelContext& c_;
  Column& page_;
  RequestMenu& form_;
  bool measured_, reads_;
};

}  // namespace

void draw_request_menu(PanelContext& c) {
  constexpr float kWidth = 400, kPadding = 16, kShadow = 6;
  RequestMenu& form = c.state.own<WatchState>().request_menu;
  if (form.frame != ImGui::GetFrameCount() || c.gui.close_menus ||
      c.state.dialog.open != Dialog::kNone)
    form.open.reset();
  if (!form.open) {
    if (c.gui.focus.starts_with("request.")) c.gui.focus.clear();
    return;
  }
  if (form.fresh) c.gui.focus.clear();
  if (c.view.node(form.via) == nullptr) form.via = raft::kNoNode;
  const float w = std::min(kWidth, c.layout.w - 2 * kShadow), inner = w - 2 * kPadding;
  const float h = 2 * kPadding + height_of(c.gui, inner, [&c](Column& page) {
                    RequestForm(c, page, true).draw();
                  });
  const scene::Box box{std::min(form.button.x, c.layout.w - w - kShadow),
                       std::max(kShadow, form.button.y - 8 - h), w, h};
  c.gui.order.clear();
  c.gui.menu_open = true;
  Pane s(c.gui, "###request", box.inset(-kShadow), {}, false, true);
  draw_floating(s.pen(), {kShadow, kShadow, w, h}, 8);
  Column page(s, {kShadow + kPadding, kShadow + kPadding}, inner);
  RequestForm(c, page, false).draw();
  const scene::Point mouse{box.x - kShadow + s.mouse().x, box.y - kShadow + s.mouse().y};
  const bool clicked =
      ImGui::IsMouseClicked(ImGuiMouseButton_Left) || ImGui::IsMouseClicked(ImGuiMouseButton_Right);
  if (clicked && !box.contains(mouse) && !form.button.contains(mouse)) form.open.reset();
}

}  // namespace ui
