#pragma once

#include "actors/chat/push/service/push_feed.hpp"
#include "messages/wire/frame.hpp"
#include "tests/unit/actors/webhooks/feed_world.hpp"

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::device_push {

/// Only `ben` and `cem` have a device. Its provider is the webhook.
class push_feed_world : public webhooks::feed_world {
protected:
  push_feed_world() {
    response = 200;
    start();
  }

  void start() {
    events->make_room_for_pushes();
    push_services of{{[this](auto) { return connected; }, {}}, services};
    of.is_on.back() = true;
    of.stats = stats;
    of.history = events;
    of.parallel_reads = parallel_reads;
    auto x = std::make_unique<push_feed>(of, logs_now(webhooks::hook::push));
    react = [to = x.get()](const auto& one) { to->on_reaction(one); };
    changes = of.changes;
    restart(std::move(x));
  }

  logged_message& say(channel_key to = {channel_type::person, "ann@ben"}) {
    auto& res = store(1, "", std::move(to));
    res.stored.body.flags = command::append_flags::red_dot;
    res.stored.body.payload = R"({"type":1,"content":"hi"})";
    return res;
  }

  logged_message& begin_stream() {
    auto& res = say({channel_type::person, "bot@ben"});
    res.stored.body.from_uid = "bot";
    res.stored.body.setting = wire::setting::stream;
    res.stored.body.client_msg_no = "answer";
    return res;
  }

  /// Stops the feed in the orderly way, and starts another.
  void stop_and_start() {
    stopping = true;
    pass(0);
    ASSERT_TRUE(tested->drained());
    start();
  }

  record::log_index position() {
    return std::stoull(logs[1].values.at("device-push"));
  }

  void mark_read(const logged_message& x, const char* uid = "ben") {
    changes->add({{.what = chat_change::kind::reading,
                   .channel = x.channel,
                   .uid = uid,
                   .read_to = x.stored.seq}});
  }

  /// Sends the responses that `holds_facts` has held back.
  void release_facts() {
    holds_facts = false;
    for (const auto& respond : std::exchange(held_facts, {}))
      respond();
  }

  static std::string push_to(const std::string& uid, const logged_message& x) {
    return uid + ' ' + std::to_string(x.stored.seq);
  }

  /// Returns the uid and the sequence number of each accepted push.
  texts pushed() const {
    texts res;
    for (const auto& x : taken)
      res.push_back(x["data"]["uid"].get<std::string>() + ' '
                    + x["data"]["message_seq"].get<std::string>());
    return res;
  }

  /// The fake back end uses this status for the member `badge`.
  unsigned& response = status_of_bad;
  bool connected = false;
  errc store_error = errc::none;
  std::shared_ptr<push_stats> stats = std::make_shared<push_stats>();
  std::function<void(command::reaction_put)> react;
  std::shared_ptr<change_inbox> changes;
  std::vector<stream_state> streams;
  /// The chat that ben has not read, if its id is set.
  channel_key unread;
  bool wants_updates = false;
  bool is_token_taken = false;
  /// When ben has marked all messages as read, or 0.
  std::int64_t marked_ms = 0;
  std::size_t queries = 0;
  std::size_t parallel_reads = 1;
  /// If its id is set, ben has muted all other chats.
  channel_key only_unmuted;
  /// The value of `queries` at each query for facts, and its questions.
  std::vector<std::pair<std::size_t, std::size_t>> fact_queries;
  user_history_ptr events = std::make_shared<user_history>(1 << 20);
  /// If true, the facts are read at once, but their response is blocked.
  bool holds_facts = false;
  std::vector<std::function<void()>> held_facts;

private:
  std::vector<push_registration>
  registrations_of(const std::string& uid) const {
    if (uid != "ben" && uid != "cem")
      return {};
    return {{{.uid = uid,
              .id = uid,
              .provider = push_provider::webhook,
              .fallback = "New",
              .registered = static_cast<std::uint64_t>(now)},
             {wants_updates}}};
  }

  void answer(const fetch_each<fetch_push_owner>& x) const {
    std::vector<keyed::push_owner_row> res;
    res.reserve(x.queries.size());
    for (const auto& one : x.queries)
      res.push_back({one.id, is_token_taken ? "other" : one.id});
    x.answer->answer(std::move(res));
  }

  void answer(const fetch_push_facts& x) {
    fact_queries.emplace_back(queries, x.questions.size());
    std::vector<push_facts> res;
    for (const auto& question : x.questions) {
      res.push_back({.error = store_error, .may_read = true});
      res.back().registrations = registrations_of(question.uid);
      res.back().marked_ms = marked_ms;
      res.back().muted
        = !only_unmuted.id.empty() && question.channel != only_unmuted;
      res.back().read_to = marked_ms != 0 ? 1'000 : 0;
      res.back().counts = question.channel == unread;
      for (const auto& one : question.items)
        res.back().items.push_back({false, one.is_reaction ? "+" : ""});
    }
    auto respond = [to = x.answer, res] { to->answer(res); };
    if (holds_facts)
      held_facts.emplace_back(std::move(respond));
    else
      respond();
  }

  void ask_applier(look_up_ptr query) override {
    const auto* x = &query->what;
    queries += std::holds_alternative<log_page_request>(*x) ? 0 : 1;
    if (const auto* rows = std::get_if<fetch_each<fetch_rows>>(x))
      rows->answer->answer(
        std::vector<std::vector<keyed::row_values>>(rows->queries.size()));
    else if (const auto* facts = std::get_if<fetch_push_facts>(x))
      answer(*facts);
    else if (const auto* ids = std::get_if<fetch_each<fetch_push_owner>>(x))
      answer(*ids);
    else if (const auto* group = std::get_if<fetch_member_facts>(x))
      group->answer->answer(member_facts{.member_count = 2});
    else if (const auto* chats = std::get_if<fetch_badge_page>(x))
      chats->answer->answer(badge_page{{{1, !unread.id.empty(), unread}}});
    else if (const auto* streams_query = std::get_if<fetch_streams>(x))
      streams_query->answer->answer(std::vector(1, streams));
    else
      feed_world::ask_applier(std::move(query));
  }
};

} // namespace jindou::actors::device_push
