#include "apps/node/search/applier_source.hpp"

#include "apps/node/start/start_deadline.hpp"
#include "messages/basics/hash.hpp"
#include "messages/limits.hpp"

#include <caf/send.hpp>

#include <memory>

namespace jindou::app {

namespace {

/// The applier applies nothing while it serves a request. These sizes keep
/// that time at about 1 ms.
constexpr std::size_t indexed_at_once = 256;
constexpr std::size_t hidden_looked_up_at_once = 64;
constexpr std::size_t followed_entry_bytes = 256 << 10;

template <class T, class Ask>
result<T> await_applier(Ask ask) {
  return await_reply<T>(ask, std::chrono::ceil<std::chrono::milliseconds>(
                               limits::request_deadline));
}

template <class Question>
void post_look_up(const applier_actor& to, Question x) {
  caf::anon_send(to, std::make_shared<look_up>(look_up{std::move(x)}));
}

} // namespace

result<log_page> applier_source::read_page(log_page_request request) {
  return await_applier<log_page>([&](auto answer) {
    request.answer = std::move(answer);
    caf::anon_send(applier_,
                   std::make_shared<log_page_request>(std::move(request)));
  });
}

result<std::vector<log_cursor>> applier_source::ends() {
  log_page_request request;
  for (group_id group = 1; group < slots_->groups.size(); ++group)
    request.page.cursors.push_back({.group = group, .wanted = false});
  auto page = read_page(std::move(request));
  if (!page)
    return page.error();
  return std::move(page->cursors);
}

bool applier_source::is_current(group_id group) {
  return slots_->cache_validity->has_read_lease(group);
}

group_id applier_source::group_of(const channel_key& channel) {
  return slots_->group_of_hash(hash_of_channel(channel.type, channel.id));
}

result<log_page> applier_source::messages(group_id group, std::uint64_t after) {
  log_page_request request;
  request.page.cursors.push_back({group, after});
  request.messages_max = indexed_at_once;
  request.with_imported = request.only_kept = true;
  return read_page(std::move(request));
}

result<std::vector<raft::entry>> applier_source::entries(group_id group,
                                                         std::uint64_t first,
                                                         std::uint64_t last) {
  auto found = await_applier<stored_entries>([&](auto answer) {
    caf::anon_send(applier_, std::make_shared<fetch_entries>(fetch_entries{
                               group, first, last, followed_entry_bytes,
                               std::move(answer)}));
  });
  if (!found)
    return found.error();
  return std::move(found->entries);
}

result<revision_page> applier_source::revisions(group_id group,
                                                change_number after) {
  return await_applier<revision_page>([&](auto answer) {
    post_look_up(applier_, fetch_revisions{.channel = {},
                                           .after = after,
                                           .limit = indexed_at_once,
                                           .answer = std::move(answer),
                                           .group = group});
  });
}

result<std::vector<message_seq>>
applier_source::hidden_to(std::span<const channel_key> channels) {
  using view = result<retention_view>;
  std::vector<message_seq> res;
  while (res.size() < channels.size()) {
    std::vector<std::future<view>> pending;
    for (const auto& x : channels.subspan(res.size())) {
      auto answer = std::make_shared<std::promise<view>>();
      pending.push_back(answer->get_future());
      auto keep = [answer](view found) { answer->set_value(std::move(found)); };
      post_look_up(applier_,
                   fetch_retention{x, make_reply<retention_view>(keep)});
      if (pending.size() == hidden_looked_up_at_once)
        break;
    }
    for (auto& x : pending) {
      if (x.wait_for(limits::request_deadline) != std::future_status::ready)
        return errc::unknown;
      auto found = x.get();
      if (!found)
        return found.error();
      res.push_back(found->hidden_to);
    }
  }
  return res;
}

result<std::vector<stream_state>>
applier_source::streams(const channel_key& channel,
                        const std::string& client_msg_no) {
  auto found
    = await_applier<std::vector<std::vector<stream_state>>>([&](auto answer) {
        post_look_up(
          applier_, fetch_streams{channel, {client_msg_no}, std::move(answer)});
      });
  if (!found)
    return found.error();
  return std::move(found->front());
}

} // namespace jindou::app
