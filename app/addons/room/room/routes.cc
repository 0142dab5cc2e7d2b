#include "app/addons/room/room/routes.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "app/support/characters/page_address.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/deflate.h"

namespace room {
namespace {

enum class Caller : std::uint8_t { kAnybody, kPhone, kLecturer };

struct Route {
  std::string_view path, method;
  Caller caller;
  std::size_t most_bytes;
};
constexpr std::array<Route, 8> kRoutes = {{
    {"/join", "POST", Caller::kAnybody, kMostPhoneBytes},
    {"/state", "GET", Caller::kPhone, 0},
    {"/picture", "GET", Caller::kPhone, 0},
    {"/vote", "POST", Caller::kPhone, kMostPhoneBytes},
    {"/act", "POST", Caller::kPhone, kMostPhoneBytes},
    {"/lecture", "POST", Caller::kLecturer, kMostLecturerBytes},
    {"/desk-state", "GET", Caller::kLecturer, 0},
    {"/order", "POST", Caller::kLecturer, kMostPhoneBytes},
}};
constexpr Route kPageRoute{"", "GET", Caller::kAnybody, 0};
constexpr std::string_view kSouvenirs = "/r/";

const Route& route_of(std::string_view path) {
  const auto* found = std::find_if(kRoutes.begin(), kRoutes.end(),
                                   [path](const Route& route) { return route.path == path; });
  return found == kRoutes.end() ? kPageRoute : *found;
}

HttpResponse json_response(std::string json) {
  return file_response("application/json", std::move(json));
}

HttpResponse refused(Refusal refusal) {
  switch (refusal) {
    case Refusal::kWrongCode:
      return complaint(403, "this is not the room's code");
    case Refusal::kTooManyGuesses:
      return complaint(429, "too many wrong codes were typed; scan the QR code, or wait a minute");
    case Refusal::kFull:
      return complaint(503,
                       "the room is full: it takes " + std::to_string(kMostPhones) + " phones");
    case Refusal::kUnknownPhone:
      return complaint(401, "join the room first");
    case Refusal::kTooFast:
      return complaint(429, "too many requests; wait a second");
    case Refusal::kNotOffered:
      return complaint(409, "this is not among your choices");
    case Refusal::kTooLate:
    case Refusal::kNone:
      break;
  }
  return complaint(409, "too late: the lecture has moved on");
}

// "https://example.org:8/a/" gives "/a/".
std::string path_of(const std::string& address) {
  return address.substr(std::min(address.find('/', address.find("//") + 2), address.size()));
}

// "https://example.org:8/a/" gives "https://example.org:8". Browsers leave out the usual port.
std::string origin_of(const std::string& address) {
  std::string origin =
      characters::in_small_letters(address.substr(0, address.size() - path_of(address).size()));
  if (origin.ends_with(origin.starts_with("https:") ? ":443" : ":80"))
    origin.resize(origin.rfind(':'));
  return origin;
}

std::string without_port(const std::string& host) {
  return host.substr(0, host.starts_with('[') ? host.find(']') + 1 : host.find(':'));
}

bool is_ip_address(const std::string& name) {
  return !name.empty() &&
         (name.starts_with('[') || name.find_first_not_of("0123456789.") == std::string::npos);
}

std::optional<std::string> fault_of(const Word& word) {
  if (word.slide) {
    const Picture& picture = word.slide->picture;
    if (std::max(picture.light.size(), picture.dark.size()) > kMostPictureBytes)
      return "the picture is too large";
    if (word.slide->question && word.slide->question->answers.size() > kMostAnswers)
      return "a question has at most " + std::to_string(kMostAnswers) + " answers";
  }
  if (word.souvenir) {
    const std::string& program = word.souvenir->program;
    if (!characters::is_page_address((program.empty() ? "http://" : program) + word.souvenir->run))
      return "the page's address must begin with https:// or http://, and have no blank or quote";
  }
  return std::nullopt;
}

}  // namespace

HttpResponse file_response(std::string type, std::string bytes, std::string policy) {
  return {.type = std::move(type),
          .body = std::make_shared<const std::string>(std::move(bytes)),
          .policy = std::move(policy)};
}

HttpResponse complaint(unsigned status, std::string sentence) {
  HttpResponse response = json_response(to_json(Complaint{std::move(sentence)}));
  response.status = status;
  return response;
}

Routes::Routes(Room::Setup setup, Site site) : site_(std::move(site)), room_(std::move(setup)) {
  const std::string origin = origin_of(room_.address());
  site_.names.push_back(without_port(origin.substr(origin.find("//") + 2)));
  show_desk({});
}

std::string Routes::own_path(std::string path) const {
  if (path.starts_with("//")) path.erase(0, 1);
  const std::string front = path_of(room_.address());
  const bool is_run =
      path.starts_with(kSouvenirs) && room_.kept(path.substr(kSouvenirs.size())) != nullptr;
  if (front.size() > 1 && path.starts_with(front) && !is_run) path.erase(0, front.size() - 1);
  return path;
}

// A page from elsewhere names its origin. If its owner has pointed its name at our IP address, the
// origin looks right, but the name in Host is not ours.
bool Routes::is_ours(const HttpRequest& request) const {
  const std::string host = characters::in_small_letters(request.host), name = without_port(host);
  // Browsers never ask the DNS for a name below localhost.
  if (!is_ip_address(name) && !name.ends_with(".localhost") &&
      std::find(site_.names.begin(), site_.names.end(), name) == site_.names.end())
    return false;
  const std::string origin = characters::in_small_letters(request.origin);
  if (!origin.empty() && origin != "http://" + host && origin != origin_of(room_.address()))
    return false;
  // Any site may link to our pages.
  return &route_of(request.path) == &kPageRoute || request.fetch_site.empty() ||
         request.fetch_site == "same-origin";
}

std::optional<HttpResponse> Routes::refuse(const HttpRequest& request, std::uint64_t length,
                                           double now) {
  room_.pass(now);
  if (!is_ours(request))
    return complaint(403, "this room answers only its own pages, at " + room_.address() +
                              "; behind a proxy, pass on the header Host, and start the room with "
                              "--address and the address that phones open");
  const Route& route = route_of(request.path);
  // The server answers HEAD like GET, and leaves the body out.
  if ((request.method == "HEAD" ? "GET" : request.method) != route.method) {
    HttpResponse wrong = complaint(405, "this address takes only " + std::string(route.method));
    wrong.allow = route.method == "GET" ? "GET, HEAD" : route.method;
    return wrong;
  }
  if (route.caller == Caller::kLecturer && !room_.is_key(request.secret))
    return complaint(403, "this needs the lecturer's key");
  if (length > route.most_bytes)
    return complaint(413, "this request may have " + std::to_string(route.most_bytes) + " bytes");
  if (route.caller != Caller::kPhone) return std::nullopt;
  const Refusal refusal = room_.greet(request.secret, now);
  return refusal == Refusal::kNone ? std::nullopt : std::optional(refused(refusal));
}

bool Routes::waits(const HttpRequest& request) const {
  if (request.path == "/state") return request.seen == std::to_string(room_.version());
  return request.path == "/desk-state" && request.seen == std::to_string(desk_.version);
}

HttpResponse Routes::answer(const HttpRequest& request, double now) {
  const Route& route = route_of(request.path);
  if (route.caller == Caller::kLecturer) return from_lecturer(request, now);
  if (route.caller == Caller::kPhone) {
    // The room may have closed while the request waited.
    return room_.knows(request.secret) ? from_phone(request) : refused(Refusal::kUnknownPhone);
  }
  if (request.path == "/join") return join(request, now);
  if (request.path.starts_with(kSouvenirs)) return souvenir(request.path.substr(kSouvenirs.size()));
  const auto file = site_.files.find(request.path);
  if (file != site_.files.end()) return file->second;
  if (request.path + "/" != path_of(room_.address()))
    return complaint(404, "the room has no such page");
  // Without the final slash, a browser would look for the page's script in the wrong folder.
  HttpResponse moved = complaint(307, "the room is at " + room_.address());
  moved.location = request.path + "/";
  return moved;
}

HttpResponse Routes::join(const HttpRequest& request, double now) {
  const Result<Knock> knock = from_json<Knock>(request.body);
  if (!knock) return complaint(400, knock.error().message);
  // A phone that scans the code again keeps its place.
  if (room_.greet(request.secret, now) != Refusal::kUnknownPhone) return state_of(request.secret);
  const Room::Joined joined = room_.join(knock->code, now);
  return joined.refusal == Refusal::kNone ? state_of(joined.token) : refused(joined.refusal);
}

HttpResponse Routes::from_phone(const HttpRequest& request) {
  if (request.path == "/picture") return picture(request);
  Refusal refusal = Refusal::kNone;
  if (request.path == "/vote") {
    const Result<Vote> vote = from_json<Vote>(request.body);
    if (!vote) return complaint(400, vote.error().message);
    refusal = room_.vote(request.secret, vote->question, vote->second, vote->answer);
  } else if (request.path == "/act") {
    const Result<Choice> choice = from_json<Choice>(request.body);
    if (!choice) return complaint(400, choice.error().message);
    refusal = room_.act(request.secret, choice->game, choice->line);
  }
  return refusal == Refusal::kNone ? state_of(request.secret) : refused(refusal);
}

HttpResponse Routes::from_lecturer(const HttpRequest& request, double now) {
  if (request.path == "/desk-state") return json_response(to_json(desk_));
  if (request.path == "/order") {
    Result<Order> order = from_json<Order>(request.body);
    if (!order) return complaint(400, order.error().message);
    if (!site_.plays) return complaint(409, "this room plays no lecture");
    if (orders_.size() == kMostWaitingActs) return refused(Refusal::kTooFast);
    orders_.push_back(std::move(order->order));
    return json_response("{}");
  }
  if (site_.plays)
    return complaint(409, "this room plays a lecture itself; start it without one for a window");
  Result<Word> word = from_json<Word>(request.body);
  if (!word) return complaint(400, word.error().message);
  if (const auto fault = fault_of(*word)) return complaint(400, *fault);
  return json_response(to_json(room_.hear(*std::move(word), now)));
}

HttpResponse Routes::state_of(const std::string& token) const {
  const Phone& phone = room_.phone(token);
  PhoneState state{.token = token,
                   .version = room_.version(),
                   .changes = phone.changes,
                   .picture = room_.picture_number(),
                   .address = room_.address(),
                   .code = room_.code(),
                   .away = room_.lecturer_away(),
                   .slide = room_.slide(),
                   .steers = room_.steers(token),
                   .steered = room_.steered()};
  Slide& slide = state.slide;
  slide.picture.light.clear();
  slide.picture.dark.clear();
  if (slide.game) {
    slide.game->offers = room_.offers_for(token);
    if (phone.game == slide.game->id) state.did = phone.did;
  }
  if (slide.question) {
    if (const auto own = phone.ballots.find(slide.question->id); own != phone.ballots.end()) {
      state.first = own->second[0];
      state.second = own->second[1];
    }
    if (slide.question->stand == Stand::kDecided) {
      const std::vector<std::uint64_t> votes = room_.count(slide.question->second);
      state.class_votes = std::accumulate(votes.begin(), votes.end(), std::uint64_t{0});
      for (const std::uint64_t right : slide.question->right)
        state.class_right += right < votes.size() ? votes[right] : 0;
    }
  }
  if (const Room::Kept* kept = room_.newest_kept(); kept != nullptr && slide.home)
    state.home = "r/" + kept->name;
  return json_response(to_json(state));
}

HttpResponse Routes::picture(const HttpRequest& request) {
  const Picture& shown = room_.slide().picture;
  const std::string& svg = request.dark ? shown.dark : shown.light;
  if (!request.deflate) return file_response("image/svg+xml", svg);
  if (std::exchange(deflated_number_, room_.picture_number()) != room_.picture_number())
    deflated_ = {};
  std::shared_ptr<const std::string>& bytes = deflated_[request.dark ? 1 : 0];
  if (bytes == nullptr) bytes = std::make_shared<const std::string>(files::deflated(svg));
  return {.type = "image/svg+xml", .body = bytes, .deflated = true};
}

HttpResponse Routes::souvenir(const std::string& name) const {
  const Room::Kept* kept = room_.kept(name);
  if (kept == nullptr) {
    HttpResponse gone =
        file_response("text/plain; charset=utf-8",
                      "The room no longer has this run. Ask your lecturer for the recording.\n");
    gone.status = 404;
    return gone;
  }
  // The sandbox gives the lecturer's page an origin of its own, away from the phones' tokens.
  if (!kept->page->empty())
    return {
        .type = "text/html; charset=utf-8", .body = kept->page, .policy = "sandbox allow-scripts"};
  // A link is too long for the header Location.
  std::string link;
  for (const char c : (kept->program.empty() ? "../program" : kept->program) + "#" + kept->run)
    link += c == '&' ? "&amp;" : std::string(1, c);
  return file_response(
      "text/html; charset=utf-8",
      R"(<!doctype html><title>Raftarium</title><meta http-equiv="refresh" content="0;url=)" +
          link + R"(">)",
      "default-src 'none'");
}

void Routes::show_desk(Desk desk) {
  desk.plays = site_.plays;
  desk.has_program = site_.files.contains("/program");
  desk.version = desk_.version;
  if (desk == desk_) return;
  desk_ = std::move(desk);
  ++desk_.version;
}

std::vector<std::string> Routes::take_orders() { return std::exchange(orders_, {}); }

}  // namespace room
