#include "actors/chat/files/use_recount.hpp"

#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/payload_keys.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

constexpr std::uint32_t recounted_messages_at_once = 256;

bool is_tracked_in_chat(const file_hold& x) {
  return x.id.holder.kind == keyed::holder_kind::chat && !x.is_permanent
         && x.revoked == keyed::revocation::none;
}

bool has_append_flag(const stored_message& x, std::uint16_t flag) {
  return (x.body.flags & flag) != 0;
}

/// Returns the command for a message that may lack a use.
std::optional<command::uses_recount>
recount_of(const stored_message& x, const std::set<std::string>& unused) {
  using namespace command::append_flags;
  auto list = managed_key_list_of(x.body.payload);
  // An import of level 5 has accepted any number of keys.
  if (!list)
    list
      = key_list_of(file_keys_in(x.body.payload, managed_keys_per_message_max));
  const auto may_lack_use = [&](const std::string& key) {
    return has_append_flag(x, imported) || unused.contains(key);
  };
  if (std::ranges::none_of(split_key_list(*list), may_lack_use))
    return std::nullopt;
  // An edit on a node of release 0.6.0 has kept the flag `once`.
  const auto mark = x.version == 0 ? of_back_end : no_duplicate_check;
  return command::uses_recount{.seq = x.seq,
                               .version = x.version,
                               .sender = user_hash_of(x.body.from_uid),
                               .is_from_back_end = has_append_flag(x, mark),
                               .keys = *std::move(list)};
}

waiting<result<void>> propose_recounts(node_call& call, channel_key chat,
                                       std::vector<command::uses_recount> all) {
  if (all.empty())
    co_return result<void>{};
  CO_TRY(view, co_await fetch_view(call, chat));
  proposal_list commands;
  for (auto& x : all) {
    x.chan_no = view.chan_no;
    commands.add(chat, x);
  }
  co_return first_error(co_await call.propose_all(std::move(commands)));
}

} // namespace

bool use_recount::may_end(const file_hold& x) const {
  if (ended() || !is_tracked_in_chat(x))
    return true;
  // A cluster can stay at level 5 for long, and must still delete the files of
  // recalled messages.
  return stage_ == stage::unchecked && x.chan_no != 0;
}

waiting<result<void>> use_recount::step(node_call& call) {
  if (stage_ == stage::unchecked)
    return check_requests(call);
  if (stage_ == stage::holds)
    return read_holds(call);
  if (!open_.empty())
    return read_messages(call);
  return after_ && !unused_.empty() ? read_chats(call) : drop_requests(call);
}

waiting<result<void>> use_recount::check_requests(node_call& call) {
  std::vector<fetch_note> queries;
  for (const auto owner : call.data_groups())
    queries.push_back(
      {std::string{command::recount_request_name}, {}, call.group_of(owner)});
  const auto found = co_await call.read_all(std::move(queries));
  auto is_requested = false;
  for (const auto& x : found) {
    CO_TRY(x);
    is_requested = is_requested || !x->empty();
  }
  stage_ = is_requested ? stage::holds : stage::ended;
  co_return result<void>{};
}

waiting<result<void>> use_recount::read_holds(node_call& call) {
  CO_TRY(page, co_await holds_.next(call));
  for (auto& x : page) {
    if (!is_tracked_in_chat(x) || !x.keeps_file())
      continue;
    auto& unused = unused_[x.id.holder.id];
    if (x.uses == 0)
      unused.insert(std::move(x.id.key));
  }
  if (holds_.ended())
    stage_ = stage::chats;
  co_return result<void>{};
}

/// A hold names its chat only by a hash.
waiting<result<void>> use_recount::read_chats(node_call& call) {
  browse query{.what = browse::subject::channels,
               .after = *after_,
               .limit = browsed_rows_max};
  CO_TRY(page, co_await call.read(std::move(query)));
  if (page.partial)
    co_return errc::unavailable;
  for (auto& x : page.channels)
    if (auto found = unused_.extract(channel_hash_of(x.key)))
      open_.push_back({std::move(x.key), std::move(found.mapped())});
  after_ = std::move(page.next);
  co_return result<void>{};
}

waiting<result<void>> use_recount::read_messages(node_call& call) {
  auto& chat = open_.front();
  history_range range{chat.key, chat.next, 0, recounted_messages_at_once,
                      history_range::order::oldest};
  CO_TRY(page, co_await read_what_fits(call, range, read_applied));
  std::vector<command::uses_recount> all;
  for (const auto& x : page.messages)
    if (auto one = recount_of(x, chat.unused))
      all.push_back(*std::move(one));
  CO_TRY(co_await propose_recounts(call, chat.key, std::move(all)));
  // Imported messages come before all others.
  if (page.messages.empty()
      || (chat.unused.empty()
          && !has_append_flag(page.messages.back(),
                              command::append_flags::imported)))
    open_.pop_front();
  else
    chat.next = page.messages.back().seq + 1;
  co_return result<void>{};
}

waiting<result<void>> use_recount::drop_requests(node_call& call) {
  proposal_list all;
  for (const auto owner : call.data_groups())
    all.add(owner,
            command::control_drop{std::string{command::recount_request_name}});
  const auto done = first_error(co_await call.propose_all(std::move(all)));
  if (done) {
    stage_ = stage::ended;
    unused_.clear();
  }
  co_return done;
}

} // namespace jindou::actors
