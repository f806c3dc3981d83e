#include "apps/bench/network/chat/chat_mix.hpp"

#include "messages/system/numbers.hpp"

#include <algorithm>
#include <cmath>

namespace jindou::bench {

namespace {

// Events per 100 stored messages.
constexpr std::uint32_t typing_share = 50;
constexpr std::uint32_t history_share = 10;
constexpr std::uint32_t login_share = 2;
constexpr auto all_shares = 100 + typing_share + history_share + login_share;

} // namespace

std::string chat_uid(std::uint32_t user) {
  return "u" + std::to_string(user);
}

std::uint32_t number_in(std::string_view name) {
  return name.empty()
           ? 0
           : leading_number<std::uint32_t>(name.substr(1)).value_or(0);
}

std::string channel_of(const chat_event& e) {
  if (!e.room.group)
    return chat_uid(e.peer());
  return "g" + std::to_string(e.room.first) + "-" + std::to_string(e.room.last);
}

std::string channel_fields(std::string_view id, std::string_view type) {
  return R"({"channel_id":")" + std::string{id} + R"(","channel_type":)"
         + std::string{type};
}

std::string channel_fields(const chat_event& e) {
  return channel_fields(channel_of(e), e.room.group ? "2" : "1");
}

std::string payload_of(std::string_view number, bool typing) {
  if (typing)
    return R"({"type":99,"cmd":"typing"})";
  auto text = R"({"type":1,"content":")" + std::string{number};
  text.resize(126, 'x');
  return text + "\"}";
}

std::string watch_payload(const chat_event& e) {
  const auto members = e.room.last - e.room.first + 1;
  std::string list;
  for (std::uint32_t i = 1; i <= std::min(20U, members - 1); ++i)
    list += (i > 1 ? "," : "") + channel_fields(e) + R"(,"uid":")"
            + chat_uid(e.room.first + (e.user - e.room.first + i) % members)
            + "\"}";
  return R"({"type":99,"cmd":"watchPresence","param":{"channels":[)" + list
         + "]}}";
}

chat_mix::chat_mix(std::uint32_t online, std::uint64_t seed)
    : users_(online + online / 10), random_(seed), active_(online / 10) {
  for (auto& x : active_)
    x = chat(below(std::size_t{2} * users_));
}

std::vector<std::uint32_t> chat_mix::receivers(const chat_event& e) {
  std::vector<std::uint32_t> all;
  if (e.what == chat_event::kind::watch)
    return all;
  const auto last = e.room.group ? e.room.last : e.peer();
  for (auto x = e.room.group ? e.room.first : last; x <= last; ++x)
    if (x != e.user && is_online(x))
      all.push_back(x);
  return all;
}

std::vector<chat_event> chat_mix::first_messages() {
  std::vector<chat_event> all;
  for (const std::uint32_t size : {10, 100, 1'000})
    for (std::uint32_t user = 0; user < users_; user += size)
      all.push_back(in_room(chat_event::kind::message, group_of(user, size)));
  for (std::uint32_t i = 0; i < 2 * users_; ++i)
    all.push_back(in_room(chat_event::kind::message, chat(i)));
  return all;
}

chat_event chat_mix::next() {
  using enum chat_event::kind;
  const auto x = below(all_shares);
  if (x < login_share)
    return {login, logins_++ % (users_ / 11) * 11 + 10, {}};
  if (x < login_share + typing_share)
    return in_room(typing, active_chat());
  return in_room(x < all_shares - 100 ? history : message, any_room());
}

double chat_mix::pause(double rate) {
  // The distributions of <random> differ between standard libraries.
  const auto uniform = (below(1 << 30) + 0.5) / (1 << 30);
  return -std::log(uniform) * 100 / all_shares / rate;
}

std::uint32_t chat_mix::below(std::size_t limit) {
  return static_cast<std::uint32_t>(random_() % limit);
}

chat_room chat_mix::group_of(std::uint32_t user, std::uint32_t size) const {
  const auto first = user - user % size;
  return {first, std::min(first + size, users_) - 1, true};
}

chat_room chat_mix::chat(std::uint32_t number) const {
  // No distance is a multiple of 11, so at most one of the two is offline.
  const auto user = number / 2;
  return {user, (user + (number % 2 == 0 ? 13 : 37)) % users_, false};
}

chat_room chat_mix::active_chat() {
  auto& x = active_[below(active_.size())];
  if (below(10) == 0)
    x = chat(below(std::size_t{2} * users_));
  return x;
}

chat_room chat_mix::any_room() {
  const auto x = below(1'000);
  if (x >= 200)
    return active_chat();
  return group_of(below(users_), x < 2 ? 1'000 : x < 30 ? 100 : 10);
}

chat_event chat_mix::in_room(chat_event::kind what, chat_room room) {
  for (;;) {
    const auto user = room.group
                        ? room.first + below(room.last - room.first + 1)
                      : below(2) == 0 ? room.first
                                      : room.last;
    if (is_online(user))
      return {what, user, room};
  }
}

} // namespace jindou::bench
