#include "actors/chat/push/service/receivers/recent_reads.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::device_push {

namespace {

/// The memory of an entry in the hash table, without its key.
constexpr std::size_t read_entry_bytes = 96;

/// The length of the uid keeps the keys of different users apart.
std::string read_key_of(std::string_view uid, const channel_key& channel) {
  auto res = std::to_string(uid.size());
  res += ' ';
  res += uid;
  res += static_cast<char>(channel.type);
  res += channel.id;
  return res;
}

} // namespace

void recent_reads::add(std::string_view uid, const channel_key& channel,
                       message_seq read_to) {
  if (newer_bytes_ >= bytes_max_ / 2)
    forget_older();
  const auto [at, is_new] = newer_.try_emplace(read_key_of(uid, channel));
  at->second = std::max(at->second, read_to);
  if (is_new)
    newer_bytes_ += read_entry_bytes + at->first.size();
}

message_seq recent_reads::read_to(std::string_view uid,
                                  const channel_key& channel) const {
  const auto key = read_key_of(uid, channel);
  message_seq res = 0;
  for (const auto* in : {&newer_, &older_})
    if (const auto found = in->find(key); found != in->end())
      res = std::max(res, found->second);
  return res;
}

void recent_reads::expire(std::int64_t now_ms) {
  if (now_ms < next_expiry_ms_)
    return;
  next_expiry_ms_ = now_ms + kept_ms;
  forget_older();
}

void recent_reads::forget_older() {
  older_ = std::exchange(newer_, {});
  newer_bytes_ = 0;
}

} // namespace jindou::actors::device_push
