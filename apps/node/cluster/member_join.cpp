#include "apps/node/cluster/member_join.hpp"

#include "actors/basics/steady_ms.hpp"
#include "apps/node/cluster/member_wiring.hpp"
#include "messages/peers/peer_address.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <utility>

namespace jindou::app {

namespace {

bool spans_machines(const std::vector<peer::address>& members) {
  return members.size() > 1 && !std::ranges::all_of(members, peer::is_loopback);
}

} // namespace

member_join::member_join(const option_values& config,
                         const local_replicas& replicas, peer::sender send)
    : replicas_(replicas),
      host_(replicas.host()),
      send_(std::move(send)),
      spans_machines_(spans_machines(peer::configured_members(config))),
      secrets_(secret_files_of(config), config.node.data_dir,
               replicas.boot() == 1),
      transfer_({replicas.node(), replicas.lineage().data_uuid,
                 secrets_.values(), secrets_.wants_secrets(), secrets_.due(),
                 secrets_.wants_webhook_secret(), secrets_.awaited()}) {
  // nop
}

peer::receiver member_join::receiver() {
  auto run = [this](auto handler) {
    return [this, handler](const auto& x) {
      auto list = host_->snapshot()->list;
      std::lock_guard guard{mx_};
      (transfer_.*handler)(x, list.get());
      if (auto out = transfer_.take(); !out.empty())
        send_(std::move(out));
    };
  };
  return {run(&secret_transfer::on_link), run(&secret_transfer::on_batch)};
}

secret_transfer::action member_join::next_action(bool must_restart) {
  auto list = host_->snapshot()->list;
  std::lock_guard guard{mx_};
  auto res = transfer_.next(list.get(), must_restart, actors::steady_ms());
  if (auto out = transfer_.take(); !out.empty())
    send_(std::move(out));
  return res;
}

bool member_join::prepare_restart(
  const std::function<void()>& on_webhook_secret) {
  using enum secret_transfer::action;
  const std::uint64_t above = replicas_.requests().restart_above;
  for (;;) {
    switch (next_action(above != 0)) {
    case none:
      return false;
    case remember:
      // After a failure, the node still fetches the secrets while it joins.
      static_cast<void>(secrets_.mark_due());
      break;
    case keep:
      report_unshared();
      secrets_.keep();
      break;
    case store:
      store_secrets();
      break;
    case warn:
      report_silence();
      break;
    case keep_webhook_secret:
      secrets_.keep_webhook_secret();
      break;
    case store_webhook_secret:
      share_webhook_secret();
      on_webhook_secret();
      break;
    case restart:
      // The log writer commits the row before it stops. The next start uses
      // the number after the stored one.
      auto boot = static_cast<std::int64_t>(std::max(above, replicas_.boot()));
      keep_note(replicas_.writer(),
                {storage::table::store_meta, {std::string{"boot_id"}, boot}});
      return true;
    }
  }
}

void member_join::report_silence() {
  report_missing("no member has sent them");
  if (is_incomplete())
    spdlog::warn(
      "[secrets-awaited] node is not ready until a member sends "
      "jwt.secret and web-push.key. Or copy those files into its data "
      "directory, and restart this node.");
}

void member_join::reload_secrets() {
  secrets_.reload();
  const std::lock_guard guard{mx_};
  transfer_.offer(secrets_.values());
}

bool member_join::is_incomplete() {
  const std::lock_guard guard{mx_};
  return transfer_.is_incomplete();
}

void member_join::store_secrets() {
  if (auto done = secrets_.replace(transfer_.received()); !done) {
    report_missing(done.error().text);
    // The node must not serve without them, so its next start tries again.
    if (!secrets_.awaited().empty())
      return;
  } else if (!secrets_.generated().empty())
    report_missing("the other member does not use all of them");
  else
    spdlog::info("[secrets-fetched] node has replaced the secrets that it had "
                 "generated with those of another member");
  // Another attempt would end in the same way, and restart the node again.
  secrets_.keep();
}

void member_join::share_webhook_secret() {
  secret_set given;
  given[webhook_secret_place] = transfer_.received_webhook_secret();
  if (const auto done = secrets_.replace(given); !done)
    return spdlog::warn(
      "[webhook-secret-not-stored] cannot store the webhook secret of "
      "the cluster: {}. Restart this node to try again.",
      done.error().text);
  secrets_.keep();
  // The operator may have replaced the file meanwhile.
  reload_secrets();
  spdlog::info("[webhook-secret-fetched] node signs its webhooks with the "
               "secret of the cluster");
}

void member_join::report_missing(const std::string& why) const {
  if (auto files = secrets_.generated(); !files.empty())
    spdlog::warn("[secrets-not-fetched] node has joined without the secrets of "
                 "the cluster: {}. Copy these files from another member, and "
                 "restart this node: {}. If the other members set "
                 "http.manager-token, set it on this node too.",
                 why, files);
}

void member_join::report_unshared() const {
  auto files = secrets_.generated_for_back_end();
  if (spans_machines_ && !files.empty())
    spdlog::warn(
      "[secrets-not-shared] node has generated secrets that differ "
      "from those of the other members: {}. So a back end or a "
      "browser cannot use one secret for all nodes. Give all members the same "
      "files, or the same http.manager-token, and restart them.",
      files);
}

} // namespace jindou::app
