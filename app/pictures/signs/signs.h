// The signs for nodes, entries, clients and counts. Each function leaves its marks.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "app/pictures/signs/brush.h"

namespace picture {

void draw_tick(const Brush& brush, Point centre, float r, Color color);
void draw_cross(const Brush& brush, Point centre);
// `foot` is the middle of its lower edge. A leader without a majority has a hollow one.
void draw_crown(const Brush& brush, Point foot, float w, bool hollow = false);
// A crowned disc in a square of this radius, for lists and diagrams.
void draw_small_leader(const Brush& brush, Point centre, float r, Term term);
// A cylinder in the box, which looks as its fault does. It is filled to `level`, from 0 to 1.
void draw_disk(const Brush& brush, const Box& box, Disk disk, float level);
// The red line of a cut.
void draw_zigzag(const Brush& brush, Point from, Point to, float step);
// "n2→n1 cut" for one direction, and "n3–n4 cut" for both. REQUIRES: one of them is cut.
std::string cut_words(const Content& content, NodeId one, NodeId other);
// Returns each link that has a cut once, in a direction that is cut.
std::vector<std::pair<NodeId, NodeId>> cut_links(const Content& content);
// The amber band under a slow or lossy link. It has no width for any other link.
Edge band_of(const Brush& brush, const Content& content, const TroubledLink& link);
// Returns wordings for the slow and the lossy links, the longest first: "n1→n3, n1→n4 slow", "2
// links slow".
std::vector<std::string> troubled_link_words(const Content& content);
void draw_highlight(const Brush& brush, const Box& box, float radius);

struct NodeLook {
  Point at{};
  float r = 37;
  // The crown, the candidate's ring and the timer stay within this radius. 0: they have room.
  float within = 0;
  std::string second_line{};  // below its name
  Font second_font = Font::kStrong;
  bool term_badge = true;    // false: the term is written elsewhere
  bool badge_left = false;   // the term stands left of the circle, not on its rim
  bool badge_right = false;  // the sign of a stopped or paused node stands right of the circle
  bool rim_marks = true;     // false: the caller draws them in a line
};
void draw_node(const Brush& brush, const Node& node, const NodeLook& look);
// Draws the marks on the rim of a node's circle: a faulty disk, a clock of another speed, an own
// core, a violation and a difference. draw_node() calls it, unless the node must keep `within`.
void draw_rim_marks(const Brush& brush, const Node& node, Point centre, float r);
// In a row, the marks for its disk and its clock stand in a line beside the node. This returns
// their box, whose left edge has its middle at `left`. Without such marks, its width is 0.
Box marks_box(const Ruler& ruler, const Node& node, Point left);
void draw_marks_in_line(const Brush& brush, const Node& node, const Box& box);
// "leader", "candidate" or "pre-vote"
std::string role_word(Role role);

// A cell shows its term, and then `command` if that is not null and fits. Many entries get two thin
// edges before their cell if they are `stacked`.
struct CellLook {
  NodeId node{};
  const std::string* command = nullptr;
  float size = 28;
  bool stacked = false;
  bool blank = false;     // it has no text, and leaves no mark
  bool shortens = false;  // a long command is cut to fit, and not left out
  bool skipped = false;   // the store has skipped it as a duplicate
  bool counted = false;   // many entries say how many they are, if that fits
};
void draw_entries(const Brush& brush, Box box, const Stretch& entries, const CellLook& look);
// The room that a cell takes before its command.
float term_part_width(Term term);
// The post after a log's last committed entry. `at` is its middle.
void draw_commit_post(const Brush& brush, Point at, float cell_height);
// The line under a log's applied entries. `cells` is their box.
void draw_applied_line(const Brush& brush, const Box& cells);
// The place of an entry that the words speak of, but that a log lacks.
void draw_missing_entry(const Brush& brush, const Box& box);
// A snapshot is a stack of sheets. `values` follow the word if they fit. It leaves no mark.
void draw_sheets(const Brush& brush, const Box& box, Term term, const std::string& word,
                 const std::string& values);
// The dropped part of a log. `values` are those of the store that stands for it, and are shown if
// they fit. It leaves no mark.
void draw_compacted(const Brush& brush, const Box& box, const std::string& values = "");

// The word for its hearing. A client without a request is shown only for its cut link.
std::string client_word(const Client& client);
Point client_size(const Ruler& ruler, const std::string& command);
// Only the laptop, which fills the box. It leaves no mark.
void draw_laptop(const Brush& brush, const Box& box, const Client& client, float text_size);
// The laptop, with a word below it.
void draw_client(const Brush& brush, const Box& box, const Client& client);
// Returns the colour of a client's frame and words.
Color colour_of(const Palette& palette, const Client& client);
// Returns the look of the line from a client to its node. A lost answer gets its cross at `middle`,
// and a cut link its zigzag.
Edge mark_client_line(const Brush& brush, const Client& client, Point middle);

// One seat for each voter, and a bracket under those that a majority needs. `left` is the middle of
// the first seat's left edge.
void draw_seats(const Brush& brush, Point left, float r, const Count& count);
// A count stands upright at the stage's side, or lies in the foot.
Point standing_count_size(bool large);
void draw_standing_count(const Brush& brush, const Box& box, const Count& count, bool large);
inline constexpr float kLyingCountHeight = 84;
float lying_count_width(const Ruler& ruler, const Count& count);
void draw_lying_count(const Brush& brush, Point corner, const Count& count);

}  // namespace picture
