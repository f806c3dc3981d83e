#include "actors/chat/reports/api/evidence_reads.hpp"

#include "actors/chat/files/api/chat_files.hpp"
#include "actors/chat/files/hold_writes.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/history/message_search.hpp"
#include "actors/chat/reports/api/evidence.hpp"
#include "actors/chat/reports/report_rows.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace jindou::actors::http {

namespace {

waiting<result<std::vector<std::string>>>
known_file_keys(node_call& call, channel_key chat,
                std::vector<std::string> named) {
  CO_TRY(known, co_await files_of_channel(call, std::move(chat), named));
  const auto keys = std::views::keys(known);
  co_return evidence_keys(std::move(named), {keys.begin(), keys.end()});
}

waiting<result<copied_message>> copy_with_files(node_call& call,
                                                const report& x,
                                                const stored_message& message) {
  CO_TRY(keys,
         co_await known_file_keys(call, x.channel, named_file_keys(message)));
  auto res = message.body.message_id == x.message_id
               ? copy_as_evidence(message, reported_payload_bytes_max,
                                  reported_text_bytes_max)
               : copy_as_evidence(message, earlier_payload_bytes_max,
                                  earlier_text_bytes_max);
  res.file_keys = std::move(keys);
  co_return res;
}

/// Finds out what is reported, and copies the message if it is one.
waiting<result<void>> add_report_target(node_call& call, report& x,
                                        evidence_copy& seen,
                                        const reporter_view& view) {
  if (x.message_id == 0) {
    const auto is_user = x.channel.type == channel_type::person;
    x.kind = is_user ? report_kind::user : report_kind::group;
    x.target = x.channel;
    if (is_user)
      x.target.id = peer_channel_id(x.channel, x.reporter);
    co_return result<void>{};
  }
  const message_query wanted{.channel = x.channel,
                             .ids = {x.message_id},
                             .with_deleted = true,
                             .with_expired = true};
  CO_TRY(found, co_await find_messages(call, wanted));
  if (found.empty() || !view.has(found.front()))
    co_return errc::not_found;
  CO_TRY(copy, co_await copy_with_files(call, x, found.front()));
  x.seq = copy.seq;
  if (!copy.from_uid.empty())
    x.target = {channel_type::person, copy.from_uid};
  seen.message = std::move(copy);
  co_return result<void>{};
}

waiting<result<void>> add_earlier_messages(node_call& call, const report& x,
                                           evidence_copy& seen,
                                           const reporter_view& view) {
  CO_TRY(found, co_await view.read_before(call, x.seq, earlier_messages_max));
  for (const auto& one : found) {
    CO_TRY(copy, co_await copy_with_files(call, x, one));
    seen.earlier.push_back(std::move(copy));
  }
  co_return result<void>{};
}

waiting<result<void>> add_target_profile(node_call& call, const report& x,
                                         evidence_copy& seen) {
  if (x.target.id.empty())
    co_return result<void>{};
  std::vector<channel_key> one{x.target};
  CO_TRY(found, co_await read_profiles(call, std::move(one)));
  const auto& row = found.front();
  std::vector<std::string> logo{row.logo};
  CO_TRY(keys, co_await known_file_keys(call, files_channel_of(x.target),
                                        std::move(logo)));
  seen.profile = {row.name, row.logo, row.extra, std::move(keys)};
  co_return result<void>{};
}

/// Of a group from before feature level 5, only an owner who has created it is
/// known.
waiting<result<std::string>> read_creator(node_call& call, channel_key group) {
  using keyed::created_group_row;
  using keyed::group_creator_row;
  CO_TRY(creator, co_await call.find<group_creator_row>(group));
  if (creator)
    co_return std::move(creator->uid);
  CO_TRY(roles, co_await read_roles(call, group));
  const auto owner = std::ranges::find(roles, keyed::member_role::owner,
                                       &keyed::role_row::role);
  if (owner == roles.end())
    co_return std::string{};
  CO_TRY(created, co_await call.find<created_group_row>(owner->uid, group));
  co_return created ? owner->uid : std::string{};
}

} // namespace

waiting<result<void>> add_evidence(node_call& call, report& x,
                                   const reporter_view& view) {
  auto& seen = x.evidence.emplace();
  auto done = co_await add_report_target(call, x, seen, view);
  if (done)
    done = co_await add_earlier_messages(call, x, seen, view);
  if (done)
    done = co_await add_target_profile(call, x, seen);
  if (!done || x.kind != report_kind::group)
    co_return done;
  CO_TRY(creator, co_await read_creator(call, x.channel));
  x.creator = std::move(creator);
  co_return result<void>{};
}

waiting<result<void>> hold_evidence(node_call& call, const report& x,
                                    evidence_copy& copy) {
  const keyed::file_holder holder{keyed::holder_kind::report, x.id};
  const auto lists = key_lists_in(copy);
  std::vector<hold_copy> holds;
  for (const auto* keys : lists) {
    const auto chat = keys == &copy.profile.file_keys
                        ? files_channel_of(x.target)
                        : x.channel;
    for (const auto& key : *keys)
      if (is_managed_key(key))
        holds.push_back({places_for_readers(chat, key), {key, holder}});
  }
  CO_TRY(done, co_await copy_holds(call, data_owner::user(x.reporter), holds));
  for (std::size_t i = 0; i < holds.size(); ++i)
    if (done[i] != errc::none)
      for (auto* keys : lists)
        std::erase(*keys, holds[i].target.key);
  co_return result<void>{};
}

} // namespace jindou::actors::http
