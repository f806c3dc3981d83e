#include "tests/whole_cluster/deletion/chat_service.hpp"

#include "messages/wire/base64.hpp"

#include <spdlog/fmt/fmt.h>

#include <utility>

namespace jindou::whole::deletion {

namespace {

/// The first rooms of the model are groups. The first of them keeps everything.
constexpr std::size_t group_count = 3;

} // namespace

void chat_service::try_call(attempt& x, const std::string& path,
                            const json& body, json_taker take, member* at) {
  x.begin = std::min(x.begin, time_.now());
  call(time_, at != nullptr ? *at : nodes_.any_node(), path, body,
       [this, &x, take = std::move(take)](const json& response) {
         x.confirmed = std::min(x.confirmed, time_.now());
         if (take)
           take(response);
       });
}

// -- users --------------------------------------------------------------------

bool chat_service::set_up(nanos default_age) {
  default_age_ = default_age;
  book_.rooms = {{"kept"},
                 {"aged", time_.between(24h, 120h) / 1s * 1s},
                 {"counted", far, 2 + time_.below(4)}};
  std::deque<attempt> calls;
  for (const auto& x : book_.rooms) {
    const auto seconds = x.max_age == far ? 0 : x.max_age / 1s;
    try_call(calls.emplace_back(), "/retention/set",
             naming(x, {{"max_age", seconds}, {"max_count", x.max_count}}));
  }
  add_user("ann");
  book_.rooms.push_back({"ben", default_age, 0, &add_user("ben")});
  replace_guest();
  time_.run_for(1s);
  return time_.run_until(
    [&] { return std::ranges::all_of(calls, &attempt::is_confirmed); }, 10s);
}

user& chat_service::add_user(std::string uid) {
  auto& res = book_.users.emplace_back(user{std::move(uid)});
  try_call(res.token, "/user/token", {{"uid", res.uid}, {"token", "secret"}});
  for (std::size_t i = 0; i < group_count; ++i)
    join(res, book_.rooms[i]);
  return res;
}

void chat_service::join(user& who, const room& group, member* at) {
  try_call(who.joins[group.id], "/channel/subscriber_add",
           naming(group, {{"subscribers", {who.uid}}}), nullptr, at);
}

void chat_service::replace_guest() {
  if (guest_ != nullptr)
    former_guests_.push_back(guest_);
  guest_ = &add_user(fmt::format("guest-{}", book_.users.size()));
  guest_chat_
    = &book_.rooms.emplace_back(room{guest_->uid, default_age_, 0, guest_});
}

void chat_service::erase_former_guests() {
  for (auto* x : former_guests_)
    if (!x->erasure.is_confirmed())
      try_call(x->erasure, "/user/erase", {{"uid", x->uid}});
}

void chat_service::interrupt_a_change() {
  auto& at = nodes_.any_node();
  const auto& group = book_.rooms.front();
  const channel_key key{channel_type::group, group.id};
  if (!at.is_whole())
    return;
  const auto before = at.applied_index(key);
  if (const auto* x = std::exchange(newcomer_, nullptr);
      x != nullptr && time_.one_in(2)) {
    call(time_, at, "/channel/blacklist_add",
         naming(group, {{"uids", {x->uid}}}), [](const json&) {});
  } else {
    newcomer_ = &book_.users.emplace_back(
      user{fmt::format("member-{}", book_.users.size())});
    join(*newcomer_, group, &at);
  }
  time_.run_until([&] { return at.applied_index(key) != before; }, 500ms);
  time_.note(fmt::format("node {} is killed during that call", at.id));
  nodes_.kill(at.id, time_.between(10ms, 1s));
}

// -- messages and files -------------------------------------------------------

void chat_service::act() {
  using self = chat_service;
  static constexpr std::pair<unsigned, void (self::*)()> percentages[]{
    {36, &self::send_text}, {22, &self::send_file}, {14, &self::upload},
    {14, &self::forward},   {12, &self::recall},    {2, &self::delete_file}};
  auto drawn = time_.below(100);
  for (const auto& [share, action] : percentages) {
    if (drawn < share)
      return (this->*action)();
    drawn -= share;
  }
}

const room& chat_service::any_group() {
  return book_.rooms[time_.below(group_count)];
}

const user& chat_service::any_sender() {
  return time_.one_in(4) ? *guest_ : book_.users[time_.below(2)];
}

void chat_service::send(const room& in, const user& from, const file* names,
                        const hold* by) {
  auto& x = book_.posts.emplace_back(
    post{std::to_string(book_.posts.size()), &in, &from});
  x.names = names;
  if (time_.one_in(4))
    x.expires_after = time_.between(2h, 120h) / 1s * 1s;
  json payload{{"type", 1}, {"content", x.marker()}};
  if (names != nullptr)
    payload["key"] = names->key;
  auto body
    = naming(in, {{"from_uid", from.uid},
                  {"client_msg_no", x.number},
                  {"expire", x.expires_after == far ? 0 : x.expires_after / 1s},
                  {"payload", wire::base64_encode(as_bytes(payload.dump()))}});
  if (in.peer == &from)
    body["channel_id"] = "ann";
  try_call(x.sent, "/message/send", body, [this, &x, by](const json&) {
    x.uses_file
      = by != nullptr && time_.now() < book_.needed_until(*x.names, *by);
  });
}

void chat_service::send_text() {
  if (!time_.one_in(4))
    return send(any_group(), any_sender(), nullptr, nullptr);
  const auto& in = time_.one_in(2) ? *guest_chat_ : book_.rooms[group_count];
  send(in, time_.one_in(2) ? *in.peer : book_.users.front(), nullptr, nullptr);
}

/// The hold can also be released. The message then revives it.
void chat_service::send_file() {
  if (book_.files.empty())
    return;
  const auto& x = pick(book_.files, 4);
  if (const auto& by = pick(x.holds); by.made.is_confirmed())
    send(*by.in, any_sender(), &x, &by);
}

void chat_service::recall() {
  if (book_.posts.empty())
    return;
  auto& x = pick(book_.posts, 20);
  if (!x.sent.is_confirmed() || x.in->peer != nullptr)
    return;
  try_call(
    x.recall, "/message/delete",
    naming(*x.in, {{"from_uid", x.from->uid}, {"client_msg_nos", {x.number}}}));
}

void chat_service::upload() {
  const auto* from = &any_sender();
  const hold first{&any_group(), !time_.one_in(8), {time_.now()}};
  const auto body = naming(*first.in, {{"login_uid", from->uid},
                                       {"size", 100},
                                       {"content_type", "image/png"},
                                       {"tracked", first.is_tracked ? 1 : 0}});
  call(time_, nodes_.any_node(), "/file/upload", body,
       [this, from, first](const json& response) {
         auto& x = book_.files.emplace_back(
           file{response.at("key").get<std::string>(), from, {first}});
         x.holds.front().made.confirmed = time_.now();
         around_.bucket.insert(x.key);
       });
}

void chat_service::forward() {
  if (book_.files.empty())
    return;
  auto& x = pick(book_.files, 6);
  const auto& source = pick(x.holds);
  const auto* to = &any_group();
  // For a file without holds, the call would start a thread.
  if (book_.needed_until(x, source) < time_.now() || x.deletion.is_tried()
      || std::ranges::count(x.holds, to, &hold::in) != 0)
    return;
  auto& copy = x.holds.emplace_back(hold{to, !time_.one_in(8)});
  try_call(copy.made, "/file/forward",
           naming(*to, {{"from_channel_id", source.in->id},
                        {"from_channel_type", 2},
                        {"key", x.key},
                        {"tracked", copy.is_tracked ? 1 : 0}}));
}

/// The call can miss a forward that runs at the same time.
void chat_service::delete_file() {
  if (book_.files.empty())
    return;
  if (auto& x = pick(book_.files);
      x.holds.back().made.begin + 1min < time_.now())
    try_call(x.deletion, "/file/delete", {{"key", x.key}});
}

} // namespace jindou::whole::deletion
