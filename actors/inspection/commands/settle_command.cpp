// The command `settle`. It asks the parts of this node in the order in which
// work flows, so each part notes its position when the earlier ones have handed
// everything on.

#include "actors/basics/steady_ms.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/node_commands.hpp"
#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/port/survey.hpp"
#include "actors/inspection/shell_call.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::inspection {

namespace {

/// Each `note_` function notes the positions of a pool or the outboxes, and
/// returns such a function. It names what has not passed them yet, or returns
/// "". It reads only shared state, so a stuck actor cannot block it.
using lag_finder = std::function<std::string()>;

/// An actor or a session that has work. Its name is made only if it lags.
struct busy_one {
  std::function<bool()> has_passed;
  std::function<std::string()> name;
};

/// One call costs as much as has passed since the previous call.
lag_finder finder_of(std::vector<busy_one> all) {
  return [rest = std::move(all)]() mutable {
    while (!rest.empty() && rest.back().has_passed())
      rest.pop_back();
    return rest.empty() ? std::string{} : rest.back().name();
  };
}

bool has_event_of(const lease& x, std::int64_t until_ns) {
  const auto oldest = x.oldest_ns();
  return oldest != 0 && oldest <= until_ns;
}

std::string user_name_of(const std::string& key) {
  return spell(user_name{key});
}

std::string channel_name_of(const std::string& key) {
  return spell(actor_name{channel_key_of(key)});
}

template <class Directory>
lag_finder note_queues(const std::shared_ptr<Directory>& in,
                       std::string (*name_of)(const std::string&)) {
  const auto now_ns = steady_ns();
  std::vector<busy_one> all;
  in->look([&](const std::string& key, const lease& x) {
    if (!has_event_of(x, now_ns))
      return;
    const auto has_passed = [in, key, now_ns] {
      const auto found = in->find(key).lease;
      return !found || !has_event_of(*found, now_ns);
    };
    all.push_back({has_passed, std::bind_front(name_of, key)});
  });
  return finder_of(std::move(all));
}

/// The actors of a pool, until the events in their queues have a response.
lag_finder note_users(const node_parts& of) {
  return note_queues(of.users, user_name_of);
}

lag_finder note_channels(const node_parts& of) {
  return note_queues(of.channels, channel_name_of);
}

lag_finder note_pushers(const node_parts& of) {
  const auto now_ns = steady_ns();
  std::vector<busy_one> all;
  all.reserve(of.pushers->workers());
  for (std::size_t i = 0; i < of.pushers->workers(); ++i)
    all.push_back({[x = of.pushers->find(i).lease, now_ns] {
                     return !has_event_of(*x, now_ns);
                   },
                   [i] { return "pusher:" + std::to_string(i); }});
  return finder_of(std::move(all));
}

/// The channel actors that collect messages, until they have pushed those.
lag_finder note_gathered(const node_parts& of) {
  std::vector<busy_one> all;
  of.channels->look([&](const std::string& key, const lease& x) {
    const auto noted = x.gathering.load();
    if (noted % 2 == 0)
      return;
    const auto has_passed = [in = of.channels, key, noted] {
      const auto found = in->find(key).lease;
      return !found || found->gathering != noted;
    };
    all.push_back({has_passed, std::bind_front(channel_name_of, key)});
  });
  return finder_of(std::move(all));
}

/// The sessions, until their sockets have taken what waits now.
lag_finder note_outboxes(const node_parts& of) {
  std::vector<busy_one> all;
  of.sessions->for_each([&all](const session_ptr& x) {
    const auto noted = x->load();
    if (noted.outbox_bytes == 0)
      return;
    const auto has_passed
      = [x, end = noted.outbox_passed + noted.outbox_bytes] {
          const auto now = x->load();
          return now.outbox_bytes == 0 || now.outbox_passed >= end;
        };
    all.push_back(
      {has_passed, [id = x->id()] { return "session:" + std::to_string(id); }});
  });
  return finder_of(std::move(all));
}

using namespace std::chrono_literals;

/// A shell command has 5 seconds in all.
constexpr std::chrono::milliseconds settle_time_max = 4s;

/// A service needs this time after the deadline to say what lags.
constexpr std::chrono::milliseconds lag_report_time = 500ms;

class settle_run {
public:
  explicit settle_run(const shell_call& call)
      : of_(call.of),
        asked_(call.asked),
        goal_{now() + asked_.time("for", settle_time_max)} {
    res_.columns
      = {{"part"}, {"state"}, {"waited", kind::duration}, {"waits_for"}};
  }

  waiting<table> run() {
    // What clients have sent.
    co_await input();
    co_await pool("users", note_users);
    co_await pool("channels", note_channels);
    co_await service(service_id::marks);
    co_await groups();
    // What the applied entries mean for the clients.
    co_await service(service_id::notices);
    co_await service(service_id::watching);
    co_await pool("channels", note_channels);
    co_await pool("channels", note_gathered);
    co_await pool("pushers", note_pushers);
    // What they mean for other servers.
    co_await links();
    co_await service(service_id::webhooks);
    co_await service(service_id::push);
    co_await service(service_id::reminders);
    // One client that does not read must not hide the other parts.
    co_await pool("outboxes", note_outboxes);
    res_.facts.insert(res_.facts.begin(), {"settled", lags() ? "no" : "yes"});
    co_return std::move(res_);
  }

private:
  loop_gate::clock::time_point now() const {
    return asked_.loop->now();
  }

  bool lags() const {
    return res_.end != outcome::ok;
  }

  /// A part that was asked twice has one row.
  void add_row(std::string_view part, const settle_result& x) {
    const auto began = std::exchange(part_began_, now());
    const auto waited = waited_[part] += part_began_ - began;
    const auto* state = x.postponed.empty() ? "done" : "postponed";
    std::erase_if(res_.rows, [part](auto& row) { return row[0] == part; });
    res_.rows.push_back({std::string{part}, x.lag.empty() ? state : "lags",
                         digits(waited), x.lag.empty() ? x.postponed : x.lag});
    if (x.lag.empty())
      return;
    res_.end = outcome::unhealthy;
    res_.facts.push_back({"lags", std::string{part}});
    res_.notes.emplace_back("The later parts were not checked.");
  }

  /// A connection has no position for the bytes that the node has not read.
  waiting<void> input() {
    const pending_replies<bool> replies{asked_.loop, goal_.deadline, 1};
    of_.check_input(replies.reply());
    const auto has_rest = co_await replies.one();
    add_row(
      "input",
      {has_rest ? "" : "an I/O thread of the gateway",
       has_rest && *has_rest ? "room for more of a client's frames" : ""});
  }

  waiting<void> pool(std::string_view part,
                     lag_finder (*note)(const node_parts&)) {
    if (lags())
      co_return;
    const auto find_lag = note(of_);
    settle_result res;
    settling wait{asked_.loop, {goal_.deadline}};
    co_await wait.until(std::string{part},
                        [&] { return (res.lag = find_lag()).empty(); });
    add_row(part, res);
  }

  waiting<void> service(service_id id) {
    if (lags())
      co_return;
    const auto state = of_.services().at(static_cast<std::size_t>(id)).state;
    if (state == service_state::off)
      co_return;
    settle_result res{"the service, which is " + std::string{to_string(state)}};
    if (state == service_state::running) {
      const pending_replies<settle_result> replies{
        asked_.loop, goal_.deadline + lag_report_time, 1};
      of_.settle_service(id, goal_, replies.reply());
      const auto got = co_await replies.one();
      res = got ? *got : settle_result{"a response of the service"};
    }
    add_row(row_of(id).name, res);
  }

  /// An applier responds when it has handed on all that it applied before.
  waiting<void> groups() {
    if (lags())
      co_return;
    node_call call{*of_.port, asked_.loop, goal_.deadline - now()};
    const auto owners = all_groups(call);
    if (!co_await call.catch_up(owners))
      co_return add_row("groups", {lag_of_barrier(call, owners)});
    // A query for one group goes to the applier of that group.
    for (const auto owner : call.data_groups()) {
      log_page_request query;
      query.page.cursors = {{.group = call.group_of(owner), .wanted = false}};
      const auto page = co_await call.read_local(std::move(query));
      if (!page)
        co_return add_row("groups", {"the applier"});
      for (const auto& x : page->cursors)
        goal_.applied[x.group] = x.applied;
    }
    add_row("groups", {});
  }

  static std::string lag_of_barrier(const node_call& call,
                                    const data_owners& owners) {
    for (const auto owner : owners)
      if (!call.has_read_lease(owner))
        return "a leader of Raft group " + std::to_string(call.group_of(owner));
    return "the entries that the cluster has committed";
  }

  /// A response shows that a member has got what this node has sent before,
  /// such as typing notices. A silent member is down, and is not waited for.
  waiting<void> links() {
    if (lags() || !of_.relay)
      co_return;
    const pending_replies<bool> replies{asked_.loop, goal_.deadline, 1};
    survey(of_, asked_.later, same_line(current_members(of_), "version"),
           [to = replies.receiver()](const std::vector<node_answer>& all) {
             to(std::ranges::any_of(all, &node_answer::silent));
           });
    const auto has_silent = co_await replies.one();
    add_row("links",
            {has_silent ? "" : "the responses of the members",
             has_silent && *has_silent ? "a member that is down" : ""});
  }

  const node_parts& of_;
  const request& asked_;
  settle_goal goal_;
  loop_gate::clock::time_point part_began_ = now();
  std::map<std::string_view, std::chrono::nanoseconds> waited_;
  table res_;
};

waiting<table> settle_node(shell_call& call) {
  settle_run x{call};
  co_return co_await x.run();
}

} // namespace

void add_settle_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = x.example = "settle";
  x.sentence = "Wait until this node has done its work up to now, such as "
               "pushes and webhooks, or name the part that lags";
  x.options = {{.name = "for",
                .is = option::type::time,
                .min = std::chrono::nanoseconds{10ms}.count(),
                .max = std::chrono::nanoseconds{settle_time_max}.count(),
                .sentence = "The longest wait (default: 4s)"}};
  x.run = as_call(of, settle_node);
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
