#include "actors/chat/conversations/api/active_chats.hpp"

#include "actors/chat/groups/label_reads.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/dialects.hpp"
#include "messages/system/numbers.hpp"
#include "messages/tables/feature_rows.hpp"
#include "messages/text/hex.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace jindou::actors::http {

namespace {

using keyed::activation_order_row;
using keyed::activation_rank;
using keyed::activation_row;

/// The second part of the walk passes the activated chats again. It reads so
/// many at once, which takes about 2 ms, and so many times in one call.
constexpr std::size_t passed_chats_at_once = 500;
constexpr int passing_rounds_max = 4;

/// Adds the activated chats after `to.passed`. Returns true if more follow.
waiting<result<bool>> add_activated(node_call& call, const std::string& uid,
                                    std::size_t limit, placed_chats& to) {
  const auto after = to.passed.activated_us;
  auto range = keyed::rows_with<activation_order_row>(uid).after(
    after == 0 ? std::uint64_t{0} : activation_rank(after));
  CO_TRY(rows, co_await call.list(std::move(range), limit + 1));
  const auto has_more = rows.size() > limit;
  rows.resize(std::min(rows.size(), limit));
  std::set<channel_key> channels;
  for (const auto& x : rows)
    channels.insert(x.channel);
  CO_TRY(known, co_await read_named_chats(call, uid, {}, std::move(channels)));
  for (const auto& x : rows) {
    const auto own = std::ranges::equal_range(known, x.channel, {},
                                              &conversation_view::channel);
    to.chats.push_back({own.empty() ? conversation_view{x.channel} : own[0],
                        activation_rank(x.rank)});
    to.passed = to.chats.back().place();
  }
  co_return has_more;
}

/// Adds the chats without an activation among the next `count` conversations.
/// Returns true if the page is complete.
waiting<result<bool>> add_unactivated(node_call& call, const std::string& uid,
                                      std::size_t count, std::size_t limit,
                                      placed_chats& to) {
  auto after = to.passed.activated_us == 0 ? to.passed.channel : channel_key{};
  call.renew_deadline();
  CO_TRY(some, co_await read_conversations(call, uid,
                                           command::conversation_kind::chat,
                                           std::move(after), count));
  std::vector<fetch_rows> queries;
  queries.reserve(some.size());
  for (const auto& x : some)
    queries.push_back(
      keyed::query_rows(keyed::row_with<activation_row>(uid, x.channel)));
  CO_TRY(activations, co_await call.read_each(std::move(queries)));
  for (std::size_t i = 0; i < some.size(); ++i) {
    if (activations[i].empty() && to.chats.size() == limit)
      co_return true;
    to.passed = {0, some[i].channel};
    if (activations[i].empty())
      to.chats.push_back({std::move(some[i])});
  }
  to.is_last = some.size() < count;
  co_return result<bool>{to.is_last};
}

} // namespace

std::string list_place::cursor() const {
  if (activated_us != 0)
    return "a" + std::to_string(activated_us);
  return "c" + hex_of(as_bytes(static_cast<char>(channel.type) + channel.id));
}

std::optional<list_place> list_place::parse(std::string_view cursor) {
  if (cursor.starts_with('a')) {
    const auto time_us = parse_number<std::int64_t>(cursor.substr(1));
    if (time_us.value_or(0) <= 0)
      return std::nullopt;
    return list_place{static_cast<std::uint64_t>(*time_us)};
  }
  const auto bytes
    = cursor.starts_with('c') ? parse_hex(cursor.substr(1)) : std::nullopt;
  if (!bytes || bytes->empty())
    return std::nullopt;
  return list_place{0,
                    {std::to_integer<std::uint8_t>(bytes->front()),
                     std::string{as_text(*bytes).substr(1)}}};
}

waiting<result<placed_chats>> read_placed_chats(node_call& call,
                                                std::string uid,
                                                list_place after,
                                                std::size_t limit) {
  placed_chats res{.passed = std::move(after)};
  if (res.passed.activated_us != 0 || res.passed.channel.id.empty()) {
    CO_TRY(has_more, co_await add_activated(call, uid, limit, res));
    if (has_more)
      co_return res;
  }
  for (int round = 0; round < passing_rounds_max; ++round) {
    const auto count = round == 0 ? limit + 1 : passed_chats_at_once;
    CO_TRY(is_complete, co_await add_unactivated(call, uid, count, limit, res));
    if (is_complete)
      break;
  }
  co_return res;
}

waiting<result<std::vector<command::any>>>
activation_by_reading(http_call& call, std::string uid, channel_key channel) {
  std::vector<command::any> res;
  if (!has_rule(*call.options.config, dialect_rule::reading_activates_chat)
      || !call.is_upgraded() || is_command_channel(channel.id))
    co_return res;
  // Otherwise a user could store a row for any name.
  if (has_two_ends(channel)) {
    CO_TRY(view, co_await fetch_view(call, channel));
    if (view.last_seq == 0)
      co_return res;
  }
  const auto reads = co_await need_read_access(call, uid, channel);
  if (reads)
    res.emplace_back(
      command::activation_put{std::move(uid), std::move(channel)});
  else if (reads.error() != errc::not_subscribed)
    co_return reads.error();
  co_return res;
}

waiting<result<std::vector<command::any>>>
end_of_activation(node_call& call, std::string uid, channel_key channel) {
  std::vector<command::any> res;
  CO_TRY(row, co_await call.find<activation_row>(uid, channel));
  if (row)
    res.emplace_back(
      command::activation_put{std::move(uid), std::move(channel), false});
  co_return res;
}

} // namespace jindou::actors::http
