#include "storage/backup/restore/later_changes.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/log/commands/command.hpp"
#include "messages/users/erasure_job.hpp"

#include <algorithm>
#include <string_view>
#include <utility>
#include <variant>

namespace jindou::storage::backup_log {

namespace {

/// Most entries are of other commands, and need not be decoded.
bool may_be_later_change(const record::head& x) {
  using enum command::op;
  constexpr std::array all{control_put,   group_erase,     channel_put,
                           flag_put,      group_freeze,    channel_disband,
                           group_disband, messages_delete, group_put};
  return x.kind == record::kind::command
         && std::ranges::find(all, command::op{x.op}) != all.end();
}

bool starts_erasure_of_user(const command::control_put& x) {
  const std::string_view name = x.name;
  return name.starts_with(running_erasure_prefix)
         && name.substr(name.rfind('/')).starts_with("/uid");
}

} // namespace

void later_changes::add(byte_span rec, std::uint64_t time_ms) {
  if (!may_be_later_change(record::peek(rec)))
    return;
  const auto decoded = command::decode(rec);
  if (!decoded)
    return;
  now_ms_ = time_ms;
  const auto* whole = std::get_if<command::group_put>(&*decoded);
  if (whole == nullptr)
    return add_command(&*decoded);
  for (const auto& step : command::steps_of(*whole))
    add_command(&step);
}

void later_changes::add_command(const command::any* x) {
  using namespace command;
  if (const auto* put = std::get_if<control_put>(x);
      put != nullptr && starts_erasure_of_user(*put))
    note(change_kind::user_erased, {channel_type::person, put->value}, true);
  if (const auto* erase = std::get_if<group_erase>(x);
      erase != nullptr && !is_command_channel(erase->channel.id))
    note(change_kind::group_erased, erase->channel, true);
  if (const auto* put = std::get_if<channel_put>(x);
      put != nullptr && !put->only_if_missing)
    note_flags(put->channel, UINT32_MAX, put->flags);
  if (const auto* put = std::get_if<flag_put>(x))
    note_flags(put->channel, put->flag, put->on ? put->flag : 0);
  if (const auto* freeze = std::get_if<group_freeze>(x))
    note(change_kind::frozen, freeze->channel, freeze->frozen);
  if (const auto* disband = std::get_if<channel_disband>(x))
    note(change_kind::disbanded, disband->channel, true);
  if (const auto* disband = std::get_if<group_disband>(x))
    note(change_kind::disbanded, disband->channel, true);
  if (const auto* deletion = std::get_if<messages_delete>(x))
    deletions_ += deletion->messages.size();
}

void later_changes::note_flags(const channel_key& subject,
                               std::uint32_t written, std::uint32_t raised) {
  namespace bits = command::channel_flags;
  for (const auto& [bit, kind] : {std::pair{bits::ban, change_kind::banned},
                                  {bits::send_ban, change_kind::send_banned},
                                  {bits::disband, change_kind::disbanded}})
    if ((written & bit) != 0)
      note(kind, subject, (raised & bit) != 0);
}

void later_changes::note(change_kind kind, const channel_key& subject,
                         bool is_on) {
  auto& all = times_[static_cast<std::size_t>(kind)];
  if (!is_on)
    all.erase(subject);
  else if (all.size() < listed_per_kind_max)
    all.try_emplace(subject, now_ms_);
  else if (!all.contains(subject))
    ++unlisted_;
}

std::vector<later_change> later_changes::listed() const {
  std::vector<later_change> res;
  for (std::size_t kind = 0; kind < change_kinds; ++kind)
    for (const auto& [key, time_ms] : times_[kind])
      res.push_back({static_cast<change_kind>(kind), key, time_ms});
  std::ranges::stable_sort(res, {}, &later_change::time_ms);
  return res;
}

} // namespace jindou::storage::backup_log
