#include "storage/chat/conversations/change_marks.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/conversations/inbox_mark_row.hpp"
#include "messages/chat/marks/receipt_tables.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/system/numbers.hpp"
#include "storage/chat/conversations/apply_activations.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// Names the control row with the oldest cursor of a user. About one in 1,024
/// users of a group share it, so it does not identify an erased user, and the
/// number of these rows is limited.
std::string oldest_cursor_name(std::string_view uid) {
  return "oldest_cursor/" + std::to_string(hash_of_user(uid) >> 54);
}

} // namespace

result<std::uint64_t> oldest_cursor_of(state& in, std::string_view uid) {
  TRY(stored, control_value(in.rows(), oldest_cursor_name(uid)));
  return leading_number<std::uint64_t>(stored.value_or("")).value_or(0);
}

bool change_marks::are_kept() const {
  return state_.mark().feature_level >= third_feature_level;
}

void change_marks::report(chat_change::kind what, const channel_key& channel,
                          std::string uid) const {
  if (state_.reported_changes != nullptr)
    report({what, channel, std::move(uid)});
}

void change_marks::report(chat_change x) const {
  auto* to = state_.reported_changes;
  if (to != nullptr && are_kept() && !is_command_channel(x.channel.id))
    to->push_back(std::move(x));
}

// -- channels -----------------------------------------------------------------

result<void> change_marks::mark(const channel_key& channel,
                                std::uint64_t channel_row::* what) {
  if (!are_kept() || is_command_channel(channel.id))
    return {};
  TRY(old, state_.rows().find<channel_row>(channel));
  auto row = std::move(old).value_or(channel_row{channel});
  row.*what = index_;
  state_.rows().put(row);
  return {};
}

result<void> change_marks::extras(const channel_key& channel) {
  report(chat_change::kind::extras, channel);
  return mark(channel, &channel_row::extras);
}

void change_marks::reactions(const channel_key& channel, std::uint32_t number) {
  report({chat_change::kind::reactions, channel, {}, {}, number - 1});
}

void change_marks::pins(const channel_key& channel) {
  report(chat_change::kind::pins, channel);
}

result<void> change_marks::profile(const channel_key& channel) {
  report(chat_change::kind::profile, channel);
  return mark(channel, &channel_row::profile);
}

result<void> change_marks::members(const channel_key& channel) {
  if (has_two_ends(channel))
    return {};
  report(chat_change::kind::members, channel);
  return mark(channel, &channel_row::members);
}

result<void> change_marks::removal(const channel_key& channel,
                                   std::vector<std::string> uids) {
  if (has_two_ends(channel))
    return {};
  TRY(members(channel));
  for (auto& uid : uids)
    report(chat_change::kind::removal, channel, std::move(uid));
  return mark(channel, &channel_row::removal);
}

result<void> change_marks::list_changed(const channel_key& channel,
                                        command::list list) {
  if (channel.type == channel_type::person && list == command::list::deny)
    report(chat_change::kind::blocks, channel, channel.id);
  if (has_two_ends(channel) || list == command::list::subscriber
      || state_.mark().feature_level < sixth_feature_level)
    return {};
  // The list of members shows who is on the deny list.
  return list == command::list::deny ? members(channel) : profile(channel);
}

void change_marks::listed(const channel_key& channel, command::list list,
                          const std::string& uid) {
  if (channel.type == channel_type::person && list == command::list::allow)
    report(chat_change::kind::allowed, channel, uid);
  else if (channel.type == channel_type::group && list == command::list::deny)
    report(chat_change::kind::denied, channel, uid);
}

void change_marks::observer(chat_change::kind what, const channel_key& group,
                            const std::string& uid) {
  report(what, group, uid);
}

void change_marks::bans(const channel_key& user) {
  report(chat_change::kind::bans, user, user.id);
}

void change_marks::receipt(const channel_key& channel, raised_receipt x) {
  state_.rows().put(keyed::receipt_change_row{channel, index_});
  if (auto* to = state_.reported_changes)
    to->push_back({chat_change::kind::receipts, channel, {}, {std::move(x)}});
}

// -- conversations ------------------------------------------------------------

bool change_marks::marks(const conversation_row& x) const {
  return are_kept() && x.kind == command::conversation_kind::chat;
}

void change_marks::mark(const std::string& uid, const channel_key& channel) {
  state_.rows().put(keyed::conversation_change_row{uid, channel, index_});
}

result<void> change_marks::drop_rows_of(const conversation_row& x) {
  state_.rows().drop<keyed::conversation_change_row>(x.uid, x.channel);
  if (state_.mark().feature_level >= sixth_feature_level)
    state_.rows().drop<keyed::inbox_mark_row>(x.uid, x.channel);
  TRY(drop_activation(state_, x.uid, x.channel));
  return {};
}

result<void> change_marks::settings(const std::string& uid,
                                    const channel_key& channel) {
  if (!are_kept())
    return {};
  report(chat_change::kind::settings, channel, uid);
  // A conversation that is created later gets its own position.
  TRY(exists, state_.rows().has<conversation_row>(uid, channel));
  if (exists)
    mark(uid, channel);
  return {};
}

result<void> change_marks::opened(const conversation_row& x) {
  if (!marks(x))
    return {};
  report(chat_change::kind::listing, x.channel, x.uid);
  mark(x.uid, x.channel);
  return {};
}

result<void> change_marks::read(const conversation_row& x) {
  if (!marks(x))
    return {};
  report({.what = chat_change::kind::reading,
          .channel = x.channel,
          .uid = x.uid,
          .read_to = std::max(x.read_to, x.deleted_at)});
  mark(x.uid, x.channel);
  return {};
}

result<void> change_marks::left(const conversation_row& x) {
  using keyed::left_chat_row;
  if (!marks(x))
    return {};
  report(chat_change::kind::listing, x.channel, x.uid);
  TRY(drop_rows_of(x));
  auto& rows = state_.rows();
  TRY(newest, rows.list(rows_with<left_chat_row>(x.uid), 1));
  const auto number
    = newest.empty() ? left_chat_row::first_number : newest.front().number - 1;
  rows.put(left_chat_row{x.uid, number, x.channel, index_});
  const auto oldest_number = number + left_chat_row::kept_max;
  TRY(dropped, rows.find<left_chat_row>(x.uid, oldest_number));
  if (!dropped)
    return {};
  rows.drop<left_chat_row>(x.uid, oldest_number);
  return end_cursors(x.uid, dropped->position);
}

result<void> change_marks::forgotten(const conversation_row& x) {
  if (!marks(x))
    return {};
  TRY(drop_rows_of(x));
  return forgotten(x.uid, x.channel);
}

result<void> change_marks::forgotten(const std::string& uid,
                                     const channel_key& channel) {
  if (channel.type == channel_type::group)
    report(chat_change::kind::listing, channel, uid);
  return end_cursors(uid, index_);
}

result<void> change_marks::end_cursors(std::string_view uid,
                                       std::uint64_t before) {
  TRY(old, oldest_cursor_of(state_, uid));
  if (before > old)
    put_control(state_.rows(), oldest_cursor_name(uid), std::to_string(before));
  return {};
}

} // namespace jindou::storage
