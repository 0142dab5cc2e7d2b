#include "app/export/exercise_files.h"

#include <algorithm>

#include "app/checking/drawn/fates.h"
#include "app/export/documents.h"
#include "app/export/font_files.h"
#include "app/export/markup.h"
#include "app/export/svg.h"
#include "app/simulation/own_core/base64.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/zip.h"
#include "app/support/words/tr.h"
#include "app/teaching/exercises/sheets.h"
#include "raft/node_name.h"

namespace exporter {
namespace {

using exercises::Problem;

constexpr const char* kXmlHead = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

std::string kind_of(const Problem& problem) {
  return std::string(exercises::kKindNames[static_cast<std::size_t>(problem.kind)]);
}

std::string feedback_of(const Problem& problem, std::size_t option) {
  const words::Phrase& feedback = problem.options[option].feedback;
  if (option == problem.right) return words::tr("Right. {1}", problem.why.text());
  return feedback.empty() ? words::tr("No. {1}", problem.why.text())
                          : words::tr("No. {1} {2}", feedback.text(), problem.why.text());
}

void draw_pages(const ExerciseSet& set, const scene::TextMeasure& measure, const TakePage& take) {
  if (set.pages != Pages::kKey) exercises::draw_sheets(measure, set.problems, take);
  if (set.pages != Pages::kSheets) exercises::draw_key(measure, set.problems, set.origin, take);
}

// --- What both platforms share

// Both lists are empty if the set has no pictures.
struct LogPictures {
  std::vector<std::string> files;
  std::vector<int> widths;
};

Result<LogPictures> pictures_of(const ExerciseSet& set) {
  constexpr float kRim = 6;
  LogPictures pictures;
  if (!set.pictures) return pictures;
  const auto draw = [&](const scene::TextMeasure& measure, const TakePicture& take) {
    for (const Problem& problem : set.problems) {
      scene::DisplayList list(measure);
      const scene::Point size = exercises::draw_logs(list, {kRim, kRim}, problem);
      take(list, {size.x + 2 * kRim, size.y + 2 * kRim});
      pictures.widths.push_back(static_cast<int>(size.x + 2 * kRim));
    }
  };
  RAFT_TRY_ASSIGN(pictures.files, pngs_of(draw));
  return pictures;
}

std::string paragraph_html(const std::string& text) { return element("p", "", escaped(text)); }

std::string table_html(const Problem& problem) {
  const std::string plain = attribute("style", "padding:2px 8px;text-align:center");
  const std::string boxed =
      attribute("style", "padding:2px 8px;text-align:center;border:1px solid #000");
  std::string rows;
  std::size_t longest = 0;
  for (const drawn::Node& node : problem.drawing) longest = std::max(longest, node.log.size());
  for (std::size_t place = 0; place < problem.drawing.size(); ++place) {
    const drawn::Log& log = problem.drawing[place].log;
    std::string row =
        element("th", plain + attribute("scope", "row"), raft::node_name(drawn::id_of(place)));
    for (std::size_t index = 1; index <= log.size(); ++index) {
      const std::string term = std::to_string(log[index - 1].value);
      const bool asked = drawn::entry_at(log, index) == problem.entry;
      row += element("td", boxed, asked ? element("strong", "", term) : term);
    }
    for (std::size_t index = log.size(); index < longest; ++index) row += element("td", "", "");
    const std::string note = exercises::note_on(problem, place).text();
    rows += element("tr", "", row + element("td", plain, escaped(note)));
  }
  std::string head = element("th", plain, escaped(words::tr("index")));
  for (std::size_t index = 1; index <= longest; ++index)
    head += element("th", plain + attribute("scope", "col"), std::to_string(index));
  return element("table", attribute("style", "border-collapse:collapse"),
                 element("tr", "", head) + rows);
}

// `path` is where the platform finds the picture of the problem at `place`.
std::string question_html(const Problem& problem, std::size_t place, const LogPictures& pictures,
                          const std::string& path) {
  const std::string logs = pictures.files.empty()
                               ? table_html(problem)
                               : "<p><img" + attribute("src", path) +
                                     attribute("width", std::to_string(pictures.widths[place])) +
                                     attribute("alt", exercises::logs_in_words(problem).text()) +
                                     "></p>";
  return paragraph_html(problem.question.text()) + logs +
         paragraph_html(exercises::legend().text());
}

// An element on a line of its own. `xml` is not escaped.
std::string tag(std::string_view name, const std::string& xml, const std::string& attributes = "") {
  return element(name, attributes, xml) + "\n";
}

// --- A phone, where a sheet of A4 would be too small to read

std::string scrolling_logs_html(const Problem& problem) {
  return tag("div", table_html(problem), R"( class="logs" tabindex="0")");
}

std::string phone_sheets_html(const ExerciseSet& set) {
  std::string html;
  for (std::size_t i = 0; i < set.problems.size(); ++i) {
    const Problem& problem = set.problems[i];
    if (i % exercises::kProblemsOnSheet == 0)
      html += tag("h1", escaped(words::tr("Raft: exercises, page {1}",
                                          i / exercises::kProblemsOnSheet + 1))) +
              paragraph_html(exercises::legend().text());
    std::string options;
    for (const auto& option : problem.options) options += tag("li", escaped(option.text.text()));
    html += tag("h2", exercises::number_of(i)) + paragraph_html(problem.question.text()) +
            scrolling_logs_html(problem) + tag("ol", options, attribute("type", "A"));
  }
  return html;
}

std::string phone_key_html(const ExerciseSet& set) {
  std::string html = tag("h1", escaped(words::tr("Key, for the teacher")));
  for (std::size_t i = 0; i < set.problems.size(); ++i) {
    const Problem& problem = set.problems[i];
    if (i == 0 && problem.own) html += scrolling_logs_html(problem);
    html += tag("h2", exercises::number_of(i) + ": " + exercises::letter(problem.right)) +
            paragraph_html(problem.why.text());
  }
  return html + paragraph_html(set.origin);
}

// --- Moodle XML

std::string moodle_text(std::string_view name, const std::string& html,
                        const std::string& more = "", const std::string& attributes = "") {
  return tag(name, element("text", "", escaped(html)) + more,
             attributes + attribute("format", "html"));
}

std::string moodle_question(const Problem& problem, std::size_t place,
                            const LogPictures& pictures) {
  const std::string file = pictures.files.empty()
                               ? ""
                               : element("file", R"( name="logs.png" path="/" encoding="base64")",
                                         own::base64(pictures.files[place]));
  std::string xml =
      tag("name", element("text", "", kind_of(problem) + " " + exercises::number_of(place)));
  xml += moodle_text("questiontext",
                     question_html(problem, place, pictures, "@@PLUGINFILE@@/logs.png"), file);
  xml += tag("defaultgrade", "1") + tag("single", "true") + tag("shuffleanswers", "0") +
         tag("answernumbering", "ABCD");
  for (std::size_t i = 0; i < problem.options.size(); ++i) {
    xml += moodle_text("answer", paragraph_html(problem.options[i].text.text()),
                       moodle_text("feedback", paragraph_html(feedback_of(problem, i))),
                       attribute("fraction", i == problem.right ? "100" : "0"));
  }
  return tag("question", xml, attribute("type", "multichoice"));
}

// --- QTI 1.2

std::string qti_material(const std::string& html) {
  return tag("material", element("mattext", attribute("texttype", "text/html"), escaped(html)));
}

std::string qti_field(const std::string& label, const std::string& entry) {
  return tag("qtimetadatafield",
             element("fieldlabel", "", label) + element("fieldentry", "", entry));
}

std::string qti_picture(const std::string& set, std::size_t place) {
  return "pictures/" + set + "_" + std::to_string(place + 1) + ".png";
}

std::string qti_item(const Problem& problem, const std::string& id, const std::string& title,
                     const std::string& question) {
  const auto option_id = [&](std::size_t i) { return id + "_" + exercises::letter(i); };
  const auto chosen = [&](std::size_t i) {
    return tag("conditionvar",
               element("varequal", attribute("respident", "response1"), option_id(i)));
  };
  std::string labels, conditions, feedback;
  for (std::size_t i = 0; i < problem.options.size(); ++i) {
    const std::string note = option_id(i) + "_fb";
    labels += tag("response_label", qti_material(paragraph_html(problem.options[i].text.text())),
                  attribute("ident", option_id(i)));
    conditions +=
        tag("respcondition",
            chosen(i) + tag("displayfeedback", "",
                            attribute("feedbacktype", "Response") + attribute("linkrefid", note)),
            attribute("continue", "Yes"));
    feedback +=
        tag("itemfeedback", tag("flow_mat", qti_material(paragraph_html(feedback_of(problem, i)))),
            attribute("ident", note));
  }
  conditions +=
      tag("respcondition",
          chosen(problem.right) + tag("setvar", "100", R"( action="Set" varname="SCORE")"),
          attribute("continue", "No"));
  const std::string about =
      qti_field("question_type", "multiple_choice_question") + qti_field("points_possible", "1");
  const std::string choice = tag("response_lid", tag("render_choice", labels),
                                 R"( ident="response1" rcardinality="Single")");
  const std::string score =
      tag("decvar", "", R"( maxvalue="100" minvalue="0" varname="SCORE" vartype="Decimal")");
  return tag("item",
             tag("itemmetadata", tag("qtimetadata", about)) +
                 tag("presentation", qti_material(question) + choice) +
                 tag("resprocessing", tag("outcomes", score) + conditions) + feedback,
             attribute("ident", id) + attribute("title", title));
}

std::string qti_resource(const std::string& id, const std::string& type, const std::string& path) {
  return tag("resource", tag("file", "", attribute("href", path)),
             attribute("identifier", id) + attribute("type", type) + attribute("href", path));
}

// --- JSON

// The answers of the first three kinds are those of `raftarium logs --json`.
json::Value answer_json(const Problem& problem) {
  if (problem.reply)
    return json::Object{{"accepts", problem.reply->accepts},
                        {"log", json::ids(problem.reply->log)}};
  if (problem.entry) return drawn::fate_name(static_cast<drawn::Fate>(problem.right));
  if (problem.kind == exercises::Kind::kOccur) return problem.right == 0;
  return json::list_of(drawn::electable(problem.drawing),
                       [](std::size_t place) { return drawn::id_of(place).value; });
}

}  // namespace

Result<std::string> exercises_pdf(const ExerciseSet& set) {
  return pdf_of(words::tr("Raft exercises"), exercises::kPage,
                [&](const scene::TextMeasure& measure, const TakePage& take) {
                  draw_pages(set, measure, take);
                });
}

Result<std::string> exercises_html(const ExerciseSet& set) {
  // A page is a little lower than A4, so that rounding adds no empty one.
  constexpr const char* kPrintStyle =
      "@page{size:A4;margin:0}body{margin:0;background:#fff}"
      "svg{display:block;width:210mm;height:296mm;margin:auto;break-inside:avoid}"
      "svg+svg{break-before:page}@media screen{svg{outline:1px solid #ccc}}";
  constexpr const char* kPhoneStyle =
      "main{display:none;padding:0 16px 16px;color:#000;font:16px/1.4 Inter,system-ui,sans-serif}"
      "h1{font-size:20px;border-bottom:1px solid;margin:24px 0 8px}h2{font-size:16px;margin:24px 0 "
      "0}"
      "p,li{margin:6px 0;overflow-wrap:anywhere}.logs{overflow-x:auto;white-space:nowrap}"
      "td:has(strong){background:#d7d7d7}"
      "@media screen and (max-width:810px){svg{display:none}main{display:block}}";
  RAFT_TRY_ASSIGN(const auto measure, load_text_measure());
  std::string pages;
  draw_pages(set, *measure, [&pages](const scene::DisplayList& page) {
    pages += svg_of(page, exercises::kPage.x, exercises::kPage.y) + "\n";
  });
  pages += tag("main", (set.pages == Pages::kKey ? "" : phone_sheets_html(set)) +
                           (set.pages == Pages::kSheets ? "" : phone_key_html(set)));
  const bool chinese = words::language() == words::Language::kChinese;
  return "<!DOCTYPE html>\n" +
         tag("html",
             "<meta charset=\"utf-8\">"
             "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">" +
                 tag("title", escaped(words::tr("Raft exercises"))) +
                 tag("style", std::string(kPrintStyle) + kPhoneStyle) + pages,
             attribute("lang", chinese ? "zh" : "en"));
}

Result<std::string> exercises_moodle(const ExerciseSet& set) {
  RAFT_TRY_ASSIGN(const LogPictures pictures, pictures_of(set));
  std::string xml = "\n";
  // A category for each kind lets a quiz draw a random problem of each.
  for (const std::string_view kind : exercises::kKindNames) {
    std::string questions;
    for (std::size_t i = 0; i < set.problems.size(); ++i) {
      if (kind_of(set.problems[i]) == kind)
        questions += moodle_question(set.problems[i], i, pictures);
    }
    if (questions.empty()) continue;
    // With a context such as "$course$", Moodle 5 would ignore the bank that the teacher chose.
    xml += tag("question", tag("category", element("text", "", "top/Raft/" + std::string(kind))),
               attribute("type", "category")) +
           questions;
  }
  return kXmlHead + tag("quiz", xml);
}

Result<std::string> exercises_qti(const ExerciseSet& set) {
  RAFT_TRY_ASSIGN(const LogPictures pictures, pictures_of(set));
  // Canvas replaces what it has imported under the same identifier, so each set gets its own.
  const bool of_own_logs = !set.problems.empty() && set.problems.front().own;
  const std::string logs = of_own_logs ? drawn::log_lines(set.problems.front().drawing) : "";
  const std::string name = "raft" + std::to_string(files::zip_checksum(set.origin + logs));
  std::vector<files::ZipMember> members;
  std::string items, resources = qti_resource(name, "imsqti_xmlv1p2", name + ".xml");
  for (std::size_t i = 0; i < set.problems.size(); ++i) {
    const Problem& problem = set.problems[i];
    const std::string id = name + "_" + std::to_string(i + 1), path = qti_picture(name, i);
    items += qti_item(problem, id, kind_of(problem) + " " + exercises::number_of(i),
                      question_html(problem, i, pictures, "%24IMS-CC-FILEBASE%24/" + path));
    if (pictures.files.empty()) continue;
    resources += qti_resource(id + "_picture", "webcontent", path);
    members.push_back({path, pictures.files[i]});
  }
  const std::string quiz =
      tag("assessment", tag("section", items, attribute("ident", "root_section")),
          attribute("ident", name) + attribute("title", words::tr("Raft exercises")));
  members.push_back(
      {name + ".xml",
       kXmlHead + tag("questestinterop", quiz,
                      attribute("xmlns", "http://www.imsglobal.org/xsd/ims_qtiasiv1p2"))});
  const std::string about =
      tag("metadata", tag("schema", "IMS Content") + tag("schemaversion", "1.1.3"));
  members.push_back(
      {"imsmanifest.xml",
       kXmlHead +
           tag("manifest", about + tag("organizations", "") + tag("resources", resources),
               attribute("identifier", name + "_manifest") +
                   attribute("xmlns", "http://www.imsglobal.org/xsd/imsccv1p1/imscp_v1p1"))});
  return files::zipped(members);
}

Result<std::string> exercises_json(const ExerciseSet& set) {
  json::List list;
  for (std::size_t place = 0; place < set.problems.size(); ++place) {
    const Problem& problem = set.problems[place];
    json::List options, notes;
    for (std::size_t node = 0; node < problem.drawing.size(); ++node)
      notes.add(exercises::note_on(problem, node).text());
    for (std::size_t i = 0; i < problem.options.size(); ++i) {
      options.add(json::Object{{"text", problem.options[i].text.text()},
                               {"right", i == problem.right},
                               {"feedback", feedback_of(problem, i)}});
    }
    list.add_line(json::Object{
        {"number", exercises::number_of(place)},
        {"kind", kind_of(problem)},
        {"logs", json::list_of(problem.drawing,
                               [](const drawn::Node& node) { return json::ids(node.log); })},
        {"notes", notes},
        {"entry", json::text_or_null(problem.entry ? drawn::print(*problem.entry) : "")},
        {"question", problem.question.text()},
        {"options", options},
        {"answer", answer_json(problem)},
        {"why", problem.why.text()}});
  }
  return list.text() + "\n";
}

}  // namespace exporter
