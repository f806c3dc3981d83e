#include "actors/http/webhooks/receiver_lists.hpp"

#include "actors/channel/permission.hpp"
#include "messages/basics/channel_id.hpp"

#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// The size limit of the cache, about 300,000 uids. When it is exceeded, the
/// next read of a list first clears the cache.
constexpr std::size_t kept_list_bytes_max = 16 << 20;

uid_parts::value_type shared_uids(std::vector<std::string> uids) {
  return std::make_shared<const std::vector<std::string>>(std::move(uids));
}

uid_parts both_ends(std::string_view id) {
  auto ends = split_channel_id(id);
  if (!ends)
    return {};
  std::vector<std::string> uids{std::string{ends->first}};
  if (ends->second != ends->first)
    uids.emplace_back(ends->second);
  return {shared_uids(std::move(uids))};
}

} // namespace

void receiver_lists::find(const channel_key& channel, found_fun found) {
  channel_key plain{channel.type,
                    std::string{without_command_suffix(channel.id)}};
  if (plain.type == channel_type::person)
    return found(both_ends(plain.id));
  key wanted{plain.type, plain.id, services_.version_of(plain)};
  auto [at, fresh] = lists_.try_emplace(wanted);
  if (!fresh && at->second.askers.empty())
    return found(at->second.parts);
  at->second.askers.push_back(std::move(found));
  if (!fresh)
    return;
  if (bytes_ > kept_list_bytes_max) {
    std::erase_if(lists_, [](auto& x) { return x.second.askers.empty(); });
    bytes_ = 0;
  }
  bytes_ += 2 * sizeof *at + plain.id.size();
  read(wanted, "");
}

void receiver_lists::read(const key& of, std::string after) {
  using page = std::vector<list_member>;
  services_.read_subscribers(
    {std::get<0>(of), std::get<1>(of)}, std::move(after), page_size,
    services_.reply_to<page>(
      [this, of](result<page> x) { on_page(of, std::move(x)); }));
}

void receiver_lists::on_page(const key& of,
                             result<std::vector<list_member>> page) {
  if (!page) {
    auto failed = lists_.extract(of);
    for (auto& found : failed.mapped().askers)
      found(page.error());
    return;
  }
  auto visitor = permission::guest_of(std::get<0>(of), std::get<1>(of));
  auto more = page->size() == page_size;
  if (more)
    read(of, page->back().uid);
  std::vector<std::string> uids;
  for (auto& x : *page) {
    bytes_ += sizeof x + x.uid.size();
    if (x.uid != visitor)
      uids.push_back(std::move(x.uid));
  }
  if (!more && !visitor.empty())
    uids.emplace_back(visitor);
  auto& list = lists_.at(of);
  list.parts.push_back(shared_uids(std::move(uids)));
  if (!more)
    for (auto& found : std::exchange(list.askers, {}))
      found(list.parts);
}

} // namespace jindou::actors::webhooks
