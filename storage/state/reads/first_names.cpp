#include "storage/state/reads/first_names.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>
#include <iterator>

namespace jindou::storage {

bool first_names::is_beyond(const channel_key& key) const {
  return key.type > filter_.type_max
         || (keys_.size() == filter_.limit && key >= *keys_.rbegin());
}

/// Returns the first possible match after `key`, which lacks the prefix.
std::optional<channel_key>
first_names::next_match(const channel_key& key) const {
  if (key.id < filter_.prefix)
    return channel_key{key.type, filter_.prefix};
  if (key.type >= filter_.type_max)
    return std::nullopt;
  return channel_key{static_cast<std::uint8_t>(key.type + 1), filter_.prefix};
}

void first_names::add(channel_key key) {
  if (const auto at = key.id.find('@');
      filter_.folds_chats && at != std::string::npos)
    key.id.resize(at + 1);
  if (key.type < filter_.type_min || key <= filter_.after || is_beyond(key)
      || !key.id.starts_with(filter_.prefix))
    return;
  keys_.insert(std::move(key));
  if (keys_.size() > filter_.limit)
    keys_.erase(std::prev(keys_.end()));
}

result<void> first_names::add_sorted(const scan& source) {
  const channel_key first{filter_.type_min, filter_.prefix};
  std::optional<channel_key> next = std::max(first, filter_.after);
  const visitor visit = [&](const channel_key& key) {
    if (is_beyond(key))
      return false;
    if (!key.id.starts_with(filter_.prefix)) {
      next = next_match(key);
      return false;
    }
    add(key);
    const auto at = filter_.folds_chats ? key.id.find('@') : std::string::npos;
    if (at != std::string::npos)
      next = channel_key{key.type, key.id.substr(0, at) + char{'@' + 1}};
    return at == std::string::npos;
  };
  while (next && !is_beyond(*next)) {
    const auto from = *next;
    next.reset();
    TRY(source(from, visit));
  }
  return {};
}

} // namespace jindou::storage
