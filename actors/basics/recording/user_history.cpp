#include "actors/basics/recording/user_history.hpp"

#include "actors/basics/recording/history_pool.hpp"
#include "actors/basics/recording/upload_history.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/limits.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <chrono>
#include <map>

namespace jindou::actors {

namespace {

/// A reader locks one shard at a time, which has a few thousand events.
constexpr std::size_t history_shards = 16;

/// The memory is divided into this many parts. The pools get 29 of them and the
/// counts get 2. The last one covers the fixed size of the containers.
constexpr std::size_t history_parts = 32;

bool is_selected(const history_event& x, const history_query& by,
                 message_id id) {
  if (x.at_ms < by.from_ms || std::pair{x.at_ms, x.no} >= by.before
      || (!by.cause.empty() && x.cause != by.cause))
    return false;
  if (!by.kind.empty()
      && by.kind != history_kind_names[static_cast<std::size_t>(x.kind)]
      && (by.kind != "rejected" || !is_rejection(x.kind))
      && (by.kind != "upload" || !is_rejected_upload(x))
      && (by.kind != "reminder" || !is_reminder(x.kind))
      && (by.kind != "push" || !is_push(x.kind)))
    return false;
  const std::string_view text = by.match;
  if (text.empty() || x.uid == text)
    return true;
  return x.kind == history_kind::send_rejected
         && (x.label == text.substr(0, history_text_bytes_max)
             || (id != 0 && x.id == id));
}

/// Returns the uid in the channel id of an event, or "" if it has none.
std::string_view receiver_in(const history_event& x) {
  const auto id = without_command_suffix(x.target);
  switch (x.channel_type) {
  case channel_type::person:
  case channel_type::agent:
  case channel_type::visitors: {
    const auto ends = split_channel_id(id);
    if (!ends)
      return id;
    return ends->first == x.uid ? ends->second : ends->first;
  }
  case channel_type::customer_service:
    return visitor_of(id);
  default:
    return {};
  }
}

/// Returns the field that the error of a call names, or "". The client has
/// chosen the name of a field that is not allowed, so it can be a uid.
std::string_view field_in(const history_event& x) {
  constexpr std::string_view before = ": field ";
  const auto begin = x.label.find(before);
  const auto end = x.label.rfind(" is not allowed");
  if (x.kind != history_kind::call_rejected || end == std::string_view::npos
      || begin == std::string_view::npos || end < begin + before.size())
    return {};
  return x.label.substr(0, end).substr(begin + before.size());
}

found_event copy_of_event(const history_event& x) {
  return {x,
          std::string{x.uid},
          std::string{x.address},
          std::string{x.device_id},
          std::string{x.target},
          std::string{x.label}};
}

using kept_events = std::map<decltype(history_query::before), found_event>;

/// Adds `x` to `kept` if it is among the `limit` newest events.
void keep_newest(kept_events& kept, const history_event& x, std::size_t limit) {
  const std::pair key{x.at_ms, x.no};
  if (kept.size() >= limit) {
    if (kept.empty() || key < kept.begin()->first)
      return;
    kept.erase(kept.begin());
  }
  kept.emplace(key, copy_of_event(x));
}

} // namespace

struct user_history::shard {
  enum : std::uint8_t { connections, requests, attempts, unknown, pushes };

  shard(std::size_t part, salted_hash hash)
      : pools{{{14 * part, hash},
               {7 * part, hash},
               {4 * part, hash},
               {4 * part, hash},
               {0, hash}}} {
    // nop
  }

  history_pool& pool_for(const history_event& x, uid_proof proof) {
    if (is_notification(x.kind))
      return pools[pushes];
    if (proof == uid_proof::authenticated)
      return pools[is_rejection(x.kind) ? requests : connections];
    // A user who logs in with JWTs needs no record in the store.
    const auto is_known = proof == uid_proof::stored
                          || pools[connections].contains(x.uid)
                          || pools[attempts].contains(x.uid);
    return pools[is_known ? attempts : unknown];
  }

  std::mutex mx;
  std::array<history_pool, 5> pools;
};

user_history::user_history(std::size_t bytes_max, std::string visitors_suffix)
    : is_on_(bytes_max > 0),
      part_bytes_(bytes_max / history_parts / history_shards),
      visitors_suffix_(std::move(visitors_suffix)),
      counts_(2 * (bytes_max / history_parts)) {
  const salted_hash within_shard;
  while (is_on_ && shards_.size() < history_shards)
    shards_.push_back(std::make_unique<shard>(part_bytes_, within_shard));
}

user_history::~user_history() = default;

void user_history::make_room_for_pushes() {
  const salted_hash within_shard;
  for (const auto& one : shards_) {
    const std::lock_guard guard{one->mx};
    one->pools[shard::connections] = {8 * part_bytes_, within_shard};
    one->pools[shard::pushes] = {6 * part_bytes_, within_shard};
  }
}

void user_history::record(history_event x, uid_proof proof) {
  if (!is_on_)
    return;
  if (x.at_ms == 0)
    x.at_ms = std::chrono::system_clock::now().time_since_epoch()
              / std::chrono::milliseconds{1};
  if (is_rejection(x.kind)) {
    const std::lock_guard guard{counts_mx_};
    counts_.add(x);
  }
  if (x.uid.empty() || x.uid.size() > limits::name_bytes_max)
    return;
  // Anybody can log in as any number of visitors.
  if (!visitors_suffix_.empty() && x.uid.ends_with(visitors_suffix_))
    proof = uid_proof::none;
  auto& to = *shards_[hash_(x.uid) % history_shards];
  const std::lock_guard guard{to.mx};
  if (is_overtaken_by_erasure(x))
    return;
  x.no = ++last_no_;
  to.pool_for(x, proof).add(x);
}

found_events user_history::find(const history_query& query) const {
  const auto id = parse_number<message_id>(query.match).value_or(0);
  found_events res;
  kept_events kept;
  const history_pool::visitor keep = [&](const history_event& x) {
    if (!is_selected(x, query, id))
      return;
    ++res.total;
    keep_newest(kept, x, query.limit);
  };
  const auto transfers = query.uid.empty() ? "" : transfers_name_of(query.uid);
  const history_pool::visitor keep_transfer = [&](history_event x) {
    x.uid = query.uid;
    if (is_failed_transfer(x))
      keep(x);
  };
  for (const auto& one : shards_)
    for (const auto& events : one->pools) {
      const std::lock_guard guard{one->mx};
      events.visit(query.uid, keep);
      if (!transfers.empty())
        events.visit(transfers, keep_transfer);
    }
  for (auto& [key, x] : kept)
    res.newest.push_back(std::move(x));
  std::ranges::reverse(res.newest);
  return res;
}

std::vector<rejection_total>
user_history::rejections_since(std::int64_t from_ms) const {
  std::unique_lock guard{counts_mx_};
  const auto copy = counts_; // Copying is faster than summing.
  guard.unlock();
  return copy.since(from_ms);
}

void user_history::note_erasure(std::string key) {
  constexpr std::size_t keys_max = 1'000;
  const std::lock_guard guard{counts_mx_};
  erased_keys_.push_back(std::move(key));
  if (erased_keys_.size() > keys_max)
    erased_keys_.pop_front();
  ++erasures_;
}

/// The caller has locked a shard, so a later erasure finds the event there.
bool user_history::is_overtaken_by_erasure(const history_event& x) const {
  if (x.erasures_before >= erasures_)
    return false;
  const std::array named{erasure_key(x.uid), erasure_key(receiver_in(x))};
  const std::lock_guard guard{counts_mx_};
  const auto since = erasures_ - x.erasures_before;
  return since > erased_keys_.size()
         || std::find_first_of(erased_keys_.end()
                                 - static_cast<std::ptrdiff_t>(since),
                               erased_keys_.end(), named.begin(), named.end())
              != erased_keys_.end();
}

void user_history::erase(
  const std::function<bool(std::string_view uid)>& is_erased) {
  const auto names_user = [&](const history_event& x) {
    // The hash of a failed transfer does not say whether its user is erased.
    return is_failed_transfer(x)
           || std::ranges::any_of(
             std::array{x.uid, receiver_in(x), field_in(x)},
             [&](std::string_view uid) {
               return !uid.empty() && is_erased(uid);
             });
  };
  for (const auto& one : shards_)
    for (auto& events : one->pools) {
      const std::lock_guard guard{one->mx};
      events.erase_if(names_user);
    }
}

std::size_t user_history::bytes() const {
  std::size_t res = 0;
  for (const auto& one : shards_) {
    const std::lock_guard guard{one->mx};
    for (const auto& events : one->pools)
      res += events.bytes();
  }
  const std::lock_guard guard{counts_mx_};
  return res + counts_.bytes();
}

user_history_ptr no_user_history() {
  static const auto none = std::make_shared<user_history>(0);
  return none;
}

} // namespace jindou::actors
