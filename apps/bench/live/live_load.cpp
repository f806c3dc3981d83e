#include "apps/bench/live/live_load.hpp"

#include "apps/bench/live/live_client.hpp"
#include "apps/bench/network/accounts.hpp"
#include "apps/bench/network/crowd.hpp"
#include "apps/bench/network/idle.hpp"
#include "apps/bench/outcome.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <csignal>
#include <deque>
#include <functional>
#include <memory>
#include <unistd.h>

namespace jindou::bench {

namespace {

constexpr std::size_t live_senders = 50;

std::int64_t ns_in(std::chrono::nanoseconds x) {
  return x.count();
}

/// Calls a function `count` times, evenly spread over `span_ns`.
struct even_schedule {
  std::int64_t begin_ns = 0;
  std::int64_t span_ns = 0;
  std::size_t count = 0;
  std::size_t done = 0;

  /// Calls `f` with the time at which each call was due. Returns true at the
  /// end.
  bool run_due(const std::function<void(std::int64_t)>& f) {
    for (const auto now = now_ns(); done < count; ++done) {
      const auto due = begin_ns
                       + (span_ns / static_cast<std::int64_t>(count)
                          * static_cast<std::int64_t>(done));
      if (due > now)
        return false;
      f(due);
    }
    return true;
  }
};

class live_load {
public:
  explicit live_load(const live_options& options) : options_(options) {
    with_.protocol = options.protocol;
    if (options.tls) {
      with_.loop.tls = {SSL_CTX_new(TLS_client_method()), SSL_CTX_free};
      SSL_CTX_set_read_ahead(with_.loop.tls.get(), 1);
    }
    for (std::size_t i = 0; i < live_senders; ++i)
      add(senders_, "sender" + std::to_string(i));
    for (std::size_t i = 0; i < options.viewers; ++i)
      add(viewers_, "viewer" + std::to_string(i));
  }

  report run(std::string& fault) {
    res_.benchmark = "live." + options_.label;
    res_.options = {{"viewers", std::to_string(options_.viewers)}};
    for (auto& x : senders_)
      x.arrive(options_.server, now_ns());
    if (!wait_for(tally().arrivals, live_senders) || !let_viewers_arrive()) {
      fault
        = fmt::format("not all clients have arrived: {} rejected, {} closed",
                      tally().rejected, tally().closed);
      return {};
    }
    std::uint64_t missing = 0;
    for (const auto rate : options_.rates)
      missing += measure(rate);
    res_.faults = {{"missing", missing},
                   {"duplicates", tally().duplicates},
                   {"rejected", tally().rejected},
                   {"closed", tally().closed}};
    return res_;
  }

private:
  live_tally& tally() {
    return with_.tally;
  }

  void add(std::deque<live_client>& to, const std::string& uid) {
    to.emplace_back(with_,
                    with_.protocol.login(uid, token_of(options_.http, uid)),
                    &to == &viewers_);
  }

  void note(const std::string& name, const std::string& unit, double value) {
    res_.at(res_.benchmark + "." + name, unit).runs.push_back(value);
  }

  /// Serves the sockets, and notes the server's memory ten times a second.
  void serve_until(const std::function<bool()>& is_done) {
    while (!is_done()) {
      with_.loop.poller.poll(1, [] {});
      if (const auto now = now_ns(); now >= memory_due_ns_) {
        memory_due_ns_ = now + 100'000'000;
        memory_ = std::max(memory_, resident_bytes(options_.pid).value_or(0));
      }
    }
  }

  bool wait_for(const histogram& x, std::uint64_t count) {
    const auto end = now_ns() + ns_in(options_.when.drain_max);
    serve_until([&] { return x.count() >= count || now_ns() > end; });
    return x.count() >= count;
  }

  even_schedule messages_for(std::size_t rate, std::chrono::milliseconds time) {
    return {now_ns(), ns_in(time),
            rate * static_cast<std::size_t>(time.count()) / 1'000};
  }

  bool send_due(even_schedule& of) {
    return of.run_due([this](std::int64_t due_ns) {
      const auto number = tally().due_ns.size();
      tally().due_ns.push_back(due_ns);
      senders_[number % live_senders].send(with_.protocol.message(number));
    });
  }

  /// The chat already runs at the first rate.
  bool let_viewers_arrive() {
    tally().arrivals.clear();
    const auto before = process_seconds(options_.pid);
    auto messages = messages_for(options_.rates.front(), options_.when.warmup);
    even_schedule arrivals{now_ns(), messages.span_ns, viewers_.size()};
    serve_until([&] {
      send_due(messages);
      return arrivals.run_due([&](std::int64_t due_ns) {
        viewers_[arrivals.done].arrive(options_.server, due_ns);
      });
    });
    const bool res = wait_for(tally().arrivals, viewers_.size());
    res_.add_quantiles(res_.benchmark + ".arrival.wait", tally().arrivals);
    res_.add_quantiles(res_.benchmark + ".arrival.delay", tally().delays);
    note("arrival.server", "s", process_seconds(options_.pid) - before);
    return res;
  }

  /// Returns the number of missing deliveries.
  std::uint64_t measure(std::size_t rate) {
    tally().first = tally().due_ns.size();
    tally().delays.clear();
    memory_ = 0;
    memory_due_ns_ = 0;
    const auto server_before = process_seconds(options_.pid);
    const auto own_before = process_seconds(::getpid());
    auto messages = messages_for(rate, options_.when.duration);
    serve_until([&] { return send_due(messages); });
    const auto wanted = messages.count * viewers_.size();
    wait_for(tally().delays, wanted);
    const auto got = static_cast<double>(tally().delays.count());
    const auto per_delivery
      = [got](double seconds) { return 1e6 * seconds / std::max(got, 1.0); };
    const auto name = "rate_" + std::to_string(rate);
    note(name + ".delivered", "%", 100 * got / static_cast<double>(wanted));
    note(name + ".server_per_delivery", "us",
         per_delivery(process_seconds(options_.pid) - server_before));
    note(name + ".generator_per_delivery", "us",
         per_delivery(process_seconds(::getpid()) - own_before));
    note(name + ".memory", "MB", memory_ / 1e6);
    res_.add_quantiles(res_.benchmark + "." + name + ".delay", tally().delays);
    return wanted - tally().delays.count();
  }

  const live_options& options_;
  live_client::shared with_;
  std::deque<live_client> senders_;
  std::deque<live_client> viewers_;
  double memory_ = 0;
  std::int64_t memory_due_ns_ = 0;
  report res_;
};

/// Only the subscribers of a data channel can send to it.
std::string open_live_chat(const live_options& options) {
  nlohmann::json body{{"channel_id", live_protocol::chat},
                      {"channel_type", options.protocol.channel_type},
                      {"public_read", 1}};
  if (options.protocol.channel_type == 2) {
    body["public_write"] = 1;
    body["admins"] = nlohmann::json::array({"coach"});
    return make_calls(options.http, {{"/channel/set", body.dump()}});
  }
  if (auto fault = make_calls(options.http, {{"/channel/flags", body.dump()}});
      !fault.empty())
    return fault;
  body.erase("public_read");
  for (std::size_t i = 0; i < live_senders; ++i)
    body["subscribers"].push_back("sender" + std::to_string(i));
  return make_calls(options.http, {{"/channel/subscriber_add", body.dump()}});
}

void add_live_options(CLI::App& cmd, live_options& o) {
  cmd.add_option("--pid", o.pid, "Process id of the server")->required();
  cmd.add_flag("--tls", o.tls, "Connect with TLS");
  cmd.add_flag("--centrifugo", o.protocol.is_centrifugo,
               "The server is Centrifugo, and needs no --http");
  cmd.option_defaults()->always_capture_default();
  cmd.add_option("--label", o.label,
                 "Label to use in the names of the results");
  cmd
    .add_option("--channel-type", o.protocol.channel_type,
                "2 for a public group, or 7 for a data channel")
    ->check(CLI::IsMember({2, 7}));
  cmd.add_option("--viewers", o.viewers, "Number of viewers")
    ->check(CLI::Range(1, 100'000));
  cmd.add_option("--rates", o.rates, "Messages per second, for one run each")
    ->check(CLI::Range(1, 100'000));
}

} // namespace

report run_live(const live_options& options, std::string& fault) {
  if (fault.empty())
    fault = allow_sockets(options.viewers + live_senders);
  if (fault.empty() && !options.protocol.is_centrifugo)
    fault = open_live_chat(options);
  // OpenSSL raises the signal if the server has closed a connection.
  if (!fault.empty() || std::signal(SIGPIPE, SIG_IGN) == SIG_ERR)
    return {};
  return std::make_unique<live_load>(options)->run(fault);
}

void add_live(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<live_options>();
  auto secret_file = std::make_shared<std::string>();
  w->server = "127.0.0.1:5200";
  w->warmup = "10s";
  auto* cmd = app.add_subcommand(
    "live", "Measure a live chat over WebSocket, on an empty store. Its "
            "viewers arrive during the warm-up");
  add_server_options(*cmd, *w);
  add_plan_options(*cmd, *w);
  cmd->remove_option(cmd->get_option("--runs"));
  add_output_option(*cmd, *w);
  cmd
    ->add_option("--secret-file", *secret_file,
                 "File with the secret of the server's JWTs")
    ->required();
  add_live_options(*cmd, *o);
  on_run(
    *cmd, w, code,
    [w, o] {
      if ((w->http.empty() && !o->protocol.is_centrifugo)
          || !resident_bytes(o->pid))
        return std::string{"give --http, and the --pid of a running server"};
      return complete(*w, o->server) + complete(*w, o->http)
             + complete(*w, o->when);
    },
    [o, secret_file](std::string& fault) {
      o->http.jwt_secret = read_jwt_secret(*secret_file, fault);
      return run_live(*o, fault);
    });
}

} // namespace jindou::bench
