#include "storage/backup/restore/later_changes.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/catalog/command_traits.hpp"

#include <algorithm>
#include <utility>
#include <variant>

namespace jindou::storage::backup_log {

namespace {

/// Most entries are of other commands, and need not be decoded.
bool may_be_later_change(const record::head& x) {
  const command::op code{x.op};
  return x.kind == record::kind::command
         && (command::traits_of(code).revokes == command::revokes::yes
             || command::is_one_of<command::messages_delete,
                                   command::group_add>(code));
}

} // namespace

void later_changes::add(byte_span rec, std::uint64_t time_ms) {
  if (!may_be_later_change(record::peek(rec)))
    return;
  const auto decoded = command::decode(rec);
  if (!decoded)
    return;
  if (const auto* x = std::get_if<command::messages_delete>(&*decoded))
    deletions_ += x->messages.size();
  // An erasure clears the flags of its user, but that lifts no ban or mute.
  // They stay under a hash.
  if (const auto* x = std::get_if<command::channel_put>(&*decoded);
      x != nullptr && x->flags == 0
      && has_user(change_kind::user_erased, x->channel))
    return;
  for (const auto& x : right_changes_of(*decoded)) {
    // A ban also ends the links that its user has made, and they stay ended.
    if (x.kind == change_kind::banned && !x.revokes
        && has_user(x.kind, x.subject))
      note({change_kind::ban_ended_links, x.subject}, time_ms);
    if (!is_step_of_erasure(x))
      note(x, time_ms);
  }
}

bool later_changes::has_user(change_kind kind, const channel_key& x) const {
  return x.type == channel_type::person
         && times_[std::to_underlying(kind)].contains({x, {}});
}

bool later_changes::is_step_of_erasure(const right_change& x) const {
  const auto is_erased = [this](std::string_view uid) {
    return has_user(change_kind::user_erased,
                    {channel_type::person, std::string{uid}});
  };
  if (x.kind == change_kind::removed || x.kind == change_kind::disallowed)
    return is_erased(x.detail);
  if (x.subject.type != channel_type::person
      || (x.kind != change_kind::purged && !is_routine(x.kind)))
    return false;
  const auto ends = split_channel_id(x.subject.id);
  return ends ? is_erased(ends->first) || is_erased(ends->second)
              : is_erased(x.subject.id);
}

void later_changes::note(const right_change& x, std::uint64_t time_ms) {
  auto& all = times_[std::to_underlying(x.kind)];
  const std::pair key{x.subject, x.detail};
  if (const auto old = all.find(key); old != all.end()) {
    auto& by_back_end = old->second.by_back_end;
    if (x.revokes)
      by_back_end = by_back_end || !x.by_user;
    else if (!x.by_user || !by_back_end)
      all.erase(old);
  } else if (x.revokes && all.size() < listed_per_kind_max) {
    all.emplace(key, noted_change{time_ms, !x.by_user});
  } else if (x.revokes) {
    ++unlisted_;
  }
}

std::vector<later_change> later_changes::listed() const {
  std::vector<later_change> res;
  for (std::size_t kind = 0; kind < change_kinds; ++kind)
    for (const auto& [key, one] : times_[kind])
      res.push_back(
        {static_cast<change_kind>(kind), key.first, one.time_ms, key.second});
  std::ranges::stable_sort(res, {}, [](const later_change& x) {
    return std::pair{is_routine(x.kind), x.time_ms};
  });
  return res;
}

} // namespace jindou::storage::backup_log
