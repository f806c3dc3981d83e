#include "tests/whole_cluster/back_end.hpp"

#include "messages/catalog/command.hpp"

#include <spdlog/fmt/fmt.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees it

namespace jindou::whole {

namespace {

using sequel = std::function<void()>;

/// Returns a reply that runs `next` if the request succeeds. After an error,
/// nothing more happens. `next` runs as a separate event, because in a real
/// node it is a separate scheduler run on the HTTP thread.
template <class T>
reply_ptr<T> on_success(member& at, sequel next) {
  return make_reply<T>([&at, next = std::move(next)](const result<T>& x) {
    if (x)
      at.life.after(50us, next);
  });
}

sequel once_visible(member& at, const sequel& next) {
  return [&at, next] { at.barrier(true, on_success<void>(at, next)); };
}

void put_token(member& at, const std::string& uid, unsigned token,
               const sequel& next) {
  set_token x;
  x.level = uid == "dan" ? device_level::slave : device_level::master;
  x.token = std::to_string(token);
  x.answer = on_success<void>(at, once_visible(at, next));
  at.deliver({uid, nullptr, {}, {std::move(x)}}, [](user_batch&, errc) {});
}

template <class Command>
void put_command(member& at, const Command& x, event_type event,
                 const sequel& next) {
  channel_order order;
  order.channel = x.channel;
  order.event = event;
  order.commands.emplace_back(x);
  order.answer
    = on_success<std::vector<command::applied>>(at, once_visible(at, next));
  at.deliver(std::move(order));
}

void put_rule(member& at, rule which, unsigned value, const sequel& next) {
  using namespace command;
  auto odd = value % 2 == 1;
  if (which == rule::token)
    return put_token(at, "cat", value, next);
  if (which == rule::muted)
    return put_command(at,
                       channel_put{{channel_type::person, "dan"},
                                   odd ? channel_flags::send_ban : 0U},
                       event_type::channel_update, next);
  auto key = which == rule::blocked ? channel_key{channel_type::person, "bob"}
                                    : key_of(static_cast<chat>(which));
  if (which == rule::removed && odd)
    put_command(at, members_remove{key, list::subscriber, {"dan"}},
                event_type::subscriber_remove, next);
  else if (which == rule::removed)
    put_command(at, members_add{key, list::subscriber, false, {"dan"}},
                event_type::subscriber_add, next);
  else if (odd)
    put_command(at, members_add{key, list::deny, false, {"dan"}},
                event_type::channel_update, next);
  else
    put_command(at, members_remove{key, list::deny, {"dan"}},
                event_type::channel_update, next);
}

void read_rows(member& at, chat of,
               const std::function<void(std::vector<row>)>& take) {
  auto found = [take](const result<history>& x) {
    if (!x)
      return;
    std::vector<row> rows;
    rows.reserve(x->messages.size());
    for (auto& one : x->messages)
      rows.push_back({one.seq, one.body.message_id,
                      std::stoul(std::string{one.body.payload})});
    take(std::move(rows));
  };
  at.barrier(false, on_success<void>(at, [&at, of, found] {
               history_range all{.channel = key_of(of),
                                 .limit = limits::history_rows_max};
               at.deliver(
                 history_request{std::move(all), make_reply<history>(found)});
             }));
}

} // namespace

back_end::back_end(timeline& time, ledger& book) : time_(time), book_(book) {
  for (std::size_t i = 0; i < rule_count; ++i)
    book.writes[static_cast<rule>(i)].push_back({0, {{}, {}}});
}

bool back_end::set_up(member& at) {
  auto open = std::make_shared<int>(0);
  auto call = [open] {
    ++*open;
    return [open] { --*open; };
  };
  std::vector<std::string> uids{"ann", "bob", "cat", "dan"};
  for (auto& uid : uids)
    put_token(at, uid, 0, call());
  for (auto x : {chat::team, chat::club}) {
    put_command(at, command::channel_put{key_of(x)}, event_type::channel_create,
                call());
    put_command(
      at,
      command::members_add{key_of(x), command::list::subscriber, false, uids},
      event_type::subscriber_add, call());
  }
  return time_.run_until([&] { return *open == 0; }, 10s);
}

void back_end::change(member& at, rule which, const sequel& on_visible) {
  at.barrier(
    false, on_success<void>(at, [=, this, &at] {
      auto& all = book_.writes[which];
      all.push_back({all.back().value + 1, {time_.now()}});
      auto line = fmt::format("rule {} = {} at {}", static_cast<int>(which),
                              all.back().value, at.id);
      time_.note(line);
      put_rule(at, which, all.back().value, [=, this, &x = all.back()] {
        x.time.end = time_.now();
        time_.note(line + " is in force");
        time_.after({}, on_visible);
      });
    }));
}

void back_end::read(member& at, chat of) {
  read_rows(
    at, of, [this, of, id = at.id, begin = time_.now()](std::vector<row> rows) {
      time_.note(fmt::format("{} has {} at {}, asked {} ms ago", key_of(of).id,
                             rows.size(), id, (time_.now() - begin) / 1ms));
      book_.reads.push_back({of, begin, std::move(rows)});
    });
}

bool back_end::read_replica(member& at, chat of) {
  auto& all = book_.replicas[of];
  auto before = all.size();
  read_rows(at, of,
            [&all](std::vector<row> rows) { all.push_back(std::move(rows)); });
  return time_.run_until([&] { return all.size() > before; }, 10s);
}

} // namespace jindou::whole

// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)
