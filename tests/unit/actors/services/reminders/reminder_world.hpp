#pragma once

#include "actors/chat/reminders/service/reminder_feed.hpp"
#include "messages/tables/feature_rows.hpp"
#include "tests/unit/actors/webhooks/feed_world.hpp"

#include <algorithm>

namespace jindou::actors::reminders {

using keyed::reminder_row;

constexpr std::int64_t minute_ms = 60'000;
constexpr std::int64_t hour_ms = 60 * minute_ms;

/// Runs a `reminder_feed` against a fake store. The delay has its default of 5
/// minutes. Group 1 stores all rows.
class reminder_world : public webhooks::feed_world {
protected:
  reminder_world() {
    services.post
      = [this, post = services.post](auto which, std::string body, auto done) {
          attempts.push_back(json::parse(body));
          post(which, std::move(body), std::move(done));
        };
    services.now_ms = [this] { return now + clock_ahead_ms; };
    start();
  }

  void start() {
    start(logs_now(webhooks::hook::unread));
  }

  void start(const std::vector<log_cursor>& at_start) {
    reminder_services of{{{[](auto) { return false; }, {}}, services},
                         std::make_shared<reminder_stats>()};
    restart(std::make_unique<reminder_feed>(of, at_start));
  }

  /// `chat` is the stored id, whose first user sends the message.
  logged_message& say(const std::string& chat = "ann@ben", group_id in = 1) {
    auto& res = store(in, "", {channel_type::person, chat});
    res.stored.body.from_uid
      = std::string_view{res.channel.id}.substr(0, chat.find('@'));
    res.stored.body.flags = command::append_flags::red_dot;
    res.stored.body.payload = R"({"type":1,"content":"hi"})";
    res.stored.time += clock_ahead_ms;
    return res;
  }

  /// Like `pass`, but makes no steps in the middle.
  void jump(std::int64_t ms) {
    pass(1'000);
    now += ms - 2'000;
    pass(1'000);
  }

  /// Returns the sequence numbers in the first chat of the last reminder.
  std::vector<message_seq> last_reported() const {
    std::vector<message_seq> res;
    for (const auto& x : taken.back()["chats"][0]["messages"])
      res.push_back(x["message_seq"]);
    return res;
  }

  std::map<std::pair<std::string, channel_key>, reminder_row> rows;
  std::map<std::string, message_seq> read_to;
  std::vector<stream_state> streams;
  std::vector<json> attempts;
  std::size_t writes = 0;
  std::size_t queries = 0;
  std::size_t reply_reads = 0;
  std::size_t failing_group_reads = 0;
  /// It runs once, before the next write of a row.
  std::function<void()> before_write;
  /// It runs whenever names are read.
  std::function<void()> on_names = [] {};
  /// The error of the wall clock. `now` is also the steady clock.
  std::int64_t clock_ahead_ms = 0;
  /// The uids that have never logged in, and have no token.
  std::function<bool(const std::string&)> is_invented
    = [](const std::string& uid) { return uid.starts_with("bad"); };

private:
  std::vector<keyed::row_values> rows_of(const fetch_rows& x) const {
    std::vector<keyed::row_values> res;
    for (const auto& [key, row] : rows)
      if (auto values = keyed::values_of(row);
          x.range.of->id == reminder_row::declared.id
          && keyed::starts_with(values, x.range.prefix()))
        res.push_back(std::move(values));
    return res;
  }

  void answer(const fetch_due_reminders& x) {
    due_reminders res{.applied = logs[x.group].entries.size()};
    for (const auto& [key, row] : rows)
      if (x.group == 1)
        res.rows.push_back({row.due_ms, row.uid, row.channel});
    std::ranges::sort(res.rows, {}, &keyed::reminder_due_row::due_ms);
    x.answer->answer(std::move(res));
  }

  void answer(const fetch_reminder_page& x) {
    std::vector<reminder_row> res;
    for (auto i = rows.upper_bound({x.after_uid, x.after_channel});
         x.group == 1 && i != rows.end()
         && res.size() < fetch_reminder_page::rows_max;
         ++i)
      res.push_back(i->second);
    x.answer->answer(std::move(res));
  }

  void answer(const fetch_push_facts& x) {
    std::vector<push_facts> res;
    for (const auto& one : x.questions) {
      res.push_back({.may_read = true, .read_to = read_to[one.channel.id]});
      res.back().items.resize(one.items.size());
    }
    x.answer->answer(std::move(res));
  }

  void answer(const fetch_member_facts& x) {
    if (failing_group_reads == 0)
      return x.answer->answer(member_facts{.member_count = 2});
    --failing_group_reads;
    x.answer->answer(errc::unknown);
  }

  void answer(const history_request& x) {
    const auto& range = x.range;
    history res;
    for (const auto& [group, log] : logs)
      for (const auto& one : log.entries)
        if (one.channel == range.channel && one.stored.seq >= range.first
            && (range.last == 0 || one.stored.seq <= range.last)
            && (range.with_deleted || !one.stored.deleted))
          res.messages.push_back(one.stored);
    if (res.messages.size() > range.limit)
      res.messages.erase(res.messages.begin(),
                         res.messages.end() - range.limit);
    x.answer->answer(std::move(res));
  }

  void ask_applier(look_up_ptr query) override {
    const auto* x = &query->what;
    ++queries;
    if (const auto* each = std::get_if<fetch_each<fetch_rows>>(x)) {
      std::vector<std::vector<keyed::row_values>> res(each->queries.size());
      std::ranges::transform(each->queries, res.begin(),
                             [this](const auto& y) { return rows_of(y); });
      if (each->queries.front().range.of->id != reminder_row::declared.id)
        on_names();
      each->answer->answer(std::move(res));
    } else if (const auto* own = std::get_if<fetch_rows>(x)) {
      own->answer->answer(rows_of(*own));
    } else if (const auto* due = std::get_if<fetch_due_reminders>(x)) {
      answer(*due);
    } else if (const auto* all = std::get_if<fetch_reminder_page>(x)) {
      answer(*all);
    } else if (const auto* user = std::get_if<fetch_user>(x)) {
      user_view res;
      res.never_seen = is_invented(user->uid);
      user->answer->answer(std::move(res));
    } else if (const auto* facts = std::get_if<fetch_push_facts>(x)) {
      answer(*facts);
    } else if (const auto* group = std::get_if<fetch_member_facts>(x)) {
      answer(*group);
    } else if (const auto* page = std::get_if<history_request>(x)) {
      answer(*page);
    } else if (const auto* events = std::get_if<fetch_streams>(x)) {
      events->answer->answer(std::vector(1, streams));
    } else if (const auto* reply = std::get_if<fetch_reply_receivers>(x)) {
      ++reply_reads;
      reply->answer->answer(reply_receivers{{"writer"}});
    } else {
      feed_world::ask_applier(std::move(query));
    }
  }

  command::applied apply(const command::reminders_put& x) {
    for (const auto& row : x.rows)
      if (const auto old = rows.find({row.uid, row.channel});
          !x.ignores_versions
          && row.version != (old == rows.end() ? 0 : old->second.version))
        return {.error = errc::version_conflict};
    ++writes;
    logs[1].entries.emplace_back();
    for (auto row : x.rows) {
      row.version = logs[1].entries.size();
      rows.erase({row.uid, row.channel});
      if (row.due_ms != 0)
        rows[{row.uid, row.channel}] = row;
    }
    return {.changed = 1};
  }

  void propose(propose_ptr records, reply_ptr<applied_list> to) override {
    applied_list res;
    std::size_t begin = 0;
    for (const auto end : records->ends) {
      const auto x = *command::decode(
        byte_span{*records->block}.subspan(begin, end - begin));
      begin = end;
      const auto* put = std::get_if<command::reminders_put>(&x);
      if (put == nullptr || store_full)
        return feed_world::propose(std::move(records), std::move(to));
      if (before_write)
        std::exchange(before_write, nullptr)();
      res.push_back(apply(*put));
    }
    to->answer(std::move(res));
  }
};

} // namespace jindou::actors::reminders
