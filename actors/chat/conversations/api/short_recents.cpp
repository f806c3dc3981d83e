#include "actors/chat/conversations/api/short_recents.hpp"

#include "actors/chat/history/api/brief_form.hpp"
#include "messages/wire/base64.hpp"

#include <memory>
#include <ranges>
#include <string>
#include <utility>

namespace jindou::actors::http {

std::size_t mark_previews(std::span<const stored_message> all,
                          shown_streams& members, std::size_t bytes_max) {
  std::size_t res = 0;
  for (const auto& x : all) {
    const auto size = x.body.payload.size();
    const auto streams = members.find(x.seq);
    const auto stream_bytes
      = streams == members.end() ? 0 : streams->second.size();
    if (size <= bytes_max && stream_bytes <= bytes_max)
      continue;
    json_object marked;
    marked.number("payload_size", size);
    if (stream_bytes != 0 && stream_bytes <= bytes_max)
      marked.members_of(streams->second);
    members[x.seq] = marked.end();
    res += size > bytes_max ? size : 0;
  }
  return res;
}

std::vector<stored_message> with_previews(std::vector<stored_message> all,
                                          std::size_t bytes_max) {
  for (auto& x : all) {
    if (x.body.payload.size() <= bytes_max)
      continue;
    // The body has views of the record, so the record also owns the preview.
    const auto owner = std::make_shared<std::pair<shared_bytes, std::string>>(
      x.record, preview_of(x.body.payload, bytes_max));
    x.body.payload = owner->second;
    x.record = {owner, owner->first.data(), owner->first.size()};
  }
  return all;
}

std::uint32_t newest_that_fit(std::span<const stored_message> all,
                              const shown_streams& members,
                              std::size_t bytes_max) {
  constexpr std::size_t fixed_bytes = 350;
  std::uint32_t res = 0;
  std::size_t bytes = 0;
  for (const auto& x : std::views::reverse(all)) {
    const auto more = members.find(x.seq);
    bytes += fixed_bytes + wire::base64_size(x.body.payload.size())
             + x.body.from_uid.size() + x.body.client_msg_no.size()
             + x.body.topic.size()
             + (more == members.end() ? 0 : more->second.size());
    if (bytes > bytes_max && res > 0)
      break;
    ++res;
  }
  return res;
}

} // namespace jindou::actors::http
