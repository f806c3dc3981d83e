#include "apps/node/back_end/webhook_wiring.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/http/webhooks/before_send_hook.hpp"
#include "actors/http/webhooks/client/http_client.hpp"
#include "actors/http/webhooks/reporter.hpp"
#include "actors/http/webhooks/status_feed.hpp"
#include "actors/http/webhooks/veto_hook.hpp"
#include "actors/inspection/alerts/webhook_view.hpp"
#include "actors/pools/channel/change_router.hpp"
#include "actors/services/log_feeds/log_positions.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "actors/sessions/presence/presence_service.hpp"
#include "apps/node/back_end/device_pushes.hpp"
#include "apps/node/back_end/reminder_wiring.hpp"
#include "apps/node/cluster/member_secrets.hpp"
#include "apps/node/start/secret_file.hpp"
#include "apps/node/start/start_deadline.hpp"
#include "configs/src/command_line.hpp"
#include "configs/src/resources.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <cstdio>
#include <tuple>
#include <unistd.h>

namespace jindou::app {

namespace {

namespace webhooks = actors::webhooks;
using webhooks::hook;

/// True if the node `self` joins the cluster, or if its replica of `group` is
/// no voter in a membership that it knows. A node of a new cluster is a voter
/// in its first membership.
bool copies_history(const raft_snapshot& x, node_id self, group_id group) {
  const auto* listed = x.list ? x.list->find(self) : nullptr;
  if (listed != nullptr && listed->state == member_state::joining)
    return true;
  auto own = std::ranges::find(x.groups, group, &raft_snapshot::group::id);
  return own != x.groups.end() && !own->members.empty()
         && std::ranges::count(own->members, raft::member{own->replica, self})
              == 0;
}

/// True if a member has the webhook `which`, or if its profile is unknown.
bool may_be_sent(const raft_snapshot& x, hook which) {
  return x.members.empty()
         || std::ranges::any_of(x.members, [which](const auto& one) {
              return one.profile
                       ? (one.profile->webhooks & profile_bit_of(which)) != 0
                       : one.is_expected();
            });
}

std::string session_file_of(const back_end::parts& of) {
  return of.config->node.data_dir + "/online-sessions";
}

bool reports_sessions(const webhooks::destinations& all) {
  return all.has(hook::online_status) || all.has(hook::session_status);
}

void remove_unused_journals(const back_end::parts& of,
                            const webhooks::destinations& all) {
  for (const auto x : {hook::online_status, hook::session_status})
    if (!all.has(x))
      std::remove(webhooks::journal_path_of(session_file_of(of), x).c_str());
}

/// Adds the services that only `msg.offline` and `user.onlinestatus` use.
void add_presence_services(webhooks::feed_services& x,
                           const back_end::parts& of) {
  x.leads_user = [slots = of.slots, leads = x.leads](std::string_view uid) {
    return leads(slots->group_of_hash(hash_of_user(uid)));
  };
  if (of.cluster)
    x.has_majority = [slots = of.slots] {
      for (group_id g = 0; g < slots->groups.size(); ++g)
        if (slots->cache_validity->has_read_lease(g))
          return true;
      return false;
    };
  x.session_file = session_file_of(of);
}

/// Connects the applier and the other nodes to the presence of the webhooks.
void connect_presence(const back_end::parts& of,
                      const std::shared_ptr<webhooks::presence_inlet>& to,
                      bool reports_offline) {
  if (reports_offline)
    of.router->observe(to);
  if (of.presence)
    of.presence->watch(
      {[to](node_id from, const auto& x) { to->on_update(from, x); },
       [to](node_id node) { to->on_link_down(node); }});
}

webhooks::feed_services feed_services_of(const back_end::parts& of) {
  webhooks::feed_services x;
  x.config = of.config;
  x.stats = of.stats;
  x.memory_limit = configs::memory_limit(*of.config);
  x.node = static_cast<node_id>(of.config->node.id);
  x.now_ms = of.now_ms;
  // For webhooks, a node counts as the leader only while it also holds the read
  // lease. Otherwise a leader that is partitioned from the other nodes would
  // treat all of their users as offline.
  x.leads = [known = of.slots->cache_validity](group_id group) {
    return known->leads(group) && known->has_read_lease(group);
  };
  if (of.cluster)
    x.copies = [status = of.cluster, self = x.node](group_id group) {
      return copies_history(*status(), self, group);
    };
  if (of.cluster)
    x.peers_may_send = [status = of.cluster](hook which) {
      return may_be_sent(*status(), which);
    };
  x.log_ends_at = [health = of.health](group_id group, auto index) {
    return health->applied[group] == index;
  };
  x.version_of = [known = of.slots->cache_validity](const channel_key& key) {
    return known->version_of(slot_of(hash_of_channel(key.type, key.id)));
  };
  add_presence_services(x, of);
  return x;
}

/// Reads how far each webhook has reported the Raft logs, so that it can
/// continue from there. The result covers the enabled webhooks, and disabled
/// webhooks that still have a saved position.
result<webhooks::start_positions>
hook_positions_of(const back_end::parts& of, const webhooks::destinations& all,
                  bool has_pushes) {
  log_page_request query;
  for (group_id g = 1; g < of.slots->groups.size(); ++g)
    query.page.cursors.push_back({.group = g, .wanted = false});
  webhooks::start_positions res;
  for (auto which :
       {hook::notify, hook::agent, hook::offline, hook::edited, hook::deleted,
        hook::channel_changed, hook::report_created, hook::poll_closed,
        hook::finished, hook::push, hook::unread}) {
    query.value_name = webhooks::position_name(which);
    TRY(page, await_reply<log_page>([&](auto answer) {
          auto one = query;
          one.answer = std::move(answer);
          of.node.ask_applier(
            std::make_shared<look_up>(look_up{std::move(one)}));
        }));
    auto kept = [](const log_cursor& x) { return !x.value.empty(); };
    if (all.has(which) || (which == hook::push && has_pushes)
        || std::ranges::any_of(page.cursors, kept))
      res[which] = std::move(page.cursors);
  }
  return res;
}

/// Registers the backlog gauges of the webhooks. `of` is a weak pointer because
/// `hook_health` holds the metrics, so a shared pointer would form a cycle.
void add_webhook_gauges(metrics& to,
                        const std::weak_ptr<webhooks::hook_health>& of) {
  using backlog = actors::webhook_backlog;
  auto add = [&](const char* name, const char* help, double (*read)(backlog)) {
    for (auto which :
         {hook::notify, hook::agent, hook::offline, hook::online_status,
          hook::edited, hook::deleted, hook::channel_changed,
          hook::report_created, hook::poll_closed, hook::finished, hook::unread,
          hook::session_status})
      to.gauge(name, help, "event=\"" + std::string{name_of(which)} + '"', [=] {
        auto x = of.lock();
        return x ? read(x->backlog_of(which)) : 0;
      });
  };
  add("jindou_webhook_waiting",
      "Number of log entries and queued events that this node has not yet "
      "processed for a webhook. The label event is the webhook, such as "
      "msg.notify.",
      [](backlog x) { return static_cast<double>(x.waiting); });
  add("jindou_webhook_lag_seconds",
      "Age in seconds of the oldest event that this node has not yet "
      "delivered to a webhook. The label event is the webhook, such as "
      "msg.notify.",
      [](backlog x) { return static_cast<double>(x.lag_ms) / 1e3; });
  add("jindou_webhook_service_lag_seconds",
      "Like jindou_webhook_lag_seconds, but without the events of "
      "msg.offline, msg.unread and user.onlinestatus that wait only because of "
      "one user.",
      [](backlog x) { return static_cast<double>(x.service_lag_ms()) / 1e3; });
  add("jindou_webhook_channels_held",
      "Number of channels whose messages wait on this node because the back "
      "end did not accept an earlier one. The label event is the webhook, "
      "such as msg.notify.",
      [](backlog x) { return static_cast<double>(x.channels_held); });
}

void add_skipped_gauge(
  metrics& to, const std::shared_ptr<std::atomic<std::size_t>>& skipped) {
  to.gauge(
    "jindou_webhook_skipped_messages",
    "Number of messages that msg.notify has skipped, and that were neither "
    "sent again nor dropped. All nodes of a cluster report the same messages.",
    "", [skipped] { return static_cast<double>(*skipped); });
}

} // namespace

back_end::back_end() : pushes_(std::make_unique<device_pushes>()) {
  // nop
}

back_end::~back_end() = default;

result<void, start_error> back_end::open(const parts& of) {
  auto all = webhooks::destinations::of(*of.config);
  if (!all)
    return start_error{configs::exit_config, all.error()};
  TRY(pushes_->open(of, all->has(hook::push)));
  auto positions = hook_positions_of(of, *all, pushes_->is_on());
  if (!positions)
    return start_error{
      .text = "timeout while reading the webhook positions from the store"};
  health_ = std::make_shared<webhooks::hook_health>(*all, of.stats);
  add_webhook_gauges(*of.stats, health_);
  add_skipped_gauge(*of.stats, skipped_);
  reminders_
    = std::make_unique<reminder_wiring>(*of.stats, all->has(hook::unread));
  if (of.config->node.receive_move)
    return {};
  remove_unused_journals(of, *all);
  auto services = feed_services_of(of);
  if (!all->empty()) {
    TRY(open_client(of, *all));
    services.post = client_->poster();
    make_vetoes(of, *all);
  }
  if (pushes_->is_on())
    pushes_->add_service(of, services,
                         std::move(positions->extract(hook::push).mapped()));
  if (auto own = positions->extract(hook::unread))
    reminders_->add_service(of, services, std::move(own.mapped()), health_);
  *services.starts = *std::move(positions);
  // A disabled webhook has positions until the reporter has deleted them.
  if (!services.starts->empty() || reports_sessions(*all)
      || all->has(hook::data_source))
    add_reporter(of, services, *all);
  return {};
}

void back_end::make_vetoes(const parts& of, const webhooks::destinations& all) {
  if (all.has(hook::veto))
    veto_
      = webhooks::make_veto(of.config, of.stats, client_->poster(), of.now_ms);
  if (all.has(hook::before_send))
    before_send_ = webhooks::make_before_send(
      {of.config, of.stats, client_->poster(),
       [&node = of.node](const auto& x) { node.deliver_channel(x); },
       actors::steady_ms});
}

void back_end::add_reporter(const parts& of,
                            const webhooks::feed_services& feeds,
                            const webhooks::destinations& all) {
  const auto memory = std::make_shared<webhooks::reporter_memory>();
  reporter_ = of.services->add<webhooks::reporter>(actors::service_id::webhooks,
                                                   feeds, all, memory, health_);
  memory->inbox.wake
    = [to = reporter_] { to.tell([](webhooks::reporter& x) { x.wake(); }); };
  skips_messages_ = all.has(hook::notify) || all.has(hook::agent);
  if (all.has(hook::data_source))
    accounts_ = memory->accounts;
  if (all.has(hook::offline))
    report_unlogged_ = webhooks::unlogged_inlet_of(memory, of.stats);
  if (all.has(hook::offline) || reports_sessions(all)) {
    presence_ = webhooks::presence_inlet_of(memory, of.stats);
    connect_presence(of, presence_, all.has(hook::offline));
  }
}

result<void, start_error>
back_end::open_client(const parts& of, const webhooks::destinations& all) {
  // Only a start creates the secret. After a reload, the back end would reject
  // the signatures of a secret that it does not know.
  if (const auto file = webhook_secret_file(*of.config); !file.path.empty())
    TRY(secret_of(file));
  uses_tls_
    = std::ranges::any_of(all.urls, [](auto& x) { return x && x->tls; });
  client_ = std::make_unique<webhooks::http_client>(
    of.config, all, health_, [&node = of.node] { return node.external_ms(); },
    of.webhook_time);
  return read_hook_files(*of.config);
}

result<void, start_error>
back_end::read_files(const option_values& chosen) const {
  const auto keys = pushes_->providers().reload(chosen);
  const auto hooks = read_hook_files(chosen);
  return keys ? hooks : keys;
}

result<void, start_error>
back_end::read_hook_files(const option_values& chosen) const {
  if (!client_)
    return {};
  result<void, start_error> res;
  if (const auto file = webhook_secret_file(chosen); !file.path.empty()) {
    // `secret_of` also checks the permissions, but would create a missing file.
    auto* read = access(file.path.c_str(), F_OK) == 0 ? secret_of : read_secret;
    if (auto secret = read(file))
      client_->sign_with(*std::move(secret));
    else
      res = secret.error();
  }
  if (!uses_tls_)
    return res;
  auto trust = actors::load_trust(chosen.webhook.ca_file);
  if (!trust)
    return start_error{configs::exit_config, "webhook: " + trust.error()};
  client_->verify_with(*std::move(trust));
  return res;
}

void back_end::attach(actors::user_services& to) const {
  to.veto = veto_;
  to.before_send = before_send_;
  if (presence_)
    to.on_online
      = [inlet = presence_](const auto& x) { inlet->on_own_change(x); };
}

void back_end::attach(actors::channel_services& to) const {
  to.report_unlogged = report_unlogged_;
  if (accounts_)
    to.is_system
      = [stored = to.is_system, more = accounts_](std::string_view uid) {
          return stored(uid) || more->contains(uid);
        };
}

void back_end::attach(actors::inspection::watch& to) const {
  // The rules must not wait for the store, so each evaluation requests the list
  // for the next one.
  if (auto ask = skipped_commands())
    to.add_rules([ask, count = skipped_] {
      using report = actors::skipped_report;
      ask({.answer = make_reply<report>([count](const result<report>& x) {
             if (x)
               *count = x->messages.size();
           })});
      return actors::inspection::skipped_alerts(*count);
    });
  pushes_->attach(to);
  to.look_at([of = health_] { return of->states(); });
}

std::function<void(actors::skipped_request)>
back_end::skipped_commands() const {
  if (!skips_messages_)
    return nullptr;
  return [to = reporter_](actors::skipped_request x) {
    to.ask([request = std::move(x)](webhooks::reporter& in) {
      in.run_command(request);
    });
  };
}

actors::push_test_fun back_end::push_test() const {
  return pushes_->test();
}

void back_end::describe(member_profile& to) const {
  if (client_)
    health_->describe(to, actors::steady_ms());
}

void back_end::drain(std::chrono::steady_clock::time_point deadline) const {
  const auto left = std::chrono::floor<std::chrono::seconds>(
    deadline - std::chrono::steady_clock::now());
  const auto ask_all = [this](const reply_ptr<void>& done) {
    // `done` says `lost` when the last of these replies has let it go.
    const auto part
      = [&done] { return make_reply<void>([done](const result<void>&) {}); };
    reporter_.ask([x = part()](webhooks::reporter& in) { in.drain(x); });
    pushes_->drain(part());
    if (reminders_)
      reminders_->drain(part());
  };
  std::ignore
    = await_reply<void>(ask_all, std::min(left, webhooks::back_end_wait));
}

void back_end::close() {
  client_ = nullptr;
  pushes_->providers().close();
}

} // namespace jindou::app
