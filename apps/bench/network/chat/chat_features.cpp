#include "apps/bench/network/chat/chat_features.hpp"

#include "apps/bench/network/chat/chat_mix.hpp"
#include "apps/bench/network/idle.hpp"
#include "apps/bench/network/web_format.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/system/numbers.hpp"

#include <chrono>
#include <optional>
#include <thread>

namespace jindou::bench {

namespace {

/// After this time, the node may have closed a connection that is not used.
constexpr std::int64_t lane_silence_max_ns = 4'000'000'000;

/// The members of the chat in which a message has arrived.
std::uint32_t members_in(const wire::recv_frame& f) {
  if (f.channel_type == 1)
    return 2;
  const auto last = f.channel_id.substr(f.channel_id.find('-'));
  return number_in(last) - number_in(f.channel_id) + 1;
}

/// Returns the number of the first member `name`, which has quotes and a colon.
std::optional<std::uint32_t> number_member(std::string_view json,
                                           std::string_view name) {
  return leading_number<std::uint32_t>(json_member(json, name));
}

} // namespace

bool is_temporary(const wire::sendack_frame& f) {
  const auto reason = static_cast<wire::reason>(f.reason);
  return reason == wire::reason::system_error
         || reason == wire::reason::rate_limit;
}

double settled_store_bytes(const chat_options& options) {
  using std::chrono::seconds;
  // A trim and the sweep that follows it each begin within 5 seconds. The node
  // measures its store every 10 seconds.
  constexpr seconds quiet_time{12};
  const auto end = clock::now() + seconds{120};
  std::string page;
  double erased = 0;
  for (auto quiet = clock::now() + quiet_time;
       options.monitor && clock::now() < std::min(quiet, end);) {
    std::this_thread::sleep_for(seconds{1});
    page = fetch_page(*options.monitor, "/metrics");
    const auto now = metric(page, "jindou_rows_erased_total").value_or(0);
    if (now > std::exchange(erased, now))
      quiet = clock::now() + quiet_time;
  }
  return metric(page, R"(jindou_store_bytes{kind="used"})").value_or(0);
}

struct chat_features::lane final : http_lane::owner {
  explicit lane(chat_features& all)
      : self(all),
        http(all.kit_.io, all.options_.client_api_of(all.lanes_.size()),
             *this) {
    // nop
  }

  void on_open() override {
    free_since_ns = now_ns();
    self.free_.push_back(this);
    self.dispatch();
  }

  void on_answer(std::string_view body) override {
    self.finish(current, body);
    on_open();
  }

  void on_fault(const std::string& why) override {
    self.on_fault_(why);
  }

  chat_features& self;
  http_lane http;
  job current;
  std::int64_t free_since_ns = 0;
};

chat_features::chat_features(client::thread_kit& kit,
                             const chat_options& options,
                             std::function<void(const std::string&)> on_fault)
    : kit_(kit),
      options_(options),
      on_fault_(std::move(on_fault)),
      timer_(kit.io),
      syncs_(options.seed) {
  // nop
}

chat_features::~chat_features() = default;

void chat_features::on_message(std::uint32_t user, const wire::recv_frame& f,
                               bool reacts) {
  if (options_.like_our_client()) {
    if (devices_.try_emplace(user).second)
      syncs_.add(user, now_ns());
    sync_due_users();
  }
  const auto marks = members_in(f) <= options_.marked_members_max;
  if (!marks && !reacts)
    return;
  const auto chat
    = channel_fields(f.channel_id, std::to_string(f.channel_type));
  if (reacts) {
    ++reactions_;
    post(user, "/reaction/set",
         chat + R"(,"emoji":"\ud83d\udc4d","message_id":)"
           + std::to_string(f.message_id) + "}");
  }
  if (!marks)
    return;
  const auto [mine, is_first] = unreported_.try_emplace(user);
  mine->second[chat] = f.message_seq;
  auto& own = devices_[user];
  if (f.channel_type != channel_type::person)
    own.open_group = chat;
  if (is_first && !own.reporting)
    plan_report(user);
}

/// Messages drive the syncs, so that these end with the load.
void chat_features::sync_due_users() {
  const auto now = now_ns();
  while (const auto user = syncs_.take(now)) {
    auto& x = devices_[*user];
    post(*user, "/conversation/sync",
         R"({"msg_count":1,"cursor":")" + x.cursor + "\"}",
         [&x](std::string_view body) {
           x.cursor = json_member(body, R"("cursor":)");
         });
    // A group has offline members, so its receipts stay incomplete.
    if (!x.open_group.empty() && x.receipts.take(now))
      post(*user, "/channel/receipts", x.open_group + "}");
  }
}

void chat_features::plan_report(std::uint32_t user) {
  const auto next = devices_[user].marks.due(now_ns());
  if (const auto added = due_.emplace(next, user); added == due_.begin())
    report_due_marks();
}

void chat_features::on_notice(std::uint32_t user, const wire::recv_frame& f) {
  ++notices_;
  if (!options_.like_our_client()
      || json_member(f.payload, R"("cmd":)") != "syncMessageReaction")
    return;
  const auto chat
    = channel_fields(json_member(f.payload, R"("channel_id":)"),
                     json_member(f.payload, R"("channel_type":)"));
  const auto after = number_member(f.payload, R"("after_seq":)");
  const auto last = number_member(f.payload, R"("seq":)");
  std::optional<reaction_pace::carried> carried;
  if (after && last)
    carried = {*after, *last};
  if (feeds_[{user, chat}].on_notice(carried))
    read_feed(user, chat);
}

void chat_features::read_feed(std::uint32_t user, const std::string& chat) {
  auto& feed = feeds_[{user, chat}];
  auto then = [this, user, chat, &feed](std::string_view body) {
    // The rows of a feed have the member `seq` too, and come first.
    constexpr std::string_view seq = R"("seq":)";
    const auto position = number_member(body.substr(body.rfind(seq)), seq);
    if (feed.on_response(position.value_or(0)))
      read_feed(user, chat);
  };
  post(user, "/reaction/sync",
       chat + R"(,"seq":)" + std::to_string(feed.position()) + "}",
       std::move(then));
}

void chat_features::send_marks(std::uint32_t user, std::string body) {
  if (!node_takes_commands_) {
    devices_[user].marks.note_call(now_ns());
    return post(user, "/message/readed", std::move(body));
  }
  devices_[user].reporting = true;
  const auto payload = R"({"type":99,"cmd":"markRead","param":)" + body + "}";
  const auto number = "c" + std::to_string(++last_command_);
  commands_[last_command_] = {user, std::move(body), now_ns()};
  wire::send_frame f;
  f.flags.no_persist = true;
  f.client_seq = last_command_;
  f.client_msg_no = number;
  f.channel_id = well_known::system_uid;
  f.channel_type = channel_type::person;
  f.payload = payload;
  auto& link = connections->link(chat_mix::seat_of(user));
  link.send(f);
  link.flush();
}

/// Only a node that has stored the marks responds with a sequence number. An
/// earlier release takes the command as a message, or forbids its payload.
bool chat_features::on_sendack(const wire::sendack_frame& f) {
  auto sent = commands_.extract(f.client_seq);
  if (sent.empty())
    return false;
  auto& x = sent.mapped();
  auto& own = devices_[x.user];
  own.reporting = false;
  own.marks.note(now_ns() - x.planned_ns, now_ns());
  const auto reason = static_cast<wire::reason>(f.reason);
  if (options_.http.retries != nullptr && is_temporary(f)) {
    ++*options_.http.retries;
    own.marks.note_call(now_ns());
    post(x.user, "/message/readed", std::move(x.body));
  } else if (reason != wire::reason::success
             && reason != wire::reason::not_allow_send) {
    ++rejected_;
  } else if (f.message_seq != 0) {
    command_latency_.add(static_cast<std::uint64_t>(now_ns() - x.planned_ns));
  } else {
    node_takes_commands_ = false;
    send_marks(x.user, std::move(x.body));
  }
  if (unreported_.contains(x.user))
    plan_report(x.user);
  return true;
}

void chat_features::report_due_marks() {
  for (; !due_.empty() && due_.begin()->first <= now_ns();
       due_.erase(due_.begin())) {
    const auto user = due_.begin()->second;
    const auto mine = unreported_.extract(user);
    std::string body = R"({"channels":[)";
    for (const auto& [chat, seq] : mine.mapped())
      body += chat + R"(,"read_seq":)" + std::to_string(seq) + "},";
    body.back() = ']';
    marks_ += static_cast<double>(mine.mapped().size());
    send_marks(user, body + "}");
  }
  if (due_.empty())
    return;
  timer_.expires_at(
    clock::time_point{std::chrono::nanoseconds{due_.begin()->first}});
  timer_.async_wait([this](boost::system::error_code ec) {
    if (!ec)
      report_due_marks();
  });
}

/// A connection is opened only when it is needed, because the node closes one
/// that stays silent.
void chat_features::post(std::uint32_t user, std::string path, std::string body,
                         response_fun then) {
  waiting_.push_back(
    {call_as(options_.http, chat_uid(user), std::move(path), std::move(body)),
     now_ns(), std::move(then)});
  if (++unanswered_ > lanes_.size() && lanes_.size() < connections_max)
    lanes_.emplace_back(std::make_unique<lane>(*this))->http.connect();
  dispatch();
}

void chat_features::dispatch() {
  if (free_.empty() || waiting_.empty())
    return;
  auto* x = free_.front();
  free_.pop_front();
  if (now_ns() - x->free_since_ns > lane_silence_max_ns) {
    x->http.close();
    return x->http.connect();
  }
  x->current = std::move(waiting_.front());
  waiting_.pop_front();
  x->http.post(x->current.call);
}

void chat_features::finish(const job& done, std::string_view body) {
  --unanswered_;
  if (done.then)
    done.then(body);
  else if (body.find("channel_id") != std::string_view::npos)
    ++rejected_;
  latency_.add(static_cast<std::uint64_t>(now_ns() - done.planned_ns));
}

void chat_features::begin_run() {
  latency_.clear();
  command_latency_.clear();
  marks_ = reactions_ = notices_ = 0;
}

void chat_features::end_run(double seconds, report& to) const {
  if (!options_.client_api.given())
    return;
  const auto calls = static_cast<double>(latency_.count());
  to.at("chat.marks", "marks/s").runs.push_back(marks_ / seconds);
  to.at("chat.reactions", "reactions/s").runs.push_back(reactions_ / seconds);
  to.at("chat.notices", "RECVs/s").runs.push_back(notices_ / seconds);
  to.at("chat.client_calls", "calls/s").runs.push_back(calls / seconds);
  to.add_quantiles("chat.client_call", latency_);
  to.add_quantiles("chat.mark_command", command_latency_);
}

} // namespace jindou::bench
