#pragma once

#include "actors/chat/presence/service/presence_model.hpp"
#include "actors/chat/presence/service/watch_inlet.hpp"
#include "actors/services/notices/notice_sender.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "messages/options.hpp"

#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::watching {

/// What outlives a restart of the service. No store has the sessions and their
/// lists, and clients would not send them again.
struct watch_memory {
  presence_model model;
  /// The notices that have left the model, and may not be sent yet.
  std::vector<due_notice> in_progress = {};
  /// They get one more attempt, so that a bad notice cannot fail every run.
  bool is_repeated = false;
};

/// Sends `onlineStatus` notices to the connections of this node, and stores the
/// "last seen" times. No login and no SEND waits for it.
class watch_service final : public service {
public:
  watch_service(service_context& context, notice_ports ports, node_id self,
                std::shared_ptr<watch_memory> memory);

  waiting<void> run() override;
  waiting<void> settle(settling& wait) override;

  /// A single node stores the times of all its users. In a cluster, the other
  /// nodes do that.
  waiting<void> finish() override;

  presence_model& model() {
    return model_;
  }

private:
  /// A notice that the privacy rule allows, with its payload.
  using allowed_notice = std::pair<const due_notice*, std::string>;

  std::int64_t now_ms() const;
  moment now() const;
  waiting<void> check_and_send(const std::vector<due_notice>& all);
  std::string decide(const due_notice& x,
                     std::span<const presence_facts> facts);
  void push(std::span<allowed_notice> of_one_connection);
  waiting<void> store_times();
  waiting<bool> store_due_times(node_call::clock::time_point deadline);

  service_context& context_;
  notice_ports ports_;
  node_id self_;
  std::shared_ptr<watch_memory> memory_;
  presence_model& model_;
  /// The number of the last round of notices, and of the last one that has sent
  /// all that was due.
  std::uint64_t round_ = 0;
  std::uint64_t complete_round_ = 0;
};

/// Adds the service, and returns the way into its mailbox. `restarted` is true
/// if clients may have been connected to this node before it started.
std::shared_ptr<watch_inlet> add_watch_service(service_host& to,
                                               const notice_ports& ports,
                                               const option_values& config,
                                               node_id self, bool restarted);

} // namespace jindou::actors::watching
