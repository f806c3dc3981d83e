#include "apps/node/wiring/search/applier_source.hpp"

#include "messages/basics/try.hpp"

#include <utility>

namespace jindou::app {

namespace {

/// The applier applies nothing while it serves a request. These sizes keep
/// that time at about 1 ms.
constexpr std::size_t indexed_at_once = 256;
constexpr std::size_t hidden_looked_up_at_once = 64;
constexpr std::size_t followed_entry_bytes = 256 << 10;

template <class T>
actors::waiting<void> keep_response(actors::waiting<T> response,
                                    std::optional<T>& to) {
  auto res = co_await std::move(response);
  to.emplace(std::move(res));
}

} // namespace

template <class T>
storage::index_task<T> applier_source::wait_for(actors::waiting<T> response) {
  std::optional<T> res;
  awaited_.emplace(keep_response(std::move(response), res));
  co_await pause_.wait();
  co_return *std::move(res);
}

storage::index_read<std::vector<log_cursor>> applier_source::ends() {
  log_page_request request;
  auto call = context_.call();
  for (const auto x : call.data_groups())
    request.page.cursors.push_back(
      {.group = call.group_of(x), .wanted = false});
  CO_TRY(page, co_await wait_for(call.read_local(std::move(request))));
  co_return std::move(page.cursors);
}

bool applier_source::is_current(group_id group) {
  return context_.call().has_read_lease(data_owner::group(group));
}

group_id applier_source::group_of(const channel_key& channel) {
  return context_.call().group_of(data_owner::channel(channel));
}

storage::index_read<log_page> applier_source::messages(group_id group,
                                                       std::uint64_t after) {
  log_page_request request;
  request.page.cursors.push_back({group, after});
  request.messages_max = indexed_at_once;
  request.with_imported = request.only_kept = true;
  return wait_for(context_.call().read_local(std::move(request)));
}

storage::index_read<std::vector<raft::entry>>
applier_source::entries(group_id group, std::uint64_t first,
                        std::uint64_t last) {
  fetch_entries query{group, first, last, followed_entry_bytes, {}};
  CO_TRY(found,
         co_await wait_for(context_.call().read_local(std::move(query))));
  co_return std::move(found.entries);
}

storage::index_read<revision_page>
applier_source::revisions(group_id group, change_number after) {
  return wait_for(context_.call().read_local(
    fetch_revisions{{}, after, indexed_at_once, {}, group}));
}

storage::index_read<std::vector<message_seq>>
applier_source::hidden_to(std::span<const channel_key> channels) {
  std::vector<message_seq> res;
  while (res.size() < channels.size()) {
    std::vector<fetch_retention> wave;
    for (auto i = res.size();
         i < channels.size() && wave.size() < hidden_looked_up_at_once; ++i)
      wave.push_back({channels[i], {}});
    auto call = context_.call();
    call.tolerate_lag({});
    const auto all = co_await wait_for(call.read_all(std::move(wave)));
    for (const auto& found : all) {
      CO_TRY(found);
      res.push_back(found->hidden_to);
    }
  }
  co_return res;
}

storage::index_read<std::vector<stream_state>>
applier_source::streams(const channel_key& channel, message_seq seq,
                        const std::string& client_msg_no) {
  fetch_streams query{channel, {client_msg_no}, {}, {seq}};
  CO_TRY(found,
         co_await wait_for(context_.call().read_local(std::move(query))));
  co_return std::move(found.front());
}

} // namespace jindou::app
