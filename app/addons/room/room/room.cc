#include "app/addons/room/room/room.h"

#include <algorithm>
#include <utility>

namespace room {
namespace {

constexpr std::size_t kCodeDigits = 4;
// A letter has five bits.
constexpr std::size_t kTokenLetters = 26, kPassLetters = 9, kNameLetters = 9;

// Takes the same time wherever the texts differ.
bool same_secret(std::string_view one, std::string_view other) {
  if (one.size() != other.size()) return false;
  unsigned differs = 0;
  for (std::size_t i = 0; i < one.size(); ++i)
    differs |= static_cast<unsigned>(static_cast<unsigned char>(one[i] ^ other[i]));
  return differs == 0;
}

}  // namespace

bool Budget::has_some(double now) {
  left_ = std::min(rate_.burst, left_ + std::max(0.0, now - at_) * rate_.per_second);
  at_ = now;
  return left_ >= 1;
}

Room::Room(Setup setup) : setup_(std::move(setup)) { begin_again(); }

std::string Room::secret(std::size_t letters) const {
  constexpr std::string_view kLetters = "abcdefghijkmnpqrstuvwxyz23456789";
  std::string out;
  while (out.size() < letters) out += kLetters[setup_.random() % kLetters.size()];
  return out;
}

// Only the runs to take home outlive a lecture.
void Room::begin_again() {
  const std::string before = code_;
  while (code_ == before) code_ = std::to_string(1000 + setup_.random() % 9000);
  pass_ = code_ + secret(kPassLetters);
  qr_ = setup_.qr(address() + "#" + pass_);
  phones_.clear();
  acts_.clear();
  steerer_.clear();
  slide_ = {};
  heard_.reset();
  away_ = false;
  ++version_;
}

bool Room::is_key(std::string_view key) const { return same_secret(key, setup_.key); }

void Room::pass(double now) {
  std::erase_if(kept_, [now](const Kept& one) { return now >= one.until; });
  if (!heard_) return;
  if (now - *heard_ > kLecturerGone) return begin_again();
  const bool away = now - *heard_ > kLecturerAway;
  if (std::exchange(away_, away) != away) ++version_;
}

void Room::move_to(const std::string& chosen) {
  const std::vector<std::string>& all = addresses();
  if (chosen == address() || std::find(all.begin(), all.end(), chosen) == all.end()) return;
  setup_.address = chosen;
  qr_ = setup_.qr(address() + "#" + pass_);
  for (Kept& one : kept_) one.qr = setup_.qr(address_of(one));
  ++version_;
}

void Room::show(Slide slide) {
  if (slide == slide_) return;
  const bool new_lecture = slide.lecture != slide_.lecture;
  const auto id_of = [](const std::optional<Game>& game) { return game ? game->id : 0; };
  if (new_lecture) {
    for (auto& [token, phone] : phones_) {
      phone.ballots.clear();
      phone.game = 0;
    }
    last_act_ = slide.acts_done;
  }
  if (new_lecture || id_of(slide.game) != id_of(slide_.game)) {
    acts_.clear();
    steerer_.clear();
  }
  std::erase_if(acts_, [&](const Act& act) { return act.number <= slide.acts_done; });
  if (slide.picture != slide_.picture) ++picture_number_;
  slide_ = std::move(slide);
  ++version_;
}

void Room::keep(Souvenir souvenir, double now) {
  // The lecturer sends it again if our report was lost.
  if (const Kept* newest = newest_kept(); newest != nullptr && newest->id == souvenir.id) return;
  if (kept_.size() == kMostSouvenirs) kept_.erase(kept_.begin());
  const auto minutes = static_cast<double>(std::min(souvenir.minutes, kMostSouvenirMinutes));
  Kept& kept = kept_.emplace_back(Kept{secret(kNameLetters), slide_.lecture, souvenir.id,
                                       std::move(souvenir.run), std::move(souvenir.program),
                                       std::make_shared<std::string>(std::move(souvenir.page)),
                                       now + 60 * minutes, Qr{}});
  kept.qr = setup_.qr(address_of(kept));
  ++version_;
}

Report Room::hear(Word word, double now) {
  heard_ = now;
  pass(now);
  if (word.address) move_to(*word.address);
  if (word.slide) show(*std::move(word.slide));
  if (word.souvenir) keep(*std::move(word.souvenir), now);
  if (word.close) begin_again();
  Report report{.address = address(), .code = code_, .qr = qr_, .lecture = slide_.lecture};
  for (const auto& [token, phone] : phones_) report.phones += now - phone.seen < kPhoneGone ? 1 : 0;
  if (slide_.question) {
    report.question = slide_.question->id;
    report.first = count(false);
    report.second = count(true);
  }
  if (slide_.game) report.game = slide_.game->id;
  if (addresses().size() > 1) report.addresses = addresses();
  report.acts = acts_;
  report.steered = steered();
  report.has_program = setup_.has_program;
  if (const Kept* newest = newest_kept()) {
    report.souvenir = newest->id;
    report.souvenir_address = address_of(*newest);
    report.souvenir_qr = newest->qr;
  }
  return report;
}

Room::Joined Room::join(std::string_view code, double now) {
  // The pass is too long to guess. So it still works after somebody has used up the guesses.
  if (code.size() > kCodeDigits) {
    if (!same_secret(code, pass_)) return {Refusal::kWrongCode};
  } else if (!guesses_.has_some(now)) {
    return {Refusal::kTooManyGuesses};
  } else if (!same_secret(code, code_)) {
    guesses_.spend();
    return {Refusal::kWrongCode};
  }
  if (phones_.size() == kMostPhones) {
    // A phone that has voted keeps its place, so that its votes stay counted.
    const auto gone = std::find_if(phones_.begin(), phones_.end(), [&](const auto& one) {
      return now - one.second.seen > kPhoneGone && one.second.ballots.empty() &&
             one.first != steerer_;
    });
    if (gone == phones_.end()) return {Refusal::kFull};
    phones_.erase(gone);
  }
  std::string token = secret(kTokenLetters);
  phones_[token].seen = now;
  return {Refusal::kNone, std::move(token)};
}

Refusal Room::greet(const std::string& token, double now) {
  const auto found = phones_.find(token);
  if (found == phones_.end()) return Refusal::kUnknownPhone;
  Phone& phone = found->second;
  phone.seen = now;
  if (!phone.requests.has_some(now)) return Refusal::kTooFast;
  phone.requests.spend();
  return Refusal::kNone;
}

Refusal Room::vote(const std::string& token, std::uint64_t question, bool second,
                   std::uint64_t answer) {
  const std::optional<Question>& asked = slide_.question;
  if (!asked || asked->id != question || asked->second != second || asked->stand != Stand::kOpen)
    return Refusal::kTooLate;
  if (answer >= asked->answers.size()) return Refusal::kNotOffered;
  Phone& phone = phones_.at(token);
  phone.ballots[question][second ? 1 : 0] = static_cast<std::uint8_t>(answer);
  if (phone.ballots.size() > kMostQuestions) phone.ballots.erase(phone.ballots.begin());
  ++phone.changes;
  return Refusal::kNone;
}

std::vector<std::uint64_t> Room::count(bool second) const {
  if (!slide_.question) return {};
  std::vector<std::uint64_t> votes(slide_.question->answers.size());
  for (const auto& [token, phone] : phones_) {
    const auto ballot = phone.ballots.find(slide_.question->id);
    if (ballot == phone.ballots.end()) continue;
    const std::optional<std::uint8_t> answer = ballot->second[second ? 1 : 0];
    if (answer && *answer < votes.size()) ++votes[*answer];
  }
  return votes;
}

bool Room::is_taken(const Offer& offer) const {
  return std::any_of(acts_.begin(), acts_.end(),
                     [&](const Act& act) { return act.line == offer.line; });
}

std::vector<Offer> Room::offers_for(const std::string& token) const {
  const std::optional<Game>& game = slide_.game;
  if (!game || !game->outcome.empty() || away_) return {};
  if (game->kind == GameKind::kSteering) return steers(token) ? game->offers : std::vector<Offer>{};
  if (phone(token).game == game->id) return {};
  // A second crash of one node would do nothing, and cost a student the only go.
  std::vector<Offer> offers = game->offers;
  std::erase_if(offers, [this](const Offer& offer) { return is_taken(offer); });
  return offers;
}

Refusal Room::act(const std::string& token, std::uint64_t game, std::string_view line) {
  if (!slide_.game || slide_.game->id != game) return Refusal::kTooLate;
  if (slide_.game->kind == GameKind::kSteering && line == kTakeOver) {
    if (steered()) return steers(token) ? Refusal::kNone : Refusal::kTooLate;
    steerer_ = token;
    ++version_;
    return Refusal::kNone;
  }
  const std::vector<Offer> offers = offers_for(token);
  const auto offer = std::find_if(offers.begin(), offers.end(),
                                  [line](const Offer& one) { return one.line == line; });
  if (offer == offers.end()) return Refusal::kNotOffered;
  if (acts_.size() == kMostWaitingActs) return Refusal::kTooFast;
  acts_.push_back({++last_act_, offer->line});
  Phone& phone = phones_.at(token);
  phone.game = game;
  phone.did = offer->done;
  ++phone.changes;
  return Refusal::kNone;
}

const Room::Kept* Room::kept(std::string_view name) const {
  const auto found = std::find_if(kept_.begin(), kept_.end(),
                                  [name](const Kept& one) { return same_secret(one.name, name); });
  return found == kept_.end() ? nullptr : &*found;
}

const Room::Kept* Room::newest_kept() const {
  return kept_.empty() || kept_.back().lecture != slide_.lecture ? nullptr : &kept_.back();
}

}  // namespace room
