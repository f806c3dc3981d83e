// Applies changed options, certificates and secrets to a running node.

#include "configs/src/table/reload.hpp"

#include "apps/node/node_impl.hpp"
#include "configs/src/logging/logging.hpp"

namespace jindou::app {

namespace {

void log_changes(const option_values& before, const option_values& after) {
  for (auto& x : configs::changes(before, after)) {
    if (x.live)
      spdlog::info("[option-changed] node now uses {} = {}, was {}", x.name,
                   x.after, x.before);
    else
      spdlog::warn("[option-needs-restart] node keeps {} = {}. Restart it to "
                   "apply the new value {}",
                   x.name, x.before, x.after);
  }
}

} // namespace

void node::impl::reload(const configs::options& given) {
  auto fresh = configs::fitted_to_memory(given, memory_->limit());
  log_changes(*config_, fresh);
  config_.replace(configs::taken_over(*config_, fresh));
  configs::change_levels(config_->log, config_->log_levels);
  auto wrong = gateway_->reload_certificates();
  if (wrong.empty())
    certificates_.read("gateway");
  if (member_) {
    if (auto ok = member_->read_certificates())
      certificates_.read("cluster");
    else
      wrong = ok.error().text;
  }
  if (auto ok = back_end_.read_files(*config_); !ok)
    wrong = ok.error().text;
  push_.compare_key_file(*config_);
  if (auto ok = jwt_.reload(*config_); !ok)
    wrong = ok.error().text;
  if (auto ok = words_.load(config_->moderation); !ok)
    wrong = ok.error().text;
  if (auto ok = reload_shell_secrets(); !ok)
    wrong = ok.error().text;
  if (member_) {
    joining_->reload_secrets();
    member_->advertise(back_end_, jwt_, push_);
  }
  if (wrong.empty())
    spdlog::info(
      "[node-reloaded] node has reloaded its configuration and certificates");
  else
    spdlog::error(
      "[node-reload-failed] cannot reload a certificate, a secret or the word "
      "list: {}. The previous one is still in use, unless the file "
      "has replaced it or has commented it out.",
      wrong);
}

} // namespace jindou::app
