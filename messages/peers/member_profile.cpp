#include "messages/peers/member_profile.hpp"

#include "messages/text/visible_text.hpp"

#include <algorithm>
#include <bit>
#include <span>
#include <string_view>

namespace jindou {

namespace {

/// A working webhook counts more than any number of configured ones.
int webhook_score(const member_profile& x) {
  const unsigned all = x.webhooks;
  return 16 * std::popcount(all & ~unsigned{x.failing_webhooks})
         + std::popcount(all);
}

void put_profile_text(byte_vector& out, std::string_view text) {
  text = text.substr(0, member_profile::text_bytes_max);
  append_le(out, static_cast<std::uint8_t>(text.size()));
  append_text(out, text);
}

std::string take_profile_text(le_reader& in) {
  return visible(in.text(in.number<std::uint8_t>()));
}

} // namespace

int compare_webhooks(const member_profile_ptr& x,
                     const member_profile_ptr& other) {
  return x && other ? webhook_score(*x) - webhook_score(*other) : 0;
}

void encode(const member_profile& x, byte_vector& out) {
  append_le(out, x.webhooks);
  append_le(out, x.failing_webhooks);
  put_profile_text(out, x.restart_problem);
  put_profile_text(out, x.link_problem);
  const auto count = std::min(x.options.size(), member_profile::options_max);
  append_le(out, static_cast<std::uint8_t>(count));
  for (const auto& one : std::span{x.options}.first(count)) {
    put_profile_text(out, one.name);
    put_profile_text(out, one.shown);
    append_le(out, one.digest);
  }
  if (x.offsite_node == 0)
    return;
  append_le(out, std::uint8_t{1}); // A later field can follow a 0.
  append_le(out, x.offsite_node);
  append_le(out, x.offsite_until_ms);
}

member_profile_ptr decode_member_profile(le_reader& in) {
  auto res = std::make_shared<member_profile>();
  res->webhooks = in.number<std::uint8_t>();
  res->failing_webhooks = in.number<std::uint8_t>();
  res->restart_problem = take_profile_text(in);
  res->link_problem = take_profile_text(in);
  const auto count = in.number<std::uint8_t>();
  if (count > member_profile::options_max)
    return nullptr;
  res->options.resize(count);
  for (auto& one : res->options) {
    one.name = take_profile_text(in);
    one.shown = take_profile_text(in);
    one.digest = in.number<std::uint64_t>();
  }
  if (in.left() > 0 && in.number<std::uint8_t>() == 1) {
    res->offsite_node = in.number<node_id>();
    res->offsite_until_ms = in.number<std::uint64_t>();
  }
  return in.good() ? res : nullptr;
}

} // namespace jindou
