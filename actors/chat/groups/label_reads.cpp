#include "actors/chat/groups/label_reads.hpp"

#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/labels.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

/// With smaller steps, a filter would spend its time on the queries themselves.
constexpr std::size_t filtered_chats_min = 200;

/// A listed chat needs about this many times the reads of one that a filter
/// skips, so the skipped ones count as fewer rows of the call.
constexpr std::size_t skipped_chats_per_row = 4;

/// Appends those of `some` that have the labels `wanted`.
waiting<result<void>> add_labelled(node_call& call,
                                   std::vector<conversation_view> some,
                                   const std::string& wanted,
                                   std::vector<conversation_view>& to) {
  CO_TRY(kept,
         co_await keep_labelled(call, std::move(some), std::span(&wanted, 1)));
  for (auto& x : kept)
    to.push_back(std::move(x.of));
  co_return result<void>{};
}

} // namespace

waiting<result<std::vector<std::string>>>
read_labels(node_call& call, std::vector<channel_key> channels) {
  std::vector<std::string> res(channels.size());
  for (std::size_t next = 0; next < channels.size();) {
    fetch_labels query;
    std::vector<std::size_t> asked;
    for (; next < channels.size() && asked.size() < fetch_labels::channels_max;
         ++next) {
      if (channels[next].type == channel_type::group) {
        query.channels.push_back(std::move(channels[next]));
        asked.push_back(next);
      }
    }
    if (asked.empty())
      break;
    CO_TRY(found, co_await call.read(std::move(query)));
    for (std::size_t i = 0; i < asked.size(); ++i)
      res[asked[i]] = std::move(found[i]);
  }
  co_return res;
}

waiting<result<std::vector<labelled_chat>>>
keep_labelled(node_call& call, std::vector<conversation_view> some,
              std::span<const std::string> wanted) {
  std::vector<channel_key> channels;
  channels.reserve(some.size());
  for (const auto& x : some)
    channels.push_back(x.channel);
  CO_TRY(labels, co_await read_labels(call, std::move(channels)));
  std::vector<labelled_chat> res;
  for (std::size_t i = 0; i < some.size(); ++i) {
    auto& list = labels[i];
    if (std::ranges::any_of(wanted,
                            [&list](auto& x) { return has_labels(list, x); }))
      res.push_back({std::move(some[i]), std::move(list)});
  }
  const auto skipped = some.size() - res.size();
  call.work.rows_read -= skipped - (skipped / skipped_chats_per_row);
  co_return res;
}

waiting<result<std::vector<conversation_view>>>
read_chats_with(node_call& call, std::string uid, std::string wanted,
                channel_key after, std::size_t limit) {
  constexpr auto kind = command::conversation_kind::chat;
  if (wanted.empty())
    co_return co_await read_conversations(call, uid, kind, after, limit);
  // Only groups have labels, and the chats are sorted by their type.
  if (after.type < channel_type::group)
    after = {channel_type::group, {}};
  std::vector<conversation_view> res;
  while (after.type == channel_type::group && res.size() < limit) {
    const auto step = std::max(limit - res.size(), filtered_chats_min);
    call.renew_deadline();
    CO_TRY(some, co_await read_conversations(call, uid, kind, after, step));
    after = some.size() == step ? some.back().channel : channel_key{};
    CO_TRY(co_await add_labelled(call, std::move(some), wanted, res));
  }
  res.resize(std::min(res.size(), limit));
  co_return res;
}

waiting<result<std::vector<conversation_view>>>
read_named_chats(node_call& call, std::string uid, std::string wanted,
                 std::set<channel_key> channels) {
  std::vector<conversation_view> res;
  if (channels.empty())
    co_return res;
  call.catch_up_ahead(); // The caller reads the channels next.
  fetch_conversations query{
    std::move(uid), command::conversation_kind::chat, {}, 0, {}};
  query.only.assign(channels.begin(), channels.end());
  auto found = co_await call.read(std::move(query));
  call.work.rows_read += channels.size();
  if (!found || wanted.empty())
    co_return found;
  CO_TRY(co_await add_labelled(call, *std::move(found), wanted, res));
  co_return res;
}

} // namespace jindou::actors
