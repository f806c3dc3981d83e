#include "tests/unit/actors/webhooks/feed_world.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>

namespace jindou::actors::webhooks {

namespace {

/// A loop whose timers only yield, and move its clock.
class yielding_gate final : public loop_gate {
public:
  explicit yielding_gate(boost::asio::io_context& io) : io_(io) {
    // nop
  }

  clock::time_point now() const override {
    return now_;
  }

  std::unique_ptr<loop_timer> make_timer(clock::time_point deadline) override {
    now_ = deadline;
    return std::make_unique<timer>(io_);
  }

  void post(std::function<void()>) override {
    // nop
  }

  void post_after(std::chrono::nanoseconds, std::function<void()>) override {
    // nop
  }

  void start(waiting<void>) override {
    // nop
  }

private:
  struct timer final : loop_timer {
    explicit timer(boost::asio::io_context& on) : io(on) {
      // nop
    }

    waiting<void> wait() override {
      return boost::asio::post(io, boost::asio::use_awaitable);
    }

    void cancel() override {
      // nop
    }

    boost::asio::io_context& io;
  };

  boost::asio::io_context& io_;
  clock::time_point now_;
};

} // namespace

feed_world::feed_world() : node_port(std::make_shared<slot_map>()) {
  services.stats = std::make_shared<metrics>();
  services.now_ms = services.steady_ms = [this] { return now; };
  services.leads = [this](group_id g) { return logs[g].led; };
  services.log_ends_at = [this](group_id g, auto index) {
    return logs[g].entries.size() == index;
  };
  services.version_of = [this](auto&) { return list_version; };
  services.port = this;
  services.loop = std::make_shared<asio_gate>(io_);
  services.run = [this](auto f) { services.loop->post(std::move(f)); };
  services.post
    = [this](hook, const auto& body, const auto& done) { post(body, done); };
}

feed_world::~feed_world() {
  static_cast<asio_gate&>(*services.loop).close();
}

void feed_world::ask_applier(look_up_ptr query) {
  if (const auto* page = std::get_if<log_page_request>(&query->what))
    read_log(*page);
  else if (const auto* changes = std::get_if<fetch_revisions>(&query->what))
    read_revisions(*changes);
  else if (const auto* check = std::get_if<fetch_readable>(&query->what))
    check_readable(*check);
  else if (const auto* list = std::get_if<fetch_members>(&query->what))
    read_members(*list);
  else if (const auto* rows = std::get_if<fetch_rows>(&query->what))
    rows->answer->answer(muted_rows);
  else
    read_history(std::get<history_request>(query->what));
}

void feed_world::propose(propose_ptr records, reply_ptr<applied_list> answer) {
  if (store_full)
    return answer->answer(errc::unavailable);
  const auto put
    = std::get<command::control_put>(*command::decode(*records->block));
  logs[records->group].entries.emplace_back();
  logs[records->group].values[put.name] = put.value;
  answer->answer(applied_list(1));
}

void feed_world::read_members(const fetch_members& x) {
  ++list_reads;
  std::vector<list_member> page;
  for (auto& uid : subscribers[x.channel.id])
    if (uid > x.after && page.size() < x.limit)
      page.push_back({uid, joined_ms[uid]});
  x.answer->answer(std::move(page));
}

void feed_world::read_history(const history_request& x) {
  const auto& id = x.range.channel.id;
  history res;
  if (const auto* found = find(x.range.channel, x.range.first);
      found != nullptr && !found->deleted && x.range.first > hidden_to[id]
      && !purged.contains(id))
    res.messages.push_back(*found);
  x.answer->answer(std::move(res));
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

void feed_world::edit(logged_message& x, std::string number) {
  x.stored.body.client_msg_no = numbers_.emplace_back(std::move(number));
  x.stored.body.payload = x.stored.body.client_msg_no;
  logs[x.group].entries.emplace_back();
  revise(x, 0);
}

void feed_world::remove(const std::vector<logged_message*>& messages) {
  logs[messages.front()->group].entries.emplace_back();
  for (std::size_t i = 0; i < messages.size(); ++i) {
    messages[i]->stored.deleted = true;
    revise(*messages[i], i);
  }
}

void feed_world::revise(logged_message& x, std::size_t item) {
  auto& log = logs[x.group];
  ++x.stored.version;
  x.stored.updated = static_cast<std::uint64_t>(now);
  std::erase_if(log.revised, [&](auto& one) { return one.second == &x; });
  log.revised[change_number_of(log.entries.size(), item)] = &x;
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
    do {
      tested->step(stopping);
      io_.restart();
    } while (io_.poll_one() != 0);
    if (now >= end)
      return;
  }
}

std::string feed_world::settle() {
  settle_goal goal{loop_gate::clock::time_point{std::chrono::seconds{1}}};
  for (const auto& [group, x] : logs)
    goal.applied[group] = x.entries.size();
  settling wait{std::make_shared<yielding_gate>(io_), goal};
  // What the feed does after the response must not count.
  auto taken_then = taken;
  const auto run = [&]() -> waiting<void> {
    co_await tested->settle(wait);
    taken_then = taken;
  };
  services.loop->start(run());
  pass(0);
  EXPECT_EQ(taken, taken_then);
  if (!wait.result().lag.empty())
    return wait.result().lag;
  return wait.result().postponed.empty() ? "done" : "postponed";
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
  ++log_reads;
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
        ->passed = few.back().index - 1;
  for (auto& at : page.cursors)
    at.had_messages
      = std::ranges::count(page.messages, at.group, &logged_message::group)
        != 0;
  for (std::size_t i = 0; i < page.cursors.size() && x.with_announcements; ++i)
    for (const auto& at = page.cursors[i];
         const auto& [index, what] : logs[at.group].announcements)
      if (index > x.page.cursors[i].passed && index <= at.passed)
        page.announcements.push_back({at.group, index, what});
  std::erase_if(page.messages, [](auto& one) { return one.stored.deleted; });
  x.answer->answer(std::move(page));
}

const stored_message* feed_world::find(const channel_key& in, message_seq seq) {
  for (const auto& [group, log] : logs)
    for (const auto& x : log.entries)
      if (x.channel == in && x.stored.seq == seq)
        return &x.stored;
  return nullptr;
}

void feed_world::check_readable(const fetch_readable& x) {
  std::vector<bool> res;
  for (const auto& [channel, seq] : x.messages) {
    const auto* found = find(channel, seq);
    res.push_back(seq > hidden_to[channel.id]
                  && (found == nullptr || found->version == 0));
  }
  x.answer->answer(std::move(res));
}

void feed_world::read_revisions(const fetch_revisions& x) {
  ++log_reads;
  const auto& log = logs[x.group];
  revision_page page;
  page.latest = page.passed = last_change_of(log.entries.size());
  for (const auto& [change, message] : log.revised) {
    if (change <= x.after)
      continue;
    if (page.changes.size() == x.limit) {
      page.passed = page.changes.back().change;
      break;
    }
    page.changes.push_back({change, message->channel, message->stored});
  }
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
    services.run([done, x] { done(x); });
}

} // namespace jindou::actors::webhooks
