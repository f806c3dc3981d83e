#include "actors/chat/push/service/updates/change_inbox.hpp"

#include <utility>

namespace jindou::actors::device_push {

void change_inbox::add(const std::vector<chat_change>& all) {
  using kind = chat_change::kind;
  for (const auto& x : all)
    if (x.what == kind::extras || x.what == kind::reading
        || x.what == kind::settings || x.what == kind::listing)
      add(x.channel, x.uid, x.read_to);
}

void change_inbox::add(const channel_key& channel, std::string_view uid,
                       message_seq read_to) {
  change x{channel, std::string{uid}, read_to};
  const std::lock_guard guard{mx_};
  auto& all = held_.all;
  if (!all.empty() && all.back() == x)
    return;
  if (held_.bytes >= bytes_max) {
    ++held_.dropped;
    return;
  }
  held_.bytes += 128 + channel.id.size() + uid.size();
  all.push_back(std::move(x));
}

change_inbox::contents change_inbox::take() {
  const std::lock_guard guard{mx_};
  return std::exchange(held_, {});
}

} // namespace jindou::actors::device_push
