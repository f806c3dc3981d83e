#include "actors/pools/channel/members/conversation_opener.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/catalog/command.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors {

conversation_opener::conversation_opener(channel_key channel,
                                         group_of_user group_of,
                                         propose_fun send)
    : channel_(std::move(channel)),
      group_of_(std::move(group_of)),
      send_([to = std::move(send)](propose_ptr x) {
        x->for_message = true;
        return to(std::move(x));
      }) {
  // nop
}

bool conversation_opener::open(
  const std::vector<subscriber_set::part>& receivers,
  const subscriber_set& subscribers, message_seq last_seq) {
  if (known_.parts() == receivers)
    return false;
  std::vector<std::string> fresh;
  for (auto& part : receivers)
    std::ranges::copy_if(*part, std::back_inserter(fresh), [this](auto& uid) {
      return uid != well_known::system_uid && !known_.contains(uid);
    });
  if (fresh.empty()) {
    if (receivers == subscribers.parts())
      // Share the parts of the subscriber list. The next call can then detect
      // an unchanged list by comparing pointers.
      known_ = subscribers;
    return false;
  }
  if (refused_.empty())
    read_to_ = last_seq;
  refused_.clear();
  disk_full_ = false;
  // The copy shares the parts of `subscribers`, so it is cheap.
  asked_ = subscribers;
  asked_.add(fresh);
  command::conversations_open what;
  what.channel = channel_;
  if (without_command_suffix(channel_.id) != channel_.id) {
    what.kind = command::conversation_kind::command;
    what.read_to = read_to_;
  }
  for (auto& [group, one] : by_group(what, fresh, group_of_))
    window_.add({group, {std::move(one)}});
  // No command can be too large, because `limits::name_bytes_max` limits the
  // size of a uid.
  window_.fill(send_);
  return true;
}

bool conversation_opener::settle(const applied_batch& x) {
  if (!window_.awaits(x.request))
    return false;
  auto done = window_.take(x.request);
  auto& uids = std::get<command::conversations_open>(done.commands[0]).uids;
  if (x.error != errc::none)
    std::ranges::move(uids, std::back_inserter(refused_));
  disk_full_ = disk_full_ || x.error == errc::disk_full;
  window_.fill(send_);
  if (!busy()) {
    known_ = std::exchange(asked_, {});
    known_.remove(refused_);
  }
  return true;
}

} // namespace jindou::actors
