#include "actors/chat/reports/message_removal.hpp"

#include "actors/chat/files/hold_writes.hpp"
#include "actors/chat/threads/quote_removal.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/payload_keys.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/metrics/counter.hpp"

#include <bit>

namespace jindou::actors {

void message_removal::add(const channel_key& chat, const stored_message& x) {
  messages_[chat].push_back(deletion_of(x));
  ++size_;
  const auto list = managed_key_list_of(x.body.payload);
  for (auto& key : split_key_list(list ? *list : ""))
    files_.push_back(hold_place::in_chat(chat, std::move(key)));
}

waiting<result<std::size_t>> message_removal::run(node_call& call,
                                                  metrics& stats) {
  // This comes first, because a retry no longer finds a deleted message.
  CO_TRY(co_await revoke_files(call, stats));
  CO_TRY(co_await keep_shared_streams(call));
  proposal_list all;
  for (const auto& [chat, messages] : messages_) {
    call.note_change(data_owner::channel(chat));
    command::messages_delete part{chat, {}};
    part.by = command::change_author{command::changer::moderator};
    for (const auto& x : messages) {
      part.messages.push_back(x);
      if (part.messages.size() == command::messages_delete::messages_max
          || &x == &messages.back()) {
        all.add(chat, part);
        part.messages.clear();
      }
    }
  }
  CO_TRY(done, co_await call.propose_all(std::move(all)));
  std::size_t res = 0;
  for (const auto& x : done)
    res += static_cast<std::size_t>(std::popcount(x.changed));
  stats.add(counter::messages_deleted, res);
  for (const auto& entry : messages_)
    co_await remove_quotes_of(call, entry.first);
  co_return res;
}

waiting<result<void>> message_removal::revoke_files(node_call& call,
                                                    metrics& stats) {
  CO_TRY(found, co_await read_holds(call, std::move(files_)));
  std::vector<file_hold> holds;
  for (auto& one : found)
    if (one)
      holds.push_back(*std::move(one));
  const command::holds_revoke how{{}, false, user_hash_of(sender_)};
  CO_TRY(changed, co_await revoke_holds(call, std::move(holds), how));
  stats.add(counter::file_holds_revoked, changed);
  co_return result<void>{};
}

/// A stream without a sender can also belong to another message.
waiting<result<void>> message_removal::keep_shared_streams(node_call& call) {
  for (auto& entry : messages_) {
    for (auto& x : entry.second) {
      if (x.streamed.empty())
        continue;
      fetch_streams query{entry.first, {x.streamed}, {}};
      CO_TRY(shared, co_await call.read(std::move(query)));
      if (!shared.front().empty())
        x.streamed.clear();
    }
  }
  co_return result<void>{};
}

} // namespace jindou::actors
