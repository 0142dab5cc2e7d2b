#include "storage/plain_update.h"

#include <algorithm>
#include <cstdint>

namespace storage {
namespace {

// Places in the header; see https://www.sqlite.org/fileformat.html.
constexpr std::size_t kCounterPlace = 24, kCounterCopyPlace = 92, kCounterBytes = 4;

std::uint32_t change_counter_of(std::string_view database) {
  std::uint32_t counter = 0;
  for (const char byte : database.substr(kCounterPlace, kCounterBytes))
    counter = counter << 8U | static_cast<unsigned char>(byte);
  return counter;
}

void set_change_counter(std::string& database, std::uint32_t counter) {
  for (std::size_t i = kCounterBytes; i-- > 0; counter >>= 8U)
    database[kCounterPlace + i] = database[kCounterCopyPlace + i] = static_cast<char>(counter);
}

}  // namespace

// It leaves the pending byte alone, so readers are not refused while it waits.
bool UpdateLock::take(ByteRange range) const {
  constexpr int kUpdateTries = 50;
  constexpr unsigned kUpdatePauseMillis = 5;
  for (int tries = 0; tries < kUpdateTries; ++tries) {
    if (lock_for_writing(file_, range)) return true;
    wait_for_lock(kUpdatePauseMillis);
  }
  return false;
}

void UpdateLock::release() const {
  unlock(file_, kSharedBytes);
  unlock(file_, kReservedByte);
}

void continue_change_counter(std::string_view old, std::string& image) {
  if (std::min(old.size(), image.size()) < kCounterCopyPlace + kCounterBytes) return;
  const std::uint32_t own = change_counter_of(image), before = change_counter_of(old);
  set_change_counter(image, before);
  if (image != old) set_change_counter(image, std::max(own, before + 1));
}

std::string without_change_counter(std::string_view database) {
  std::string copy(database);
  if (copy.size() >= kCounterCopyPlace + kCounterBytes) set_change_counter(copy, 0);
  return copy;
}

}  // namespace storage
