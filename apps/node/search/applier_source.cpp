#include "apps/node/search/applier_source.hpp"

#include <utility>

namespace jindou::app {

namespace {

/// The applier applies nothing while it serves a request. These sizes keep
/// that time at about 1 ms.
constexpr std::size_t indexed_at_once = 256;
constexpr std::size_t hidden_looked_up_at_once = 64;
constexpr std::size_t followed_entry_bytes = 256 << 10;

} // namespace

result<std::vector<log_cursor>> applier_source::ends() {
  log_page_request request;
  const auto call = loop_.call();
  for (const auto x : call.data_groups())
    request.page.cursors.push_back(
      {.group = call.group_of(x), .wanted = false});
  auto page = read(std::move(request));
  if (!page)
    return page.error();
  return std::move(page->cursors);
}

bool applier_source::is_current(group_id group) {
  return loop_.call().has_read_lease(data_owner::group(group));
}

group_id applier_source::group_of(const channel_key& channel) {
  return loop_.call().group_of(data_owner::channel(channel));
}

result<log_page> applier_source::messages(group_id group, std::uint64_t after) {
  log_page_request request;
  request.page.cursors.push_back({group, after});
  request.messages_max = indexed_at_once;
  request.with_imported = request.only_kept = true;
  return read(std::move(request));
}

result<std::vector<raft::entry>> applier_source::entries(group_id group,
                                                         std::uint64_t first,
                                                         std::uint64_t last) {
  auto found
    = read(fetch_entries{group, first, last, followed_entry_bytes, {}});
  if (!found)
    return found.error();
  return std::move(found->entries);
}

result<revision_page> applier_source::revisions(group_id group,
                                                change_number after) {
  return read(fetch_revisions{{}, after, indexed_at_once, {}, group});
}

result<std::vector<message_seq>>
applier_source::hidden_to(std::span<const channel_key> channels) {
  std::vector<message_seq> res;
  while (res.size() < channels.size()) {
    std::vector<fetch_retention> wave;
    for (auto i = res.size();
         i < channels.size() && wave.size() < hidden_looked_up_at_once; ++i)
      wave.push_back({channels[i], {}});
    auto call = loop_.call();
    call.tolerate_lag({});
    for (const auto& found : loop_.run(call.read_all(std::move(wave)))) {
      if (!found)
        return found.error();
      res.push_back(found->hidden_to);
    }
  }
  return res;
}

result<std::vector<stream_state>>
applier_source::streams(const channel_key& channel, message_seq seq,
                        const std::string& client_msg_no) {
  auto found = read(fetch_streams{channel, {client_msg_no}, {}, {seq}});
  if (!found)
    return found.error();
  return std::move(found->front());
}

} // namespace jindou::app
