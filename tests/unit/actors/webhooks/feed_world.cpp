#include "tests/unit/actors/webhooks/feed_world.hpp"

namespace jindou::actors::webhooks {

feed_world::feed_world() {
  services.stats = std::make_shared<metrics>();
  services.now_ms = services.steady_ms = [this] { return now; };
  services.leads = [this](group_id g) { return logs[g].led; };
  services.read_log = [this](const auto& x) { read_log(*x); };
  services.put_value = [this](group_id g, const auto& name, const auto& value,
                              const auto& done) {
    if (store_full)
      return done->answer(errc::unavailable);
    logs[g].entries.emplace_back();
    logs[g].values[name] = value;
    done->answer({});
  };
  services.read_subscribers = [this](const auto& key, const auto& after,
                                     std::size_t limit, const auto& answer) {
    ++list_reads;
    std::vector<list_member> page;
    for (auto& uid : subscribers[key.id])
      if (uid > after && page.size() < limit)
        page.push_back({uid, joined_ms[uid]});
    answer->answer(std::move(page));
  };
  services.version_of = [this](auto&) { return list_version; };
  services.read_hidden_to = [this](const auto& key, const auto& answer) {
    answer->answer(message_seq{hidden_to[key.id]});
  };
  services.run = [this](auto f) { tasks_.push_back(std::move(f)); };
  services.post
    = [this](hook, const auto& body, const auto& done) { post(body, done); };
}

logged_message& feed_world::store(group_id group, std::string number,
                                  channel_key to) {
  auto& x = logs[group].entries.emplace_back();
  x.group = group;
  x.stored.seq = x.index = logs[group].entries.size();
  x.stored.body.chan_no
    = channel_numbers_.try_emplace(to, channel_numbers_.size() + 1)
        .first->second;
  x.channel = std::move(to);
  x.stored.time = static_cast<std::uint64_t>(now);
  x.stored.body.from_uid = "ann";
  x.stored.body.client_msg_no = numbers_.emplace_back(std::move(number));
  return x;
}

std::vector<log_cursor> feed_world::logs_now(hook which) {
  std::vector<log_cursor> res;
  res.reserve(logs.size());
  for (auto& [group, x] : logs)
    res.push_back(
      {group, 0, false, x.entries.size(), x.values[position_name(which)]});
  return res;
}

void feed_world::restart(std::unique_ptr<feed> x) {
  hanging.clear();
  stopping = false;
  tested = std::move(x);
  pass(0);
}

void feed_world::pass(std::int64_t ms) {
  for (auto end = now + ms;; now += poll_interval_ms) {
    for (tested->step(stopping); !tasks_.empty(); tasks_.pop_front()) {
      tasks_.front()();
      tested->step(stopping);
    }
    if (now >= end)
      return;
  }
}

feed_world::texts feed_world::delivered() const {
  texts res;
  for (auto& body : taken)
    for (auto& x : body.is_array() ? body : json::array({body}))
      res.push_back(
        (x.is_string() ? x : x["client_msg_no"]).get<std::string>());
  return res;
}

void feed_world::read_log(const log_page_request& x) {
  auto page = x.page;
  for (auto& at : page.cursors) {
    auto& in = logs[at.group];
    at.applied = in.entries.size();
    at.value = in.values[x.value_name];
    while (at.wanted && at.passed < at.applied && !page.more) {
      page.more = page.messages.size() == x.messages_max;
      if (!page.more && in.entries[at.passed++].stored.seq != 0)
        page.messages.push_back(in.entries[at.passed - 1]);
    }
  }
  if (auto& few = page.messages; few.size() < x.messages_min)
    for (; !few.empty(); few.pop_back())
      std::ranges::find(page.cursors, few.back().group, &log_cursor::group)
        ->passed
        = few.back().index - 1;
  for (auto& at : page.cursors)
    at.had_messages
      = std::ranges::count(page.messages, at.group, &logged_message::group)
        != 0;
  x.answer->answer(std::move(page));
}

void feed_world::post(const std::string& body, const response_fun& done) {
  ++requests;
  response x{body.find("\"bad") == body.npos ? status : status_of_bad,
             answer_body};
  if (body.size() > body_bytes_max)
    x.status = 413;
  if (x.taken())
    taken.push_back(json::parse(body));
  if (x.status == hang)
    hanging.push_back(done);
  else
    tasks_.emplace_back([done, x] { done(x); });
}

} // namespace jindou::actors::webhooks
